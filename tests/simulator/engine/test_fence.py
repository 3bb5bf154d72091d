"""Who drives a cluster: the last who claimed it, and nobody else writes a thing."""

import pytest

from core.models import Cluster, RoleState
from core.simulator.engine.creation import clusters
from core.simulator.engine.loop.fence import Fence, Fenced
from core.simulator.engine.loop.host import Host
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world():
    return World(workers=1)


def test_who_claims_a_cluster_shuts_its_former_owner_out(world):
    mine = Fence(world.cluster.pk, "me", 0.0)
    mine.check()
    other = Fence(world.cluster.pk, "another", 0.0)
    other.check()
    with pytest.raises(Fenced):
        mine.check()


def test_a_claim_of_what_one_has_changes_no_epoch(world):
    before = Fence(world.cluster.pk, "me", 0.0).epoch
    assert Fence(world.cluster.pk, "me", 9.0).epoch == before
    assert RoleState.objects.get(cluster=world.cluster).claimed_at == 0


def test_a_driver_that_was_shut_out_writes_nothing(world):
    world.run(5)
    Host(world.cluster.pk, world.clock, "another")
    before = world.host.cluster.revision
    with pytest.raises(Fenced):
        world.run(60)  # the leases are due
    world.cluster.refresh_from_db()
    assert world.cluster.revision == before


def test_claiming_a_cluster_that_was_just_deleted_is_no_database_error():
    cluster_id = World(workers=0).cluster.pk
    clusters.delete(Cluster.objects.get(pk=cluster_id))
    with pytest.raises(Cluster.DoesNotExist):
        Fence(cluster_id, "worker", 0.0)


def test_a_driver_whose_slice_was_rolled_back_does_not_continue(world):
    world.host.agenda.at(world.now + 15, lambda: 1 / 0)
    for _ in range(2):
        with pytest.raises(ZeroDivisionError):
            world.run(30)
