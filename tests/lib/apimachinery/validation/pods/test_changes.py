"""What may change of a pod that exists: one row a rule, with what a real server says."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.apimachinery.validation.pods import changes as messages
from core.lib.apimachinery.validation.pods.scheduling import REQUIRED
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import MIRROR
from tests.support.lib.apimachinery.validation.table import GONE, Table, changed, container, pod, rows, updated

pytestmark = pytest.mark.quick

C = "spec.containers[0]"
SUB, LABEL, QUALIFIED, VALUE = formats.SUBDOMAIN, formats.LABEL, formats.QUALIFIED, formats.VALUE


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


TCP = {"containerPort": 80}
RUNNING = pod(
    nodeName="n",
    activeDeadlineSeconds=60,
    tolerations=[{"key": "a", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5}],
)
GATED = pod(schedulingGates=[{"name": "a"}, {"name": "b"}], nodeSelector={"a": "b"})
DEADLINE = "spec.activeDeadlineSeconds"
NODE_TERMS = f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms"
IN_A = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]}
CHANGES: Table = {
    "image": ({f"{C}.image": "j"},),
    "command": ({f"{C}.command": ["x"]}, f"spec: Forbidden: {messages.UPDATE_FORBIDDEN}"),
    "shorter deadline": ({DEADLINE: 5},),
    "longer deadline": ({DEADLINE: 90}, f"{DEADLINE}: Invalid value: 90: must be less than or equal to previous value"),
    "no deadline": (
        {DEADLINE: GONE},
        f'{DEADLINE}: Invalid value: "null": must not update from a positive integer to nil value',
    ),
    "toleration added": ({"spec.tolerations[1]": {"key": "b", "operator": "Exists"}},),
    "toleration's seconds": ({"spec.tolerations[0].tolerationSeconds": 9},),
    "toleration gone": (
        {"spec.tolerations": []},
        "spec.tolerations: Forbidden: existing toleration can not be modified except its tolerationSeconds",
    ),
    "container added": (
        {"spec.containers[1]": container(name="d")},
        "spec.containers: Forbidden: pod updates may not add or remove containers",
    ),
    "gate added": (
        {"spec.schedulingGates": [{"name": "a"}]},
        "spec.schedulingGates[0].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a'",
    ),
    "deadline beyond counting": (
        {DEADLINE: 2**31},
        "spec.activeDeadlineSeconds: Invalid value: 2147483648: must be between 1 and 2147483647, inclusive",
        f"spec.activeDeadlineSeconds: Invalid value: 2147483648: {formats.IN_INT32}",
    ),
    "mirror of a static pod": (
        {"metadata.annotations": {MIRROR: "x"}},
        "metadata.annotations[kubernetes.io/config.mirror]: Forbidden: may not add mirror pod annotation",
    ),
}
OF_GATED: Table = {
    "gate gone": ({"spec.schedulingGates": [{"name": "b"}]},),
    "selector narrowed": ({"spec.nodeSelector": {"a": "b", "c": "d"}},),
    "selector widened": (
        {"spec.nodeSelector": {"c": "d"}},
        'spec.nodeSelector: Invalid value: {"c":"d"}: only additions to spec.nodeSelector are allowed (no mutations or'
        " deletions)",
    ),
    "nodes wanted at last": ({NODE_TERMS: [IN_A]},),
}

WANTING = changed(GATED, {NODE_TERMS: [IN_A, IN_A]})
OF_WANTING: Table = {
    "one expression more": ({f"{NODE_TERMS}[0].matchExpressions": IN_A["matchExpressions"] * 2},),
    "another expression": (
        {f"{NODE_TERMS}[1].matchExpressions[0].operator": "NotIn"},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1]:"
        ' Invalid value: {"MatchExpressions":[{"Key":"zone","Operator":"NotIn","Values":["a"]}],'
        '"MatchFields":null}: only additions are allowed (no mutations or deletions)',
    ),
    "one term less": (
        {NODE_TERMS: [IN_A]},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:"
        ' Invalid value: [{"MatchExpressions":[{"Key":"zone","Operator":"In","Values":["a"]}],'
        '"MatchFields":null}]: no additions/deletions to non-empty NodeSelectorTerms list are allowed',
    ),
    "no wish": (
        {"spec.affinity": GONE},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:"
        " Invalid value: null: no additions/deletions to non-empty NodeSelectorTerms list are allowed",
    ),
}


@pytest.mark.parametrize(
    ("name", "obj", "changes", "causes"),
    list(
        rows(
            running=("pods", RUNNING, CHANGES),
            gated=("pods", GATED, OF_GATED),
            wanting=("pods", WANTING, OF_WANTING),
        )
    ),
)
def test_a_pod_changes(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


SIZED = pod(containers=[container(resources={"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"memory": "2Gi"}})])
EXACT = pod(containers=[container(resources={"limits": {"cpu": "1", "memory": "1Gi"}})])
RESIZES: Table = {
    "more": ({f"{C}.resources.requests.cpu": "2"},),
    "a limit more": ({f"{C}.resources.limits.cpu": "2"},),
    "request gone": (
        {f"{C}.resources.requests": {"memory": "1Gi"}},
        f"{C}.resources.requests: Forbidden: resource requests cannot be removed",
    ),
    "something else": (
        {f"{C}.image": "j"},
        "spec: Forbidden: only cpu and memory resources are mutable",
    ),
    "as a whole": (
        {"spec.resources": {"requests": {"cpu": "1"}}},
        'spec.resources.requests[memory]: Invalid value: "0": must be greater than or equal to aggregate'
        " container requests of 1Gi",
    ),
}
OF_EXACT: Table = {
    "both more": (
        {f"{C}.resources": {"limits": {"cpu": "2", "memory": "1Gi"}, "requests": {"cpu": "2", "memory": "1Gi"}}},
    ),
    "limits gone": (
        {f"{C}.resources": {"requests": {"cpu": "1", "memory": "1Gi"}}},
        'spec: Invalid value: "Guaranteed": Pod QOS Class may not change as a result of resizing',
        f"{C}.resources.limits: Forbidden: resource limits cannot be removed",
    ),
}

FIRST = [container(name="setup"), container(name="proxy", restartPolicy="Always")]
BESIDE = changed(SIZED, {"spec.initContainers": FIRST})
OF_SIDECARS: Table = {
    "sidecar's cpu": ({"spec.initContainers[1].resources.requests": {"cpu": "1"}},),
    "sidecar's image": (
        {"spec.initContainers[1].image": "j"},
        "spec: Forbidden: only cpu and memory resources for sidecar containers are mutable",
    ),
    "init container's cpu": ({"spec.initContainers[0].resources.requests": {"cpu": "1"}},),
}
STATIC = changed(SIZED, {"metadata.annotations": {MIRROR: "x"}, "spec.nodeName": "n"})
OF_STATIC: Table = {
    "cpu of a static pod": (
        {f"{C}.resources.requests.cpu": "2"},
        ": Forbidden: static pods cannot be resized",
    )
}


@pytest.mark.parametrize(
    ("name", "obj", "changes", "causes"),
    list(
        rows(
            burstable=("pods", SIZED, RESIZES),
            guaranteed=("pods", EXACT, OF_EXACT),
            beside=("pods", BESIDE, OF_SIDECARS),
            static=("pods", STATIC, OF_STATIC),
        )
    ),
)
def test_a_pod_is_resized(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "resize") == causes


D = "spec.ephemeralContainers"
DEBUGGED = pod(ephemeralContainers=[container(name="d")]) | {"status": {"qosClass": "BestEffort"}}
DEBUGGING: Table = {
    "one more": ({f"{D}[1]": container(name="e", targetContainerName="c")},),
    "of a name": ({f"{D}[1]": container(name="c")}, f'{D}[1].name: Duplicate value: "c"'),
    "unknown target": (
        {f"{D}[1]": container(name="e", targetContainerName="z")},
        f'{D}[1].targetContainerName: Not found: "z"',
    ),
    "with ports": (
        {f"{D}[1]": container(name="e", ports=[TCP])},
        f"{D}[1].ports: Forbidden: cannot be set for an Ephemeral Container",
    ),
    "gone": ({D: []}, f'{D}: Forbidden: existing ephemeral containers "d" may not be removed\n'),
    "changed": ({f"{D}[0].image": "j"}, f'{D}: Forbidden: existing ephemeral containers "d" may not be changed\n'),
}
STATUS: Table = {
    "phase": ({"status.phase": "Running"},),
    "another class of service": (
        {"status.qosClass": "Guaranteed"},
        'status.qosClass: Invalid value: "Guaranteed": field is immutable',
    ),
    "nominated": ({"status.nominatedNodeName": "N"}, f'status.nominatedNodeName: Invalid value: "N": {SUB}'),
    "addresses": (
        {"status.podIPs": [{"ip": "1.2.3.4"}, {"ip": "1.2.3.5"}]},
        'status.podIPs: Invalid value: ["1.2.3.4","1.2.3.5"]: may specify no more than one IP for each IP family',
    ),
    "condition": (
        {"status.conditions": [{"type": "a b", "status": "True"}]},
        f'metadata.conditions[0].Type: Invalid value: "a b": {QUALIFIED}',
    ),
    "addresses of the node": (
        {"status.hostIPs": [{"ip": "1.2.3.4"}], "status.hostIP": "1.2.3.5"},
        'status.hostIPs[0].ip: Invalid value: "1.2.3.4": must be equal to `hostIP`',
    ),
    "address twice": (
        {"status.podIPs": [{"ip": "1.2.3.4"}, {"ip": "1.2.3.4"}]},
        'status.podIPs[1]: Duplicate value: "1.2.3.4"',
        'status.podIPs: Invalid value: ["1.2.3.4","1.2.3.4"]: may specify no more than one IP for each IP family',
    ),
}


@pytest.mark.parametrize(
    ("name", "obj", "changes", "causes", "part"),
    [
        pytest.param(*row.values, part, id=row.id)
        for part, table in (("ephemeralcontainers", DEBUGGING), ("status", STATUS))
        for row in rows(**{part: ("pods", DEBUGGED, table)})
    ],
)
def test_a_part_of_a_pod_changes(name: str, obj: Obj, changes: dict[str, Any], causes: list[str], part: str) -> None:
    assert updated(name, obj, changes, part) == causes


def test_a_static_pod_takes_no_ephemeral_containers() -> None:
    debugged = updated("pods", STATIC, {D: [container(name="d")]}, "ephemeralcontainers")
    assert debugged == [f": Forbidden: {messages.STATIC_DEBUGGING}"]
