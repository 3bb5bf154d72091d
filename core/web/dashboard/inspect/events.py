"""The cluster's own Events about one object, as `kubectl describe` lists them."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.events import happened_at, newest_about, times_seen

EVENTS_SHOWN = 8


@dataclass(frozen=True, slots=True)
class Event:
    """An Event that a component reported for an object, `count` times, the last time `age` seconds ago."""

    reason: str
    message: str
    is_warning: bool
    count: int
    age: float


def events_of(view: ClusterView, kind: str, namespace: str, name: str) -> tuple[Event, ...]:
    """The newest first."""
    return tuple(
        Event(
            event.get("reason", ""),
            event.get("message", ""),
            event.get("type") == "Warning",
            times_seen(event),
            view.now - happened_at(event),
        )
        for event in newest_about(view.objects.all("events", namespace), kind, name)[:EVENTS_SHOWN]
    )
