"""A prediction runs as a job, and leaves the real database unchanged."""

import pytest

from core.analysis.incidents.predictions import prediction_client
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.models import Cluster, JournalEntry, Revision
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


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
