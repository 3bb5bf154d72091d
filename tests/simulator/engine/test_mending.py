"""A cluster that is older than the program gets what new clusters start with."""

import pytest

from core.lib.kube.errors import NotFound
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

ROLE = ("clusterroles.rbac.authorization.k8s.io", "", "system:controller:route-controller")


def driven_anew(world: World) -> None:
    """By a process that has just started."""
    clock = ManualClock(world.now)
    Driver(Host(world.cluster.pk, clock, "anew")).drive(until=world.now + 1)


def test_a_role_that_is_missing_is_made_when_a_process_takes_over():
    world = World(workers=0)
    world.api("delete", *ROLE)
    with pytest.raises(NotFound):
        world.get(*ROLE)
    driven_anew(world)
    assert world.get(*ROLE)["rules"]


@pytest.mark.parametrize(("autoupdate", "rules"), [("true", 4), ("false", 1)])
def test_a_role_gets_back_the_rules_it_lacks_unless_somebody_forbade_it(autoupdate, rules):
    world = World(workers=0)
    own = {"verbs": ["get"], "apiGroups": [""], "resources": ["pods"]}
    annotation = {"rbac.authorization.kubernetes.io/autoupdate": autoupdate}
    world.patch(*ROLE, {"metadata": {"annotations": annotation}, "rules": [own]})
    driven_anew(world)
    assert len(world.get(*ROLE)["rules"]) == rules
    assert own in world.get(*ROLE)["rules"]


def test_an_address_that_was_given_before_there_were_objects_for_them_gets_one():
    world = World(workers=0)
    world.api("delete", "ipaddresses.networking.k8s.io", "", "10.96.0.1")
    driven_anew(world)
    found = world.get("ipaddresses.networking.k8s.io", "", "10.96.0.1")
    assert found["spec"]["parentRef"]["name"] == "kubernetes"


def test_a_whole_cluster_is_left_as_it_is():
    world = World(workers=0)
    world.run(1)
    before = Cluster.objects.get().revision
    driven_anew(world)
    assert Cluster.objects.get().revision <= before + 2  # Leases are renewed
