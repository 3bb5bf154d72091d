"""Earlier versions of objects: all stored versions of one key, or all objects at one revision.

This includes versions that etcd has compacted. A caller that shows what an etcd client would see must filter them out.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import cache, partial
from typing import Any, Protocol

import orjson

from core.journal.events import Written
from core.journal.sentences import DID
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY, stored_resource
from core.models import Cluster, Revision
from core.models.prepared import prepared
from core.simulator.engine.history.past import Forgotten

ROOT = "/registry/"
COLUMNS = "revision", "create_revision", "version", "actor", "time", "value"


class Objects(Protocol):
    """Where the cluster's objects are found; the watch cache is one. They are shared: read only."""

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """One object, if it is there."""

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Every object of `resource`, of one namespace if given, ordered by key."""


@dataclass(frozen=True, slots=True)
class Version:
    """One revision of a key. `version` counts the changes since it was created; `actor` wrote it `age` seconds ago."""

    revision: int
    created: int
    version: int
    actor: str
    age: float
    value: str | None

    @property
    def obj(self) -> Obj | None:
        """The object; None for a deletion."""
        found: Obj | None = None if self.value is None else orjson.loads(self.value)
        return found


def path_of(resource: str, namespace: str, name: str) -> str:
    """Of an object's key below /registry/, where a node is a minion."""
    return stored_resource(resource, namespaced=bool(namespace)).storage_key(namespace, name).removeprefix(ROOT)


def nothing(path: str, most: int | None = None) -> Sequence[Version]:
    """Where nothing was written down."""
    return ()


def forgotten(revision: int) -> Objects:
    """Where nobody knows of earlier objects. Raises Forgotten."""
    raise Forgotten(0.0)


@dataclass(frozen=True, slots=True)
class History:
    """
    versions      of a key by its path below /registry/, the newest first; all that are kept, or so many
    objects       all there were at a revision. Raises Forgotten
    with_prefix   the newest versions of all keys whose paths start alike, between two revisions
    """

    versions: Callable[..., Sequence[Version]] = nothing
    objects: Callable[[int], Objects] = forgotten
    with_prefix: Callable[[str, int, int, int], Sequence[Version]] = lambda prefix, first, last, most: ()

    @classmethod
    def of(cls, cluster: Cluster, server: ApiServer, now: float) -> History:
        """That of a real cluster, up to the revision of its row, which was `now`."""
        return cls(
            partial(_versions, cluster, now), partial(_objects, cluster, server), partial(_with_prefix, cluster, now)
        )


NO_HISTORY = History()
"""Of a scene that was set by hand."""


@cache
def _query(most: int | None) -> Callable[[int, str, int], list[Any]]:
    rows = Revision.objects.order_by("-revision").values_list(*COLUMNS)
    return prepared(lambda pk, key, revision: rows.filter(cluster_id=pk, key=key, revision__lte=revision)[:most])


def _versions(cluster: Cluster, now: float, path: str, most: int | None = None) -> Sequence[Version]:
    return _as_versions(_query(most)(cluster.pk, ROOT + path, cluster.revision), now)


def _with_prefix(cluster: Cluster, now: float, prefix: str, first: int, last: int, most: int) -> Sequence[Version]:
    rows = Revision.objects.filter(cluster_id=cluster.pk, revision__range=(first, last), key__startswith=ROOT + prefix)
    return _as_versions(rows.order_by("-revision").values_list(*COLUMNS)[:most], now)


def _as_versions(rows: Iterable[Any], now: float) -> Sequence[Version]:
    return tuple(
        Version(revision or 0, created, version, actor, now - time, value)
        for revision, created, version, actor, time, value in rows
    )


def _objects(cluster: Cluster, server: ApiServer, revision: int) -> Objects:
    if revision < cluster.forgotten:
        raise Forgotten(cluster.started)
    return RetainedObjects(server.cache, revision)


def name_of(path: str, resource: str) -> str:
    """`default/web-1` of the etcd key `/registry/pods/default/web-1`."""
    row = REGISTRY.get(resource)
    is_namespaced = row.namespaced if row is not None else path.removeprefix(ROOT).count("/") == 3  # group/plural/…
    return "/".join(path.rsplit("/", 2 if is_namespaced else 1)[1:])


def written(actor: str, resource: str, path: str, version: int, is_marked: bool) -> Written:
    """A write of a person from its row; a tombstone is no version, and a key's first is its creation."""
    row = REGISTRY.get(resource)
    did = DID[0] if is_marked else DID.get(version, "changed")
    return Written(actor, did, row.kind if row else resource, resource, name_of(path, resource))
