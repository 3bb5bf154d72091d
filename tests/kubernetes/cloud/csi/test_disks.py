"""The simulated disks of the cloud: made where they are needed, enlarged, and deleted when nobody is to keep them."""

import pytest

from core.kubernetes.cloud.csi.provisioner import choose_node, topology_of
from core.lib.kube.objects import condition
from tests.support.builders import make_node, make_pod
from tests.support.volumes import CLAIMS, CLASSES, VOLUMES, make_claim, make_class, phase
from tests.support.world import World, played_once

ZONE = "topology.kubernetes.io/zone"
DRIVER = "disk.csi.cluster-viz.dev"


@pytest.mark.parametrize(
    ("node", "parameters", "expected"),
    [
        (make_node("worker-1").zone("a"), {}, {ZONE: "a"}),
        (make_node("worker-1").zone("a"), {"reach": "node"}, {"kubernetes.io/hostname": "worker-1"}),
        (make_node("worker-1"), {}, {}),
    ],
    ids=["its zone", "its node", "no zones: everywhere"],
)
def test_from_where_a_new_disk_is_reached(node, parameters, expected):
    node.label("kubernetes.io/hostname", "worker-1")
    assert topology_of(make_class(parameters=parameters), node.obj()) == expected


def test_a_disk_nobody_chose_a_place_for_is_made_where_its_class_allows():
    nodes = [make_node(f"worker-{zone}").zone(zone).obj() for zone in "abc"]
    only_b = [{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]
    for name in ("pvc-1", "pvc-2", "pvc-3"):
        assert choose_node(nodes, make_class(allowedTopologies=only_b), name) is nodes[1]
    assert {choose_node(nodes, make_class(), f"pvc-{number}")["metadata"]["name"] for number in range(20)} == {
        "worker-a",
        "worker-b",
        "worker-c",
    }


@pytest.fixture
@played_once
def world():
    world = World(workers=2, profile="classroom")
    world.run(5)
    return world


def messages(world, reason):
    return [event["message"] for event in world.all("events") if event["reason"] == reason]


@pytest.mark.django_db(transaction=True)
def test_an_immediate_claim_gets_a_disk_and_takes_it_along(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(0.5)
    assert phase(world, CLAIMS, "data") == "Pending"
    world.run(2)
    assert phase(world, CLAIMS, "data") == "Bound"
    (volume,) = world.all(VOLUMES)
    assert messages(world, "ProvisioningSucceeded") == [f"Successfully provisioned volume {volume['metadata']['name']}"]
    world.api("delete", CLAIMS, "default", "data")
    world.run(2)
    assert world.all(VOLUMES) == []


@pytest.mark.django_db(transaction=True)
def test_a_disk_whose_class_retains_it_stays(world):
    world.create(CLASSES, make_class(provisioner=DRIVER, reclaimPolicy="Retain"))
    world.create(CLAIMS, make_claim(storageClassName="fast"))
    world.run(3)
    world.api("delete", CLAIMS, "default", "data")
    world.run(3)
    (volume,) = world.all(VOLUMES)
    assert volume["status"]["phase"] == "Released"


@pytest.mark.django_db(transaction=True)
def test_a_disk_for_many_nodes_is_refused(world):
    world.create(CLAIMS, make_claim(mode="ReadWriteMany", storageClassName="standard-immediate"))
    world.run(3)
    assert phase(world, CLAIMS, "data") == "Pending"
    (told,) = messages(world, "ProvisioningFailed")
    assert "a disk can be attached to one node at a time, not ReadWriteMany" in told


@pytest.mark.django_db(transaction=True)
def test_a_claim_grows_under_its_pod_and_without_one_waits_for_the_next(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(3)
    world.patch(CLAIMS, "default", "data", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    world.run(0.5)
    assert condition(world.get(CLAIMS, "default", "data"), "Resizing")
    world.run(3)
    claim = world.get(CLAIMS, "default", "data")
    assert (world.all(VOLUMES)[0]["spec"]["capacity"], claim["status"]["capacity"]) == (
        {"storage": "2Gi"},
        {"storage": "1Gi"},
    )
    assert condition(claim, "FileSystemResizePending")["message"].startswith("Waiting for user to (re-)start a pod")
    builder = make_pod("web")
    builder.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    world.create("pods", builder.obj())
    world.run(20)
    assert world.get(CLAIMS, "default", "data")["status"]["capacity"] == {"storage": "2Gi"}
    world.patch(CLAIMS, "default", "data", {"spec": {"resources": {"requests": {"storage": "3Gi"}}}})
    world.run(3)
    status = world.get(CLAIMS, "default", "data")["status"]
    assert status == {"phase": "Bound", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "3Gi"}}


@pytest.mark.django_db(transaction=True)
def test_who_waited_without_a_class_runs_once_there_is_a_default_one(world):
    world.api("delete", CLASSES, "", "standard")
    world.create(CLAIMS, make_claim())
    builder = make_pod("web")
    builder.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    world.create("pods", builder.obj())
    world.run(120)
    assert world.get("pods", "default", "web")["status"]["phase"] == "Pending"
    default = make_class("late", "WaitForFirstConsumer", DRIVER)
    default["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    world.create(CLASSES, default)
    world.run(30)
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"
