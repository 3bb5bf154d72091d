"""A node whose link to the API server is impaired."""

import pytest

from core.analysis.why.chains import ask
from core.lib.kube.objects import is_true
from core.simulator.faults import act
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    "fault",
    [
        ("delay", "node/worker-1", "apiserver 15s"),
        ("lose", "node/worker-1", "100%"),
        ("block", "apiserver", "node/worker-1"),
    ],
)
def test_a_node_whose_heartbeats_do_not_arrive_is_not_ready_until_the_fault_ends(fault):
    world = World(members=1, workers=1)
    world.run(5)
    act(world.cluster, *fault, now=world.clock.now)
    world.run(70)
    assert not is_true(world.get("nodes", "", "worker-1"), "Ready")
    why = str(ask(moment_of(world), "node/worker-1"))
    assert "An injected fault affects" in why
    assert "The API server received the kubelet's last heartbeat" in why
    act(world.cluster, "heal", "node/worker-1", now=world.clock.now)
    world.run(60)
    assert is_true(world.get("nodes", "", "worker-1"), "Ready")
