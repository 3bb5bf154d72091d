"""Django's PostgreSQL backend, with connections that a thread borrows only for one cursor or one transaction.

Django returns a pooled connection at the end of a request. Here, threads live long and some wait seconds for a quorum,
so that would exhaust the pool. The main thread has a connection of its own and no pool: it is the only one that queries in
a worker or a command, and the one that forks.

Writers can use only a part of the pool. They may all wait for a row whose holder waits for a lock of this process, such
as that of a watch cache. The thread that has that lock must then still be able to read.
"""

import os
import select
import threading
from functools import cache, cached_property
from itertools import count
from typing import Any
from weakref import WeakSet

import psycopg
from django.conf import settings
from django.db import DEFAULT_DB_ALIAS, OperationalError
from django.db.backends import utils
from django.db.backends.postgresql import base
from django.utils.asyncio import async_unsafe

WAIT_SECONDS = 20.0  # for a connection, as long as for the lock of SQLite
RECONNECT_SECONDS = 2.0  # after which the pool stops backing off, so that the next request tries at once
PREPARED = "<prepared>"  # in place of a cursor's name
PREPARE_AFTER, PREPARED_MAX = 2, 200  # executions of a statement; statements of a connection
READER_SHARE = 4  # one in this many connections is kept for reads

IDLE_TIMEOUT = "idle_in_transaction_session_timeout"
SESSION_SETTINGS = {
    # The server ends the session of a host that is silent for 5 s, which releases its row locks. The kernel of a busy host
    # still responds to these probes.
    "tcp_keepalives_idle": "2",
    "tcp_keepalives_interval": "1",
    "tcp_keepalives_count": "3",
    # For a process that is frozen on a live host. A worker that waits for its lock ends after 30 s.
    IDLE_TIMEOUT: "25s",
}
CONFIGURE = "SELECT " + ", ".join(f"set_config('{name}', '{value}', false)" for name, value in SESSION_SETTINGS.items())
# The probes stop while sent data is unacknowledged, and this timeout covers that case. It also ends a live client that is
# slow to read a large result, so it applies only to transactions, which hold the locks.
LIMIT_TRANSACTION = "SET LOCAL tcp_user_timeout = '5s'"
# A pooler gives each transaction any of its sessions, so a session's settings would reach other clients, and not this one.
LIMIT_BEHIND_POOLER = f"SET LOCAL {IDLE_TIMEOUT} = '{SESSION_SETTINGS[IDLE_TIMEOUT]}'; {LIMIT_TRANSACTION}"

_cursor_numbers = count()
_configured: WeakSet[Any] = WeakSet()  # the connections that have their session settings


