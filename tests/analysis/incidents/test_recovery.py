"""An incident keeps its cause while the application recovers."""

import pytest

from core.analysis.incidents.grouping import incidents
from tests.support.linux.kernel.load.shop import shop
from tests.support.traffic.clusters import kubectl, view_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
def test_a_caller_that_recovers_after_its_dependency_keeps_the_cause():
    world = shop()
    time = world.now
    kubectl(world, "set resources deployment catalog --requests=cpu=20m --limits=cpu=20m")
    world.run(34)
    kubectl(world, "rollout undo deployment catalog")
    blamed = []
    for _ in range(20):
        world.run(3)
        blamed += [each.cause and round(each.cause.time - time) for each in incidents(view_of(world))]
    assert set(blamed) == {0}, blamed
