"""Records Events with the fields of events.k8s.io (`eventTime`, `action` and `series`), as the scheduler does.

An Event that repeats within six minutes becomes a series, even if its message differs. A series is counted in memory,
and written when it begins and then at most every 30 minutes.

Upstream: client-go `tools/events`.
"""

from dataclasses import dataclass
from typing import Any

from core.kubernetes.client.agenda import Agenda
from core.kubernetes.client.recorder import REMEMBERED_MAX, Recorder, Send
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request, User
from core.lib.kube.times import micro_timestamp

SERIES_FOR = 360.0  # seconds; finishTime
REFRESH = 1800.0  # seconds; refreshTime


@dataclass(slots=True)
class Series:
    """A repeating Event: its name, its count, and when it last occurred and was last written."""

    name: str
    count: int
    last: float
    written: float


class SeriesRecorder(Recorder):
    """An Event recorder that combines repeated Events into a series. `host` is the reporting instance's machine."""

    def __init__(self, component: str, user: User, agenda: Agenda[Any], send: Send, host: str = "") -> None:
        super().__init__(component, user, agenda, send, host)
        self._series: dict[tuple[Any, ...], Series] = {}

    def forget_expired(self, now: float) -> None:
        """Drop expired cache entries, including the Event series that have ended."""
        super().forget_expired(now)
        self._series = {same: series for same, series in self._series.items() if now - series.last < SERIES_FOR}

    def record(
        self, obj: Obj, reason: str, action: str, note: str, *, warning: bool = False, related: Obj | None = None
    ) -> None:
        """Record an Event about `obj`, or extend its series. `action` names the operation, such as `Binding`."""
        kind = "Warning" if warning else "Normal"
        meta, now = obj["metadata"], self.agenda.now
        namespace = meta.get("namespace") or "default"
        same = (obj["kind"], namespace, meta["name"], meta.get("uid"), kind, reason, action)
        series = self._series.get(same)
        if series is not None and now - series.last < SERIES_FOR:
            series.count, series.last = series.count + 1, now
            if series.count == 2 or now - series.written >= REFRESH:
                series.written = now
                patch = {"series": {"count": series.count, "lastObservedTime": micro_timestamp(now)}}
                self.send(
                    Request("patch", "events", namespace, series.name, "", patch, PatchType.MERGE, user=self.user),
                    lambda: self._series.pop(same, None),  # it was never stored: the next time it is created
                )
            return
        name = self.name_of(meta["name"], same)
        self._series[same] = Series(name, 1, now, now)
        if len(self._series) > REMEMBERED_MAX:
            del self._series[next(iter(self._series))]
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": namespace},
            "involvedObject": self.reference(obj),
            "type": kind,
            "reason": reason,
            "message": note[:1024],
            "action": action,
            "eventTime": micro_timestamp(now),
            "reportingComponent": self.component,
            "reportingInstance": f"{self.component}-{self.host}",
        } | ({"related": self.reference(related)} if related else {})
        create = Request("create", "events", namespace, body=event, user=self.user)
        self.send(create, lambda: self._series.pop(same, None))
