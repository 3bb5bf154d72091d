"""Samples the load of the instance in a periodic job of each web process. `core.simulator.engine.capacity` judges the
samples.

A sample reads the rows of the running clusters, and needs neither a worker nor Redis, which may be the ones that are behind.
Only confirmed strain is written, into the row that all web processes share.
"""

import logging
import threading
from collections import deque

from django.db import DatabaseError, transaction
from django.db.models import Max, QuerySet

from core.lib.instance.waits import lock_waits, loop_waits, page_waits
from core.models import Cluster, RoleState, ServerLoad
from core.models.cluster import CLOCK_FIELDS
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator import periodic
from core.simulator.engine import capacity
from core.simulator.engine.capacity import Episode, Sample
from core.simulator.engine.clock import WallClock

logger = logging.getLogger(__name__)

_samples: deque[Sample] = deque(maxlen=capacity.WINDOW)
overloaded = threading.Event()
"""Set while `is_overloaded` was true at the last sample, for code that must not query the database."""


def episode_of(load: ServerLoad) -> Episode:
    """Return the episode that the row stores."""
    return Episode(load.strained_since, load.strained_at)


def is_overloaded() -> bool:
    """Whether the instance is over capacity now."""
    return episode_of(ServerLoad.read()).is_overloaded(WallClock().wall())


def is_worker_absent() -> bool:
    """Return whether all workers are stopped or missing."""
    return _is_absent(_running(), WallClock().wall())


def take_sample() -> None:
    """Measure the load, and store the sample if it shows strain."""
    running, wall = _running(), WallClock().wall()
    if len(running) < capacity.CLUSTERS_MIN:
        slow = 0
    else:
        sample_soon()
        absent = _is_absent(running, wall)
        slow = sum(capacity.is_slow(cluster, absent, wall) for cluster in running)
    sample = Sample(len(running), slow, *page_waits.take(), *lock_waits.take(), loop_waits.take()[1])
    _samples.append(sample)
    is_strained = capacity.is_strain_confirmed(_samples, is_overloaded=is_overloaded())
    logger.debug("at %.1f: pressure=%.2f strained=%s %s", wall, sample.pressure, is_strained, sample)
    if is_strained:
        _store(sample)


def sample_soon() -> None:
    """Take the next sample sooner than an idle instance does."""
    periodic.wake("load-monitor", capacity.SAMPLE_EVERY)


def update() -> None:
    """Take a sample, and update `overloaded`."""
    try:
        take_sample()
        if is_overloaded():
            overloaded.set()
        else:
            overloaded.clear()
    except DatabaseError as error:
        logger.debug("cannot sample the load: %s", error)  # requests and workers report the same error


@prepared
def _running() -> QuerySet[Cluster]:
    running = Cluster.objects.filter(paused=False, asleep=None)
    return running.only("speed", "paused", "asleep", "clock_stop", *CLOCK_FIELDS)


def _is_absent(running: list[Cluster], wall: float) -> bool:
    if not any(cluster.held_for(wall) for cluster in running):
        return False
    driven_at = RoleState.objects.aggregate(last=Max("driven_at", default=0.0))["last"]
    return capacity.is_worker_absent(running, driven_at, wall)


def _store(sample: Sample) -> None:
    with turn(), transaction.atomic():
        load = ServerLoad.lock()
        wall = WallClock().wall()  # the wait for the lock must not shorten the hold
        before = episode_of(load)
        episode = before.after(sample, wall)
        load.strained_since, load.strained_at = episode.first, episode.last
        load.running, load.slow = sample.running, sample.slow
        load.page_wait = max(sample.page_wait, sample.lock_wait, sample.loop_wait)
        load.save()
    if episode.is_overloaded(wall) and not before.is_overloaded(wall):
        logger.warning(
            "the server is over capacity, so new students wait: %d of %d clocks lose time, and pages wait %.1f s",
            sample.slow,
            sample.running,
            load.page_wait,
        )
