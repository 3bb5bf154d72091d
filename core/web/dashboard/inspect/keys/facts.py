"""The keys as the store has them, read past the API server: a folder's entries, or a key with all versions that are left."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.db.models import QuerySet

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, NotKept
from core.analysis.readmodel.history import ROOT, Version
from core.lib.language import tr
from core.models import ClusterObject

VERSIONS_SHOWN = 20


@dataclass(frozen=True, slots=True)
class Entry:
    """In a folder: another with `keys` in it, or a key (None). `path` is what opens it."""

    name: str
    path: str
    keys: int | None


@dataclass(frozen=True, slots=True)
class Folder:
    """All keys that start with `prefix`."""

    prefix: str
    keys: int
    entries: tuple[Entry, ...]


@dataclass(frozen=True, slots=True)
class Key:
    """`shown` of `versions`, which are newest first. Of the older ones none is left since the store was compacted."""

    path: str
    shown: Version
    versions: tuple[Version, ...]
    compacted: int

    @property
    def is_newest(self) -> bool:
        """Whether it is what the cluster has now."""
        return self.shown == self.versions[0]


def read(view: ClusterView, subject: str) -> Folder | Key:
    """`subject`: PATH below /registry/, or PATH@REVISION of a key. Raises NothingThere."""
    path, _, revision = subject.partition("@")
    if path and not path.endswith("/") and (found := versions(view, path)):
        return key(view, path, found, revision)
    return folder(view, path and f"{path.rstrip('/')}/")


def key(view: ClusterView, path: str, found: tuple[Version, ...], revision: str) -> Key:
    """The version that a read at `revision` finds: the newest that is not newer."""
    at = int(revision) if revision.isdecimal() else view.cluster.revision
    shown = next((version for version in found if version.revision <= at), None)
    if shown is None:
        raise NothingThere(
            tr(
                "{key} was not found at revision {revision}: that version was compacted or never existed",
                key=ROOT + path,
                revision=at,
            )
        )
    return Key(path, shown, found[:VERSIONS_SHOWN], view.cluster.compacted)


def versions(view: ClusterView, path: str) -> tuple[Version, ...]:
    """All that etcd has of a key, newest first."""
    return tuple(readable(view.history.versions(path), view.cluster.compacted))


def readable(versions: Iterable[Version], compacted: int) -> Iterator[Version]:
    """What a read can find. We keep more, to look back; of what is compacted etcd has the last version, if that is none of a
    deletion."""
    for version in versions:
        if version.revision > compacted or version.value is not None:
            yield version
        if version.revision <= compacted:
            return


def folder(view: ClusterView, path: str) -> Folder:
    """What is in it now, by name. Raises NothingThere when that is nothing."""
    if view.is_past:
        raise NotKept(
            tr("key listings are available only in the live view, but you can open a single key at an earlier time")
        )
    rests = [found[len(ROOT + path) :] for found in live(view, path).values_list("key", flat=True)]
    if not rests and path:
        raise NothingThere(tr("no key starts with {prefix}", prefix=ROOT + path))
    folders = Counter(rest.partition("/")[0] for rest in rests if "/" in rest)
    entries = [Entry(f"{name}/", f"{path}{name}/", count) for name, count in folders.items()]
    entries += [Entry(rest, path + rest, None) for rest in rests if "/" not in rest]
    return Folder(ROOT + path, len(rests), tuple(sorted(entries, key=lambda entry: entry.name)))


def live(view: ClusterView, path: str) -> QuerySet[ClusterObject]:
    """The keys that are there now. A range, as etcd has it: from the prefix to the first key that does not start with it."""
    prefix = ROOT + path
    return ClusterObject.objects.filter(cluster=view.cluster, key__gte=prefix, key__lt=f"{prefix[:-1]}0")
