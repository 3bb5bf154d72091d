"""Marks each object that a component cannot read with a Warning Event.

The Event names the newest `resourceVersion` that was unreadable, so the mark ends as soon as you correct the object.
"""

from math import inf
from typing import Any

from core.kubernetes.client import Agenda
from core.kubernetes.client.recorder import REFILL, REMEMBERED_MAX, Recorder, Send
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.requests import APISERVER

SOURCE = "cluster-viz"


class UnreadableEvents(Recorder):
    """Records the Events of one cluster. They never quote the exception, which can contain a Secret's value."""

    def __init__(self, agenda: Agenda[Any], send: Send) -> None:
        super().__init__(SOURCE, APISERVER, agenda, send)
        self._marked: dict[str, tuple[int, float]] = {}  # UID → the revision and the time of its last Event

    def record(self, obj: Obj) -> None:
        """Record an Event about a stored object. An Event gets none, because that could repeat forever."""
        is_stored = "resourceVersion" in obj.get("metadata", {}) and "kind" in obj
        if not is_stored or obj["kind"] == "Event":
            return
        uid, revision, now = obj["metadata"].get("uid", ""), revision_of(obj), self.agenda.now
        marked_revision, marked_at = self._marked.get(uid, (0, -inf))
        if revision > marked_revision or now - marked_at >= REFILL:
            self._marked[uid] = revision, now
            if len(self._marked) > REMEMBERED_MAX:
                del self._marked[next(iter(self._marked))]
            self.warning(obj, unreadable.REASON, unreadable.EXPLANATION)

    def repetition(self, obj: Obj, count: int, message: str) -> Obj:
        """Move the Event to the object's new version."""
        return super().repetition(obj, count, message) | {"involvedObject": self.reference(obj)}

    def _is_spam(self, subject: tuple[str, str], now: float) -> bool:
        """`record` has its own limit. A dropped Event would end the mark of an object that is still unreadable."""
        return False
