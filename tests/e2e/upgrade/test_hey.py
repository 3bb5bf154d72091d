"""In an exercise of 0.2.0, hey sends the load that it sent in that release."""

import pytest

from core.lib.kube.leniencies import HEY_CONNECTIONS
from core.models import Cluster
from core.simulator.engine.lifecycle import checkpoint
from tests.support.linux.kernel.load.connections import one_pod, rates, scale_up, script, start
from tests.support.linux.kernel.load.shop import tasks_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

HEY = script("hey -z 2m -c 1 -q 90 http://api")


def lenient_copy(world):
    Cluster.objects.filter(pk=world.cluster.pk).update(leniencies=HEY_CONNECTIONS.name)
    return World.as_it_was(checkpoint.take(Cluster.read(world.cluster.pk), now=world.now), "copy")


def end_of_test(world):
    ((flow,),) = tasks_of(world, "client")[0].state.flows.values()
    return flow.until


def test_new_replicas_share_the_load_and_dns_gets_none():
    world = lenient_copy(one_pod())
    start(world, HEY)
    scale_up(world)
    assert rates(world) == [30, 30, 30]
    assert not world.host.tasks.kernel.load.graph.lookups


def test_a_running_test_does_not_start_over_when_its_cluster_gets_the_leniency():
    world = one_pod()
    start(world, HEY)
    end = end_of_test(world)
    world = lenient_copy(world)
    world.run(10)
    assert HEY_CONNECTIONS.notice in tasks_of(world, "client")[0].state.notices
    assert end_of_test(world) == end
