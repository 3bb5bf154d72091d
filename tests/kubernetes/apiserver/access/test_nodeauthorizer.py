"""The Node authorizer: a kubelet reads what its pods reference, and nothing else."""

import pytest

from core.kubernetes.apiserver.access.authorization import Attributes
from core.lib.kube.requests import PatchType, User, node_user
from core.simulator.engine.history import retention
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.world import World

NODE, OTHER = node_user("a"), node_user("b")
BINDING = ("clusterrolebindings.rbac.authorization.k8s.io", "", "system:node")
ALL_NODES = {"subjects": [{"kind": "Group", "apiGroup": "rbac.authorization.k8s.io", "name": "system:nodes"}]}
UNRELATED = "no relationship found between node 'a' and this object"


@pytest.fixture
def world(db):
    return World(workers=0, newborn=True)


def decide(world, user, *attributes, **more):
    return world.host.server.authorizer.decide(user, Attributes(*attributes, **more))


def variable(**source):
    return [{"name": "X", "valueFrom": source}]


def test_a_node_reads_what_its_pods_reference(world):
    volumes = [
        {"name": "s", "secret": {"secretName": "volume"}},
        {"name": "c", "configMap": {"name": "volume"}},
        {
            "name": "p",
            "projected": {"sources": [{"secret": {"name": "projected"}}, {"configMap": {"name": "projected"}}]},
        },
        {"name": "i", "csi": {"driver": "example.com", "nodePublishSecretRef": {"name": "inline"}}},
        {"name": "d", "persistentVolumeClaim": {"claimName": "data"}},
    ]
    init = {"name": "i", "image": "busybox", "env": variable(secretKeyRef={"name": "init", "key": "k"})}
    init["envFrom"] = [{"configMapRef": {"name": "init"}}]
    spec = {"volumes": volumes, "initContainers": [init], "imagePullSecrets": [{"name": "pull"}]}
    world.create("pods", pod("web", nodeName="a", **spec))
    csi = {
        "driver": "example.com",
        "volumeHandle": "h",
        "nodeStageSecretRef": {"namespace": "default", "name": "stage"},
    }
    csi["controllerPublishSecretRef"] = {"namespace": "default", "name": "controller"}
    volume = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "csi": csi}
    volume["claimRef"] = {"namespace": "default", "name": "data"}
    world.create("persistentvolumes", {"metadata": {"name": "disk"}, "spec": volume})
    related = [
        *(("watch", "", "secrets", "", "default", name) for name in ("volume", "projected", "inline", "init", "pull")),
        *(("get", "", "configmaps", "", "default", name) for name in ("volume", "projected", "init")),
        ("get", "", "secrets", "", "default", "stage"),
        ("get", "", "pods", "", "default", "web"),
        ("get", "", "persistentvolumeclaims", "", "default", "data"),
        ("patch", "", "persistentvolumeclaims", "status", "default", "data"),
        ("get", "", "persistentvolumes", "", "", "disk"),
        ("create", "", "serviceaccounts", "token", "default", "default"),
    ]
    assert [each for each in related if not decide(world, NODE, *each).allowed] == []
    assert [each for each in related if decide(world, OTHER, *each).allowed] == []
    for namespace, name in (("default", "controller"), ("default", "unused"), ("kube-system", "volume")):
        assert decide(world, NODE, "get", "", "secrets", "", namespace, name) == (False, UNRELATED)
    world.api("delete", "pods", "default", "web", options={"gracePeriodSeconds": 0})
    assert [each for each in related if decide(world, NODE, *each).allowed] == []


def test_a_denial_gives_the_reason(world, refused):
    assert refused("get", "secrets", "default", "s", user=NODE).message == (
        'secrets "s" is forbidden: User "system:node:a" cannot get resource "secrets" in API group "" in the namespace'
        f' "default": {UNRELATED}'
    )
    reasons = {
        ("list", "", "secrets"): "can only read namespaced object of this type",
        ("list", "", "secrets", "", "default"): "No Object name found",
        ("delete", "", "configmaps", "", "default", "c"): "can only read resources of this type",
        ("list", "", "persistentvolumes"): "can only get individual resources of this type",
        ("list", "", "pods"): "can only list/watch pods with spec.nodeName field selector",
        ("list", "", "nodes"): "node 'a' cannot read all nodes, only its own Node object",
        ("get", "", "nodes", "", "", "b"): "node 'a' cannot read 'b', only its own Node object",
        ("get", "storage.k8s.io", "volumeattachments", "", "", "v"): UNRELATED,
        ("update", "coordination.k8s.io", "leases", "", "kube-system", "a"): (
            'can only access leases in the "kube-node-lease" system namespace'
        ),
        ("update", "coordination.k8s.io", "leases", "", "kube-node-lease", "b"): (
            "can only access node lease with the same name as the requesting node"
        ),
        ("update", "storage.k8s.io", "csinodes", "", "", "b"): (
            "can only access CSINode with the same name as the requesting node"
        ),
        ("list", "apps", "deployments"): "",
    }
    assert {each: decide(world, NODE, *each) for each in reasons} == {each: (False, reasons[each]) for each in reasons}
    assert decide(world, NODE, "list", "", "services").allowed
    assert not decide(world, User("mallory", NODE.groups), "list", "", "services").allowed


def test_a_node_lists_its_pods_with_a_field_selector(world, refused):
    for node in "ab":
        world.create("pods", pod(f"on-{node}", nodeName=node))
    listed = world.api("list", "pods", options={"fieldSelector": "spec.nodeName=a"}, user=NODE)
    assert [each["metadata"]["name"] for each in listed["items"]] == ["on-a"]
    for selector in ("spec.nodeName=b", "spec.nodeName!=a"):
        assert refused("list", "pods", options={"fieldSelector": selector}, user=NODE).code == 403
    requirement = {"key": "spec.nodeName", "operator": "In", "values": ["a"]}
    for selector in ({"rawSelector": "spec.nodeName=a"}, {"requirements": [requirement]}):
        spec = {"resourceAttributes": {"verb": "watch", "resource": "pods", "fieldSelector": selector}}
        review = world.api("create", "selfsubjectaccessreviews.authorization.k8s.io", body={"spec": spec}, user=NODE)
        assert review["status"] == {"allowed": True}


def test_a_node_cannot_reach_a_secret_through_a_pod_that_it_creates(world, refused):
    body = pod("own", nodeName="a", imagePullSecrets=[{"name": "s"}])
    assert "can only create mirror pods" in refused("create", "pods", "default", body=body, user=NODE).message
    body["metadata"]["annotations"] = {"kubernetes.io/config.mirror": "x"}
    world.create("pods", body)
    assert not decide(world, NODE, "get", "", "secrets", "", "default", "s").allowed


def test_a_binding_of_all_nodes_bypasses_the_node_authorizer_and_outlasts_a_start(world):
    assert not decide(world, NODE, "list", "", "secrets").allowed
    world.api("patch", *BINDING, ALL_NODES, patch_type=PatchType.MERGE)
    retention.repair_bootstrap(world.host.server)
    assert decide(world, NODE, "list", "", "secrets").allowed
