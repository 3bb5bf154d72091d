"""What a process holds in memory of a cluster is let go of when the cluster is, and then given back."""

import gc
import weakref

import pytest

from bench.manifests import deployment
from core.kubernetes.apiserver.http.directory import Directory
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, RoleState
from core.simulator.engine import memory
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import servers
from core.simulator.engine.loop import control
from core.simulator.processes import tasks
from tests.support.simulator.engine.workers import Workers
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


class Node:
    """Something that the counting of references does not free: it knows itself."""

    def __init__(self) -> None:
        self.itself = self


@pytest.fixture
def cluster():
    return clusters.create("first", members=1, workers=0, profile="instant", seed=1)


@pytest.fixture
def another():
    return clusters.create("second", members=1, workers=0, profile="instant", seed=1)


@pytest.fixture(autouse=True)
def nothing_kept(monkeypatch):
    for module, name in ((servers, "_servers"), (control, "_steppers")):
        monkeypatch.setattr(module, name, {})
    tasks.drivers.clear()
    yield
    tasks.drivers.clear()


@pytest.mark.soak
def test_what_was_dropped_is_collected_once_it_was_said():
    memory.give_back()  # whatever an earlier test has dropped
    gc.disable()  # the collector would look when it likes
    try:
        gone = weakref.ref(Node())
        memory.give_back()
        assert gone() is not None
    finally:
        gc.enable()
    memory.dropped()
    memory.give_back()
    assert gone() is None


@pytest.mark.soak
def test_who_drove_a_cluster_with_nodes_is_let_go_of_without_being_stopped():
    world = World(workers=1)
    world.run(5)
    host = weakref.ref(world.host)
    del world
    gc.collect()
    assert host() is None


def test_the_server_of_a_deleted_cluster_is_let_go_of_with_its_door(cluster):
    directory = Directory(servers.server_by_name)
    server = weakref.ref(directory.find("first").server)
    clusters.delete(cluster)
    memory.give_back()
    assert server() is None


def test_a_deletion_that_nobody_heard_of_is_noticed_with_the_next_server(cluster, another):
    servers.server_of(cluster.pk)
    Cluster.objects.filter(pk=cluster.pk).delete()
    servers.server_of(another.pk)
    assert set(servers._servers) == {another.pk}


def test_a_deleted_cluster_is_not_stepped_any_more(cluster):
    control.pause(cluster)
    control.step(cluster)
    assert set(control._steppers) == {cluster.pk}
    clusters.delete(cluster)
    assert not control._steppers


def test_of_clusters_that_are_stepped_the_newest_stay_warm(cluster, another, monkeypatch):
    monkeypatch.setattr(control, "STEPPERS_MAX", 1)
    for each in (cluster, another):
        control.pause(each)
        control.step(each)
    assert set(control._steppers) == {another.pk}


def test_a_worker_lets_go_of_what_another_drives(cluster, another):
    tasks.driver_of(cluster.pk)
    RoleState.objects.filter(cluster=cluster).update(owner="another worker")
    tasks.driver_of(another.pk)
    assert set(tasks.drivers) == {another.pk}


def test_a_worker_keeps_no_changes_that_its_informers_have_delivered():
    workers = Workers(speed=1, nodes=1)
    workers.world.create("namespaces", {"metadata": {"name": "more"}})
    workers.run(1)
    host = workers.driver.host
    assert host.informers("serviceaccounts").get("more", "default")
    assert not host.server.cache.window
    assert host.server.cache.window_bytes == 0


def test_a_worker_keeps_the_changes_that_its_informers_have_missed():
    workers = Workers(speed=1, nodes=1)
    host = workers.driver.host
    host.transport.reachable = False
    workers.world.create("namespaces", {"metadata": {"name": "more"}})
    host.refresh()
    assert [event.key.name for event in host.server.cache.since(host.informers.revision)] == ["more"]


def test_clusters_share_the_memory_for_older_changes(monkeypatch):
    def write(names):
        for name in names:
            world.create("configmaps", {"metadata": {"name": name, "namespace": "default"}, "data": {"a": "x" * 5000}})
        cache.catch_up()

    def kept():
        servers.trim_windows()
        return "".join(event.key.name for event in cache.window)

    monkeypatch.setattr(servers, "_trimmed_at", {})
    monkeypatch.setattr(servers, "WINDOWS_BYTES", 24_000)
    monkeypatch.setattr(servers, "WINDOW_BYTES_MIN", 1)
    world = World(members=1, workers=1)
    cache = servers.server_of(world.cluster.pk).cache
    write("abcdef")
    assert [kept(), kept()] == ["abcdef", "cdef"]
    servers.server_of(World("other", members=1, workers=1).cluster.pk)
    assert kept() == "ef"
    write("ghi")
    assert kept() == "ghi"


def test_a_deleted_pods_container_is_freed_without_a_garbage_collection():
    world = World(workers=1)
    world.create("deployments.apps", deployment(1))
    world.run(10)
    (task,) = (task for task in world.host.tasks.kernel.tasks.values() if task.pod.name.startswith("default/bench"))
    overlay, task = weakref.ref(task.overlay), None
    gc.disable()
    try:
        world.host.server.execute([Request("delete", "deployments.apps", "default", "bench", user=ADMIN)])
        world.run(60)
        assert overlay() is None
    finally:
        gc.enable()
