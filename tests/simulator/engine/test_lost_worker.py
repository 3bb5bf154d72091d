"""What was requested just before a worker ended, or while none ran, still happens."""

import pytest

from core.lib.kube.hostpaths import LOCAL_PATH, MINIKUBE
from core.lib.kube.storage import DISK_DRIVER
from core.models import VolumeContent
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act
from tests.support.kubernetes.cloud.claims import start_pod
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.volumes import CLAIMS, CLASSES, VOLUMES, make_claim, make_class
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def replace_worker(world):
    world.host = Host(world.cluster.pk, world.clock, "next")
    world.driver = Driver(world.host)


def test_a_pod_kill_happens_once_although_the_worker_ends_before_it_saves():
    world = with_pods()
    act(world.cluster, "kill", "pod/default/box", now=world.clock.now)
    world.host.refresh()
    for _ in range(2):
        replace_worker(world)
        world.run(30)
        assert world.get("pods", "default", "box")["status"]["containerStatuses"][0]["restartCount"] == 1


def with_a_file(provisioner, policy="Delete"):
    world = World(members=1, workers=1)
    world.create(CLASSES, make_class("own", "WaitForFirstConsumer", provisioner) | {"reclaimPolicy": policy})
    write_file(world)
    return world


def write_file(world):
    world.create(CLAIMS, make_claim(storageClassName="own"))
    start_pod(world, "echo sesame >/data/file", user=0)
    world.run(15)
    assert has_file()


def has_file():
    return any("sesame" in str(each.data) for each in VolumeContent.objects.all())


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
@pytest.mark.parametrize("provisioner", [DISK_DRIVER, LOCAL_PATH, MINIKUBE])
def test_the_reclaim_policy_applies_to_a_volume_that_is_deleted_without_a_worker(provisioner, policy):
    world = with_a_file(provisioner, policy)
    (volume,) = world.all(VOLUMES)
    for address in ((CLAIMS, "default", "data"), (VOLUMES, "", volume["metadata"]["name"])):
        world.patch(*address, {"metadata": {"finalizers": None}})
        world.api("delete", *address)
    assert world.all(VOLUMES) == []
    assert has_file()
    replace_worker(world)
    world.run(5)
    assert has_file() == (policy == "Retain")


def test_a_new_worker_keeps_the_files_of_a_later_volume_in_the_same_directory():
    world = with_a_file(MINIKUBE)
    world.api("delete", CLAIMS, "default", "data")
    world.run(20)
    write_file(world)
    replace_worker(world)
    world.run(5)
    assert has_file()
