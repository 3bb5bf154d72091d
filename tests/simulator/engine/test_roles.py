"""Released arguments and stored data name two worker roles, although one host runs the whole cluster."""

import pytest

from bench.manifests import deployment
from core.kubernetes.client import LoopId
from core.models import Failure, RoleState
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.engine.roles import CONTROL_PLANE, NODES, ROLES
from tests.support.world import World

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    "create_host",
    [
        pytest.param(lambda pk, clock: Host(pk, ROLES, clock, "next"), id="both roles"),
        pytest.param(lambda pk, clock: Host(pk, (NODES,), clock, owner="next"), id="one role"),
        pytest.param(lambda pk, clock: Host(pk, roles=(CONTROL_PLANE,), clock=clock, owner="next"), id="by name"),
    ],
)
def test_a_host_that_is_given_roles_runs_the_whole_cluster(create_host):
    world = World(members=1, workers=1)
    world.host = create_host(world.cluster.pk, world.clock)
    world.create("deployments.apps", deployment(1))
    Driver(world.host).drive(until=world.now + 5)
    assert [pod["status"]["phase"] for pod in world.all("pods", "default")] == ["Running"]
    assert dict(RoleState.objects.values_list("role", "owner")) == {"control-plane": "next", "nodes": "next"}


def test_a_failure_is_stored_with_the_role_of_its_component():
    host = World(members=1, workers=1).host
    for loop in (LoopId("scheduler", "", "scheduler"), LoopId("kubelet", "worker-1", "pods")):
        host.failures.loop_failed(loop, LookupError("broken"), host.now())
    host.transport.execute((), host.save)
    assert dict(Failure.objects.values_list("component", "role")) == {"scheduler": "control-plane", "kubelet": "nodes"}
