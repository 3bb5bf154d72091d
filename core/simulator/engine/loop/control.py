"""Pauses, resumes and steps a cluster's clock, and sets its speed. Each change is journaled and announced."""

import os
import socket
from collections.abc import Callable

from core.journal import Announcement, on_announcement
from core.journal.events import ClockSet
from core.lib.language import noted
from core.models import Cluster, RoleState
from core.simulator.engine import memory
from core.simulator.engine.clock import SPEEDS, ManualClock, WallClock
from core.simulator.engine.loop import stepping
from core.simulator.engine.loop.clock_changes import changing_clock, is_at_stop
from core.simulator.engine.loop.drive import Driven, Driver
from core.simulator.engine.loop.fence import Fenced
from core.simulator.engine.loop.host import Host
from core.simulator.engine.loop.renewals import drive_step
from core.simulator.engine.notes import Notes

CLAIMS = 5  # attempts of a step to claim the cluster from a worker that is finishing its slice
STEPPER = "stepper"  # the owner in `RoleState` while a user steps a paused cluster
STEPPERS_MAX = 8  # clusters whose caches are kept between two steps

_steppers: dict[int, Driver] = {}


def pause(cluster: Cluster, *, by: str = "") -> None:
    """Stop the cluster's virtual clock. The components do no work, but the API server still responds."""
    _set_clock(cluster, lambda row: setattr(row, "paused", True), by=by)


def resume(cluster: Cluster, *, by: str = "", keeps_stop: bool = False) -> None:
    """Restart the cluster's virtual clock from the time at which it was paused, and remove a stop that it has reached."""

    def restart(row: Cluster) -> None:
        row.paused = False
        if is_at_stop(row) and not keeps_stop:
            row.clock_stop = None

    _forget(cluster.pk)
    _set_clock(cluster, restart, by=by)


def set_speed(cluster: Cluster, speed: float, *, by: str = "") -> None:
    """Set the clock's speed in virtual seconds per wall second. Raises ValueError unless it is from 0.05 to 100."""
    low, high = SPEEDS
    if not low <= speed <= high:
        message = noted("the speed must be from {low:g} to {high:g} virtual seconds per second, not {speed:g}")
        raise ValueError(message.format(low=low, high=high, speed=speed))
    _set_clock(cluster, lambda row: setattr(row, "speed", speed), by=by)


def step(cluster: Cluster, *, by: str = "") -> str:
    """Run a paused cluster up to and including its next write, advancing the clock to the next timer if necessary.

    Lease renewals do not count (`renewals.py`).
    Return a description of the write. Raises ValueError if the cluster is not paused.
    """
    cluster.refresh_from_db()
    if not cluster.paused:
        raise ValueError(noted("cluster {cluster} is running; pause it before you step", cluster=cluster.name))
    driven, before, driver = _one_step(cluster)
    after = Cluster.read(cluster.pk).revision
    now = driver.host.now()
    passed = now - cluster.clock_base
    target = driven.step_writes[0].loop.target if driven.step_writes else ""
    event = ClockSet(
        paused=True,
        speed=cluster.speed,
        by=by,
        stepped=True,
        target=target,
        did=stepping.describe_step(driven),
        then=stepping.describe_next_step(driver),
        wrote=stepping.written_objects(driven),
        revisions=(before + 1, after) if after > before else (),
    )
    driver.host.queues.record()
    _set_clock(cluster, lambda row: row.anchor(WallClock().wall(), now=now), event, driver.host.notes)
    if not driven.done:
        return noted("no change is due within the next hour")
    done = "; ".join(driven.done)
    return noted("{verbatim} (after {seconds:.1f} s)", verbatim=done, seconds=passed) if passed >= 0.1 else done


def _one_step(cluster: Cluster) -> tuple[Driven, int, Driver]:
    """Run one step, and return its result, the revision before it and its driver. Retry if a worker claims the cluster."""
    driver = None
    for attempt in range(CLAIMS):
        try:
            driver = _stepper(cluster)
            driven, before = drive_step(driver, until=cluster.clock_base + 3600)
        except Fenced:  # a worker that had not seen the pause yet claimed the cluster again
            _forget(cluster.pk)
            if driver is not None:  # the renewals so far are stored, so the next attempt must not start before them
                cluster.clock_base = driver.host.now()
            if attempt == CLAIMS - 1:
                raise
        else:
            return driven, before, driver
    raise AssertionError("the last attempt answers or raises")


def _stepper(cluster: Cluster) -> Driver:
    """Return the driver that steps a paused cluster in this process. It is cached until another process claims the
    cluster.
    """
    driver = _steppers.get(cluster.pk)
    owners = RoleState.objects.filter(cluster=cluster).values_list("owner", flat=True)
    owner = f"{STEPPER}:{os.getpid()}@{socket.gethostname()[-40:]}"
    if driver is None or set(owners) != {owner}:
        driver = Driver(Host(cluster.pk, ManualClock(cluster.clock_base, WallClock().wall), owner))
    _steppers.pop(cluster.pk, None)
    _steppers[cluster.pk] = driver  # the newest last
    for oldest in tuple(_steppers)[:-STEPPERS_MAX]:
        _forget(oldest)
    assert isinstance(driver.host.clock, ManualClock)
    driver.host.clock.time = cluster.clock_base
    return driver


def _forget(cluster_id: int) -> None:
    if _steppers.pop(cluster_id, None) is not None:
        memory.dropped()


def _forget_if_idle(announcement: Announcement) -> None:
    if announcement.is_idle:
        _forget(announcement.cluster_id)


on_announcement(_forget_if_idle)


def _set_clock(
    cluster: Cluster,
    change: Callable[[Cluster], None],
    event: ClockSet | None = None,
    notes: Notes | None = None,
    by: str = "",
) -> None:
    """Apply `change` to the cluster's locked row, and journal the new state of the clock.

    A step passes its own `event`, and in `notes` the journal events that its driver has buffered.
    """
    with changing_clock(cluster) as transaction:
        row = transaction.cluster
        change(row)
        if notes is not None:
            notes.save(transaction)
        transaction.record(event or ClockSet(row.paused, row.speed, by=by))
