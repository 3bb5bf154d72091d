"""The watch cache: every current object of one cluster in memory, and the window of recent changes.

It follows the revision log, so any process has it: under the cluster's lock it is caught up before requests are decided,
and after the commit the process's own changes are put in without reading them back. Objects are shared and read-only; what
nobody reads stays text (`stored`).
Behaves like the real server's Cacher (staging/src/k8s.io/apiserver/pkg/storage/cacher).
"""

import threading
from collections import deque
from collections.abc import Iterable, Iterator
from heapq import nlargest
from operator import attrgetter
from typing import Literal, NamedTuple

from django.db.models import QuerySet

from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.etcd import Change, changes_since
from core.lib.kube.errors import Expired
from core.lib.kube.objects import Key, Obj
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.remembering import remembered
from core.lib.kube.resources import CRDS, resource_of_key
from core.models import Cluster, ClusterObject
from core.models.prepared import prepared
from core.models.store import store

WINDOW = 10_000  # changes kept for watchers that resume
WINDOW_BYTES = (
    32 * 1024 * 1024
)  # of JSON in them: ten thousand changes of an object of usual size, thirty of the largest
EVENTS = "events"
READ_BY_PEOPLE = frozenset({EVENTS})
"""Resources that stay JSON text even when this process wrote them, because no component reads them."""
PLACES = 8192  # parsed keys that are cached; a view of the past parses the key of every object
PORTION = 64  # changes read at once: a process may have slept while a client wrote a thousand of a megabyte each


class Event(NamedTuple):
    """One change as a watcher sees it. `then` is the version before; that of a DELETED event is its last state."""

    type: Literal["ADDED", "MODIFIED", "DELETED"]
    resource: str
    key: Key
    now: Stored
    then: Stored | None
    revision: int
    actor: str
    cause: int
    time: float

    @property
    def object(self) -> Obj:
        """The object after the change, or its last state if it was deleted."""
        return self.now.object

    @property
    def old(self) -> Obj | None:
        """The object before the change, or None if it was created."""
        return self.then.object if self.then is not None else None

    @property
    def size(self) -> int:
        """Bytes of JSON of the larger of the two versions that it keeps in memory."""
        return max(self.now.size, self.then.size if self.then is not None else 0)


@remembered(PLACES)
def place_of(path: str) -> tuple[str, Key]:
    """Return the resource, and the namespace and name, of the object at an etcd key."""
    row = resource_of_key(path)
    *_, namespace, name = path.split("/")
    return row.name, Key(namespace if row.namespaced else "", name)


