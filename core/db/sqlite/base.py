"""Django's SQLite backend, which also takes the writer's turn (`turns.py`) for every transaction and every other write.

An automatic checkpoint is part of a commit, so it has the turn too. The checkpoint at close needs none: SQLite runs it only
for the last connection, under an exclusive lock on the database.
"""

import re
import sqlite3
import weakref
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from itertools import islice
from typing import Any

from django.db.backends.sqlite3 import base

from core.db.sqlite.turns import advisory_lock_at, turn_at

LOG_BYTES = 32 << 20  # at most, between two checkpoints
READ = re.compile(r"[\s(]*(SELECT|EXPLAIN|PRAGMA (?!wal_checkpoint|incremental_vacuum|optimize))", re.IGNORECASE)


def set_log_size(connection: sqlite3.Connection, size: int) -> None:
    """Let a connection's commits start a checkpoint when the write-ahead log has `size` bytes."""
    (page_size,) = connection.execute("PRAGMA page_size").fetchone()
    connection.execute(f"PRAGMA wal_autocheckpoint={size // page_size}")


def _close_all(connections: list[sqlite3.Connection]) -> None:
    for connection in connections:
        connection.close()


class Cursor(base.SQLiteCursorWrapper):
    """Takes the turn for a write outside a transaction."""

    db: DatabaseWrapper
    returned: Iterator[Any] | None = None  # the rows of such a write

    def execute(self, query: str, params: Any = None) -> Any:  # type: ignore[override,unused-ignore]
        """Run one statement. A write with RETURNING commits after its last row, so its rows are read within the turn."""
        self.returned = None
        if self.connection.in_transaction or READ.match(query):
            return super().execute(query, params)
        self.db.begin_deferred()
        with self.db.turn():
            super().execute(query, params)
            self.returned = iter(super().fetchall())
        return self

    def executemany(self, query: str, param_list: Any) -> Any:  # type: ignore[override,unused-ignore]
        """Run one statement for each set of parameters."""
        self.returned = None
        self.db.begin_deferred()
        with self.db.turn():
            return super().executemany(query, param_list)

    def convert_query(self, query: str, *, param_names: Any = None) -> str:
        """Convert the placeholders without a regular expression, which takes longer than a small query."""
        if param_names is None and "%%" not in query:
            return query.replace("%s", "?")
        return super().convert_query(query, param_names=param_names)

    def __iter__(self) -> Any:
        return self if self.returned is None else self.returned

    def fetchone(self) -> Any:
        """Return the next row, or None."""
        return super().fetchone() if self.returned is None else next(self.returned, None)

    def fetchmany(self, size: int | None = 1) -> list[Any]:
        """Return the next `size` rows."""
        return list(islice(self, size))

    def fetchall(self) -> list[Any]:
        """Return the rows that are left."""
        return super().fetchall() if self.returned is None else list(self.returned)


class DatabaseWrapper(base.DatabaseWrapper):
    """One thread's connection."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._transaction_turn = ExitStack()
        self._is_deferred = False
        self._current: list[sqlite3.Connection] = []
        weakref.finalize(self, _close_all, self._current).atexit = False

    def init_connection_state(self) -> None:
        """Close the connection after its thread has ended. Django does not, and Python 3.13 warns of that."""
        self._current[:] = [self.connection]
        super().init_connection_state()

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Allow the longest log, so that a connection that rarely writes starts no checkpoint."""
        connection = super().get_new_connection(conn_params)
        set_log_size(connection, LOG_BYTES)
        return connection

    def turn(self) -> AbstractContextManager[None]:
        """Return the turn to write. A transaction takes it by itself."""
        return nullcontext() if self.in_atomic_block else self._turn()

    def _turn(self) -> AbstractContextManager[None]:
        return nullcontext() if self.is_in_memory_db() else turn_at(str(self.settings_dict["NAME"]))

    def advisory_lock(self, key: int) -> AbstractContextManager[None]:
        """Return a lock to take before a transaction. It makes conflicts rare, but you must still detect them."""
        if self.in_atomic_block or self.is_in_memory_db():
            return nullcontext()
        return advisory_lock_at(str(self.settings_dict["NAME"]), key)

    @contextmanager
    def deferring_write_lock(self) -> Iterator[None]:
        """Let the next transaction begin only at its first write. Until then, each query reads the newest commit.

        SQLite's own BEGIN DEFERRED would keep a snapshot, and fail to write after any commit of another connection.
        """
        self.ensure_connection()
        self._is_deferred = True
        try:
            yield
        finally:
            self._is_deferred = False

    def begin_deferred(self) -> None:
        """Take the turn and the write lock, if the open transaction has deferred that."""
        if self._is_deferred:
            self._is_deferred = False
            self._transaction_turn.enter_context(self._turn())
            with self.cursor() as cursor:
                cursor.execute("BEGIN IMMEDIATE")

    def create_cursor(self, name: str | None = None) -> Cursor:
        """Return a cursor that takes the turn."""
        cursor: Cursor = self.connection.cursor(factory=Cursor)
        cursor.db = self
        return cursor

    def set_autocommit(self, autocommit: bool, force_begin_transaction_with_broken_autocommit: bool = False) -> None:
        """Hold the turn from the start of a transaction, when Django turns autocommit off, to its end."""
        if autocommit:
            self._is_deferred = False
            with self._transaction_turn.pop_all():
                super().set_autocommit(autocommit, force_begin_transaction_with_broken_autocommit)
            return
        if self._is_deferred:
            super().set_autocommit(autocommit)
            return
        self.ensure_connection()
        with ExitStack() as stack:
            stack.enter_context(self.turn())
            super().set_autocommit(autocommit, force_begin_transaction_with_broken_autocommit)
            self._transaction_turn.push(stack.pop_all())

    def close(self) -> None:
        """Close the connection, which also ends its transaction."""
        with self._transaction_turn.pop_all():
            super().close()
