"""NetworkPolicies: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created

pytestmark = pytest.mark.quick

POLICY: Obj = {"metadata": {"name": "n"}, "spec": {"podSelector": {}, "ingress": [{"from": [{"podSelector": {}}]}]}}
PEER, PORT = "spec.ingress[0].from[0]", "spec.ingress[0].ports[0]"
POLICIES: Table = {
    "plain": ({},),
    "no peer": ({PEER: {}}, f"{PEER}: Required value: must specify a peer"),
    "block and peer": (
        {PEER: {"ipBlock": {"cidr": "10.0.0.0/8"}, "podSelector": {}}},
        f"{PEER}: Forbidden: may not specify both ipBlock and another peer",
    ),
    "block": ({PEER: {"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}}},),
    "no block": ({PEER: {"ipBlock": {"cidr": "x"}}}, f'{PEER}.ipBlock.cidr: Invalid value: "x": {formats.CIDR}'),
    "hole elsewhere": (
        {PEER: {"ipBlock": {"cidr": "10.0.0.0/8", "except": ["11.0.0.0/16"]}}},
        f'{PEER}.ipBlock.except[0]: Invalid value: "11.0.0.0/16": must be a strict subset of `cidr`',
    ),
    "ports": ({"spec.ingress[0].ports": [{"port": 80, "endPort": 90}]},),
    "ports backwards": (
        {"spec.ingress[0].ports": [{"port": 80, "endPort": 70}]},
        f"{PORT}.endPort: Invalid value: 80: must be greater than or equal to `port`",
    ),
    "end of a name": (
        {"spec.ingress[0].ports": [{"port": "http", "endPort": 70}]},
        f"{PORT}.endPort: Invalid value: 70: may not be specified when `port` is non-numeric",
    ),
    "protocol": (
        {"spec.ingress[0].ports": [{"protocol": "X"}]},
        f'{PORT}.protocol: Unsupported value: "X": supported values: "TCP", "UDP", "SCTP"',
    ),
    "type": (
        {"spec.policyTypes": ["X"]},
        'spec.policyTypes[0]: Unsupported value: "X": supported values: "Ingress", "Egress"',
    ),
    "out as well": ({"spec.egress": [{"to": [{"namespaceSelector": {}}], "ports": [{"port": 53}]}]},),
    "three types": (
        {"spec.policyTypes": ["Ingress", "Egress", "Ingress"]},
        'spec.policyTypes: Invalid value: ["Ingress","Egress","Ingress"]: may not specify more than two policyTypes',
    ),
    "port": (
        {"spec.ingress[0].ports": [{"port": 70000}]},
        "spec.ingress[0].ports[0].port: Invalid value: 70000: must be between 1 and 65535, inclusive",
    ),
    "port's name": (
        {"spec.ingress[0].ports": [{"port": "HTTP"}]},
        f'spec.ingress[0].ports[0].port: Invalid value: "HTTP": {formats.PORT_NAME_CHARACTERS}',
    ),
    "end of nothing": (
        {"spec.ingress[0].ports": [{"endPort": 70}]},
        "spec.ingress[0].ports[0].endPort: Invalid value: 70: may not be specified when `port` is not specified",
    ),
    "end beyond": (
        {"spec.ingress[0].ports": [{"port": 80, "endPort": 70000}]},
        "spec.ingress[0].ports[0].endPort: Invalid value: 70000: must be between 1 and 65535, inclusive",
    ),
    "hole that is none": (
        {PEER: {"ipBlock": {"cidr": "10.0.0.0/8", "except": ["x"]}}},
        f'spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: "x": {formats.CIDR}',
    ),
    "no range": (
        {PEER: {"ipBlock": {"cidr": ""}}},
        "spec.ingress[0].from[0].ipBlock.cidr: Required value",
    ),
}


@cases(
    policy=("networkpolicies.networking.k8s.io", POLICY, POLICIES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
