"""The writes of a join queue for the write lock. A write outside the queue polls, and makes those in the queue poll."""

from contextlib import contextmanager

import pytest
from django.db import connection

from core.models import Cluster
from core.simulator.engine.loop.fence import Fence
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


class RecordingLine:
    """Takes the place of the file lock, and records the writes that start outside a turn."""

    def __init__(self):
        self.depth, self.unqueued = 0, []

    @contextmanager
    def turn(self):
        self.depth += 1
        try:
            yield
        finally:
            self.depth -= 1

    def __call__(self, execute, sql, *arguments):
        if not self.depth and sql.startswith(("INSERT", "UPDATE", "DELETE")):
            self.unqueued.append(sql)
        return execute(sql, *arguments)


def test_a_join_and_the_first_claim_of_its_cluster_write_only_in_their_turn(client, monkeypatch):
    room, line = roster.open_class(lab_named("why-three")), RecordingLine()
    monkeypatch.setattr("core.db.sqlite.base.DatabaseWrapper.turn", lambda _: line.turn())
    with connection.execute_wrapper(line):
        assert client.post("/join/", {"code": room.code, "name": "Student 1"}).status_code == 302
        assert Fence(Cluster.objects.get().pk, "worker", 0.0).epoch
    assert line.unqueued == []
