"""A larger SQLite page cache for transactions that write a whole cluster."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import connection

CACHE_KIB = 64_000


@contextmanager
def large_cache() -> Iterator[None]:
    """Keep changed pages in memory until the commit. With the default of 2 MB, SQLite writes many of them several times."""
    if connection.vendor != "sqlite":
        yield
        return
    connection.ensure_connection()
    database = connection.connection  # Django's cursor would refuse to reset the size in a failed transaction
    (before,) = database.execute("PRAGMA cache_size").fetchone()
    database.execute(f"PRAGMA cache_size=-{CACHE_KIB}")
    try:
        yield
    finally:
        if connection.connection is database:
            database.execute(f"PRAGMA cache_size={before}")
