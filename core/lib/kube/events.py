"""Reading an Event: whom it is about, when it was seen, how often.

Events are stored in the form of the core group, but their authors speak two dialects: `client.recorder` gives a first and a
last time and a count, `client.series` the time of the event and, once it happened again, a series. Reference: kubernetes
`pkg/printers/internalversion`, `printEvent`.
"""

from collections.abc import Iterable
from typing import Any

from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.times import parse_timestamp

COMBINED = "(combined from similar events): "


def about(event: Obj) -> dict[str, Any]:
    """The reference to the object it is about: kind, name, namespace and more, as far as its author knew them."""
    return event.get("involvedObject") or {}


def first_seen(event: Obj) -> str | None:
    """The timestamp of its first occurrence; None when it says none."""
    return event.get("firstTimestamp") or event.get("eventTime")


def last_seen(event: Obj) -> str | None:
    """The timestamp of its newest occurrence; None when it says none."""
    series = event.get("series") or {}
    return series.get("lastObservedTime") or event.get("lastTimestamp") or first_seen(event)


def happened_at(event: Obj) -> float:
    """Virtual seconds of its newest occurrence; of one that says none, when it was stored."""
    return parse_timestamp(last_seen(event) or event["metadata"]["creationTimestamp"])


def times_seen(event: Obj) -> int:
    """How often it happened."""
    return (event.get("series") or {}).get("count") or event.get("count") or 1


def describe_order(event: Obj) -> tuple[str, str]:
    """The sort key of `kubectl describe`. It reads only `lastTimestamp`, so the scheduler's Events come first."""
    return event.get("lastTimestamp") or "", event["metadata"]["name"]


def failed_creation(events: Iterable[Obj], owner: Obj) -> str:
    """Return the message of a workload's newest Event, if it says that the API server rejected a Pod."""
    meta = owner["metadata"]
    newest = next(iter(newest_about(events, owner["kind"], meta["name"])), {})
    is_failure = newest.get("reason") == "FailedCreate" and about(newest).get("uid") == meta.get("uid")
    return newest.get("message", "").removeprefix(COMBINED) if is_failure else ""


def newest_about(events: Iterable[Obj], kind: str, name: str) -> list[Obj]:
    """Those about one object, of a namespace's `events`, the newest first."""
    found = [event for event in events if (about(event).get("kind"), about(event).get("name")) == (kind, name)]
    return sorted(found, key=lambda event: (happened_at(event), revision_of(event)), reverse=True)
