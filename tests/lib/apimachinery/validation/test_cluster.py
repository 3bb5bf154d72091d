"""Nodes, namespaces and other objects of the cluster itself: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

LABEL, QUALIFIED = formats.LABEL, formats.QUALIFIED
AT_LEAST_0 = "must be greater than or equal to 0"
NODE: Obj = {"metadata": {"name": "n"}, "spec": {}, "status": {}}
T = "metadata.taints[0]"
TAINT = {"key": "a", "effect": "NoSchedule"}
NODES: Table = {
    "plain": ({"spec.taints": [TAINT, TAINT | {"effect": "NoExecute"}]},),
    "taint key": (
        {"spec.taints": [TAINT | {"key": "a b"}]},
        f'{T}.key: Invalid value: "a b": {QUALIFIED}',
    ),
    "taint effect": (
        {"spec.taints": [TAINT | {"effect": "X"}]},
        f'{T}.effect: Unsupported value: "X": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"',
    ),
    "taint twice": (
        {"spec.taints": [TAINT, TAINT]},
        'metadata.taints[1]: Duplicate value: {"Key":"a","Value":"","Effect":"NoSchedule","TimeAdded":null}: taints must'
        " be unique by key and effect pair",
    ),
    "pod range": (
        {"spec.podCIDRs": ["x"], "spec.podCIDR": "x"},
        f'spec.podCIDRs[0]: Invalid value: "x": {formats.CIDR}',
    ),
    "two pod ranges": ({"spec.podCIDRs": ["10.0.0.0/24", "fd00::/64"], "spec.podCIDR": "10.0.0.0/24"},),
    "two pod ranges of one family": (
        {"spec.podCIDRs": ["10.0.0.0/24", "10.0.0.0/24"], "spec.podCIDR": "10.0.0.0/24"},
        'spec.podCIDRs: Invalid value: ["10.0.0.0/24","10.0.0.0/24"]: may specify no more than one CIDR for'
        " each IP family",
        'spec.podCIDRs[1]: Duplicate value: "10.0.0.0/24"',
    ),
    "amounts": (
        {"status.capacity": {"apples": "1", "cpu": "-1"}},
        'status.capacity.apples: Invalid value: "apples": must be a standard resource type or fully qualified',
        'status.capacity.cpu: Invalid value: "-1": must be greater than or equal to 0',
        'status.allocatable.apples: Invalid value: "apples": must be a standard resource type or fully qualified',
        'status.allocatable.cpu: Invalid value: "-1": must be greater than or equal to 0',
    ),
}
LEASE: Obj = {"metadata": {"name": "l"}, "spec": {"leaseDurationSeconds": 5}}
LEASES: Table = {
    "plain": ({},),
    "no time": (
        {"spec.leaseDurationSeconds": 0},
        "spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0",
    ),
    "transitions": (
        {"spec.leaseTransitions": -1},
        f"spec.leaseTransitions: Invalid value: -1: {AT_LEAST_0}",
    ),
    "nobody's": ({"spec.holderIdentity": ""},),
}
RUNTIME: Obj = {"metadata": {"name": "r"}, "handler": "h"}
RUNTIMES: Table = {
    "plain": ({},),
    "handler": ({"handler": "H"}, f'handler: Invalid value: "H": {LABEL}'),
    "overhead": (
        {"overhead": {"podFixed": {"cpu": "-1"}}},
        f'overhead.limits[cpu]: Invalid value: "-1": {AT_LEAST_0}',
    ),
    "where": (
        {"scheduling": {"nodeSelector": {"a b": "c"}, "tolerations": [{"key": "a", "operator": "Exists"}] * 2}},
        f'scheduling.nodeSelector: Invalid value: "a b": {QUALIFIED}',
        "scheduling.tolerations[1]: Duplicate value:"
        ' {"Key":"a","Operator":"Exists","Value":"","Effect":"","TolerationSeconds":null}',
    ),
}
PRIORITY: Obj = {"metadata": {"name": "p"}, "value": 5}
PRIORITIES: Table = {
    "plain": ({},),
    "system": (
        {"metadata.name": "system-x"},
        "metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for system use only",
    ),
    "high": (
        {"value": 2_000_000_000},
        "value: Forbidden: maximum allowed value of a user defined priority is 1000000000",
    ),
    "policy": (
        {"preemptionPolicy": "X"},
        'preemptionPolicy: Unsupported value: "X": supported values: "PreemptLowerPriority", "Never"',
    ),
    "the system's own": ({"metadata.name": "system-node-critical", "value": 2_000_001_000},),
}
EVENT: Obj = {
    "metadata": {"name": "e", "namespace": "a"},
    "involvedObject": {"kind": "Pod", "name": "p", "namespace": "a"},
}
EVENTS: Table = {
    "plain": ({},),
    "about others": (
        {"involvedObject.namespace": "b"},
        'involvedObject.namespace: Invalid value: "b": does not match event.namespace',
    ),
    "about a node": ({"metadata.namespace": "default", "involvedObject.namespace": GONE},),
}
NAMESPACES: Table = {
    "plain": ({},),
    "dots": ({"metadata.name": "a.b"}, f'metadata.name: Invalid value: "a.b": {LABEL}'),
    "finalizer": (
        {"spec": {"finalizers": ["x"]}},
        'spec.finalizers[0]: Invalid value: "x": name is neither a standard finalizer name nor is it fully qualified',
    ),
}
SET_UP = changed(NODE, {"spec.providerID": "a", "spec.podCIDRs": ["10.0.0.0/24"], "spec.podCIDR": "10.0.0.0/24"})
NODE_CHANGES: Table = {
    "provider": (
        {"spec.providerID": "b"},
        'spec.providerID: Forbidden: node updates may not change providerID except from "" to valid',
    ),
    "taints": ({"spec.taints": [TAINT]},),
    "pod range": (
        {"spec.podCIDRs": ["10.1.0.0/24"], "spec.podCIDR": "10.1.0.0/24"},
        'spec.podCIDRs: Forbidden: node updates may not change podCIDR except from "" to valid',
    ),
}
RUNTIME_CHANGES: Table = {
    "handler": (
        {"handler": "x"},
        'handler: Invalid value: "x": field is immutable',
    )
}
PRIORITY_CHANGES: Table = {
    "value": (
        {"value": 6},
        "value: Forbidden: may not be changed in an update.",
    ),
    "policy": (
        {"preemptionPolicy": "Never"},
        'preemptionPolicy: Invalid value: "Never": field is immutable',
    ),
}
NAMESPACE: Obj = {"metadata": {"name": "n"}}
NODE_STATUS: Table = {
    "capacity": ({"status.capacity": {"cpu": "4"}},),
    "address twice": (
        {"status.addresses": [{"type": "InternalIP", "address": "10.0.0.1"}] * 2},
        'status.addresses[1]: Duplicate value: {"Type":"InternalIP","Address":"10.0.0.1"}',
    ),
}
NAMESPACE_STATUS: Table = {
    "alive": ({"status.phase": "Active"},),
    "dead before it dies": (
        {"status.phase": "Terminating"},
        "status.Phase: Invalid value: \"Terminating\": may only be 'Active' if `deletionTimestamp` is empty",
    ),
}
DYING = changed(NAMESPACE, {"metadata.deletionTimestamp": "2026-01-01T00:00:00Z", "status.phase": "Terminating"})
DYING_STATUS: Table = {
    "alive again": (
        {"status.phase": "Active"},
        "status.Phase: Invalid value: \"Active\": may only be 'Terminating' if `deletionTimestamp` is not empty",
    ),
}
NAMESPACE_FINALIZE: Table = {
    "none left": ({"spec": {"finalizers": []}},),
    "one more": (
        {"spec": {"finalizers": ["a/b", "x"]}},
        'spec.finalizers[1]: Invalid value: "x": name is neither a standard finalizer name nor is it fully qualified',
    ),
}


@cases(
    node=("nodes", NODE, NODES),
    lease=("leases.coordination.k8s.io", LEASE, LEASES),
    runtime=("runtimeclasses.node.k8s.io", RUNTIME, RUNTIMES),
    priority=("priorityclasses.scheduling.k8s.io", PRIORITY, PRIORITIES),
    event=("events", EVENT, EVENTS),
    namespace=("namespaces", NAMESPACE, NAMESPACES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    node=("nodes", SET_UP, NODE_CHANGES),
    runtime=("runtimeclasses.node.k8s.io", RUNTIME, RUNTIME_CHANGES),
    priority=("priorityclasses.scheduling.k8s.io", PRIORITY, PRIORITY_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@cases(
    node=("nodes", NODE, NODE_STATUS),
    namespace=("namespaces", NAMESPACE, NAMESPACE_STATUS),
    dying=("namespaces", DYING, DYING_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes


@cases(
    namespace=("namespaces", NAMESPACE, NAMESPACE_FINALIZE),
)
def test_a_finalizer(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "finalize") == causes
