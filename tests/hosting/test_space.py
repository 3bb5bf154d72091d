"""Deleting clusters and classes returns disk space."""

import sqlite3
import threading
from contextlib import closing, contextmanager
from itertools import pairwise

import pytest
from django.db import connection, connections

from core.models import JournalEntry, space
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import servers
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named

pytestmark = pytest.mark.django_db

MIB = 1 << 20


@pytest.fixture(autouse=True)
def shared_with_threads(own_database, monkeypatch):
    monkeypatch.setitem(connections.settings["default"], "NAME", str(own_database))
    monkeypatch.setattr(servers, "_servers", {})


def size_of(path):
    """With the write-ahead log."""
    return sum(file.stat().st_size for file in path.parent.glob(f"{path.name}*"))


def fill(cluster):
    rows = [
        JournalEntry(
            cluster=cluster, seq=10**6 + number, time=0, revision=0, kind="filler", data={"text": "a" * 100_000}
        )
        for number in range(120)
    ]
    JournalEntry.objects.bulk_create(rows)


def wait_for_reclaim(seconds=None):
    for thread in threading.enumerate():
        if thread.name == "reclaim":
            thread.join(seconds)


def test_deleting_a_cluster_or_class_shrinks_the_files_in_short_turns(own_database, monkeypatch):
    space.compact_at_start(print)
    classroom = roster.open_class(lab_named("why-three"))
    student, cluster = roster.join(classroom, "Ada"), clusters.create("big", members=1, workers=0)
    free_pages, turn = [], space.turn

    @contextmanager
    def counted_turn():
        with turn():
            free_pages.append(space._pragma("freelist_count"))
            yield

    monkeypatch.setattr(space, "turn", counted_turn)
    for owner, delete in (
        (cluster, lambda: clusters.delete(cluster)),
        (student.cluster, lambda: courses.delete(classroom.course)),
    ):
        fill(owner)
        assert size_of(own_database) > 12 * MIB
        monkeypatch.setattr(space, "QUIET_SECONDS", float("inf"))
        delete()
        wait_for_reclaim(0.5)
        assert size_of(own_database) > 12 * MIB
        monkeypatch.setattr(space, "QUIET_SECONDS", 0)
        wait_for_reclaim()
        assert size_of(own_database) < 3 * MIB
    assert max(before - after for before, after in pairwise(free_pages)) <= space.STEP_BYTES // 1024


def test_database_of_an_earlier_version_is_compacted_once(own_database):
    cluster, messages = clusters.create("big", members=1, workers=0), []
    fill(cluster)
    clusters.delete(cluster)
    assert size_of(own_database) > 12 * MIB
    for _ in range(2):
        space.compact_at_start(messages.append)
    assert (size_of(own_database) < 3 * MIB, len(messages)) == (True, 1)


def test_start_goes_on_if_the_database_cannot_be_compacted(own_database):
    messages = []
    connection.cursor().execute("PRAGMA busy_timeout=0")
    with closing(sqlite3.connect(own_database)) as other:
        other.execute("BEGIN IMMEDIATE")
        space.compact_at_start(messages.append)
    assert "the next start tries again" in messages[-1]
