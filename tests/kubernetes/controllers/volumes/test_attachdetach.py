"""A volume and its nodes, on whole clusters: attached where a pod needs it, held where a node has died."""

import pytest

from core.lib.kube.storage import attached_to, mounted_on
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.volumes import ATTACHMENTS, CLAIMS, attachments, make_claim
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


def using(name="web", node="", claim="data"):
    builder = make_pod(name)
    builder.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": claim}}]
    builder.spec["nodeSelector"] = {"kubernetes.io/hostname": node} if node else {}
    return builder.obj()


@pytest.fixture
@played_once
def world():
    world = World(workers=2)
    world.run(5)
    world.create(CLAIMS, make_claim())
    return world


def messages(world, name, reason):
    return [
        event["message"]
        for event in world.all("events")
        if event["involvedObject"]["name"] == name and event["reason"] == reason
    ]


def test_a_pod_runs_when_its_volume_is_attached_and_the_node_says_both(world):
    world.create("pods", using(node="worker-1"))
    world.run(10)
    assert attachments(world) == {"worker-1": True}
    node, volume = world.get("nodes", "", "worker-1"), world.get(CLAIMS, "default", "data")["spec"]["volumeName"]
    assert attached_to(node) == mounted_on(node) == [f"kubernetes.io/csi/disk.csi.cluster-viz.dev^{volume}"]
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"
    assert messages(world, "web", "SuccessfulAttachVolume") == [f'AttachVolume.Attach succeeded for volume "{volume}" ']
    world.api("delete", "pods", "default", "web")
    world.run(40)
    node = world.get("nodes", "", "worker-1")
    assert (attachments(world), attached_to(node), mounted_on(node)) == ({}, [], [])


def test_a_second_node_waits_and_is_told_who_has_the_volume(world):
    world.create("pods", using(node="worker-1"))
    world.run(10)
    world.create("pods", using("second", "worker-2"))
    world.run(10)
    (told,) = messages(world, "second", "FailedAttachVolume")
    assert told.startswith('Multi-Attach error for volume "pvc-')
    assert told.endswith("Volume is already used by pod(s) web")
    world.run(130)
    (told,) = messages(world, "second", "FailedMount")
    assert told == (
        "Unable to attach or mount volumes: unmounted volumes=[files], unattached volumes=[files], "
        "failed to process volumes=[]: context deadline exceeded"
    )
    world.api("delete", "pods", "default", "web")
    world.run(45)
    assert attachments(world) == {"worker-2": True}
    assert world.get("pods", "default", "second")["status"]["phase"] == "Running"


def test_of_two_pods_that_come_at_once_one_gets_the_disk(world):
    world.create("pods", using(node="worker-1"))
    world.create("pods", using("second", "worker-2"))
    world.run(10)
    assert list(attachments(world).values()) == [True]
    phases = sorted(world.get("pods", "default", name)["status"]["phase"] for name in ("web", "second"))
    assert phases == ["Pending", "Running"]


def test_a_disk_has_one_plug_whatever_is_asked(world):
    world.create("pods", using(node="worker-1"))
    world.run(10)
    (there,) = world.all(ATTACHMENTS)
    act(world.cluster, "kill", "controller-manager", by="test", now=world.clock.now)  # who would put it right
    world.create(
        ATTACHMENTS, {**there, "metadata": {"name": "by-hand"}, "spec": {**there["spec"], "nodeName": "worker-2"}}
    )
    world.run(1)
    status = world.get(ATTACHMENTS, "", "by-hand")["status"]
    assert (status["attached"], status["attachError"]["message"].rpartition("= ")[2]) == (
        False,
        "the disk is attached to worker-1",
    )


def lose_the_node(world):
    """Its pod is deleted by force, and made anew on the other node."""
    world.create("pods", using(node="worker-1"))
    world.run(10)
    act(world.cluster, "kill", "node/worker-1", by="test", now=world.clock.now)
    world.run(60)
    world.api("delete", "pods", "default", "web", options={"gracePeriodSeconds": 0})
    world.create("pods", using(node="worker-2"))


def test_a_dead_node_holds_its_volume_for_six_minutes(world):
    lose_the_node(world)
    world.run(350)
    assert attachments(world) == {"worker-1": True}
    (told,) = messages(world, "web", "FailedAttachVolume")
    assert told.endswith("Volume is already exclusively attached to one node and can't be attached to another")
    world.run(20)
    assert attachments(world) == {"worker-2": True}
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"


def test_the_word_that_a_machine_is_off_frees_its_volume_at_once(world):
    lose_the_node(world)
    world.run(10)
    taint = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}
    taints = world.get("nodes", "", "worker-1")["spec"].get("taints", [])
    world.patch("nodes", "", "worker-1", {"spec": {"taints": [*taints, taint]}})
    world.run(10)
    assert attachments(world) == {"worker-2": True}


def test_while_the_driver_is_dead_nothing_is_attached_and_it_is_said_in_the_end(world):
    world.create("pods", using(node="worker-1"))
    world.run(10)
    world.api("delete", "pods", "default", "web")
    world.run(40)
    act(world.cluster, "kill", "cloud-controller-manager", by="test", now=world.clock.now)
    world.create("pods", using(node="worker-1"))
    world.run(125)
    assert attachments(world) == {"worker-1": False}
    (told,) = messages(world, "web", "FailedAttachVolume")
    assert "timed out waiting for external-attacher of disk.csi.cluster-viz.dev CSI driver to attach volume" in told
    act(world.cluster, "restart", "cloud-controller-manager", by="test", now=world.clock.now)
    world.run(10)
    assert attachments(world) == {"worker-1": True}


def test_a_volume_of_a_driver_that_needs_no_attaching_is_used_without(world):
    world.patch("csidrivers.storage.k8s.io", "", "disk.csi.cluster-viz.dev", {"metadata": {"labels": {"seen": "yes"}}})
    world.api("delete", "csidrivers.storage.k8s.io", "", "disk.csi.cluster-viz.dev")
    driver = {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "spec": {"attachRequired": False}}
    world.create("csidrivers.storage.k8s.io", driver | {"metadata": {"name": "disk.csi.cluster-viz.dev"}})
    world.create("pods", using())
    world.run(10)
    assert world.all(ATTACHMENTS) == []
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"


def test_an_attachment_that_a_client_created_is_left_alone(world):
    spec = {"attacher": "example.com", "nodeName": "worker-1", "source": {"persistentVolumeName": "none"}}
    created = world.create(ATTACHMENTS, {"metadata": {"name": "v"}, "spec": spec})
    world.run(10)
    assert world.all(ATTACHMENTS) == [created]
