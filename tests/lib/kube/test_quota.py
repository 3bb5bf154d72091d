"""What a quota counts, and of what."""

from decimal import Decimal

import pytest

from core.lib.kube.quota import counted_by, in_scope, total, usage
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick

PODS = REGISTRY["pods"]


def pod(phase="Running", **spec):
    container = {"name": "c", "resources": spec.pop("resources", {})}
    return {"kind": "Pod", "spec": {"containers": [container], **spec}, "status": {"phase": phase}}


def quota(*scopes, selector=(), **hard):
    return {"spec": {"hard": hard, "scopes": list(scopes), "scopeSelector": {"matchExpressions": list(selector)}}}


ASKING = {"requests": {"cpu": "100m", "example.com/gpu": "2"}, "limits": {"cpu": "1", "example.com/gpu": "2"}}
CLAIM = {
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "data"},
    "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "1Gi"}}},
}
GI = 1024**3


@pytest.mark.parametrize(
    ("resource", "obj", "expected"),
    [
        ("configmaps", {}, {"count/configmaps": 1, "configmaps": 1}),
        ("deployments.apps", {}, {"count/deployments.apps": 1}),
        ("pods", pod("Succeeded", resources=ASKING), {"count/pods": 1}),
        (
            "pods",
            pod(resources=ASKING),
            {
                "count/pods": 1,
                "pods": 1,
                "cpu": Decimal("0.1"),
                "requests.cpu": Decimal("0.1"),
                "limits.cpu": 1,
                "requests.example.com/gpu": 2,
                "limits.example.com/gpu": 2,
            },
        ),
        (
            "persistentvolumeclaims",
            CLAIM,
            {
                "count/persistentvolumeclaims": 1,
                "persistentvolumeclaims": 1,
                "requests.storage": GI,
                "fast.storageclass.storage.k8s.io/requests.storage": GI,
                "fast.storageclass.storage.k8s.io/persistentvolumeclaims": 1,
            },
        ),
    ],
    ids=["one of its kind", "only as an object", "ended pod", "running pod", "claim"],
)
def test_an_object_takes(resource, obj, expected):
    assert usage(REGISTRY[resource], obj) == expected


@pytest.mark.parametrize(
    ("spec", "balancers", "node_ports"),
    [
        ({"type": "ClusterIP", "ports": [{}]}, 0, 0),
        ({"type": "NodePort", "ports": [{}, {}]}, 0, 2),
        ({"type": "LoadBalancer", "ports": [{}, {}]}, 1, 2),
        ({"type": "LoadBalancer", "ports": [{}, {"nodePort": 30000}], "allocateLoadBalancerNodePorts": False}, 1, 1),
        ({"type": "ExternalName"}, 0, 0),
    ],
    ids=["cluster", "node", "balancer", "balancer without ports of nodes", "external"],
)
def test_a_service_takes(spec, balancers, node_ports):
    taken = usage(REGISTRY["services"], {"spec": spec})
    assert (taken["services.loadbalancers"], taken["services.nodeports"]) == (balancers, node_ports)


def elsewhere(rule, **term):
    return {"affinity": {rule: {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "zone", **term}]}}}


def of_class(operator, *values):
    return {"scopeName": "PriorityClass", "operator": operator, "values": list(values)}


@pytest.mark.parametrize(
    ("counting", "obj", "expected"),
    [
        (quota(), {"kind": "Service"}, True),
        (quota("BestEffort"), {"kind": "Service"}, False),
        (quota("BestEffort"), pod(), True),
        (quota("BestEffort"), pod(resources={"requests": {"ephemeral-storage": "1Gi"}}), True),
        (quota("NotBestEffort"), pod(resources=ASKING), True),
        (quota("Terminating"), pod(activeDeadlineSeconds=0), True),
        (quota("Terminating"), pod(), False),
        (quota("NotTerminating", "BestEffort"), pod(), True),
        (quota("NotTerminating", "BestEffort"), pod(resources=ASKING), False),
        (quota("PriorityClass"), pod(), False),
        (quota("PriorityClass"), pod(priorityClassName="high"), True),
        (quota(selector=[of_class("In", "high")]), pod(priorityClassName="high"), True),
        (quota(selector=[of_class("NotIn", "high")]), pod(), True),
        (quota(selector=[of_class("DoesNotExist")]), pod(priorityClassName="high"), False),
        (quota("CrossNamespacePodAffinity"), pod(), False),
        (quota("CrossNamespacePodAffinity"), pod(**elsewhere("podAffinity")), False),
        (quota("CrossNamespacePodAffinity"), pod(**elsewhere("podAffinity", namespaces=["a"])), True),
        (quota("CrossNamespacePodAffinity"), pod(**elsewhere("podAntiAffinity", namespaceSelector={})), True),
        (quota("VolumeAttributesClass"), CLAIM, False),
        (quota("VolumeAttributesClass"), {**CLAIM, "spec": {"volumeAttributesClassName": "gold"}}, True),
        (quota("VolumeAttributesClass"), pod(), False),
        (quota("Unheard"), pod(), False),
    ],
)
def test_scopes_select(counting, obj, expected):
    assert in_scope(counting, obj) is expected


def test_only_what_is_limited_is_added_up():
    objects = {PODS: [pod(resources=ASKING), pod(resources=ASKING), pod("Failed", resources=ASKING)]}
    assert total(quota(pods="5", cpu="1", memory="1Gi"), objects) == {"pods": 2, "cpu": Decimal("0.2"), "memory": 0}


def test_rare_kinds_are_looked_at_only_when_counted():
    always = counted_by({})
    assert PODS in always
    assert {row.name for row in counted_by({"count/deployments.apps": "1"})} - {row.name for row in always} == {
        "deployments.apps"
    }
