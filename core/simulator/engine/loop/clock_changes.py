"""Changes a cluster's clock in a transaction, skips ahead to a later time, and stops the clock at a given time.

A skip runs the clock fast until a given time, so every timer on the way fires as usual. Its `ClockSet` journal event holds
that time and the clock to return to. The cluster's worker ends the skip, and so does any other change of the clock.

A stop is a column of the cluster's row, so no reader sees a later time, even if the worker is late.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from core.journal import announce
from core.journal.events import Before, ClockSet
from core.journal.reading import newest
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Group, Transaction
from core.lib.language import noted
from core.models import Cluster
from core.models.cluster import CLOCK_FIELDS
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.skips import active_skip

SKIP_SPEED_MAX = 60
SKIP_WALL_SECONDS = 2  # a short skip runs more slowly, so that a late worker does not carry it far past its end
SKIP_SECONDS_MAX = 3600


@contextmanager
def changing_clock(cluster: Cluster) -> Iterator[Transaction]:
    """Open a transaction for changing the cluster's clock, and cancel any fast-forward that is in progress.

    The caller changes the row `transaction.cluster` and records a `ClockSet`.
    """
    clock = WallClock()
    with Group(cluster.pk, clock.now).transaction() as transaction:
        row = transaction.cluster
        transaction.record(Before("cluster", {"clock": {"paused": row.paused, "speed": row.speed}}))
        row.anchor(clock.wall())
        if skip := active_skip(row):
            row.speed = skip.speed_after
        yield transaction
        row.topology += 1
        row.save(update_fields=["paused", "speed", "topology", "clock_stop", *CLOCK_FIELDS])
    announce(transaction, topology=True)
    cluster.refresh_from_db()


def skip_to(cluster: Cluster, time: float, *, by: str = "") -> None:
    """Run the clock fast until the virtual `time`. Raises ValueError if that is not within the next hour."""
    seconds = time - WallClock().now(cluster)
    if not 0 < seconds <= SKIP_SECONDS_MAX:
        raise ValueError(noted("you can skip only to a time within the next hour of cluster time"))
    with changing_clock(cluster) as transaction:
        row = transaction.cluster
        earlier = newest(row.pk, [ClockSet], 1)
        was_paused = row.paused or any(entry.event.paused_after for entry in earlier)
        speed = max(2, row.speed, min(SKIP_SPEED_MAX, seconds // SKIP_WALL_SECONDS))
        transaction.record(ClockSet(False, speed, by=by, skip_to=time, speed_after=row.speed, paused_after=was_paused))
        row.paused, row.speed = False, speed
        row.clock_stop = None


def schedule_skip_end(agenda: Agenda[Reconciler], current_row: Callable[[], Cluster]) -> None:
    """If the clock is fast-forwarding to a time (`skip_to`), set the timer that restores its speed at that time."""
    if skip := active_skip(current_row()):
        agenda.at(skip.skip_to, lambda: _end_skip(current_row(), skip))


def _end_skip(cluster: Cluster, skip: ClockSet) -> None:
    if active_skip(cluster) != skip:
        return
    with changing_clock(cluster) as transaction:
        row = transaction.cluster
        row.paused |= skip.paused_after
        transaction.record(ClockSet(row.paused, row.speed))


def stop_at(cluster: Cluster, time: float | None, *, pauses: bool = False) -> None:
    """Let the clock run only until the virtual `time`, or remove that limit. With `pauses`, the worker pauses it there.

    This is not journaled, because the clock keeps its speed.
    """
    current = Cluster.read(cluster.pk)
    if current.clock_stop == time and (time is None or current.pauses_at_stop == pauses):
        return
    clock = WallClock()
    with Group(cluster.pk, clock.now).transaction() as transaction:
        row = transaction.cluster
        row.anchor(clock.wall())
        row.clock_stop, row.pauses_at_stop = time, pauses
        row.topology += 1
        row.save(update_fields=["clock_stop", "pauses_at_stop", "topology", *CLOCK_FIELDS])
    announce(transaction, topology=True)


def catch_up(cluster: Cluster, time: float, wall: float) -> None:
    """Set the clock forward, so that it read the virtual `time` at the wall-clock time `wall`.

    It goes no further than `Cluster.clock_limit`, so the components see only what a late worker would cause.
    """
    clock = WallClock()
    with Group(cluster.pk, clock.now).transaction() as transaction:
        row = transaction.cluster
        row.anchor(clock.wall())
        since = 0.0 if row.stands else (row.clock_anchor - wall) * row.speed
        row.clock_base = max(row.clock_base, min(time + since, row.clock_limit))
        row.topology += 1
        row.save(update_fields=["topology", *CLOCK_FIELDS])
    announce(transaction, topology=True)
    cluster.refresh_from_db()


def schedule_pause_at_stop(agenda: Agenda[Reconciler], current_row: Callable[[], Cluster]) -> None:
    """Set the timer that pauses the clock at its stop, if `stop_at` has asked for that."""
    row = current_row()
    if row.clock_stop is not None and row.pauses_at_stop:
        agenda.at(row.clock_stop, lambda: _pause_at_stop(current_row()))


def _pause_at_stop(cluster: Cluster) -> None:
    if not _is_pause_due(cluster):
        return
    with changing_clock(cluster) as transaction:
        row = transaction.cluster
        row.paused |= _is_pause_due(row)  # another process may have moved the stop
        transaction.record(ClockSet(row.paused, row.speed))


def _is_pause_due(cluster: Cluster) -> bool:
    return is_at_stop(cluster) and cluster.pauses_at_stop and not cluster.paused


def is_at_stop(cluster: Cluster) -> bool:
    """Return whether the clock has reached the time of `stop_at`."""
    return cluster.clock_stop is not None and WallClock().now(cluster) >= cluster.clock_stop
