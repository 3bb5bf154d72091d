"""Copies that go on by themselves, and a cluster that is put back while others hold it in memory."""

import pytest

from core.journal import on_announcement
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import Expired
from core.lib.kube.requests import ADMIN, Request
from core.models import ApiToken, Cluster, SavedCheckpoint
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.history.checkpoints import Why, keep
from core.simulator.engine.history.forks import fork, reset
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.fence import Fenced
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world():
    world = World(workers=2)
    world.create("pods", make_pod("web").obj())
    world.run(30)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


@pytest.fixture
def heard():
    said = []
    stop = on_announcement(said.append)
    yield said
    stop()


def names(server, resource="pods"):
    server.cache.catch_up()
    return {pod["metadata"]["name"] for pod in server.cache.all(resource)}


def write(server, name):
    (pod,) = server.execute([Request("create", "pods", "default", body=make_pod(name).obj(), user=ADMIN)])
    assert pod["metadata"]["name"] == name


def test_a_fork_is_announced_and_can_be_reached(world, heard):
    copy = fork(world.cluster, "other")
    assert [(said.cluster_id, said.topology, said.is_deletion) for said in heard] == [(copy.pk, True, False)]
    assert kubeconfigs.path_of("other").exists()
    assert ApiToken.objects.filter(cluster=copy).count() == 1
    assert copy.clock_base == world.now


def test_a_fork_and_its_origin_know_nothing_of_each_other(world):
    copy = fork(world.cluster, "other")
    ours, theirs = world.host.server, ApiServer(copy.pk, world.clock.now)
    write(theirs, "theirs")
    assert (names(ours), names(theirs)) == ({"web"}, {"web", "theirs"})


def test_a_name_that_is_taken_or_none_is_refused(world):
    for name in ("test", "No Name"):
        with pytest.raises(BadCluster):
            fork(world.cluster, name)
    assert Cluster.names() == ["test"]


def test_a_cluster_is_back_as_it_was_for_whoever_held_it_in_memory(world, heard):
    before, elsewhere = take(world.cluster), ApiServer(world.cluster.pk, world.clock.now)
    world.create("pods", make_pod("late").obj())
    world.run(30)
    assert names(elsewhere) == {"web", "late"}
    newest = elsewhere.revision
    heard.clear()
    reset(world.cluster, before)
    assert names(elsewhere) == {"web"}
    assert elsewhere.revision > newest
    with pytest.raises(Expired):
        elsewhere.cache.since(newest)
    assert heard[-1].topology
    assert heard[-1].revision == elsewhere.revision


def test_who_drove_it_is_shut_out_and_the_next_goes_on_from_the_moment(world):
    before = take(world.cluster)
    world.api("delete", "pods", "default", "web")
    world.run(60)
    reset(world.cluster, before)
    with pytest.raises(Fenced):
        world.run(60)
    assert names(world.host.server) == {"web"}
    world.clock.time = before.time
    driver = Driver(Host(world.cluster.pk, world.clock, "next"))
    driver.drive(until=before.time + 30)
    pod = driver.host.server.cache.get("pods", "default", "web")
    assert pod["status"]["phase"] == "Running"
    assert pod["status"]["containerStatuses"][0]["restartCount"] == 0


def test_one_can_go_back_and_forth(world):
    first = take(world.cluster)
    world.create("pods", make_pod("late").obj())
    second = take(world.cluster)
    server = ApiServer(world.cluster.pk, world.clock.now)
    for moment, there in ((first, {"web"}), (second, {"web", "late"}), (first, {"web"})):
        reset(world.cluster, moment)
        assert names(server) == there
        write(server, "new")
        assert names(server) == there | {"new"}


def test_another_ending_begins_where_one_looked_back_to(world):
    """Before a pod was deleted and a member killed: the fork has neither, and goes on."""
    keep(world.cluster, Why.ASKED)
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=False)
    world.run(20)
    parted, at = world.now, objects(world.cluster)
    world.clock.time += 0.01
    act(world.cluster, "kill", "etcd-0", now=world.clock.now)
    world.run(5)
    world.api("delete", "pods", "default", "web")
    world.run(60)
    copy = fork(world.cluster, "other", at=parted)
    assert objects(copy) == at
    assert set(copy.members.values_list("state", flat=True)) == {"running"}
    assert (copy.forked_from, copy.forked_at) == (world.cluster, parted)
    clock = ManualClock(parted)
    driver = Driver(Host(copy.pk, clock, "other"))
    driver.drive(until=parted + 60)
    pod = driver.host.server.cache.get("pods", "default", "web")
    assert pod["status"]["phase"] == "Running"
    write(driver.host.server, "new")


def test_what_is_forgotten_is_refused(world):
    with pytest.raises(BadCluster, match="no longer"):
        fork(world.cluster, "other", at=1.0)


def objects(cluster):
    return set(cluster.objects_now.values_list("key", "revision", "value"))


def test_workers_hear_of_a_fork_after_its_first_checkpoint_is_saved(world):
    saved = []

    def note(said):
        if said.topology and said.cluster_id != world.cluster.pk:
            saved.append(SavedCheckpoint.objects.filter(cluster_id=said.cluster_id).count())

    stop = on_announcement(note)
    try:
        fork(world.cluster, "copy")
    finally:
        stop()
    assert saved == [1]
