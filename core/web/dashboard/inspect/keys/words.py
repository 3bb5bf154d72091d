"""What a folder and a key of etcd are."""

from core.analysis.readmodel.history import ROOT
from core.lib.language import marked, tr, trn
from core.web.dashboard.inspect.keys.facts import Folder, Key
from core.web.dashboard.inspect.panel import Why, well

FOLDERS = marked(
    "What does etcd store? The entire cluster state, with one key per object. The key contains the "
    "object's resource type, namespace and name. etcd has no directories: this list groups keys by "
    "prefix."
)


def why(found: Folder | Key) -> Why:
    """The sentence on top."""
    if isinstance(found, Folder):
        return well(tr(FOLDERS))
    shown = found.shown
    if shown.obj is None:
        return well(
            tr(
                "Why is there no value? The object was deleted at revision {revision}. Its earlier versions are "
                "listed below.",
                revision=shown.revision,
            )
        )
    if not found.is_newest:
        return well(
            tr(
                "Which version is this? The value that was written at revision {revision}. A later write has "
                "replaced it.",
                revision=shown.revision,
            )
        )
    return well(
        tr(
            "What do the numbers mean? This key was created at revision {created} and last modified at revision "
            "{revision}, with {changes} in total. The API server uses mod_revision as the object's "
            "resourceVersion and rejects an update that is based on an older one (optimistic concurrency).",
            revision=shown.revision,
            created=shown.created,
            changes=trn("{count} change", "{count} changes", shown.version),
        )
    )


def left(found: Key) -> str:
    """How far back one can look."""
    if not found.compacted:
        return tr("etcd has not been compacted yet, so every version is available.")
    return tr(
        "etcd is compacted up to revision {revision}. Versions that were replaced before that revision are "
        "no longer available.",
        revision=found.compacted,
    )


def command(found: Folder | Key) -> str:
    """The line that shows the same on a real cluster, where the value is protobuf unless one asks the API server."""
    if isinstance(found, Folder):
        return f"etcdctl get --prefix {found.prefix} --keys-only"
    at = "" if found.is_newest else f" --rev={found.shown.revision}"
    return f"etcdctl get {ROOT}{found.path} -w json{at}"
