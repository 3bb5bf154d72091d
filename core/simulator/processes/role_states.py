"""A worker's name in `RoleState` rows, and what it records there for the sweep."""

import os
import time
from functools import cache
from math import inf
from typing import NamedTuple
from weakref import WeakKeyDictionary

from django.db import transaction

from core.journal import Announcement
from core.lib.kube.resources import CHATTER
from core.models.prepared import prepared_cursor
from core.models.turns import turn
from core.simulator.engine.loop.drive import Driver
from core.simulator.processes.listing import host_name

NOTE_EVERY = 1.0  # wall seconds
UPDATE_ROLE = (  # in SQL, because the ORM would build one query for each cluster while other writers wait
    "UPDATE core_rolestate SET due_at = %s, seen_revision = %s, watched_from = %s, driven_at = %s"
    " WHERE cluster_id = %s AND owner = %s"
)


class Note(NamedTuple):
    """What a cluster's row is to say: `due` in virtual seconds, two revisions, and when it was driven."""

    due: float | None
    seen: int
    watched_from: int
    wall: float


notes: WeakKeyDictionary[Driver, Note] = WeakKeyDictionary()  # as last written from here
unnoted: WeakKeyDictionary[Driver, Note] = WeakKeyDictionary()
_written_at = -inf  # wall seconds


@cache
def owner() -> str:
    """This process's name in the fence. Not made at import: forks of one process are several owners."""
    return f"{host_name()}:{os.getpid()}:{time.monotonic_ns()}"


def note(driver: Driver, due: float | None, wall: float) -> None:
    """Tell the sweep when the cluster is due and what it has seen.

    The notes of all clusters share one transaction a second, because an outdated note only makes the sweep wake the cluster
    once for nothing. The exception is a timer that would be lost with this process: one that is earlier than the stored
    note says, while that note is not behind the cluster's revision.
    """
    global _written_at
    host = driver.host
    unnoted[driver] = Note(due, host.informers.revision, host.server.cache.loaded_at, wall)
    noted = notes.get(driver)
    is_earlier = noted is not None and due is not None and (noted.due is None or due < noted.due)
    can_wait = noted is not None and (not is_earlier or noted.seen < host.informers.revision)
    if can_wait and wall - _written_at < NOTE_EVERY:
        return
    rows = [
        (one.due, one.seen, one.watched_from, one.wall, each.host.cluster_id, owner()) for each, one in unnoted.items()
    ]
    with turn(), transaction.atomic(), prepared_cursor() as cursor:
        cursor.executemany(UPDATE_ROLE, rows)
    notes.update(unnoted)
    unnoted.clear()
    _written_at = wall


def needs_worker(announcement: Announcement) -> bool:
    """Return whether a commit wakes the cluster's worker. Control loops read Leases and Events only on their timers."""
    return announcement.topology or bool(announcement.resources - CHATTER)
