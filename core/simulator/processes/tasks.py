"""A worker's tasks: driving the clusters that wait for a worker, and the sweep that makes sure none is forgotten.

A slice is idempotent and fenced: running it twice, late or never does no harm beyond delay.
"""

import logging
import time
from collections.abc import Iterator
from contextlib import contextmanager
from math import inf
from typing import Any

from django.conf import settings
from django.db import close_old_connections
from django.db.models import F, QuerySet
from django.utils.module_loading import import_string

from core.lib.instance.broker import SWEEP_EVERY
from core.models import Cluster, IdentityProvider, RoleState, WebhookCall
from core.models.prepared import prepared
from core.models.refusals import NotWritable, RefusalLog
from core.models.store import store
from core.models.unit_of_work import WriteConflict
from core.simulator.engine.clock import wall_time
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.loop.drive import Driven, Driver
from core.simulator.engine.loop.fence import Fenced
from core.simulator.processes.cluster_backoff import ClusterBackoffs
from core.simulator.processes.driver_cache import driver_of, drivers, let_go, relays, shares, unfinished
from core.simulator.processes.role_states import note, notes
from core.simulator.processes.streams.frames import Frame, Kind
from core.simulator.processes.streams.worker import Relay
from core.simulator.processes.timers import LOOKAHEAD, Timers
from core.simulator.processes.watchdog import Watchdog

logger = logging.getLogger(__name__)

REFUSED_EVERY = 2.0  # wall seconds between attempts while the database takes no writes
refusal_log = RefusalLog()

backoffs = ClusterBackoffs()
timers: Timers = import_string(settings.WAKEUPS["timers"])(lambda cluster_ids: line().wake_all(cluster_ids))
watchdog = Watchdog()


def line() -> Any:
    """Return the object that carries this process's wake-ups, such as a `wakeups.Wakeups`."""
    return import_string(settings.WAKEUPS["line"])()


@watchdog.watching()
def drive_queue(queue: str) -> None:
    """Drive the clusters that have waited longest in a queue, each for a slice."""
    with_streams = [cluster_id for cluster_id, relay in relays.items() if relay]  # a move would end them
    drive_all(line().take(queue, with_streams))


def drive_all(woken: dict[int, list[Frame] | None]) -> None:
    """Drive the clusters with their frames. Those with input go first, and those that used up their last slice go last."""
    close_old_connections()
    try:
        for cluster_id in sorted(woken, key=lambda each: (each in unfinished, not woken[each])):
            frames = woken[cluster_id]
            with watchdog.watching(), handling_errors(cluster_id, frames):
                if frames is None:
                    hand_over(cluster_id)
                elif delay := delay_of(cluster_id, has_input=bool(frames)):
                    wake_after(cluster_id, delay)
                else:
                    with charging(cluster_id):
                        drive_cluster(cluster_id, frames)
    finally:
        line().end()


def delay_of(cluster_id: int, *, has_input: bool) -> float:
    """Return the wall seconds for which a cluster has to wait, because it has failed or has used its share of CPU time."""
    throttled = 0.0 if has_input else shares.delay(cluster_id, time.monotonic())
    return throttled or backoffs.left(cluster_id)


def hand_over(cluster_id: int) -> None:
    """Save and drop a cluster that has moved to another worker."""
    if cluster_id in drivers:
        drivers[cluster_id].flush()
    let_go(cluster_id)


def drive_cluster(cluster_id: int, frames: list[Frame]) -> None:
    """Run a slice, serve the streams, and schedule the next wake-up."""
    is_opening = any(frame.kind == Kind.OPEN for frame in frames)
    if is_opening or (frames and relays.get(cluster_id)):
        suspension.keep_awake(cluster_id)
    driver = driver_of(cluster_id, is_opening=is_opening)
    if is_called := driver is None and has_webhook_calls(cluster_id):
        driver = driver_of(cluster_id, is_opening=True)  # a paused cluster's API still responds
    if driver is None:
        return
    is_first = driver not in notes
    if frames or relays.get(cluster_id) or is_called:
        drive_with_streams(driver, frames)
    else:
        driven = run_slice(driver)
        finish(driver, driven.next_due, busy=driven.busy)
    refusal_log.taken()
    if is_first:
        backoffs.end(cluster_id)


def run_slice(driver: Driver) -> Driven:
    """Run the cluster in memory until it is idle or its time is up, and commit."""
    with store.slice(driver.host.cluster_id):
        return driver.drive(budget=driver.host.cluster.limits.slice)


