"""Compares what the user has changed in a cluster with what the saved script changes."""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.journal.events import AdmissionSwitched
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Content, initial_files
from core.lib.kube.names import ALPHABET
from core.lib.kube.resources import CHATTER
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import DIRECTORY, FILE, WHITEOUT, Inode, Tree
from core.models import Cluster, ImageRecord, VolumeContent
from core.teaching.attribution.authors import OF_CLIENTS

REPLACED = re.compile(r"REDACTED\d+|UkVEQUNURU\w{6}")  # a placeholder, plain or in Base64
AUTOMATIC_FILES = re.compile(r"^/(run|var/log|var/lib/(etcd|kubelet/pki))/|/\.\.|_history$")
GENERATED = re.compile(rf"(-[{ALPHABET}]{{5,10}})+$")


class Changes(NamedTuple):
    """`counts` has the writes of clients by object, and each changed setting, image or file of a volume once."""

    counts: Counter[str]
    node_files: dict[str, Tree]  # by node
    started: float  # a later file was written by a program


def changes_of(cluster: Cluster, since: float) -> Changes:
    """Return the writes after a virtual time, and the current state outside the API."""
    rows = cluster.revisions.filter(OF_CLIENTS, time__gt=since, revision__isnull=False).exclude(actor="")
    keys = rows.exclude(resource__in=CHATTER).values_list("key", flat=True)
    contents = {row.key: Content.from_row(row.data).files for row in VolumeContent.objects.filter(cluster=cluster)}
    volumes = [files for key, files in contents.items() if not key.startswith(NODE)]
    others = {*_settings(cluster, since), *_written_files(volumes, cluster.started)}
    machines = cluster.components.filter(kind="node").values_list("target", flat=True)
    node_files = {key: contents.get(key) or initial_files(key) for key in machines}
    counts = Counter(GENERATED.sub("-*", key) for key in keys) + Counter(sorted(others))
    return Changes(counts, node_files, cluster.started)


def unrepeated(original: Changes, replay: Changes, hide: Callable[[str], str]) -> Iterator[str]:
    """Yield what the replay lacks. `hide` replaces confidential values with placeholders.

    A file is known only by its path, because a Pod can get another node or disk in each run.
    """
    yield from original.counts - replay.counts
    nodes = original.node_files.keys() & replay.node_files.keys()
    paths = {path for node in nodes for side in (original, replay) for path in side.node_files[node]}
    for path in sorted(path for path in paths if not AUTOMATIC_FILES.search(path)):
        ours, theirs = (_files_at(path, [side.node_files[node] for node in nodes]) for side in (original, replay))
        is_written = any(inode.mtime > original.started for inode in ours)
        has_other_modes = sorted(inode.mode for inode in ours) != sorted(inode.mode for inode in theirs)
        if has_other_modes or (is_written and _texts(ours, hide) != _texts(theirs, hide)):
            yield f"node:{to_text(path)}"


def _files_at(path: str, trees: list[Tree]) -> list[Inode]:
    return [tree[path] for tree in trees if path in tree and tree[path].kind not in (DIRECTORY, WHITEOUT)]


def _texts(files: list[Inode], hide: Callable[[str], str]) -> list[str]:
    """Certificates differ between clusters, and the script has placeholders for passwords."""
    return sorted(REPLACED.sub("", hide(to_text(inode.data))).rstrip("\n") for inode in files)


def _settings(cluster: Cluster, since: float) -> Iterator[str]:
    yield from (f"add-on/{name}" for name in cluster.without.split(",") if name)
    switches = cluster.journal.filter(kind=AdmissionSwitched.kind, time__gt=since)
    yield from (f"admission/{name}" for name in (*cluster.admission, *(each.data["plugin"] for each in switches)))
    images = ImageRecord.objects.filter(cluster=cluster, kind__in=(ImageRecord.Kind.LOCAL, ImageRecord.Kind.PUSHED))
    yield from (f"image:{name}" for name in images.values_list("name", flat=True) if "sha256:" not in name)


def _written_files(volumes: list[Tree], started: float) -> Iterator[str]:
    for files in volumes:
        for path, inode in files.items():
            if inode.kind == FILE and inode.mtime > started and not AUTOMATIC_FILES.search(path):
                yield f"volume:{to_text(path)}"
