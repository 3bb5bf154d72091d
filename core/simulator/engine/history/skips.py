"""Reads from the journal whether a cluster's clock is skipping ahead (`core.simulator.engine.loop.clock_changes`)."""

from dataclasses import replace

from core.journal.events import ClockSet
from core.journal.reading import newest
from core.models import Cluster
from core.simulator.engine.clock import SPEEDS
from core.simulator.engine.lifecycle.checkpoint import Checkpoint


def active_skip(cluster: Cluster, until: int | None = None) -> ClockSet | None:
    """Return the event that started the cluster's skip, or None if the clock is not skipping.

    For a row from the past, `until` is the newest journal entry of that time.
    """
    if cluster.speed <= 1:
        return None
    events = (entry.event for entry in newest(cluster.pk, [ClockSet], 3, until=until))  # a suspension adds two
    last = next((event for event in events if event.asleep is None), None)
    if last is None or not last.skip_to or last.speed != cluster.speed:
        return None
    return last if SPEEDS[0] <= last.speed_after <= SPEEDS[1] else None  # an imported event can have any number


def without_skip(checkpoint: Checkpoint, skip: ClockSet | None) -> Checkpoint:
    """Return a checkpoint from the time of `skip` with the clock that the user had chosen before it."""
    if skip is None:
        return checkpoint
    return replace(checkpoint, cluster=checkpoint.cluster.with_values(speed=skip.speed_after, paused=skip.paused_after))