class WatchCache:
    """All objects of one cluster as of `revision`.

    Events are kept in the order of their last write, which is the order in which they expire.
    The window holds `window` changes at most, and their sizes add up to at most `window_bytes` or it holds one.
    """

    def __init__(self, cluster_id: int, window: int = WINDOW, window_bytes: int = WINDOW_BYTES) -> None:
        self.cluster_id = cluster_id
        self.lock = threading.RLock()
        self.revision = self.loaded_at = 0  # what was read at first; what was read change by change since
        self.objects: dict[str, dict[Key, Stored]] = {}
        self.stored = 0  # bytes of JSON of all of them
        self.event_bytes = 0  # the share of Events in that
        self.versions: dict[str, int] = {}  # resource → the revision of its newest change
        self.window: deque[Event] = deque()
        self.window_max, self.window_bytes_max = window, window_bytes
        self.window_bytes = 0
        self.window_start = 0  # every change after this revision is in the window
        self._registry, self._definitions = BUILT_IN, list[Stored]()
        self._load()

    @property
    def registry(self) -> Registry:
        """The cluster's resources as of `revision`."""
        if not self.objects.get(CRDS):
            return BUILT_IN
        with self.lock:
            definitions = list(self.objects.get(CRDS, {}).values())
            if definitions != self._definitions:
                self._registry = Registry((stored.object for stored in definitions), self._registry)
                self._definitions = definitions
            return self._registry

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return the cached object with this namespace and name, or None."""
        found = self.objects.get(resource, {}).get(Key(namespace, name))
        return found.object if found is not None else None

    def size(self, resource: str, key: Key) -> int:
        """Bytes of JSON of an object; 0 if it is not there."""
        found = self.objects.get(resource, {}).get(key)
        return found.size if found is not None else 0

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Every object of `resource`, of one namespace if given, ordered by key as etcd would."""
        with self.lock:
            if not (table := self.objects.get(resource)):
                return []
            if namespace:  # strings compare faster than tuples
                keys = sorted([key for key in table if key.namespace == namespace], key=attrgetter("name"))
            else:
                keys = sorted(table)
            return [table[key].object for key in keys]

    def newest(self, resource: str, most: int) -> list[Obj]:
        """The objects of `resource` that were written last, the newest one last."""
        with self.lock:
            found = nlargest(most, self.objects.get(resource, {}).values(), key=attrgetter("revision"))
        return [stored.object for stored in reversed(found)]

    def count(self, resource: str) -> int:
        """Return the number of objects of a resource."""
        return len(self.objects.get(resource, ()))

    def since(self, revision: int) -> list[Event]:
        """The changes after `revision`, oldest first. Expired when they are no longer in the window."""
        with self.lock:
            if revision < self.window_start:
                raise Expired(f"too old resource version: {revision} ({self.window_start})")
            found: list[Event] = []
            for event in reversed(self.window):
                if event.revision <= revision:
                    break
                found.append(event)
            found.reverse()
            return found

    def remembered(self) -> tuple[list[Event], int]:
        """All changes in the window, oldest first, and the revision after which it begins."""
        with self.lock:
            return list(self.window), self.window_start

    def forget(self, revision: int, keep_bytes: int = 0) -> None:
        """Drop the changes up to `revision` from the window, which every watcher has seen, until it fits `keep_bytes`."""
        with self.lock:
            while self.window and self.window[0].revision <= revision and self.window_bytes >= keep_bytes:
                gone = self.window.popleft()
                self.window_bytes -= gone.size
                self.window_start = gone.revision

    def catch_up(self, newest: int | None = None) -> None:
        """Apply the changes that other processes have committed. Pass the cluster's revision as `newest` if you know it.

        A gap in the revisions means a compaction or a reset, after which all objects are reloaded.
        """
        if newest is None and store.in_slice:
            newest = store.cluster(self.cluster_id).revision
        if newest is None:
            newest = next((revision for (revision,) in _newest(self.cluster_id)), None)
        if newest is None or newest <= self.revision:
            return  # there is nothing new, or the cluster is gone
        with self.lock:
            while self.revision < newest:
                changes = changes_since(self.cluster_id, self.revision, PORTION)
                if not changes or changes[-1].revision - self.revision != len(changes):
                    self._load()
                    return
                self.apply(changes)

    def apply(self, changes: Iterable[Change], parsed: dict[int, Obj] | None = None) -> None:
        """Update the cache with committed `changes`, in order. `parsed` has the already parsed objects, by revision."""
        with self.lock:
            fresh = [change for change in changes if change.revision > self.revision]
            if fresh and fresh[0].revision != self.revision + 1:
                self.catch_up()  # others committed in between
                return
            for change in fresh:
                self._apply(change, (parsed or {}).get(change.revision))

    def _apply(self, change: Change, obj: Obj | None) -> None:
        revision = change.revision
        resource, key = place_of(change.key)
        table = self.objects.setdefault(resource, {})
        before = table.get(key)
        self.revision = revision
        if resource in READ_BY_PEOPLE:
            obj = None
        if change.value is not None:
            now = table[key] = Stored(change.value, revision, obj, before)
            kind: Literal["ADDED", "MODIFIED", "DELETED"] = "ADDED" if before is None else "MODIFIED"
            self.stored += now.size
        elif before is not None:
            now, kind = before.gone(revision), "DELETED"
            del table[key]
        else:
            return  # it was gone already when everything was read
        self.stored -= before.size if before is not None else 0
        if resource == EVENTS:
            self.event_bytes += len(change.value or b"") - (before.size if before is not None else 0)
            if kind == "MODIFIED":
                table[key] = table.pop(key)
        self.versions[resource] = revision
        self._remember(Event(kind, resource, key, now, before, revision, change.actor, change.cause, change.time))

    def _remember(self, event: Event) -> None:
        """Add an event to the window of recent changes, and evict the oldest ones that no longer fit."""
        self.window.append(event)
        self.window_bytes += event.size
        while len(self.window) > self.window_max or (
            self.window_bytes > self.window_bytes_max and len(self.window) > 1
        ):
            gone = self.window.popleft()
            self.window_bytes -= gone.size
            self.window_start = gone.revision

    def reread(self) -> None:
        """Resynchronize the cache with the database, to pick up changes that produced no watch event.

        Resources that change during the comparison are skipped, because they have just had an event.
        """
        with self.lock:
            self.catch_up()
            before = self.revision
            stored: dict[str, dict[Key, Stored]] = {resource: {} for resource in self.objects}
            for resource, key, text, revision in self._rows():
                known = self.objects.get(resource, {}).get(key)
                is_same = known is not None and known.revision == revision and known.is_still(text)
                stored.setdefault(resource, {})[key] = known if known and is_same else Stored(text, revision)
            self.catch_up()
            for name, table in stored.items():
                if self.versions.get(name, 0) <= before and table != self.objects.get(name):
                    self.objects[name] = table
            self._weigh()

    def _rows(self) -> Iterator[tuple[str, Key, bytes, int]]:
        """Resource, key, text and revision of every object, as the store has it, in the order of their creation."""
        for resource, namespace, name, value, revision in _objects(self.cluster_id):
            yield resource, Key(namespace, name), value.encode(), revision

    def _weigh(self) -> None:
        self.stored = sum(one.size for table in self.objects.values() for one in table.values())
        if events := self.objects.get(EVENTS):
            self.objects[EVENTS] = dict(sorted(events.items(), key=lambda item: item[1].revision))
        self.event_bytes = sum(one.size for one in events.values()) if events else 0

    def _load(self) -> None:
        """Reload all objects from the database, and clear the window of changes, so that earlier watchers must list
        again.
        """
        self.objects = {}
        self.window.clear()
        self.window_bytes = 0
        revision = Cluster.read(self.cluster_id).revision
        for resource, key, text, newest in self._rows():
            self.objects.setdefault(resource, {})[key] = Stored(text, newest)
            revision = max(revision, newest)
        self._weigh()
        self.versions = dict.fromkeys(self.objects.keys() | self.versions.keys(), revision)
        self.revision = self.loaded_at = self.window_start = revision


@prepared
def _objects(cluster_id: int) -> QuerySet[ClusterObject, tuple[str, str, str, str, int]]:
    ids = ClusterObject.objects.filter(cluster_id=cluster_id).values("pk")
    rows = ClusterObject.objects.filter(pk__in=ids).order_by("pk")  # the subquery spares sorting whole rows
    return rows.values_list("resource", "namespace", "name", "value", "revision")


@prepared
def _newest(cluster_id: int) -> QuerySet[Cluster, tuple[int]]:
    return Cluster.objects.filter(pk=cluster_id).values_list("revision")
