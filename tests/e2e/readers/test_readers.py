"""No reader has an internal error on any state. To repeat one state, run `pytest -m soak tests/e2e/readers -k NAME`."""

from collections import Counter
from contextlib import closing

import pytest

from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.web.dashboard.inspect.registry import PANELS
from tests.support.readers.readers import CLUSTER_ROUTES, Readers
from tests.support.readers.states import STATES
from tests.support.soak import sweep
from tests.support.world import START

pytestmark = pytest.mark.django_db(transaction=True)

SAMPLE = (
    "new-shop-kubeadm",
    "drill-service-unreachable",
    "file-6d0b96d3-why-three-run",
    "sparse-6",
    "history-0",
    "challenge",
)
NEED_OTHER_EXERCISES = {"lab-commands", "lab-picture", "showing", "game-day-runs", "game-day-report"}
READ_A_STORED_RUN = {"report-file", "report-replay", "team-commands"}  # and nothing of the cluster


def read(name):
    readers = Readers(name)
    with closing(STATES[name]()) as states:
        for cluster in states:
            readers.read_present(cluster)
            readers.read_past(cluster)
    for cluster in Cluster.objects.all():
        clusters.delete(cluster)
    if readers.errors:
        errors = (f"{name}: {reader}\n{error}" for error, reader in readers.errors.items())
        pytest.fail("\n".join(errors), pytrace=False)
    return readers.succeeded


@pytest.mark.parametrize("name", sweep(["sample", *STATES], ["file-6d0b96d3-why-three-run"]))
def test_every_reader_works(name, wall_clock, settings):
    settings.HELM = "/nonexistent/helm"  # two tasks require it, but no reader runs it
    wall_clock.time = START
    if name in STATES:
        read(name)
        return
    succeeded = sum(map(read, SAMPLE), Counter())
    readers = {*(f"panel {kind}" for kind in PANELS), *(route.name for route in CLUSTER_ROUTES)}
    assert readers - succeeded.keys() == NEED_OTHER_EXERCISES | READ_A_STORED_RUN, (
        "give these readers a state or an argument"
    )
