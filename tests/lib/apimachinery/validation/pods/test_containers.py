"""Containers of pods: one row a rule, with what a real server says."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, container, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"
PULL = '"Always", "IfNotPresent", "Never"'
LABEL, QUALIFIED, VALUE = formats.LABEL, formats.QUALIFIED, formats.VALUE
PORTS = "must be between 1 and 65535, inclusive"


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


TCP = {"containerPort": 80}
CONTAINERS: Table = {
    "a plain one": ({},),
    "no image": ({f"{C}.image": ""}, f"{C}.image: Required value"),
    "padded image": (c(image=" i"), f'{C}.image: Invalid value: " i": must not have leading or trailing whitespace'),
    "name": (c(name="A"), f'{C}.name: Invalid value: "A": {LABEL}'),
    "no name": (c(name=""), f"{C}.name: Required value"),
    "pull policy": (c(imagePullPolicy="X"), f'{C}.imagePullPolicy: Unsupported value: "X": supported values: {PULL}'),
    "message policy": (
        c(terminationMessagePolicy="X"),
        f'{C}.terminationMessagePolicy: Unsupported value: "X": supported values: "File", "FallbackToLogsOnError"',
    ),
    "two of a name": ({"spec.containers[1]": container()}, 'spec.containers[1].name: Duplicate value: "c"'),
    "init of a name": ({"spec.initContainers": [container()]}, 'spec.initContainers[0].name: Duplicate value: "c"'),
    "port twice by name": (
        c(ports=[{"containerPort": 1, "name": "a"}, {"containerPort": 2, "name": "a"}]),
        f'{C}.ports[1].name: Duplicate value: "a"',
    ),
    "port range": (c(ports=[{"containerPort": 70000}]), f"{C}.ports[0].containerPort: Invalid value: 70000: {PORTS}"),
    "port missing": (c(ports=[{"name": "a"}]), f"{C}.ports[0].containerPort: Required value"),
    "port protocol": (
        c(ports=[{"containerPort": 1, "protocol": "ICMP"}]),
        f'{C}.ports[0].protocol: Unsupported value: "ICMP": supported values: "SCTP", "TCP", "UDP"',
    ),
    "host port range": (
        c(ports=[{"containerPort": 80, "hostPort": 70000}]),
        f"{C}.ports[0].hostPort: Invalid value: 70000: {PORTS}",
    ),
    "host port twice": (
        c(ports=[{"containerPort": 80, "hostPort": 80}, {"containerPort": 81, "hostPort": 80}]),
        f'{C}.ports[1].hostPort: Duplicate value: "TCP//80"',
    ),
    "host port on two addresses": (
        c(ports=[{"containerPort": 1, "hostPort": 80}, {"containerPort": 2, "hostPort": 80, "hostIP": "1.2.3.4"}]),
    ),
    "host network and another port": (
        {"spec.hostNetwork": True, **c(ports=[{"containerPort": 80, "hostPort": 81}])},
        f"{C}.ports[0].hostPort: Invalid value: 81: must match `containerPort` when `hostNetwork` is true",
    ),
    "host network": ({"spec.hostNetwork": True, **c(ports=[TCP])},),
    "resize policy": (
        c(resizePolicy=[{"resourceName": "gpu", "restartPolicy": "NotRequired"}]),
        f'{C}.resizePolicy: Unsupported value: "gpu": supported values: "cpu", "memory"',
    ),
    "container restart policy": (
        c(restartPolicy="Sometimes"),
        f'{C}.restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "Never", "OnFailure"',
    ),
    "probe of an init container": (
        {"spec.initContainers": [container(name="i", readinessProbe={"tcpSocket": {"port": 1}})]},
        "spec.initContainers[0].readinessProbe: Forbidden: may not be set for init containers without"
        " restartPolicy=Always",
    ),
    "probe of a sidecar": (
        {
            "spec.initContainers": [
                container(name="i", restartPolicy="Always", readinessProbe={"tcpSocket": {"port": 1}})
            ]
        },
    ),
    "debugging from the beginning": (
        {"spec.ephemeralContainers": [container(name="d")]},
        "spec.ephemeralContainers: Forbidden: cannot be set on create",
    ),
    "restarts itself somehow": (c(restartPolicy="Always"),),
    "rules without a policy": (
        c(restartPolicyRules=[{"action": "Restart", "exitCodes": {"operator": "In", "values": [1]}}]),
        "spec.containers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used",
    ),
    "many rules": (
        c(
            restartPolicy="Never",
            restartPolicyRules=[{"action": "Restart", "exitCodes": {"operator": "In", "values": [1]}}] * 21,
        ),
        "spec.containers[0].restartPolicyRules: Too many: 21: must have at most 20 items",
    ),
    "many codes": (
        c(
            restartPolicy="Never",
            restartPolicyRules=[{"action": "Restart", "exitCodes": {"operator": "In", "values": [*range(256)]}}],
        ),
        "spec.containers[0].restartPolicyRules[0].exitCodes.values: Too many: 256: must have at most 255 items",
    ),
}
PREPARED = pod(initContainers=[container(name="i")])
INIT = "spec.initContainers[0]"
INIT_CONTAINERS: Table = {
    "plain": ({},),
    "sidecar": ({f"{INIT}.restartPolicy": "Always", f"{INIT}.readinessProbe": {"tcpSocket": {"port": 80}}},),
    "restarts": (
        {f"{INIT}.restartPolicy": "X"},
        'spec.initContainers[0].restartPolicy: Unsupported value: "X": supported values: "Always", "Never",'
        ' "OnFailure"',
    ),
    "with a probe": (
        {f"{INIT}.livenessProbe": {"tcpSocket": {"port": 80}}},
        "spec.initContainers[0].livenessProbe: Forbidden: may not be set for init containers without"
        " restartPolicy=Always",
    ),
    "with a hook": (
        {f"{INIT}.lifecycle": {"preStop": {"exec": {"command": ["x"]}}}},
        "spec.initContainers[0].lifecycle: Forbidden: may not be set for init containers without restartPolicy=Always",
    ),
    "rules": (
        {
            f"{INIT}.restartPolicy": "Never",
            f"{INIT}.restartPolicyRules": [{"action": "Restart", "exitCodes": {"operator": "In", "values": [42]}}],
        },
    ),
    "rules of nothing": (
        {f"{INIT}.restartPolicyRules": [{"action": "X"}]},
        "spec.initContainers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used",
        'spec.initContainers[0].restartPolicyRules[0].action: Unsupported value: "X": supported values:'
        ' "Restart", "RestartAllContainers"',
        "spec.initContainers[0].restartPolicyRules[0].exitCodes: Required value: must be specified",
    ),
    "rules that are none": (
        {
            f"{INIT}.restartPolicy": "Never",
            f"{INIT}.restartPolicyRules": [{"action": "X"}, {"action": "Restart", "exitCodes": {"operator": "X"}}],
        },
        'spec.initContainers[0].restartPolicyRules[0].action: Unsupported value: "X": supported values:'
        ' "Restart", "RestartAllContainers"',
        "spec.initContainers[0].restartPolicyRules[0].exitCodes: Required value: must be specified",
        'spec.initContainers[0].restartPolicyRules[1].exitCodes.operator: Unsupported value: "X": supported'
        ' values: "In", "NotIn"',
    ),
}


@cases(
    container=("pods", pod(), CONTAINERS),
    init=("pods", PREPARED, INIT_CONTAINERS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
