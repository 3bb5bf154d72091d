"""Endpoints and their slices: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

SLICE: Obj = {
    "metadata": {"name": "e"},
    "addressType": "IPv4",
    "endpoints": [{"addresses": ["10.1.0.1"]}],
    "ports": [{"port": 1}],
}
SLICES: Table = {
    "plain": ({},),
    "type": (
        {"addressType": "X"},
        'addressType: Unsupported value: "X": supported values: "FQDN", "IPv4", "IPv6"',
    ),
    "no address": (
        {"endpoints[0].addresses": []},
        "endpoints[0].addresses: Required value: must contain at least 1 address",
    ),
    "loopback": (
        {"endpoints[0].addresses": ["127.0.0.1"]},
        'endpoints[0].addresses[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
    ),
    "other family": (
        {"endpoints[0].addresses": ["fd00::1"]},
        'endpoints[0].addresses[0]: Invalid value: "fd00::1": must be an IPv4 address',
    ),
    "names": ({"addressType": "FQDN", "endpoints[0].addresses": ["example.com"]},),
    "not a name": (
        {"addressType": "FQDN", "endpoints[0].addresses": ["-"]},
        f'endpoints[0].addresses[0]: Invalid value: "-": {formats.SUBDOMAIN}',
        f'endpoints[0].addresses[0]: Invalid value: "-": {formats.TWO_SEGMENTS}',
        f'endpoints[0].addresses[0]: Invalid value: "-": {formats.LABEL}',
    ),
    "too many addresses": (
        {"endpoints[0].addresses": [f"10.1.0.{n}" for n in range(101)]},
        "endpoints[0].addresses: Too many: 101: must have at most 100 items",
    ),
    "too many endpoints": (
        {"endpoints": [{"addresses": ["10.1.0.1"]}] * 1001},
        "endpoints: Too many: 1001: must have at most 1000 items",
    ),
    "node": (
        {"endpoints[0].nodeName": "N"},
        f'endpoints[0].nodeName: Invalid value: "N": {formats.SUBDOMAIN}',
    ),
    "hostname": (
        {"endpoints[0].hostname": "a.b"},
        f'endpoints[0].hostname: Invalid value: "a.b": {formats.LABEL}',
    ),
    "zones": (
        {"endpoints[0].hints": {"forZones": [{"name": "a"}, {"name": "a"}]}},
        'endpoints[0].hints.forZones[1].name: Duplicate value: "a"',
    ),
    "too many zones": (
        {"endpoints[0].hints": {"forZones": [{"name": str(n)} for n in range(9)]}},
        "endpoints[0].hints.forZones: Too many: 9: must have at most 8 items",
    ),
    "port name": (
        {"ports[0].name": "A"},
        f'ports[0].name: Invalid value: "A": {formats.LABEL}',
    ),
    "port names": (
        {"ports": [{"port": 1, "name": "a"}, {"port": 2, "name": "a"}]},
        'ports[1].name: Duplicate value: "a"',
    ),
    "protocol": (
        {"ports[0].protocol": "X"},
        'ports[0].protocol: Unsupported value: "X": supported values: "SCTP", "TCP", "UDP"',
    ),
    "application": (
        {"ports[0].appProtocol": "a b"},
        f'ports[0].appProtocol: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "too many ports": (
        {"ports": [{"port": 1, "name": f"p{n}"} for n in range(20001)]},
        "ports: Too many: 20001: must have at most 20000 items",
    ),
}
EMPTY = changed(SLICE, {"endpoints": []})
SLICE_CHANGES: Table = {
    "type": (
        {"addressType": "IPv6"},
        'addressType: Invalid value: "IPv6": field is immutable',
    )
}
ENDPOINTS: Obj = {
    "metadata": {"name": "e"},
    "subsets": [{"addresses": [{"ip": "10.1.0.1"}], "ports": [{"port": 80}]}],
}
S = "subsets[0]"
SUBSETS: Table = {
    "plain": ({},),
    "nobody there": (
        {f"{S}.addresses": []},
        "subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`",
    ),
    "not ready": ({f"{S}.addresses": [], f"{S}.notReadyAddresses": [{"ip": "10.1.0.1"}]},),
    "address": (
        {f"{S}.addresses[0].ip": "x"},
        f'subsets[0].addresses[0].ip: Invalid value: "x": {formats.IP_ADDRESS}',
    ),
    "loopback": (
        {f"{S}.addresses[0].ip": "127.0.0.1"},
        'subsets[0].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range'
        " (127.0.0.0/8, ::1/128)",
    ),
    "names": (
        {f"{S}.addresses[0].hostname": "a.b", f"{S}.addresses[0].nodeName": "N"},
        f'subsets[0].addresses[0].hostname: Invalid value: "a.b": {formats.LABEL}',
        f'subsets[0].addresses[0].nodeName: Invalid value: "N": {formats.SUBDOMAIN}',
    ),
    "ports without names": (
        {f"{S}.ports": [{"port": 80}, {"port": 81, "name": "A"}]},
        "subsets[0].ports[0].name: Required value",
        f'subsets[0].ports[1].name: Invalid value: "A": {formats.LABEL}',
    ),
    "port": (
        {f"{S}.ports[0].port": 0, f"{S}.ports[0].protocol": "X", f"{S}.ports[0].appProtocol": "a b"},
        "subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive",
        'subsets[0].ports[0].protocol: Unsupported value: "X": supported values: "SCTP", "TCP", "UDP"',
        f'subsets[0].ports[0].appProtocol: Invalid value: "a b": {formats.QUALIFIED}',
    ),
}


@cases(
    slice=("endpointslices.discovery.k8s.io", SLICE, SLICES),
    endpoints=("endpoints", ENDPOINTS, SUBSETS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    slice=("endpointslices.discovery.k8s.io", EMPTY, SLICE_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
