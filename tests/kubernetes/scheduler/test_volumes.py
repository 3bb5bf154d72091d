"""The plugins that look at volumes: whether a claim has one, whence it is reached, whose it is, and how many a node
takes."""

import pytest

from core.kubernetes.scheduler.plugins.volumerestrictions import IN_USE
from core.lib.kube.objects import key_of
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import BIND_COMPLETED, SELECTED_NODE
from tests.support.builders import make_node, make_pod
from tests.support.kubernetes.scheduler.cluster import Cluster
from tests.support.world import World

CLAIMS = "persistentvolumeclaims"


def pod_with_claim(name="web"):
    builder = make_pod(name)
    builder.spec["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    return builder


def claim(volume="", storage_class="", **annotations):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec |= {"volumeName": volume} if volume else {}
    spec |= {"storageClassName": storage_class} if storage_class else {}
    annotations |= {BIND_COMPLETED: "yes"} if volume else {}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data", "namespace": "default", "annotations": annotations},
        "spec": spec,
        "status": {"phase": "Bound" if volume else "Pending"},
    }


def volume(*zones, **spec):
    term = {"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": list(zones)}]}
    affinity = {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}} if zones else {}
    return {"metadata": {"name": "pv"}, "spec": {**affinity, **spec}}


WAITING_CLASS = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "local"},
    "provisioner": "example.com/local",
    "volumeBindingMode": "WaitForFirstConsumer",
}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        pytest.param({}, 'persistentvolumeclaim "data" not found', id="no claim"),
        pytest.param({"claim": claim()}, "pod has unbound immediate PersistentVolumeClaims", id="unbound"),
        pytest.param(
            {"claim": claim("pv")},
            "2 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)",
            id="lost",
        ),
        pytest.param({"claim": claim("pv"), "volume": volume()}, ["node-1", "node-2"], id="volume for all nodes"),
        pytest.param({"claim": claim("pv"), "volume": volume("b")}, ["node-2"], id="volume of one zone"),
        pytest.param(
            {"claim": claim(storage_class="local"), "class": WAITING_CLASS}, ["node-1", "node-2"], id="waits for a node"
        ),
        pytest.param(
            {"claim": claim(storage_class="local", **{SELECTED_NODE: "node-2"}), "class": WAITING_CLASS},
            ["node-2"],
            id="node was chosen before",
        ),
    ],
)
def test_claim(objects, expected):
    keys = {
        "claim": (CLAIMS, "default", "data"),
        "volume": ("persistentvolumes", "", "pv"),
        "class": ("storageclasses.storage.k8s.io", "", "local"),
    }
    nodes = [make_node("node-1").zone("a"), make_node("node-2").zone("b")]
    cluster = Cluster(nodes, objects={keys[name]: obj for name, obj in objects.items()})
    if isinstance(expected, list):
        assert cluster.fits(pod_with_claim()) == expected
    else:
        assert cluster.decide(pod_with_claim()).message.startswith(f"0/2 nodes are available: {expected}. ")


FREE = {
    "capacity": {"storage": "5Gi"},
    "accessModes": ["ReadWriteOnce"],
    "storageClassName": "local",
    "hostPath": {"path": "/data"},
}
MANUAL_CLASS = WAITING_CLASS | {"provisioner": "kubernetes.io/no-provisioner"}


def stored(*objects):
    """As plugins look objects up."""
    resources = {row.kind: row.name for row in REGISTRY.values()}
    return {(resources[obj["kind"]], *key_of(obj)): obj for obj in objects}


def test_a_claim_without_a_provisioner_goes_where_a_free_volume_is():
    free = volume("b", **FREE) | {"kind": "PersistentVolume", "status": {"phase": "Available"}}
    nodes = [make_node("node-1").zone("a"), make_node("node-2").zone("b")]
    cluster = Cluster(nodes, objects=stored(claim(storage_class="local"), MANUAL_CLASS, free))
    assert cluster.fits(pod_with_claim()) == ["node-2"]
    assert cluster.why(pod_with_claim()) == {"node-1": "node(s) didn't find available persistent volumes to bind"}


def test_a_volume_that_a_pod_is_about_to_get_is_not_another_pods():
    free = volume(**FREE) | {"kind": "PersistentVolume", "status": {"phase": "Available"}}
    cluster = Cluster(1, objects=stored(claim(storage_class="local"), MANUAL_CLASS, free))
    first = cluster.decide(pod_with_claim())
    assert cluster.profile.reserve(first.state, first.pod, first.winner) is None
    assert cluster.fits(pod_with_claim("other")) == []
    cluster.profile.unreserve(first.state, first.pod, first.winner)
    assert cluster.fits(pod_with_claim("other")) == ["node-1"]


