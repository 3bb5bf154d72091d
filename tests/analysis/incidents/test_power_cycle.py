"""The requests that fail while a node restarts are blamed on that node."""

import pytest

from core.analysis.incidents.grouping import incidents
from tests.support.analysis.why.outlook import inject, web_cluster
from tests.support.traffic.clusters import kubectl, view_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("seconds_off", [3, 20])
def test_earlier_rollout_is_not_the_cause(seconds_off: int) -> None:
    world = web_cluster()
    kubectl(world, "set image deployment web *=nginx:1.28")
    world.run(45)
    inject(world, "kill node/worker-1")
    world.run(seconds_off)
    inject(world, "restart node/worker-1")
    causes = set()
    for _ in range(10):
        world.run(2)
        causes |= {each.cause and each.cause.name for each in incidents(view_of(world))}
    assert causes == {"worker-1"}
