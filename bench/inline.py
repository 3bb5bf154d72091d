"""A temporary database for the benchmarks that run clusters inline: in their own process, in virtual time."""

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

import django
from django.db import connection

from bench.usage import anonymous_mib
from core.simulator.engine import memory


@contextmanager
def temporary_database() -> Iterator[None]:
    """Set Django up, so import models only inside. Commits are not synced, because no figure is wall time."""
    with tempfile.TemporaryDirectory(prefix="cluster-viz-") as folder:
        os.environ.pop("DATABASE_URL", None)
        os.environ |= {"CLUSTER_VIZ_DATA": folder, "DJANGO_SETTINGS_MODULE": "cluster_viz.settings"}
        django.setup()
        from core.models.schema import update_schema

        update_schema()
        _pragma("synchronous=OFF")
        yield


def database_mib() -> float:
    """Return the size of the pages that are in use. SQLite reuses the free ones."""
    return (_pragma("page_count") - _pragma("freelist_count")) * _pragma("page_size") / 2**20


def resident_mib() -> float:
    """Return this process's memory, after it has freed what it can, as a worker does once a minute."""
    memory.dropped()
    memory.give_back()
    return anonymous_mib(os.getpid())


def _pragma(statement: str) -> int:
    with connection.cursor() as cursor:
        row = cursor.execute(f"PRAGMA {statement}").fetchone()
    return int(row[0]) if row else 0
