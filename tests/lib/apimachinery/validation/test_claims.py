"""Claims: one row a rule, with what a real server says."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.apimachinery.validation import claims
from core.lib.kube.objects import Obj
from core.lib.kube.storage import BETA_CLASS
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

SUB, LABEL, QUALIFIED = formats.SUBDOMAIN, formats.LABEL, formats.QUALIFIED
CLAIM: Obj = {
    "metadata": {"name": "c"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
CLAIMS: Table = {
    "plain": ({},),
    "no mode": ({"spec.accessModes": []}, "spec.accessModes: Required value: at least 1 access mode is required"),
    "mode": (
        {"spec.accessModes": ["X"]},
        'spec.accessModes: Unsupported value: "X": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce",'
        ' "ReadWriteOncePod"',
    ),
    "one pod and more": (
        {"spec.accessModes": ["ReadWriteOncePod", "ReadWriteOnce"]},
        "spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes",
    ),
    "no size": ({"spec.resources": {}}, "spec.resources[storage]: Required value"),
    "nothing": (
        {"spec.resources.requests.storage": "0"},
        'spec.resources[storage]: Invalid value: "0": must be greater than zero',
    ),
    "operator": (
        {"spec.selector": {"matchExpressions": [{"key": "a", "operator": "X"}]}},
        'spec.selector.matchExpressions[0].operator: Invalid value: "X": not a valid selector operator',
    ),
    "operator without values": (
        {"spec.selector": {"matchExpressions": [{"key": "a", "operator": "In"}]}},
        "spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
    ),
    "volume mode": (
        {"spec.volumeMode": "X"},
        'spec.volumeMode: Unsupported value: "X": supported values: "Block", "Filesystem"',
    ),
    "class": ({"spec.storageClassName": "A"}, f'spec.storageClassName: Invalid value: "A": {SUB}'),
    "source": ({"spec.dataSource": {"kind": "PersistentVolumeClaim", "name": "d"}},),
    "source of no kind": (
        {"spec.dataSource": {"name": ""}},
        "spec.dataSource.name: Required value",
        "spec.dataSource.kind: Required value",
        "spec.dataSource: Invalid value: \"\": must be 'PersistentVolumeClaim' when referencing the default apiGroup",
    ),
    "source of another group": (
        {"spec.dataSource": {"apiGroup": "A", "kind": "VolumeSnapshot", "name": "s"}},
        f'spec.dataSource.apiGroup: Invalid value: "A": {SUB}',
    ),
    "source elsewhere": (
        {"spec.dataSourceRef": {"kind": "PersistentVolumeClaim", "name": "d", "namespace": "N"}},
        f'spec.dataSourceRef.namespace: Invalid value: "N": {LABEL}',
    ),
    "two sources": (
        {
            "spec.dataSource": {"kind": "PersistentVolumeClaim", "name": "d"},
            "spec.dataSourceRef": {"kind": "PersistentVolumeClaim", "name": "e"},
        },
        "spec: Invalid value: {}: must match dataSourceRef",
    ),
    "two sources, one elsewhere": (
        {
            "spec.dataSource": {"kind": "PersistentVolumeClaim", "name": "d"},
            "spec.dataSourceRef": {"kind": "PersistentVolumeClaim", "name": "d", "namespace": "n"},
        },
        "spec: Invalid value: {}: may not be specified when dataSourceRef.namespace is specified",
    ),
    "attributes": (
        {"spec.volumeAttributesClassName": "A"},
        f'spec.volumeAttributesClassName: Invalid value: "A": {SUB}',
    ),
}
BOUND = changed(CLAIM, {"spec.volumeName": "v", "spec.storageClassName": "s", "status": {"phase": "Bound"}})
BOUND = changed(BOUND, {"status.capacity": {"storage": "1Gi"}})
CLAIM_CHANGES: Table = {
    "more": ({"spec.resources.requests.storage": "2Gi"},),
    "less": (
        {"spec.resources.requests.storage": "1Mi"},
        f"spec.resources.requests.storage: Forbidden: {claims.NO_SHRINKING}",
    ),
    "mode": ({"spec.accessModes": ["ReadWriteMany"]}, f"spec: Forbidden: {claims.FIXED}"),
    "attributes": ({"spec.volumeAttributesClassName": "gold"},),
    "old way to name a class": ({"metadata.annotations": {BETA_CLASS: "s"}},),
    "volume mode": (
        {"spec.volumeMode": "Block"},
        "spec: Forbidden: spec is immutable after creation except resources.requests and"
        " volumeAttributesClassName for bound claims",
        'volumeMode: Invalid value: "Block": field is immutable',
    ),
}
CLAIM_STATUS: Table = {
    "resizing": (
        {
            "status.allocatedResources": {"storage": "2Gi"},
            "status.allocatedResourceStatuses": {"storage": "NodeResizePending"},
        },
    ),
    "negative": (
        {"status.capacity.storage": "-1", "status.allocatedResources": {"storage": "-1", "cpu": "1"}},
        "status.capacity[storage]: Invalid value: -1: must be a valid resource quantity",
        "status.allocatedResources[storage]: Invalid value: -1: must be a valid resource quantity",
        'status.allocatedResources: Unsupported value: "cpu": supported values: "storage"',
    ),
    "state": (
        {"status.allocatedResourceStatuses": {"storage": "X"}},
        'status.allocatedResourceStatus: Unsupported value: "storage": supported values:'
        ' "ControllerResizeInProgress", "ControllerResizeInfeasible", "NodeResizeInProgress",'
        ' "NodeResizeInfeasible", "NodeResizePending"',
    ),
}
WAITING_CHANGES: Table = {
    "volume": ({"spec.volumeName": "v"},),
    "class": ({"spec.storageClassName": "s"},),
    "size": (
        {"spec.resources.requests.storage": "2Gi"},
        "spec: Forbidden: spec is immutable after creation except resources.requests and"
        " volumeAttributesClassName for bound claims",
    ),
    "named volume and mode": (
        {"spec.volumeName": "v", "spec.volumeMode": "Block"},
        "spec: Forbidden: spec is immutable after creation except resources.requests and"
        " volumeAttributesClassName for bound claims",
        'volumeMode: Invalid value: "Block": field is immutable',
    ),
}
CLASSED = changed(BOUND, {"spec.volumeAttributesClassName": "gold"})
CLASSED_CHANGES: Table = {
    "another class": ({"spec.volumeAttributesClassName": "silver"},),
    "no class": (
        {"spec.volumeAttributesClassName": GONE},
        "spec: Forbidden: spec is immutable after creation except resources.requests and"
        " volumeAttributesClassName for bound claims",
        "spec.volumeAttributesClassName: Forbidden: update from non-nil value to nil is forbidden",
    ),
    "empty class": (
        {"spec.volumeAttributesClassName": ""},
        "spec.volumeAttributesClassName: Forbidden: update from non-nil value to an empty string is forbidden",
    ),
}


@cases(
    claim=("persistentvolumeclaims", CLAIM, CLAIMS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    claim=("persistentvolumeclaims", BOUND, CLAIM_CHANGES),
    waiting=("persistentvolumeclaims", CLAIM, WAITING_CHANGES),
    classed=("persistentvolumeclaims", CLASSED, CLASSED_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@cases(
    claim=("persistentvolumeclaims", BOUND, CLAIM_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
