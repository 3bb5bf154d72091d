"""The parts of a kit that have no effect."""

from core.lib.language import marked, tr
from core.terminal.kits.charts import listing_notice
from core.terminal.kits.config_files import unread_files
from core.terminal.kits.kit import Kit

NAMED_MAX = 10
UNREAD = marked("These files are not read: {names}. A kit reads kit.toml and image.NAME.toml only in its top folder.")
NODE_NAMES = marked(
    "The kit's node names apply only to new clusters that start with the kit and have those workers, and not to exercises."
)


def notices_of(kit: Kit) -> list[str]:
    """Return what an instructor must know about a new kit."""
    unread = unread_files(kit.folder, kit.config)
    names = ", ".join(unread[:NAMED_MAX]) + ", …" * (len(unread) > NAMED_MAX)
    nodes = tr(NODE_NAMES) if kit.config.aliases.nodes else ""
    return list(filter(None, [kit.folder.notice, names and tr(UNREAD, names=names), listing_notice(kit), nodes]))
