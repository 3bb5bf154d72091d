"""When an Event was and about whom, in both dialects of its authors."""

import pytest

from core.lib.kube.events import about, first_seen, happened_at, last_seen, times_seen

pytestmark = pytest.mark.quick

FIRST, AGAIN, LAST = "2026-01-01T00:00:00Z", "2026-01-01T00:10:00Z", "2026-01-01T00:20:00.500000Z"
START = 1_767_225_600.0

EVENTS = {
    # what it says → first seen, last seen, how often
    "counted": ({"firstTimestamp": FIRST, "lastTimestamp": AGAIN, "count": 4, "eventTime": None}, (FIRST, AGAIN, 4)),
    "once, with a time of its own": ({"eventTime": FIRST, "firstTimestamp": None, "count": None}, (FIRST, FIRST, 1)),
    "a series": ({"eventTime": FIRST, "series": {"count": 7, "lastObservedTime": LAST}}, (FIRST, LAST, 7)),
    "by hand, without a time": ({"series": None}, (None, None, 1)),
}


@pytest.mark.parametrize(("event", "seen"), EVENTS.values(), ids=EVENTS)
def test_event_was_seen(event: dict, seen: tuple) -> None:
    assert (first_seen(event), last_seen(event), times_seen(event)) == seen


def test_event_without_a_time_happened_when_it_was_stored() -> None:
    stored = {"metadata": {"creationTimestamp": AGAIN}}
    assert happened_at(stored) == START + 600
    assert happened_at(stored | EVENTS["a series"][0]) == START + 1200.5


def test_event_may_be_about_nothing() -> None:
    assert about({"involvedObject": {"kind": "Pod", "name": "a"}}) == {"kind": "Pod", "name": "a"}
    assert about({}) == {}