@contextmanager
def handling_errors(cluster_id: int, frames: list[Frame] | None) -> Iterator[None]:
    """Keep the failure of one cluster's slice from the other clusters."""
    try:
        yield
    except (Fenced, WriteConflict) as error:
        logger.info("%s", error)
        let_go(cluster_id)
        line().try_wake(cluster_id)
    except Cluster.DoesNotExist:
        let_go(cluster_id)  # deleted a moment ago
    except NotWritable as error:
        let_go(cluster_id)
        timers.set(cluster_id, REFUSED_EVERY)
        refusal_log.refused(error)
    except Exception as error:
        # Whatever went wrong, what is in memory may be half done: the next drive starts from the database.
        let_go(cluster_id)
        wake_after(cluster_id, backoffs.begin(cluster_id, error))
    finally:
        if frames:  # no host took them
            Relay(line().reply).abandon(frames)


@contextmanager
def charging(cluster_id: int) -> Iterator[None]:
    """Count the block's CPU time against a guest cluster that has used up its slice and shares this worker."""
    began = time.thread_time()
    yield
    if cluster_id in unfinished and len(drivers) > 1 and drivers[cluster_id].host.cluster.guest:
        shares.charge(cluster_id, time.thread_time() - began, time.monotonic())


def drive_with_streams(driver: Driver, frames: list[Frame]) -> None:
    """Serve the streams before and after a slice, and empty `frames`. In a paused cluster, only serve the streams.

    The relay never runs inside the slice, so a client sees only the output of committed work.
    """
    host = driver.host
    relay = relays.setdefault(host.cluster_id, Relay(line().reply))
    host.refresh()
    is_busy = relay.serve(host, frames)
    frames.clear()
    if not host.cluster.paused:
        is_busy = run_slice(driver).busy
        is_busy |= (bool(relay) and relay.serve(host)) or bool(host.agenda.ready_count)
    finish(driver, driver.next_due(), busy=is_busy, within=relay.wall_delay(host) if relay else inf)


def has_webhook_calls(cluster_id: int) -> bool:
    """Whether another process waits for a call that it made since the clock was paused."""
    calls = WebhookCall.objects.filter(cluster_id=cluster_id, outcome=None)
    return calls.filter(time__gte=F("cluster__clock_base")).exists()


def wake_after(cluster_id: int, delay: float) -> None:
    """Wake the cluster in `delay` wall seconds; if the delay is infinite, resuming the clock wakes it."""
    if delay < float("inf"):
        timers.set(cluster_id, delay)


def finish(driver: Driver, next_due: float | None, *, busy: bool, within: float = inf) -> None:
    """Record when the cluster is due next, and arrange for it. Its streams need it `within` wall seconds."""
    host, wall = driver.host, wall_time()
    note(driver, host.now() if busy else next_due, wall)
    cluster_id = host.cluster_id
    within = min(within, driver.detail_delay())
    delay = 0.0 if busy else host.cluster.wall_delay(next_due, wall) if next_due is not None else float("inf")
    unfinished.discard(cluster_id)
    if busy:
        unfinished.add(cluster_id)
    if busy or host.has_undelivered_writes:  # a worker's own commits do not wake it
        line().try_wake(host.cluster_id)
    elif delay < LOOKAHEAD or within < inf:
        timers.set(cluster_id, min(delay, within))
    else:
        timers.cancel(cluster_id)


@watchdog.watching()
def sweep() -> None:
    """Wake what is overdue or has not seen the newest revision: after a crash, a flush, a lost message, a long timer."""
    close_old_connections()
    wall = wall_time()
    line().note_sweep(wall)
    running = [cluster for cluster in suspension.suspend_idle() if not cluster.stands]
    states = {state.cluster_id: state for state in _states_of_awake_clusters()} if running else {}
    overdue = []
    for cluster in running:
        now = cluster.virtual_time(wall)
        if is_overdue(states.get(cluster.pk), cluster.revision, now, wall):
            overdue.append(cluster.pk)
    line().wake_all(overdue)
    if any(due <= wall for (due,) in _score_deliveries()):
        line().send_scores()


@prepared
def _score_deliveries() -> QuerySet[IdentityProvider, Any]:
    return IdentityProvider.objects.exclude(next_delivery=None).values_list("next_delivery")


@prepared
def _states_of_awake_clusters() -> QuerySet[RoleState]:
    states = RoleState.objects.filter(cluster__asleep=None)
    return states.only("cluster", "due_at", "seen_revision", "driven_at")


def is_overdue(state: RoleState | None, revision: int, horizon: float, wall: float) -> bool:
    """Whether a cluster was never driven, or not lately though it is due by `horizon` or behind `revision`."""
    if state is None:
        return True
    is_due = state.due_at is not None and state.due_at <= horizon
    return (is_due or state.seen_revision < revision) and state.driven_at < wall - SWEEP_EVERY
