"""The undo route reverts its own change completely, and nothing else."""

import pytest

from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.analysis.incidents.undo import undo
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import change, shop
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
def test_undoing_the_creation_of_a_harmful_job_deletes_its_pods():
    kubectl(world := shop(), "create job report --image=williamyeh/hey -- /hey -z 10m -c 200 http://cart/")
    world.run(20)
    [incident] = agreed_incidents(world)
    assert undo(world, incident["cause"]) == 204
    world.run(40)
    assert "report" not in kubectl(world, "get pods")


@played_once
def overloaded() -> World:
    change(world := shop(), "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(40)
    return world


def test_undo_does_not_overwrite_a_repair_while_the_incident_still_lasts():
    [incident] = agreed_incidents(world := overloaded())
    change(world, "storefront", image="cluster-viz.dev/shop/storefront:1.2")
    status = undo(world, incident["cause"])
    assert "storefront:1.2" in kubectl(world, "get deployment storefront -o wide")
    assert status == 409
    assert "undo-cause" not in get(world).json()["pane"]


def test_a_second_undo_is_refused_while_the_incident_still_lasts():
    [incident] = agreed_incidents(world := overloaded())
    assert [undo(world, incident["cause"]) for _ in range(2)] == [204, 409]


@pytest.mark.parametrize("restarted", ["etcd-0", in_soak("etcd-2")])
def test_undo_ends_the_faults_that_are_left(restarted):
    inject(world := web_cluster(), "kill etcd-0", "kill etcd-1", "kill etcd-2")
    world.run(20)
    inject(world, f"restart {restarted}")
    world.run(5)
    [incident] = agreed_incidents(world)
    assert undo(world, incident["cause"]) == 204
    assert "faults" not in get(world).json()
    assert undo(world, incident["cause"]) == 409
