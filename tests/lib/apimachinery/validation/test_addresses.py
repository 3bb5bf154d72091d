"""The ranges of service addresses: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

RANGES: Table = {
    "plain": ({},),
    "none": ({"spec.cidrs": []}, "spec.cidrs: Required value: at least one CIDR required"),
    "one of each family": ({"spec.cidrs": ["10.0.0.0/24", "fd00::/112"]},),
    "two of one family": (
        {"spec.cidrs": ["10.0.0.0/24", "10.1.0.0/24"]},
        'spec: Invalid value: {"CIDRs":["10.0.0.0/24","10.1.0.0/24"]}: may specify no more than one IP for'
        " each IP family, i.e 192.168.0.0/24 and 2001:db8::/64",
    ),
    "three": (
        {"spec.cidrs": ["10.0.0.0/24", "10.1.0.0/24", "10.2.0.0/24"]},
        'spec: Invalid value: {"CIDRs":["10.0.0.0/24","10.1.0.0/24","10.2.0.0/24"]}: may only hold up to 2 values',
    ),
    "no range": (
        {"spec.cidrs": ["10.0.0.0"]},
        f'spec.cidrs[0]: Invalid value: "10.0.0.0": {formats.CIDR}',
    ),
}
RANGE: Obj = {"metadata": {"name": "r"}, "spec": {"cidrs": ["10.0.0.0/24"]}}
RANGE_CHANGES: Table = {
    "range": (
        {"spec.cidrs": ["10.1.0.0/24"]},
        'spec.cidrs: Invalid value: ["10.1.0.0/24"]: field is immutable',
    )
}
PARENT = {"group": "", "resource": "services", "namespace": "default", "name": "web"}
ADDRESS: Obj = {"metadata": {"name": "10.0.0.1"}, "spec": {"parentRef": PARENT}}
ADDRESSES: Table = {
    "plain": ({},),
    "no address": (
        {"metadata.name": "web"},
        f'metadata.name: Invalid value: "web": {formats.IP_ADDRESS}',
    ),
    "nobody's": (
        {"spec.parentRef": GONE},
        "spec.parentRef: Required value",
    ),
    "no resource": (
        {"spec.parentRef.resource": ""},
        "spec.parentRef.resource: Required value",
    ),
    "group": (
        {"spec.parentRef.group": "A"},
        f'spec.parentRef.group: Invalid value: "A": {formats.SUBDOMAIN}',
    ),
    "names": (
        {"spec.parentRef.name": "a/b", "spec.parentRef.namespace": "a%b"},
        "spec.parentRef.name: Invalid value: \"a/b\": may not contain '/'",
        "spec.parentRef.namespace: Invalid value: \"a%b\": may not contain '%'",
    ),
}
ADDRESS_CHANGES: Table = {
    "owner": (
        {"spec.parentRef.name": "other"},
        "spec.parentRef: Invalid value:"
        ' {"Group":"","Resource":"services","Namespace":"default","Name":"other"}: field is immutable',
    ),
}


@cases(
    range=("servicecidrs.networking.k8s.io", RANGE, RANGES),
    address=("ipaddresses.networking.k8s.io", ADDRESS, ADDRESSES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    range=("servicecidrs.networking.k8s.io", RANGE, RANGE_CHANGES),
    address=("ipaddresses.networking.k8s.io", ADDRESS, ADDRESS_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
