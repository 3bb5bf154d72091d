"""Informers: local, indexed caches of API resources, which list and watch, and call event handlers.

Upstream: client-go `tools/cache` and `informers`. Ours have no reflector or DeltaFIFO: the engine calls
`Informers.catch_up`, which delivers the events of all resources in revision order. Components share one informer for
each resource, and add their own handlers and indexes.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, TypeVar

from core.kubernetes.client.delivery import Delivery
from core.kubernetes.client.transport import Transport, WatchEvent
from core.lib.kube import unreadable
from core.lib.kube.errors import Expired
from core.lib.kube.objects import Key, Obj, key_of, revision_of

Handler = Callable[[WatchEvent], None]
IndexFunction = Callable[[Obj], Iterable[str]]
T = TypeVar("T")


class SyntheticEvent:
    """A watch event that an informer generates itself, for a list, a resync or a newly added handler."""

    __slots__ = ("actor", "cause", "key", "object", "old", "resource", "revision", "time", "type")

    def __init__(self, kind: str, resource: str, key: Key, obj: Obj, old: Obj | None) -> None:
        self.type = kind
        self.resource = resource
        self.key = key
        self.object = obj
        self.old = old
        self.revision = revision_of(obj)
        self.actor = ""
        self.cause = 0
        self.time = 0.0


class Informer:
    """The cache, indexes and event handlers of one API resource. Cached objects are shared and read-only."""

    def __init__(self, resource: str) -> None:
        self.resource = resource
        self.objects: dict[Key, Obj] = {}
        self._handlers: list[Handler] = []
        self._index_functions: dict[str, IndexFunction] = {}
        self._indexes: dict[str, dict[str, dict[Key, Obj]]] = {}
        self._value_handlers: dict[str, dict[str, list[Handler]]] = {}

    def get(self, namespace: str, name: str) -> Obj | None:
        """Return a cached object, or None. `namespace` is empty for a cluster-scoped resource."""
        return self.objects.get(Key(namespace, name))

    def by_key(self, key: str) -> Obj | None:
        """Return the cached object with the key `namespace/name` (only `name` if it is cluster-scoped), or None."""
        namespace, _, name = key.rpartition("/")
        return self.objects.get(Key(namespace, name))

    def __iter__(self) -> Iterator[Obj]:
        return iter(self.objects.values())

    def by_index(self, index: str, value: str) -> list[Obj]:
        """Return the cached objects that the index `index` has under `value`, in insertion order."""
        return list(self._indexes[index].get(value, {}).values())

    def add_index(self, name: str, function: IndexFunction) -> None:
        """Index the objects by the values that `function` returns for each. An existing index is kept."""
        if name in self._index_functions:
            return
        self._index_functions[name] = function
        table: dict[str, dict[Key, Obj]] = {}
        for key, obj in self.objects.items():
            for value in unreadable.index_values(function, obj):
                table.setdefault(value, {})[key] = obj
        self._indexes[name] = table

    def add_event_handler(self, handler: Handler) -> Callable[[], None]:
        """Call `handler` for every cached object now, and for every later change. Return a function that removes it.

        If an exception of the handler for a cached object passes through the guard, the handler is not added.
        """
        for key, obj in list(self.objects.items()):
            _call(handler, SyntheticEvent("ADDED", self.resource, key, obj, None))
        self._handlers.append(handler)
        return lambda: self._handlers.remove(handler)

    def add_indexed_handler(self, index: str, value: str, handler: Handler) -> Callable[[], None]:
        """Add an event handler for the objects that `index` has under `value`, and return a function that removes it.

        This works like a field selector: each kubelet receives only its own Pods, at the cost of one lookup for each
        change. An object can match before or after the change.
        """
        handlers = self._value_handlers.setdefault(index, {}).setdefault(value, [])
        for obj in self.by_index(index, value):
            _call(handler, SyntheticEvent("ADDED", self.resource, key_of(obj), obj, None))
        handlers.append(handler)
        return lambda: handlers.remove(handler)

    @property
    def selectors(self) -> list[str]:
        """The field selectors that handlers watch, such as `spec.nodeName=worker-1`. An empty one selects everything."""
        chosen = [
            f"{name}={value}" for name, values in self._value_handlers.items() for value, on in values.items() if on
        ]
        return [""] if self._handlers else chosen

    def concerns(self, event: WatchEvent) -> bool:
        """Return whether any of this informer's handlers would receive `event`."""
        states = [obj for obj in (event.object, event.old) if obj is not None]
        return bool(self._handlers) or any(
            by_value.get(value)
            for name, by_value in self._value_handlers.items()
            for state in states
            for value in unreadable.index_values(self._index_functions[name], state)
        )

    def deliver(self, event: WatchEvent) -> None:
        """Apply a watch event to the cache and its indexes, and call the handlers."""
        old = self.objects.get(event.key)
        if event.type == "DELETED":
            if old is None:
                return
            del self.objects[event.key]
        else:
            self.objects[event.key] = event.object
        new = None if event.type == "DELETED" else event.object
        concerned: list[Handler] = []
        for name, function in self._index_functions.items():
            values = self._reindex(self._indexes[name], function, event.key, old, new)
            if by_value := self._value_handlers.get(name):
                concerned += [handler for value in values for handler in by_value.get(value, ())]
        for handler in (*self._handlers, *concerned):
            try:  # not `_call`, which would slow down every event
                handler(event)
            except Exception as error:
                unreadable.report(error, event.object)

    def replace(self, objects: Iterable[Obj]) -> int:
        """Replace the cache with a new list, deliver an event for each difference, and return the number of events."""
        fresh = {key_of(obj): obj for obj in objects}
        events = [
            SyntheticEvent("DELETED", self.resource, key, old, old)
            for key, old in self.objects.items()
            if key not in fresh
        ]
        for key, obj in fresh.items():
            known = self.objects.get(key)
            if known is not obj and known != obj:
                events.append(SyntheticEvent("MODIFIED" if known else "ADDED", self.resource, key, obj, known))
        for event in events:
            self.deliver(event)
        return len(events)

    def resync(self) -> None:
        """Send every cached object to the handlers again, as a MODIFIED event."""
        for key, obj in list(self.objects.items()):
            event = SyntheticEvent("MODIFIED", self.resource, key, obj, obj)
            for handler in tuple(self._handlers):
                _call(handler, event)
            for name, by_value in self._value_handlers.items():
                for value in unreadable.index_values(self._index_functions[name], obj):
                    for handler in tuple(by_value.get(value, ())):
                        _call(handler, event)

    def _reindex(
        self, table: dict[str, dict[Key, Obj]], function: IndexFunction, key: Key, old: Obj | None, new: Obj | None
    ) -> list[str]:
        """Update one index for a changed object. Return its current index values, then those that it has lost."""
        before = unreadable.index_values(function, old) if old else []
        after = unreadable.index_values(function, new) if new else []
        gone = [] if before == after else [value for value in before if value not in after]
        for value in gone:
            bucket = table.get(value, {})
            bucket.pop(key, None)
            if not bucket:
                table.pop(value, None)
        if new is not None:
            for value in after:
                table.setdefault(value, {})[key] = new
        return after + gone


