"""The panel of an object's versions."""

from collections.abc import Iterator
from typing import NamedTuple

from django.utils.safestring import SafeString

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import Version
from core.lib.language import tr
from core.web.dashboard.inspect.follow.words import writer
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.versions import facts, words
from core.web.dashboard.inspect.widgets.yaml import line


def versions(view: ClusterView, subject: str) -> Panel:
    """`subject`: see `facts.read`."""
    found = facts.read(view, subject)
    target, newest = found.target, found.known[0][0]
    option = f"-n {target.namespace} " if target.namespace else ""
    return Panel(
        kick=tr("{kind} history", kind=target.row.kind),
        title=target.name,
        tone="api",
        why=words.why(found),
        notes=(tr(words.MANAGED),),
        figures=((tr("revision"), newest.revision), (tr("changes"), newest.version)),
        commands=(f"kubectl {option}get {target.row.plural} {target.name} -o yaml --show-managed-fields",),
        facts=found,
        rows={
            "blocks": list(blocks(found)),
            "choices": [(version.revision, words.option(version)) for version, _ in found.known],
        },
    )


class Block(NamedTuple):
    """Lines that one version made so, one below the other."""

    version: Version
    author: str
    manager: str
    tone: str
    is_oldest: bool
    lines: list[SafeString]


def blocks(found: facts.Versions) -> Iterator[Block]:
    """The newest version, cut where somebody else has written."""
    block: Block | None = None
    for blamed in found.blamed:
        if block is None or (block.version, block.manager) != (blamed.version, blamed.manager):
            if block is not None:
                yield block
            author = writer(blamed.version.actor)
            is_oldest = found.older and blamed.version == found.known[-1][0]
            block = Block(blamed.version, author.name, blamed.manager, words.tone(author), is_oldest, [])
        block.lines.append(line(blamed.text))
    if block is not None:
        yield block
