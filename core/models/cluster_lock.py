"""The lock that gives a cluster one writer at a time.

On PostgreSQL, it is the lock on the cluster's row. SQLite can only lock the whole database, so there it is a file lock,
which a writer takes before the write lock (`core.db.sqlite.turns`).
"""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import DEFAULT_DB_ALIAS, connections, transaction

from core.db.sqlite.base import DatabaseWrapper
from core.models.cluster import Cluster
from core.models.refusals import naming_refusals
from core.models.write_ahead_log import adjust_log_size


@contextmanager
def lock_cluster(cluster_id: int, *, deferred: bool = False) -> Iterator[Cluster]:
    """Lock the cluster for one database transaction, and yield its row. Raises Cluster.DoesNotExist and NotWritable.

    A `deferred` transaction takes SQLite's write lock only at its first write.
    """
    database = connections[DEFAULT_DB_ALIAS]
    if not isinstance(database, DatabaseWrapper):
        with naming_refusals(), transaction.atomic():
            yield Cluster.read(cluster_id, lock=True)
        return
    write_lock = database.deferring_write_lock if deferred else database.turn
    with naming_refusals(), database.advisory_lock(cluster_id), write_lock(), transaction.atomic():
        adjust_log_size()
        yield Cluster.read(cluster_id)
