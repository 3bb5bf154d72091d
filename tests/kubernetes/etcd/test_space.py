"""The space quota and its alarm, as a client of the API sees them."""

from collections.abc import Callable
from io import BytesIO

import pytest

from core.kubernetes.etcd import Transaction, space
from core.kubernetes.etcd.membership import Refused
from core.kubernetes.etcd.metadata import Metadata
from core.lib.kube.errors import StoreFull
from core.models import Cluster
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.forks import fork, pack, unpack
from core.simulator.engine.lifecycle.checkpoint import put_back, take
from tests.support.world import World

pytestmark = pytest.mark.django_db


def operate(world: World, operation: Callable[[Transaction], object]) -> None:
    with world.host.server.group.transaction() as transaction:
        operation(transaction)
    world.cluster.refresh_from_db()


def write(world: World, name: str, size: int = 1) -> None:
    world.create("configmaps", {"metadata": {"name": name, "namespace": "default"}, "data": {"a": "x" * size}})


def test_a_full_database_serves_reads_and_deletions_but_no_puts():
    world = World(workers=1)
    write(world, "before")
    operate(world, space.fill)

    assert space.alarms(world.cluster) == ["etcd-0", "etcd-1", "etcd-2"]
    with pytest.raises(StoreFull):
        write(world, "after")
    assert world.get("configmaps", "default", "before")["data"] == {"a": "x"}
    world.api("delete", "configmaps", "default", "before")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("compacts", "defragmented", "is_cured"),
    [(True, 3, True), (True, 2, False), (False, 3, False)],
    ids=["all steps", "one member is not defragmented", "no compaction"],
)
def test_the_alarm_returns_unless_every_member_is_compacted_and_defragmented(compacts, defragmented, is_cured):
    world = World(workers=1)
    operate(world, space.fill)
    if compacts:
        operate(world, space.compact)
    operate(
        world,
        lambda transaction: [space.defragment(transaction, member) for member in transaction.members[:defragmented]],
    )
    operate(world, space.disarm)

    if is_cured:
        write(world, "after")
    else:
        with pytest.raises(StoreFull):
            write(world, "after")
    world.cluster.refresh_from_db()
    assert space.alarms(world.cluster) == ([] if is_cured else ["etcd-0", "etcd-1", "etcd-2"][2 * compacts :])


def test_a_database_that_is_full_after_a_reset_still_needs_a_compaction():
    world = World(members=1, workers=1)
    operate(world, space.fill)
    put_back(take(world.cluster, now=world.now), world.cluster)
    assert space.sizes(world.cluster)["etcd-0"].in_use > space.DEFAULT_QUOTA - 1_000_000

    operate(world, space.compact)
    assert space.sizes(world.cluster)["etcd-0"].in_use < 1_000_000


def test_old_revisions_count_toward_a_quota_until_they_are_compacted():
    world = World(members=1, workers=1)
    start = space.sizes(world.cluster)["etcd-0"].total
    operate(world, Metadata(quotas={"1": start + 250_000}).save)
    for _ in range(2):
        write(world, "large", 100_000)
        world.api("delete", "configmaps", "default", "large")
    with pytest.raises(StoreFull):
        write(world, "large", 100_000)

    operate(world, space.compact)
    size = space.sizes(world.cluster)["etcd-0"]
    assert size.in_use <= start < start + 200_000 - space.PAGE <= size.total
    with pytest.raises(Refused, match="has been compacted"):
        operate(world, space.compact)


def test_forks_and_files_keep_the_alarm_and_a_rewind_goes_back_before_it():
    world = World(members=1, workers=1)
    world.run(2)
    operate(world, space.fill)

    assert space.alarms(unpack(BytesIO(pack(world.cluster)), "imported")) == ["etcd-0"]
    assert space.alarms(fork(world.cluster, "earlier", at=world.now - 1)) == []


@pytest.mark.parametrize("stored", [{"alarms": ["x"]}, {"quotas": {"1": "2"}}, {"cluster_id": "z"}, {"other": 1}, [1]])
def test_a_file_with_invalid_metadata_is_refused(stored):
    world = World(members=1, workers=1)
    Cluster.objects.filter(pk=world.cluster.pk).update(etcd=stored)
    with pytest.raises(BadFile, match="the etcd metadata is invalid"):
        unpack(BytesIO(pack(world.cluster)), "imported")
