"""The threads of a process postpone their queries while one of them has SQLite's write lock."""

import sqlite3
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing

import pytest

from cluster_viz.sqlite import turns
from cluster_viz.sqlite.base import Cursor


@pytest.fixture
def line(tmp_path):
    line = turns.Line(str(tmp_path / "database"))
    yield line
    line.close()


def query():
    with closing(sqlite3.connect(":memory:")) as database:
        return database.cursor(factory=Cursor).execute("SELECT 1").fetchone()


def test_a_query_waits_until_the_write_ends_unless_it_is_the_writers(line, monkeypatch):
    monkeypatch.setattr(turns, "_lines", {"database": line})
    monkeypatch.setattr(turns, "PRIORITY", 60)
    with ThreadPoolExecutor(1) as threads:
        with line.turn():
            reader = threads.submit(query)
            assert query() == (1,)
            assert not wait([reader], 0.05).done
        assert reader.result(30) == (1,)


def test_a_writer_can_wait_for_a_reader(line):
    with ThreadPoolExecutor(1) as threads, line.turn():
        assert wait([threads.submit(line.yield_to_writer)], 30).done
