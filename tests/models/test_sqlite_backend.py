"""Every write and checkpoint of SQLite has the writer's turn, and a read does not wait for it."""

import gc
import sqlite3
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
from django.contrib.auth.models import Group
from django.db import IntegrityError, connection, transaction

from core.models import space
from tests.support.models.locks import is_locked

pytestmark = pytest.mark.django_db(transaction=True)


def has_turn():
    return is_locked(f"{connection.settings_dict['NAME']}.turn")


@pytest.fixture
def statements():
    """Each statement that SQLite starts, and whether the turn was taken then."""
    seen = []
    with space.turn():
        connection.ensure_connection()
    connection.connection.set_trace_callback(lambda sql: seen.append((sql, has_turn())))
    yield seen
    connection.connection.set_trace_callback(None)


def in_transaction():
    with transaction.atomic():
        Group.objects.create(name="a")


def failing():
    with suppress(IntegrityError), transaction.atomic():
        Group.objects.bulk_create([Group(name="a"), Group(name="a")])


@pytest.mark.parametrize(
    "write",
    [
        lambda: Group.objects.create(name="a"),
        lambda: Group.objects.update(name="b"),
        in_transaction,
        failing,
        space._truncate_log,
    ],
)
def test_a_write_takes_the_turn_and_releases_it(statements, write):
    write()
    assert {is_taken for _, is_taken in statements} == {True}
    assert not has_turn()
    connection.connection.execute("PRAGMA busy_timeout=20000")


def test_a_write_that_returns_rows_commits_within_its_turn():
    with connection.cursor() as cursor:
        cursor.execute("INSERT INTO auth_group (name) VALUES ('a'), ('b') RETURNING name")
        other = connection.get_new_connection(connection.get_connection_params())
        assert other.execute("SELECT count(*) FROM auth_group").fetchone() == (2,)
        other.close()
        assert cursor.fetchall() == [("a",), ("b",)]


def test_a_read_takes_no_turn(statements):
    Group.objects.count()
    assert [is_taken for _, is_taken in statements] == [False]


def test_commits_flush_the_drive_on_macos():
    with connection.cursor() as cursor:
        assert cursor.execute("PRAGMA fullfsync").fetchone() == (1,)


def test_the_connection_of_an_ended_thread_is_closed():
    def connect():
        connection.ensure_connection()
        return connection.connection

    with ThreadPoolExecutor() as pool:
        opened = pool.submit(connect).result()
    gc.collect()
    with pytest.raises(sqlite3.ProgrammingError, match="closed database"):
        opened.execute("SELECT 1")
