"""Threads borrow PostgreSQL connections from a pool of two, of which one may write."""

import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import psycopg
import pytest
from django.db import DatabaseError, connection, connections, transaction
from django.db.utils import ConnectionHandler

from core.db.postgresql.base import DatabaseWrapper, writer_slots
from core.lib.instance.environment import database_url
from tests.support.machine import eventually
from tests.support.scaleout import postgres

pytestmark = pytest.mark.system


def query(sql: str) -> object:
    with connection.cursor() as cursor:
        cursor.execute(sql)
        return cursor.fetchone()[0] if cursor.description else None


def test_threads_share_a_small_pool(settings, django_db_blocker):
    """One test, so that the server starts once."""
    settings.DATABASE_POOL = 2
    with ExitStack() as stack:
        url = stack.enter_context(postgres(Path(stack.enter_context(tempfile.TemporaryDirectory()))))
        stack.enter_context(django_db_blocker.unblock())
        database = ConnectionHandler({"default": database_url(url)}).settings["default"]

        def use_postgresql() -> None:
            connections["default"] = DatabaseWrapper(database)

        threads = [stack.enter_context(ThreadPoolExecutor(1, initializer=use_postgresql)) for _ in range(5)]
        stack.callback(lambda: threads[0].submit(lambda: connection.close_pool()).result())
        other = stack.enter_context(psycopg.connect(url, autocommit=True))
        other.execute("CREATE TABLE counter AS SELECT 0 AS n")
        for check in (check_idle_threads_hold_nothing, check_reads_pass_waiting_writers, check_closed_connections):
            check(threads, other)


def check_idle_threads_hold_nothing(threads: list[ThreadPoolExecutor], other: psycopg.Connection) -> None:
    def commit() -> None:
        with transaction.atomic():
            query("UPDATE counter SET n = n + 1")
            transaction.on_commit(lambda: query("UPDATE counter SET n = n + 1"))

    def roll_back() -> None:
        with pytest.raises(DatabaseError), transaction.atomic():
            query("UPDATE counter SET n = n + 100; SELECT 1 / 0")

    def fail() -> None:
        with pytest.raises(DatabaseError):
            query("nonsense")

    def holds_after(work: Callable[[], object]) -> bool:
        work()
        return connection.connection is not None

    for work in (commit, roll_back, fail, lambda: query("SELECT 1"), transaction.get_autocommit):
        assert not any(thread.submit(holds_after, work).result() for thread in threads)
    assert other.execute("SELECT n FROM counter").fetchone() == (10,)
    assert threads[0].submit(query, "SHOW tcp_user_timeout").result() == "0"
    assert threads[0].submit(transaction.atomic(query), "SHOW tcp_user_timeout").result() == "5000"


def check_reads_pass_waiting_writers(threads: list[ThreadPoolExecutor], other: psycopg.Connection) -> None:
    reader, *writers = threads
    with other.transaction():
        other.execute("UPDATE counter SET n = 0")
        writes = [thread.submit(query, "UPDATE counter SET n = n + 1") for thread in writers]
        eventually(lambda: other.execute("SELECT 1 FROM pg_locks WHERE NOT granted").fetchone())
        eventually(lambda: len(writer_slots(2)._cond._waiters) == len(writers) - 1)
        assert reader.submit(query, "SELECT n FROM counter").result() == 10
    for write in writes:
        write.result()
    assert reader.submit(query, "SELECT n FROM counter").result() == len(writers)


def check_closed_connections(threads: list[ThreadPoolExecutor], other: psycopg.Connection) -> None:
    pooled = "FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
    assert len(other.execute(f"SELECT pg_terminate_backend(pid) {pooled}").fetchall()) == 2
    eventually(lambda: not other.execute(f"SELECT 1 {pooled}").fetchall())
    assert threads[0].submit(query, "SELECT 1").result() == 1
