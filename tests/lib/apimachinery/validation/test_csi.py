"""What CSI drivers tell: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

DRIVER: Obj = {"metadata": {"name": "d.example.com"}, "spec": {}}
DRIVERS: Table = {
    "plain": ({},),
    "policy": (
        {"spec.fsGroupPolicy": "X"},
        'spec.fsGroupPolicy: Unsupported value: "X": supported values: "File", "None", "ReadWriteOnceWithFSType"',
    ),
    "token": (
        {"spec.tokenRequests": [{"audience": "a", "expirationSeconds": 5}]},
        "spec.tokenRequests[0].expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes",
    ),
    "name": (
        {"metadata.name": "D" * 64},
        'metadata.name: Invalid value: "DDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDDD":'
        f" {formats.SUBDOMAIN}",
        "metadata.name: Too long: may not be more than 63 bytes",
    ),
    "audience twice": (
        {"spec.tokenRequests": [{"audience": "a"}, {"audience": "a"}]},
        'spec.tokenRequests[1].audience: Duplicate value: "a"',
    ),
    "token for ever": (
        {"spec.tokenRequests": [{"audience": "a", "expirationSeconds": 2**33}]},
        "spec.tokenRequests[0].expirationSeconds: Invalid value: 8589934592: may not specify a duration"
        " larger than 2^32 seconds",
    ),
    "life": (
        {"spec.volumeLifecycleModes": ["X"]},
        'spec.volumeLifecycleModes: Unsupported value: "X": supported values: "Persistent", "Ephemeral"',
    ),
    "asked too often": (
        {"spec.nodeAllocatableUpdatePeriodSeconds": 5},
        "spec.nodeAllocatableUpdatePeriodSeconds: Invalid value: 5: must be greater than or equal to 10 seconds",
    ),
}
ATTACHED: Obj = {
    "metadata": {"name": "a"},
    "spec": {"attacher": "d", "nodeName": "n", "source": {"persistentVolumeName": "v"}},
}
ATTACHMENTS: Table = {
    "plain": ({},),
    "nothing": (
        {"spec.source": {}},
        "spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName",
    ),
    "two volumes": (
        {"spec.source.inlineVolumeSpec": {"hostPath": {"path": "/"}}},
        "spec.source: Forbidden: must specify exactly one of inlineVolumeSpec and persistentVolumeName",
    ),
    "volume": (
        {"spec.source.persistentVolumeName": "V"},
        f'spec.source.persistentVolumeName: Invalid value: "V": {formats.SUBDOMAIN}',
    ),
    "node": (
        {"spec.nodeName": "N"},
        f'spec.nodeName: Invalid value: "N": {formats.SUBDOMAIN}',
    ),
}
CSI_NODE: Obj = {"metadata": {"name": "n"}, "spec": {"drivers": [{"name": "d", "nodeID": "n"}]}}
CSI_NODES: Table = {
    "plain": ({},),
    "no id": ({"spec.drivers[0].nodeID": ""}, "spec.drivers[0].nodeID: Required value"),
    "twice": (
        {"spec.drivers[1]": {"name": "d", "nodeID": "n"}},
        'spec.drivers[1].name: Duplicate value: "d"',
    ),
    "no driver": (
        {"spec.drivers[0].name": ""},
        "spec.drivers[0].name: Required value",
        f'spec.drivers[0].name: Invalid value: "": {formats.SUBDOMAIN}',
    ),
    "long id": (
        {"spec.drivers[0].nodeID": "n" * 300},
        f'spec.drivers[0].nodeID: Invalid value: "{"n" * 300}": must be 256 characters or less',
    ),
    "negative": (
        {"spec.drivers[0].allocatable": {"count": -1}},
        "spec.drivers[0].allocatable.count: Invalid value: -1: must be greater than or equal to 0",
    ),
    "places": (
        {"spec.drivers[0].topologyKeys": ["", "a b", "a", "a"]},
        "spec.drivers[0]: Required value",
        'spec.drivers[0]: Invalid value: "": name part must be non-empty',
        f'spec.drivers[0]: Invalid value: "a b": {formats.QUALIFIED}',
        'spec.drivers[0]: Duplicate value: "a"',
    ),
}
DRIVER_CHANGES: Table = {
    "attaching": (
        {"spec.attachRequired": False},
        "spec.attachedRequired: Invalid value: false: field is immutable",
    ),
    "life": (
        {"spec.volumeLifecycleModes": ["Ephemeral"]},
        'spec.volumeLifecycleModes: Invalid value: ["Ephemeral"]: field is immutable',
    ),
    "tokens": ({"spec.tokenRequests": [{"audience": "a"}]},),
}
ATTACHMENT_CHANGES: Table = {
    "node": (
        {"spec.nodeName": "m"},
        "spec: Invalid value:"
        ' {"Attacher":"d","Source":{"PersistentVolumeName":"v","InlineVolumeSpec":null},"NodeName":"m"}:'
        " field is immutable",
    ),
}
CSI_NODE_CHANGES: Table = {
    "room": ({"spec.drivers[0].allocatable": {"count": 5}},),
    "id": (
        {"spec.drivers[0].nodeID": "m"},
        'spec.drivers: Invalid value: {"Name":"d","NodeID":"m","TopologyKeys":null,"Allocatable":null}:'
        " field is immutable",
    ),
    "another driver": ({"spec.drivers[1]": {"name": "e", "nodeID": "n"}},),
}


@cases(
    driver=("csidrivers.storage.k8s.io", DRIVER, DRIVERS),
    attachment=("volumeattachments.storage.k8s.io", ATTACHED, ATTACHMENTS),
    node=("csinodes.storage.k8s.io", CSI_NODE, CSI_NODES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    driver=("csidrivers.storage.k8s.io", DRIVER, DRIVER_CHANGES),
    attachment=("volumeattachments.storage.k8s.io", ATTACHED, ATTACHMENT_CHANGES),
    node=("csinodes.storage.k8s.io", CSI_NODE, CSI_NODE_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