@cache
def writer_slots(pool_size: int) -> threading.Semaphore:
    """Return the semaphore that limits the writers of this process."""
    return threading.Semaphore(pool_size - max(1, pool_size // READER_SHARE))


class BorrowingCursor(utils.CursorWrapper):
    """Borrows a connection at its first statement, when it knows whether it writes, and returns it when it closes."""

    db: DatabaseWrapper

    def __init__(self, db: DatabaseWrapper, name: str | None) -> None:
        self.db, self._name = db, name

    @cached_property
    def cursor(self) -> Any:
        """The cursor of psycopg."""
        return self.db.open_cursor(self._name)

    def execute(self, sql: Any, params: Any = None) -> Any:
        """Run one statement."""
        if not str(sql).startswith("SELECT"):
            self.db.become_writer()
        return super().execute(sql, params)

    def executemany(self, sql: Any, param_list: Any) -> Any:
        """Run one statement for each set of parameters."""
        self.db.become_writer()
        return super().executemany(sql, param_list)

    def close(self) -> None:
        """Return the connection, unless a transaction or another cursor uses it."""
        try:
            if vars(self).get("cursor") in self.db.open_cursors:
                self.db.open_cursors.remove(self.cursor)
                self.cursor.close()
        finally:
            self.db.return_if_idle()


class BorrowingDebugCursor(BorrowingCursor, base.CursorDebugWrapper):
    """Also logs its queries."""


class DatabaseWrapper(base.DatabaseWrapper):
    """The connection of one thread."""

    def __init__(self, settings_dict: dict[str, Any], alias: str = DEFAULT_DB_ALIAS) -> None:
        self._borrows = threading.current_thread() is not threading.main_thread() and alias == DEFAULT_DB_ALIAS
        if self._borrows:
            pool = {"min_size": 0, "max_size": settings.DATABASE_POOL, "num_workers": 1}
            waits = {"timeout": WAIT_SECONDS, "reconnect_timeout": RECONNECT_SECONDS}
            options = settings_dict["OPTIONS"] | {"pool": pool | waits}
            settings_dict = settings_dict | {"OPTIONS": options, "CONN_MAX_AGE": 0, "CONN_HEALTH_CHECKS": False}
        super().__init__(settings_dict, alias)
        self.open_cursors: set[Any] = set()
        self._writer_slots: threading.Semaphore | None = None  # set while this thread has one of them
        self._is_connecting = False

    def become_writer(self) -> None:
        """Wait until this thread may use a connection for writing. Raises OperationalError."""
        if self._borrows and self._writer_slots is None:
            slots = writer_slots(settings.DATABASE_POOL)
            if not slots.acquire(timeout=WAIT_SECONDS):
                raise OperationalError(f"no database connection became free within {WAIT_SECONDS:g} s")
            self._writer_slots = slots

    def open_cursor(self, name: str | None) -> Any:
        """Return a cursor of psycopg that keeps the connection borrowed."""
        self.ensure_connection()
        with self.wrap_database_errors:
            cursor = self.create_cursor(name)
        self.open_cursors.add(cursor)
        return cursor

    def prepared_cursor(self) -> Any:
        """Return a cursor whose statements the server plans once. Not every query of the ORM allows that."""
        return self._wrapped_cursor(PREPARED)

    def cursor(self) -> Any:
        """Return a cursor. In a thread that borrows, it has no connection before its first statement."""
        return self._wrapped_cursor(None)

    def chunked_cursor(self) -> Any:
        """Return a server-side cursor."""
        return self._wrapped_cursor(f"chunks_{os.getpid()}_{next(_cursor_numbers)}")

    @async_unsafe
    def _wrapped_cursor(self, name: str | None) -> Any:
        if self._borrows:
            return (BorrowingDebugCursor if self.queries_logged else BorrowingCursor)(self, name)
        self.validate_thread_sharing()
        self.close_if_health_check_failed()
        self.ensure_connection()
        with self.wrap_database_errors:
            cursor = self.create_cursor(name)
        return self.make_debug_cursor(cursor) if self.queries_logged else self.make_cursor(cursor)

    def create_cursor(self, name: str | None = None) -> Any:
        """Return a cursor of psycopg."""
        return psycopg.Cursor(self.connection) if name == PREPARED else super().create_cursor(name)

    def return_if_idle(self) -> None:
        """Return the connection to the pool, unless a transaction or a cursor uses it."""
        is_used = self.open_cursors or self.in_atomic_block or self._is_connecting
        if self._borrows and not is_used and self.get_autocommit():
            self.close()

    def connect(self) -> None:
        """Borrow a connection, and keep it through the statements that set it up."""
        self._is_connecting = True
        try:
            super().connect()
        except BaseException:
            self.close()
            raise
        finally:
            self._is_connecting = False

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Skip the pooled connections that the server has closed. Unlike Django's health check, this sends nothing."""
        connection = super().get_new_connection(conn_params)
        while self._borrows and _is_readable(connection):
            connection.close()
            self.pool.putconn(connection)
            connection = super().get_new_connection(conn_params)
        return connection

    def close(self) -> None:
        """Return the connection, and let the next writer in."""
        try:
            super().close()
        finally:
            self.open_cursors.clear()
            slots, self._writer_slots = self._writer_slots, None
            if slots is not None:
                slots.release()

    def get_autocommit(self) -> bool:
        """Do not borrow a connection to find out that no transaction is open."""
        return True if self._borrows and self.connection is None else super().get_autocommit()

    def set_autocommit(self, autocommit: bool, force_begin_transaction_with_broken_autocommit: bool = False) -> None:
        """Django turns autocommit off at the start of a transaction, and on again at its end."""
        if not autocommit:
            self.become_writer()
        try:
            super().set_autocommit(autocommit, force_begin_transaction_with_broken_autocommit)
            if not autocommit:
                self._limit_transaction()
        finally:
            self.return_if_idle()

    def _limit_transaction(self) -> None:
        try:
            with self.wrap_database_errors:
                is_direct = self.connection.prepare_threshold is not None
                self.connection.execute(LIMIT_TRANSACTION if is_direct else LIMIT_BEHIND_POOLER)
        except BaseException:
            self.close()  # Django has not entered the block, so nothing else would turn autocommit on again
            raise

    def init_connection_state(self) -> None:
        """Configure a session when it is first used. Django calls this each time that it borrows one."""
        super().init_connection_state()
        connection = self.connection
        if connection in _configured:
            return
        (pid,) = connection.execute("SELECT pg_backend_pid()").fetchone()
        if pid == connection.info.backend_pid:  # a pooler reports a PID of its own, and may lose prepared statements
            connection.execute(CONFIGURE)
            connection.prepare_threshold = PREPARE_AFTER
            connection.prepared_max = PREPARED_MAX
        _configured.add(connection)


def _is_readable(connection: Any) -> bool:
    """Whether the server has sent anything. On an idle connection, that is its last message or the end of the stream."""
    poll = select.poll()
    poll.register(connection.fileno(), select.POLLIN)
    return bool(poll.poll(0))
