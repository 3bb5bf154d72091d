"""Chooses how long SQLite's write-ahead log gets between two checkpoints.

A checkpoint writes a page once, however often it has changed, so a long log saves a class most of its disk writes. But
a commit that extends the file takes longer to sync. Without a class or a large cluster, the log stays short.
"""

import threading
from time import monotonic

from django.db import connection

from core.db.sqlite.base import LOG_BYTES, set_log_size

BYTES_MIN, BYTES_PER_GUEST = 2 << 20, 1 << 20
NODES_PER_GUEST = 32  # that count as one guest
NODES = "SELECT COUNT(*) FROM core_component WHERE kind = 'kubelet'"
ADJUST_EVERY = 10.0  # wall seconds
GUESTS = "SELECT COUNT(*) FROM core_cluster WHERE guest AND asleep IS NULL"

_thread = threading.local()


def adjust_log_size() -> None:
    """Adjust this thread's open connection to the number of running guest clusters and of nodes, if that is due."""
    if monotonic() < getattr(_thread, "due", 0.0):
        return
    _thread.due = monotonic() + ADJUST_EVERY
    if connection.vendor == "sqlite":
        (guests,) = connection.connection.execute(GUESTS).fetchone()
        (nodes,) = connection.connection.execute(NODES).fetchone()
        guests += nodes // NODES_PER_GUEST
        set_log_size(connection.connection, min(LOG_BYTES, BYTES_MIN + guests * BYTES_PER_GUEST))
