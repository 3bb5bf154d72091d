"""A writer's turn, for code that needs it before or across transactions (`core.db.sqlite.turns`).

The SQLite backend takes the turn for each write and transaction by itself. PostgreSQL locks rows, and needs no turns.
"""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext

from django.db import DEFAULT_DB_ALIAS, connections

from core.db.sqlite.base import DatabaseWrapper
from core.models.refusals import naming_refusals


@contextmanager
def turn() -> Iterator[None]:
    """Wait for the turn to write, and hold it. Raises NotWritable when the database takes no writes."""
    database = connections[DEFAULT_DB_ALIAS]
    with naming_refusals(), database.turn() if isinstance(database, DatabaseWrapper) else nullcontext():
        yield
