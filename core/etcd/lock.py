"""The critical section of one cluster: its row, locked, inside a database transaction.

PostgreSQL: `SELECT … FOR UPDATE`. SQLite: BEGIN IMMEDIATE, when it is this writer's turn (`core.models.turns`).
"""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import connection, transaction

from core.models import Cluster
from core.models.turns import turn
from core.models.write_ahead_log import adjust_log_size


@contextmanager
def locked(cluster_id: int) -> Iterator[Cluster]:
    """Hold the cluster for one transaction; yields its fresh row. Raises Cluster.DoesNotExist."""
    with turn(), transaction.atomic():
        adjust_log_size()
        yield Cluster.read(cluster_id, lock=connection.vendor != "sqlite")
