"""A worker's heartbeats, which a thread sends to Redis. A worker without them loses its clusters (`placement.py`)."""

import os
import sys
import threading
from contextlib import suppress

import redis
from django.conf import settings
from django.db import DEFAULT_DB_ALIAS, Error, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.utils import load_backend

from core.simulator.processes.lifetime import set_death_signal
from core.simulator.processes.placement import HEARTBEAT_EVERY, Placement
from core.simulator.processes.supervisor import COMMANDS

RETRY_AFTER = 0.5  # wall seconds after a failed heartbeat


def send_heartbeats(death_signal: int, stopping: threading.Event) -> None:
    """Send heartbeats until the worker stops, but none while it cannot reach its database. Run it in a thread.

    After a restart of the broker, a Celery consumer sometimes stays connected and never gets a task again. A worker can
    be abandoned at any instruction, so it starts over in the same process. `death_signal` is that of the main thread.
    """
    placement, known = Placement(redis.Redis.from_url(settings.REDIS_URL, socket_timeout=2)), b""
    options = connections.settings[DEFAULT_DB_ALIAS]
    database = load_backend(options["ENGINE"]).DatabaseWrapper(options, "heartbeats")  # outside the pool
    while not stopping.is_set():
        run, pause = known, RETRY_AFTER
        with suppress(redis.RedisError, OSError):
            if is_reachable(database):
                run, pause = placement.send_heartbeat(), HEARTBEAT_EVERY
        if known and run != known:
            set_death_signal(death_signal)
            os.execv(sys.executable, [sys.executable, *COMMANDS["worker"]])
        known = run
        stopping.wait(pause)
    database.close()
    with suppress(redis.RedisError, OSError):
        placement.leave()


def is_reachable(database: BaseDatabaseWrapper) -> bool:
    """Return whether the database server responds. All workers reach SQLite alike, so moving clusters would not help."""
    if database.vendor == "sqlite":
        return True
    try:
        with database.cursor() as cursor:
            cursor.execute("SELECT 1")
    except Error:
        database.close()
        return False
    return True
