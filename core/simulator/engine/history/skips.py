"""Reads from the journal whether a cluster's clock is skipping ahead (`core.simulator.engine.loop.clock_changes`)."""

from core.journal.events import ClockSet
from core.journal.reading import newest
from core.models import Cluster
from core.simulator.engine.clock import SPEEDS


def active_skip(cluster: Cluster) -> ClockSet | None:
    """Return the event that started the cluster's skip, or None if the clock is not skipping."""
    if cluster.speed <= 1:
        return None
    events = (entry.event for entry in newest(cluster.pk, [ClockSet], 3))  # a suspension adds two
    last = next((event for event in events if event.asleep is None), None)
    if last is None or not last.skip_to or last.speed != cluster.speed:
        return None
    return last if SPEEDS[0] <= last.speed_after <= SPEEDS[1] else None  # an imported event can have any number