def test_a_class_says_in_which_zones_its_volumes_can_be_made():
    only_b = [{"matchLabelExpressions": [{"key": "topology.kubernetes.io/zone", "values": ["b"]}]}]
    nodes = [make_node("node-1").zone("a"), make_node("node-2").zone("b")]
    found = stored(claim(storage_class="local"), WAITING_CLASS | {"allowedTopologies": only_b})
    assert Cluster(nodes, objects=found).fits(pod_with_claim()) == ["node-2"]


def test_a_claim_for_one_pod_is_no_others():
    exclusive = claim("pv")
    exclusive["spec"]["accessModes"] = ["ReadWriteOncePod"]
    cluster = Cluster(
        2, [pod_with_claim("first").on("node-1")], objects=stored(exclusive, volume() | {"kind": "PersistentVolume"})
    )
    assert set(cluster.why(pod_with_claim()).values()) == {IN_USE}


def test_a_node_takes_so_many_disks_and_no_more():
    disk = volume(csi={"driver": "d", "volumeHandle": "h"}) | {"kind": "PersistentVolume"}
    drivers = [{"name": "d", "nodeID": "x", "allocatable": {"count": 1}}]
    limit = {"kind": "CSINode", "metadata": {"name": "node-1"}, "spec": {"drivers": drivers}}
    attached = {
        "kind": "VolumeAttachment",
        "metadata": {"name": "csi-1"},
        "spec": {"attacher": "d", "nodeName": "node-1", "source": {"persistentVolumeName": "other"}},
    }
    cluster = Cluster(2, objects=stored(claim("pv"), disk, limit, attached))
    assert cluster.why(pod_with_claim()) == {"node-1": "node(s) exceed max volume count"}
    attached["spec"]["source"]["persistentVolumeName"] = "pv"  # the same disk counts once
    assert cluster.fits(pod_with_claim()) == ["node-1", "node-2"]


def test_a_volume_whose_label_names_a_zone_is_reached_from_there():
    labelled = volume() | {"kind": "PersistentVolume"}
    labelled["metadata"]["labels"] = {"topology.kubernetes.io/zone": "a__b"}
    nodes = [make_node(f"node-{zone}").zone(zone) for zone in "abc"]
    cluster = Cluster(nodes, objects=stored(claim("pv"), labelled))
    assert cluster.why(pod_with_claim()) == {"node-c": "node(s) had no available volume zone"}


@pytest.mark.django_db(transaction=True)
def test_the_scheduler_chooses_the_node_and_keeps_room_there_until_the_volume_is_made():
    world = World(workers=2)
    world.run(5)
    world.create("storageclasses.storage.k8s.io", WAITING_CLASS)
    world.create(CLAIMS, claim(storage_class="local"))
    world.create("pods", pod_with_claim().obj())
    world.run(1)
    chosen = world.get(CLAIMS, "default", "data")["metadata"]["annotations"][SELECTED_NODE]
    waiting = world.get("pods", "default", "web")
    assert (waiting["spec"].get("nodeName"), waiting["status"]["nominatedNodeName"]) == (None, chosen)
    bound = {"apiVersion": "v1", "kind": "PersistentVolume", **volume(**FREE)}
    bound["spec"]["claimRef"] = {"namespace": "default", "name": "data"}
    world.create("persistentvolumes", bound)
    world.run(5)
    assert world.get("pods", "default", "web")["spec"]["nodeName"] == chosen


@pytest.mark.django_db(transaction=True)
def test_the_scheduler_binds_a_free_volume_for_the_first_consumer():
    world = World(workers=2)
    world.run(5)
    world.create("storageclasses.storage.k8s.io", MANUAL_CLASS)
    world.create("persistentvolumes", {"apiVersion": "v1", "kind": "PersistentVolume", **volume(**FREE)})
    world.create(CLAIMS, claim(storage_class="local"))
    world.run(1)
    assert world.get(CLAIMS, "default", "data")["status"]["phase"] == "Pending"
    world.create("pods", pod_with_claim().obj())
    world.run(5)
    assert world.get(CLAIMS, "default", "data")["spec"]["volumeName"] == "pv"
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"
