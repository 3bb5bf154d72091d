"""The panel of a key of etcd, or of all that begin alike."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.apimachinery.serverconfig.encryption import prefix_of
from core.lib.kube.timerecord import encryption_key_of
from core.lib.language import marked, tr
from core.web.dashboard.inspect.keys import facts, words
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.veil import is_veiled, veiled
from core.web.dashboard.inspect.widgets.yaml import highlighted

ENTRIES_SHOWN = 200
ENCRYPTED = marked("The value is shown decrypted. In etcd, it is encrypted and starts with {prefix}")
PLAIN = marked(
    "Values are shown as YAML. A real API server stores most kinds as protobuf, which etcdctl prints without decoding."
)


def keys(view: ClusterView, subject: str) -> Panel:
    """`subject`: PATH below /registry/, or PATH@REVISION of a key. Of Secrets only the keys are shown."""
    return panel(view, facts.read(view, subject), is_open=False)


def values(view: ClusterView, subject: str) -> Panel:
    """The same with the values of a Secret: somebody asked for them."""
    return panel(view, facts.read(view, subject), is_open=True)


def panel(view: ClusterView, found: facts.Folder | facts.Key, *, is_open: bool) -> Panel:
    """Of a folder its entries; of a key its value and its versions."""
    if isinstance(found, facts.Folder):
        return Panel(
            kick=tr("etcd keys"),
            title=found.prefix,
            tone="etcd",
            why=words.why(found),
            figures=((tr("keys"), found.keys),),
            commands=(words.command(found),),
            rows={"entries": found.entries[:ENTRIES_SHOWN], "more": max(0, len(found.entries) - ENTRIES_SHOWN)},
        )
    obj = found.shown.obj
    key = encryption_key_of(obj) if obj else ""
    obj = obj and view.served(obj)
    hides = obj is not None and is_veiled(obj) and not is_open
    return Panel(
        kick=tr("etcd key"),
        title=found.path.rpartition("/")[2],
        tone="etcd",
        why=words.why(found),
        notes=(tr(ENCRYPTED, prefix=prefix_of(key)) if key else tr(PLAIN), words.left(found)),
        figures=(
            ("create_revision", found.shown.created or "–"),
            ("mod_revision", found.shown.revision),
            ("version", found.shown.version),
        ),
        commands=(words.command(found),),
        facts=found,
        rows={"hides": hides, "value": highlighted(veiled(obj) if hides else obj) if obj is not None else ""},
    )
