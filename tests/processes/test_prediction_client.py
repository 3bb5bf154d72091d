"""A question to the process that looks ahead: answered without a trace in the real database, and dropped by who asked."""

import os
import signal

import pytest

from core.analysis.incidents.predictions import prediction_client
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.models import Cluster, JournalEntry, Revision
from tests.machine import eventually
from tests.world import World

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]


@pytest.fixture
def cluster():
    world = World(workers=2)
    world.run(30)
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    world.cluster.refresh_from_db()
    return world.cluster


def test_the_future_is_told_and_nothing_is_touched(cluster):
    before = rows()
    bill = prediction_client.ask(cluster, PlannedFault("kill", "node/worker-1"))
    assert bill["noticed"]["who"] == "the node-controller"
    assert bill["until"] == 360
    assert rows() == before


def rows():
    return [model.objects.count() for model in (Cluster, Revision, JournalEntry)]


def test_what_cannot_be_done_is_said_in_the_words_of_the_fault(cluster):
    with pytest.raises(prediction_client.NoForecast, match="unknown target 'node/worker-9'"):
        prediction_client.ask(cluster, PlannedFault("kill", "node/worker-9"))


def test_a_process_that_died_is_replaced(cluster):
    prediction_client.start_server()
    os.kill(prediction_client.forks.server.process.pid, signal.SIGKILL)
    prediction_client.forks.server.process.wait()
    assert prediction_client.ask(cluster, PlannedFault("pause", "scheduler"), ahead=10)["until"] == 10


def test_a_question_that_is_taken_back_ends_its_child(cluster):
    with prediction_client.forks.connect() as line:
        eventually(lambda: children(prediction_client.forks.server.process.pid), 30)
    eventually(lambda: not children(prediction_client.forks.server.process.pid), 10)
    assert not line.closed or line


def children(pid):
    with open(f"/proc/{pid}/task/{pid}/children") as file:
        return file.read().split()
