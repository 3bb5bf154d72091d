"""The Celery tasks: one slice of driving, and the sweep that makes sure nothing is forgotten.

`drive` is idempotent and fenced: running it twice, late or never does no harm beyond delay. A worker process keeps the
hosts it drove, so the caches of a cluster stay warm where its tasks go.
"""

import logging
import os
import time
from collections import OrderedDict
from functools import cache
from math import inf
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

from celery.signals import worker_init
from django.db import close_old_connections, connection, transaction
from django.db.models import F, QuerySet

from cluster_viz.broker import SEND_SCORES, SWEEP, SWEEP_EVERY
from cluster_viz.celery import app
from core.engine import memory
from core.engine.clock import WallClock
from core.engine.lifecycle import suspension
from core.engine.loop.drive import Driver
from core.engine.loop.fence import Fenced
from core.engine.loop.host import Host
from core.engine.roles import CONTROL_PLANE, NODES, ROLES
from core.models import Cluster, IdentityProvider, RoleState, WebhookCall
from core.models.prepared import prepared
from core.models.refusals import NotWritable, Said
from core.models.turns import turn
from core.processes.listing import host_name
from core.processes.request_totals import share_counts, start_sharing
from core.processes.role_backoff import RoleBackoffs
from core.processes.streams.frames import Frame, Kind
from core.processes.streams.worker import Relay
from core.processes.timers import LOOKAHEAD, Timers
from core.processes.wakeups import line
from core.processes.watchdog import Watchdog

logger = logging.getLogger(__name__)

HOSTS_MAX = 256  # clusters whose caches one worker keeps: the largest class, and what else there is

NOTE_EVERY = 1.0  # wall seconds
REFUSED_EVERY = 2.0  # wall seconds between attempts while the database takes no writes
said = Said()

STANDING = (
    "SELECT c.paused, c.asleep, s.owner FROM core_cluster c"
    " LEFT JOIN core_rolestate s ON s.cluster_id = c.id AND s.role = %s WHERE c.id = %s"
)
UPDATE_ROLE = (  # in SQL, because the ORM would build one query for each cluster while other writers wait
    "UPDATE core_rolestate SET due_at = %s, seen_revision = %s, watched_from = %s, driven_at = %s"
    " WHERE cluster_id = %s AND role = %s AND owner = %s"
)


class Note(NamedTuple):
    """What a role's row is to say: `due` in virtual seconds, two revisions, and when it was driven."""

    role: str
    due: float | None
    seen: int
    watched_from: int
    wall: float


notes: WeakKeyDictionary[Driver, Note] = WeakKeyDictionary()  # as last written from here
unnoted: WeakKeyDictionary[Driver, Note] = WeakKeyDictionary()
drivers: OrderedDict[tuple[int, str], Driver] = OrderedDict()
relays: dict[tuple[int, str], Relay] = {}
backoffs = RoleBackoffs()
timers = Timers(lambda cluster_id, role: line().try_wake(cluster_id, role))
watchdog = Watchdog()


def enable_watchdog(**_: object) -> None:
    """This process is a worker, so its tasks get a time limit."""
    watchdog.enable(app.conf.task_time_limit)


worker_init.connect(enable_watchdog)
worker_init.connect(start_sharing)


