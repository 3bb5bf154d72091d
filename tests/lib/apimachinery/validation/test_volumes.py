"""PersistentVolumes and their sources: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

VOLUME: Obj = {
    "metadata": {"name": "v"},
    "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "hostPath": {"path": "/x"}},
}
VOLUMES: Table = {
    "plain": ({},),
    "no capacity": (
        {"spec.capacity": {}},
        "spec.capacity: Required value",
        'spec.capacity: Unsupported value: {}: supported values: "storage"',
    ),
    "no source": ({"spec.hostPath": GONE}, "spec: Required value: must specify a volume type"),
    "two sources": (
        {"spec.nfs": {"server": "s", "path": "/"}},
        "spec.nfs: Forbidden: may not specify more than 1 volume type",
    ),
    "local": (
        {"spec.hostPath": GONE, "spec.local": {"path": "/x"}},
        "spec.nodeAffinity: Required value: Local volume requires node affinity",
    ),
    "policy": (
        {"spec.persistentVolumeReclaimPolicy": "X"},
        'spec.persistentVolumeReclaimPolicy: Unsupported value: "X": supported values: "Delete", "Recycle", "Retain"',
    ),
    "recycled root": (
        {"spec.persistentVolumeReclaimPolicy": "Recycle", "spec.hostPath.path": "/"},
        "spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'",
    ),
    "csi": (
        {"spec.hostPath": GONE, "spec.csi": {"driver": "d", "volumeHandle": ""}},
        "spec.csi.volumeHandle: Required value",
    ),
    "two capacities": (
        {"spec.capacity": {"storage": "1Gi", "cpu": "1"}},
        'spec.capacity: Unsupported value: {"cpu":"1","storage":"1Gi"}: supported values: "storage"',
    ),
    "less than nothing": (
        {"spec.capacity": {"storage": "-1"}},
        "spec.capacity[storage]: Invalid value: -1: must be a valid resource quantity",
    ),
    "nothing": (
        {"spec.capacity": {"storage": "0"}},
        'spec.capacity[storage]: Invalid value: "0": must be greater than zero',
    ),
    "no modes": (
        {"spec.accessModes": []},
        "spec.accessModes: Required value",
    ),
    "at no node": (
        {"spec.nodeAffinity": {}},
        "spec.nodeAffinity.required: Required value: must specify required node constraints",
    ),
    "at some nodes": (
        {"spec.nodeAffinity": {"required": {"nodeSelectorTerms": []}}},
        "spec.nodeAffinity.required.nodeSelectorTerms: Required value: must have at least one node selector term",
    ),
    "class": (
        {"spec.storageClassName": "A"},
        f'spec.storageClassName: Invalid value: "A": {formats.SUBDOMAIN}',
    ),
    "attributes without a driver": (
        {"spec.volumeAttributesClassName": "A"},
        f'spec.volumeAttributesClassName: Invalid value: "A": {formats.SUBDOMAIN}',
        "spec.csi: Required value: has to be specified when using volumeAttributesClassName",
    ),
    "attributes of no name": (
        {"spec.volumeAttributesClassName": ""},
        "spec.volumeAttributesClassName: Required value: an empty string is disallowed",
        "spec.csi: Required value: has to be specified when using volumeAttributesClassName",
    ),
    "local without a path": (
        {"spec.hostPath": GONE, "spec.local": {"path": ""}},
        "spec.local.path: Required value",
        "spec.nodeAffinity: Required value: Local volume requires node affinity",
    ),
    "secrets of a driver": (
        {"spec.hostPath": GONE, "spec.csi": {"driver": "d" * 64, "volumeHandle": "h", "nodeStageSecretRef": {}}},
        "spec.csi.driver: Too long: may not be more than 63 bytes",
        "spec.csi.nodeStageSecretRef.name: Required value",
        "spec.csi.nodeStageSecretRef.namespace: Required value",
    ),
    "driver of no name": (
        {"spec.hostPath": GONE, "spec.csi": {"driver": "", "volumeHandle": "h"}},
        "spec.csi.driver: Required value",
        f'spec.csi.driver: Invalid value: "": {formats.SUBDOMAIN}',
    ),
}
FIELD = {"key": "metadata.name", "operator": "In", "values": ["n"]}
VOLUME_CHANGES: Table = {
    "capacity": ({"spec.capacity.storage": "2Gi"},),
    "source": (
        {"spec.hostPath.path": "/y"},
        "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation",
    ),
    "mode": (
        {"spec.volumeMode": "Block"},
        'volumeMode: Invalid value: "Block": field is immutable',
    ),
    "nodes": ({"spec.nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchFields": [FIELD]}]}}},),
}


@cases(
    volume=("persistentvolumes", VOLUME, VOLUMES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    volume=("persistentvolumes", VOLUME, VOLUME_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
