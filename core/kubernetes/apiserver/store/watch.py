"""A watch: the changes of one resource, or of one namespace, name or selection of it, as a client follows them.

A change may take an object into a selection or out of it: the watcher then sees ADDED or DELETED although the object was
only modified. A watcher that fell behind what is remembered gets one ERROR event, 410, and must list again. Nothing here
waits: `poll` says what is new since the last time, and the caller learns from `core.journal.on_announcement` when
to poll. Reference: apiserver `pkg/storage/cacher`, KEP-3157 for `sendInitialEvents`.
"""

from typing import Any, Literal

from core.kubernetes.apiserver.store import listoptions
from core.kubernetes.apiserver.store.listing import Predicate, order, parse_revision, predicate
from core.kubernetes.apiserver.store.watchcache import Event, WatchCache
from core.lib.apimachinery.conversion import from_stored, stored_row
from core.lib.apimachinery.customversions import all_from_storage, from_storage
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import CRDS, Resource

Type = Literal["ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"]

INITIAL_EVENTS_END = "k8s.io/initial-events-end"


class Watch:
    """One open watch. `closed` once it has ended by itself, after an ERROR event; `has_more` when a poll left some.

    request    who watches, and what
    since      the revision it began after
    revision   how far it has come
    woken      the latest change that it delivered
    """

    def __init__(self, row: Resource, request: Request, cache: WatchCache) -> None:
        """Start a watch with the request's selectors and resourceVersion. Raises BadRequest or Invalid."""
        options = request.options
        self.row = row
        self.request = request
        self.stored = stored_row(row)
        self.namespace = request.namespace
        self.cache = cache
        self.closed = self.has_more = False
        self.bookmarks = is_set(options.get("allowWatchBookmarks"))
        self.matches: Predicate | None = predicate(self.stored, request)
        initial = options.get("sendInitialEvents")
        listoptions.check(options, is_watch=True)
        start = parse_revision(options.get("resourceVersion"), prefix="")
        self._synthetic = is_set(initial) if initial is not None else not start
        self._ends_initial = self._synthetic and initial is not None and self.bookmarks
        self.revision = start or 0
        if not self._synthetic and not start:
            self.revision = cache.revision
        self.since = self.revision
        self.woken: Event | None = None

    def poll(self, room: int | None = None) -> list[dict[str, Any]]:
        """Return the watch events since the last call, oldest first. An event for a change also has its virtual `time`.

        The changes exceed `room` bytes of JSON by at most one event, which limits the memory that a slow client holds. A
        client that falls behind the cache's window has to list again.
        """
        self.has_more = False
        if self.closed:
            return []
        try:
            return self._initial() if self._synthetic else self._changes(room)
        except ApiError as error:  # the revision has expired, or an object cannot be converted
            self.closed = True
            return [_event("ERROR", error.status)]

    def _changes(self, room: int | None) -> list[dict[str, Any]]:
        events = self.cache.since(self.revision) if self.revision < self.cache.revision else []
        found: list[dict[str, Any]] = []
        size = 0
        for event in events:
            if room is not None and size >= room:
                self.has_more = True
                break
            self.revision = event.revision
            if event.resource == CRDS and self._is_outdated_by(event):
                self.closed = True
                break
            if event.resource == self.stored.name and (shown := self._seen(event)) is not None:
                found.append(shown | {"time": event.time})
                self.woken = event
                size += event.size
        return found

    def hears(self, event: Event) -> bool:
        """Return whether this watch would deliver an event for the change."""
        try:
            return event.resource == self.stored.name and self._seen(event) is not None
        except ApiError:
            return False

    def _is_outdated_by(self, event: Event) -> bool:
        """Whether a change of its definition ends the watch of a custom resource. The client then opens a new one."""
        row = self.row
        if not isinstance(row, CustomResource) or event.key.name != row.name or event.revision <= row.revision:
            return False
        return event.type == "DELETED" or event.object["spec"] != row.definition["spec"]

    def bookmark(self) -> dict[str, Any]:
        """An event that says only how far the watch has come, so that it can be resumed from there."""
        return self._bookmark({})

    def _initial(self) -> list[dict[str, Any]]:
        """The state to begin with, as if every object had just been added."""
        with self.cache.lock:
            objects = self.cache.all(self.stored.name, self.namespace)
            self.revision = max(self.cache.revision, self.revision)
        self._synthetic = False
        if isinstance(self.row, CustomResource):
            objects = all_from_storage(self.row, objects)
        objects = sorted(objects, key=lambda obj: order(self.row, obj))
        found = [self._event("ADDED", obj) for obj in objects if self.matches is None or self.matches(obj)]
        if self._ends_initial:
            found.append(self._bookmark({"annotations": {INITIAL_EVENTS_END: "true"}}))
        return found

    def _seen(self, event: Event) -> dict[str, Any] | None:
        """Return the watch event for a change after applying the watch's namespace and selectors, or None."""
        if self.namespace and event.key.namespace != self.namespace:
            return None
        new = self._read(event.now.peek())  # a parsed version would stay in the window, at three times the size
        if self.matches is None:
            return self._event(event.type, new)
        old = self._read(event.then.peek()) if event.then is not None else None
        before = old is not None and self.matches(old)
        if event.type != "DELETED" and self.matches(new):
            return self._event("MODIFIED" if before else "ADDED", new)
        if not before or old is None:
            return None
        # The last state that matched, at the revision at which it stopped to.
        gone = dict(old, metadata=dict(old["metadata"], resourceVersion=str(event.revision)))
        return self._event("DELETED", gone)

    def _read(self, stored: Obj) -> Obj:
        return from_storage(self.row, stored) if isinstance(self.row, CustomResource) else stored

    def _event(self, kind: Type, obj: Obj) -> dict[str, Any]:
        return _event(kind, from_stored(self.row, obj))

    def _bookmark(self, more: dict[str, Any]) -> dict[str, Any]:
        meta = {"resourceVersion": str(self.revision)} | more
        return _event("BOOKMARK", {"kind": self.row.kind, "apiVersion": self.row.api_version, "metadata": meta})


def is_set(value: Any) -> bool:
    """Return whether a boolean option is true, given as query text or as a Python value."""
    return value in (True, "true", "True", "TRUE", "t", "T", "1", 1)


def _event(kind: Type, obj: Obj) -> dict[str, Any]:
    return {"type": kind, "object": obj}