@app.task(name="core.processes.tasks.drive")
@watchdog.watching()
def drive(cluster_id: int, role: str) -> None:
    """Drive one role of one cluster for a slice, and see to it that it is woken when it is due next."""
    close_old_connections()
    wakeups = line()
    frames = wakeups.begin(cluster_id, role, may_move=not relays.get((cluster_id, role)))  # a move ends streams
    try:
        if frames is None:  # the role has moved to another worker
            if (cluster_id, role) in drivers:
                drivers[cluster_id, role].flush()
            let_go((cluster_id, role))
            return
        left = backoffs.left(cluster_id, role)
        if left > 0:
            wake_after(cluster_id, role, left)
            return
        is_opening = any(frame.kind == Kind.OPEN for frame in frames)
        if is_opening or (frames and relays.get((cluster_id, role))):
            suspension.keep_awake(cluster_id)
        driver = driver_of(cluster_id, role, is_opening=is_opening)
        if is_called := driver is None and role == NODES and has_webhook_calls(cluster_id):
            driver = driver_of(cluster_id, role, is_opening=True)  # a paused cluster's API still responds
        if driver is None:
            return
        is_first = driver not in notes
        if frames or relays.get((cluster_id, role)) or is_called:
            drive_with_streams(driver, frames)
        else:
            driven = driver.drive(budget=driver.host.cluster.limits.slice)
            finish(driver, role, driven.next_due, busy=driven.busy)
        said.taken()
        if is_first:
            backoffs.end(cluster_id, role)
    except Fenced as fenced:
        logger.info("%s", fenced)
        let_go((cluster_id, role))
        wakeups.try_wake(cluster_id, role)
    except Cluster.DoesNotExist:
        let_go((cluster_id, role))  # deleted a moment ago
    except NotWritable as error:
        let_go((cluster_id, role))
        timers.set((cluster_id, role), REFUSED_EVERY)
        if role == ROLES[0]:  # one process says it for all
            said.refused(error)
    except Exception as error:
        # Whatever went wrong, what is in memory may be half done: the next drive starts from the database.
        let_go((cluster_id, role))
        wake_after(cluster_id, role, backoffs.begin(cluster_id, role, error))
    finally:
        if frames:  # no host took them
            Relay(wakeups.reply).abandon(frames)
        wakeups.end()


def drive_with_streams(driver: Driver, frames: list[Frame]) -> None:
    """Serve the streams before and after a slice, and empty `frames`. In a paused cluster, only serve the streams."""
    host = driver.host
    relay = relays.setdefault((host.cluster_id, NODES), Relay(line().reply))
    host.refresh()
    is_busy = relay.serve(host, frames)
    frames.clear()
    if not host.cluster.paused:
        is_busy = driver.drive(budget=host.cluster.limits.slice).busy
        is_busy |= (bool(relay) and relay.serve(host)) or bool(host.agenda.standing)
    finish(driver, NODES, driver.next_due(), busy=is_busy, within=relay.wall_delay(host) if relay else inf)


def has_webhook_calls(cluster_id: int) -> bool:
    """Whether another process waits for a call that it made since the clock was paused."""
    calls = WebhookCall.objects.filter(cluster_id=cluster_id, outcome=None)
    return calls.filter(time__gte=F("cluster__clock_base")).exists()


def wake_after(cluster_id: int, role: str, delay: float) -> None:
    """Wake the role in `delay` wall seconds; if the delay is infinite, resuming the clock wakes it."""
    if delay < float("inf"):
        timers.set((cluster_id, role), delay)


@cache
def owner() -> str:
    """This process's name in the fence. Not made at import: forks of one process are several owners."""
    return f"{host_name()}:{os.getpid()}:{time.monotonic_ns()}"


def driver_of(cluster_id: int, role: str, *, is_opening: bool = False) -> Driver | None:
    """The warm driver of this process, or a new one. None while the cluster is asleep or gone, and while it is paused
    unless a stream is open or opening."""
    key = (cluster_id, role)
    with connection.cursor() as cursor:
        cursor.execute(STANDING, [role, cluster_id])
        paused, asleep, claimed_by = cursor.fetchone() or (None, None, "")
    if paused is None or asleep is not None:
        let_go(key)
        return None
    if paused and not is_opening:
        if key in drivers and claimed_by == owner():
            drivers[key].flush()
        if relays.get(key) and claimed_by != owner():  # a step has taken the role
            let_go(key)
        return drivers[key] if relays.get(key) else None
    driver = drivers.get(key)
    if driver is None or claimed_by != owner():
        let_go(key)
        let_go_of_others()
        driver = drivers[key] = Driver(Host(cluster_id, (role,), WallClock(), owner()))
        share_counts(driver.host.server)
        if len(drivers) > HOSTS_MAX:
            let_go(next(iter(drivers)))
    drivers.move_to_end(key)
    return driver