def _call(handler: Handler, event: WatchEvent) -> None:
    try:
        handler(event)
    except Exception as error:
        unreadable.report(error, event.object)


class Informers:
    """The shared informer factory of one cluster. All its informers are at the same revision.

    While `delivery` is set, handlers record in it which events they receive.
    """

    def __init__(self, transport: Transport) -> None:
        self.transport = transport
        self.revision = 0
        self.delivery: Delivery | None = None
        self._informers: dict[str, Informer] = {}
        self._made: dict[Callable[[Informers], Any], Any] = {}

    def once(self, make: Callable[[Informers], T]) -> T:
        """Return `make(self)`, which is computed once and shared by all users of this informer factory."""
        if make not in self._made:
            self._made[make] = make(self)
        made: T = self._made[make]
        return made

    def __call__(self, resource: str, **indexes: IndexFunction) -> Informer:
        """Return the shared informer of `resource` with `indexes` added. The first call creates it from a list."""
        informer = self._informers.get(resource)
        if informer is None:
            objects, revision = self.initial_list(resource)
            if self._informers and revision > self.revision:
                self.catch_up()  # first, because the new informer's list already includes these events
                objects, revision = self.initial_list(resource)
            informer = self._informers[resource] = Informer(resource)
            informer.replace(objects)
            if len(self._informers) == 1:
                self.revision = revision
            elif revision > self.revision:
                self.catch_up()
        for name, function in indexes.items():
            informer.add_index(name, function)
        return informer

    def initial_list(self, resource: str) -> tuple[list[Obj], int]:
        """Return the objects that fill a new informer's cache, and their revision."""
        return self.transport.list_all(resource)

    def watched(self) -> dict[str, list[str]]:
        """Return the resources that have event handlers, each with the field selectors of those handlers."""
        found = {resource: informer.selectors for resource, informer in self._informers.items()}
        return {resource: found[resource] for resource in sorted(found) if found[resource]}

    def concerns(self, event: WatchEvent) -> bool:
        """Return whether any event handler would receive `event`."""
        informer = self._informers.get(event.resource)
        return informer is not None and informer.concerns(event)

    def catch_up(self, delivery: Delivery | None = None) -> int:
        """Deliver the watch events since the last call, and return their number. `delivery` records the receivers.

        If the last revision has expired, relist and return -1.
        """
        try:
            events = self.transport.events_since(self.revision)
        except Expired:
            self.relist()
            return -1
        self.delivery = delivery
        for event in events:
            self.revision = event.revision
            self.dispatch(event)
        self.delivery = None
        return len(events)

    def dispatch(self, event: WatchEvent) -> None:
        """Pass a watch event to the informer of its resource, if there is one."""
        informer = self._informers.get(event.resource)
        if informer is not None:
            informer.deliver(event)

    def relist(self) -> int:
        """List every resource again, and return the number of objects that differed from the caches.

        Writes can happen between two lists, so the watch resumes at the oldest list revision. An event may therefore
        arrive twice, but none is lost.
        """
        found, revisions = 0, []
        for informer in self._informers.values():
            objects, revision = self.transport.list_all(informer.resource)
            found += informer.replace(objects)
            revisions.append(revision)
        self.revision = min(revisions, default=self.revision)
        return found

    def resync(self) -> None:
        """Send every cached object of every informer to its handlers again."""
        for informer in self._informers.values():
            informer.resync()
