"""Loads a checkpoint in a transaction that is always rolled back."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from core.models import Cluster
from core.simulator.engine.lifecycle import servers
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put


@contextmanager
def temporary_cluster(checkpoint: Checkpoint, name: str) -> Iterator[Cluster]:
    """The cluster, which nobody else sees: no worker takes it up, no page lists it, and who is killed here leaves nothing
    behind. On SQLite others wait meanwhile with what they want to write. Raises IntegrityError where its rows contradict
    each other."""
    with transaction.atomic():
        cluster = put(checkpoint, name)
        try:
            yield cluster
        finally:
            servers.forget(cluster.pk)  # the next cluster gets the same number
            transaction.set_rollback(True)
