"""Marks each object that a component cannot read with a Warning Event."""

from typing import Any

from core.kubernetes.client import Agenda
from core.kubernetes.client.recorder import Recorder, Send
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.kube.requests import APISERVER

SOURCE = "cluster-viz"


class UnreadableEvents:
    """Records the Events of one cluster. They never quote the exception, which can contain a Secret's value."""

    def __init__(self, agenda: Agenda[Any], send: Send) -> None:
        self._recorder = Recorder(SOURCE, APISERVER, agenda, send)

    def record(self, obj: Obj) -> None:
        """Record an Event about a stored object. An Event gets none, because that could repeat forever."""
        is_stored = "resourceVersion" in obj.get("metadata", {}) and "kind" in obj
        if is_stored and obj["kind"] != "Event":
            self._recorder.warning(obj, unreadable.REASON, unreadable.EXPLANATION)