def let_go(key: tuple[int, str]) -> None:
    """Drop the caches of a cluster, and end its streams."""
    if (relay := relays.pop(key, None)) is not None:
        relay.abandon()
    if (driver := drivers.pop(key, None)) is not None:
        unnoted.pop(driver, None)
        memory.dropped()


def let_go_of_others() -> None:
    """Drop the caches of clusters that another worker drives by now, or nobody: their next wake-ups go elsewhere."""
    mine = set(RoleState.objects.filter(owner=owner()).values_list("cluster_id", "role"))
    for key in drivers.keys() - mine:
        let_go(key)


def finish(driver: Driver, role: str, next_due: float | None, *, busy: bool, within: float = inf) -> None:
    """Record when the role is due next, and arrange for it. Its streams need it `within` wall seconds."""
    host, wall = driver.host, time.time()
    note(driver, role, host.now() if busy else next_due, wall)
    subject, within = (host.cluster_id, role), min(within, driver.detail_delay())
    delay = 0.0 if busy else host.cluster.wall_delay(next_due, wall) if next_due is not None else float("inf")
    if busy:
        line().try_wake(host.cluster_id, role)
    elif delay < LOOKAHEAD or within < inf:
        timers.set(subject, min(delay, within))
    else:
        timers.cancel(subject)


def note(driver: Driver, role: str, due: float | None, wall: float) -> None:
    """Tell the sweep when the role is due and what it has seen.

    The notes of all clusters share one transaction a second, because an outdated note only makes the sweep wake the role
    once for nothing. The exception is a timer that would be lost with this process: one that is earlier than the stored
    note says, while that note is not behind the cluster's revision.
    """
    host = driver.host
    unnoted[driver] = Note(role, due, host.informers.revision, host.server.cache.loaded_at, wall)
    noted = notes.get(driver)
    is_earlier = noted is not None and due is not None and (noted.due is None or due < noted.due)
    can_wait = noted is not None and (not is_earlier or noted.seen < host.informers.revision)
    if can_wait and wall - max(one.wall for one in notes.values()) < NOTE_EVERY:
        return
    rows = [
        (one.due, one.seen, one.watched_from, one.wall, each.host.cluster_id, one.role, owner())
        for each, one in unnoted.items()
    ]
    with turn(), transaction.atomic(), connection.cursor() as cursor:
        cursor.executemany(UPDATE_ROLE, rows)
    notes.update(unnoted)
    unnoted.clear()


@app.task(name=SWEEP)
@watchdog.watching()
def sweep() -> None:
    """Wake what is overdue or has not seen the newest revision: after a crash, a flush, a lost message, a long timer."""
    close_old_connections()
    wall = time.time()
    line().note_sweep(wall)
    running = [cluster for cluster in suspension.suspend_idle() if not cluster.stands]
    states = {(state.cluster_id, state.role): state for state in _states_of_awake_clusters()} if running else {}
    for cluster in running:
        now = cluster.virtual_time(wall)
        for role in ROLES:
            if is_overdue(states.get((cluster.pk, role)), cluster.revision, now, wall):
                line().try_wake(cluster.pk, role)
    if any(due <= wall for (due,) in _score_deliveries()):
        app.send_task(SEND_SCORES, queue=CONTROL_PLANE)


@prepared
def _score_deliveries() -> QuerySet[IdentityProvider, Any]:
    return IdentityProvider.objects.exclude(next_delivery=None).values_list("next_delivery")


@prepared
def _states_of_awake_clusters() -> QuerySet[RoleState]:
    return RoleState.objects.filter(cluster__asleep=None).only(
        "cluster", "role", "due_at", "seen_revision", "driven_at"
    )


def is_overdue(state: RoleState | None, revision: int, horizon: float, wall: float) -> bool:
    """Whether a role was never driven, or not lately though it is due by `horizon` or behind `revision`."""
    if state is None:
        return True
    is_due = state.due_at is not None and state.due_at <= horizon
    return (is_due or state.seen_revision < revision) and state.driven_at < wall - SWEEP_EVERY
