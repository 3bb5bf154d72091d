"""Classes of storage: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

CLASS: Obj = {"metadata": {"name": "s"}, "provisioner": "example.com/p"}
CLASSES: Table = {
    "plain": ({},),
    "provisioner": ({"provisioner": ""}, "provisioner: Required value"),
    "binding": (
        {"volumeBindingMode": "X"},
        'volumeBindingMode: Unsupported value: "X": supported values: "Immediate", "WaitForFirstConsumer"',
    ),
    "policy": (
        {"reclaimPolicy": "Recycle"},
        'reclaimPolicy: Unsupported value: "Recycle": supported values: "Delete", "Retain"',
    ),
    "provisioner's name": (
        {"provisioner": "a b"},
        f'provisioner: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "parameter of no name": (
        {"parameters": {"": "x"}},
        'parameters: Invalid value: "": field can not be empty.',
    ),
    "too many parameters": (
        {"parameters": {f"p{n}": "" for n in range(513)}},
        "parameters: Too long: may not be more than 512 bytes",
    ),
    "too large parameters": (
        {"parameters": {"a": "x" * 300_000}},
        "parameters: Too long: may not be more than 262144 bytes",
    ),
    "places": ({"allowedTopologies": [{"matchLabelExpressions": [{"key": "zone", "values": ["a"]}]}]},),
    "no places": (
        {"allowedTopologies": [{"matchLabelExpressions": [{"key": "a b", "values": []}]}]},
        "allowedTopologies[0].matchLabelExpressions[0].values: Required value",
        f'allowedTopologies[0].matchLabelExpressions[0].key: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "one key twice": (
        {
            "allowedTopologies": [
                {"matchLabelExpressions": [{"key": "a", "values": ["b", "b"]}, {"key": "a", "values": ["c"]}]}
            ]
        },
        'allowedTopologies[0].matchLabelExpressions[0].values[1]: Duplicate value: "b"',
        'allowedTopologies[0].matchLabelExpressions[1].key: Duplicate value: "a"',
    ),
    "one place twice": (
        {"allowedTopologies": [{"matchLabelExpressions": [{"key": "a", "values": ["b"]}]}] * 2},
        'allowedTopologies[1].matchLabelExpressions: Duplicate value: ""',
    ),
}
ATTRIBUTES: Obj = {"metadata": {"name": "v"}, "driverName": "d", "parameters": {"a": "b"}}
ATTRIBUTE_CLASSES: Table = {
    "plain": ({},),
    "none": (
        {"parameters": {}},
        "parameters: Required value: must contain at least one key/value pair",
    ),
    "no driver": (
        {"driverName": ""},
        "driverName: Required value",
    ),
}
CLASS_CHANGES: Table = {
    "provisioner": (
        {"provisioner": "a/b"},
        "provisioner: Forbidden: updates to provisioner are forbidden.",
    ),
    "parameters": (
        {"parameters": {"a": "b"}},
        "parameters: Forbidden: updates to parameters are forbidden.",
    ),
    "binding": (
        {"volumeBindingMode": "WaitForFirstConsumer"},
        'volumeBindingMode: Invalid value: "WaitForFirstConsumer": field is immutable',
    ),
    "policy": (
        {"reclaimPolicy": "Retain"},
        "reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.",
    ),
}
ATTRIBUTE_CHANGES: Table = {
    "driver": (
        {"driverName": "a/b"},
        "driverName: Forbidden: updates to driverName are forbidden.",
    )
}
CAPACITY: Obj = {"metadata": {"name": "c"}, "storageClassName": "s", "capacity": "1Gi"}
CAPACITIES: Table = {
    "plain": ({},),
    "class": (
        {"storageClassName": "S"},
        f'storageClassName: Invalid value: "S": {formats.SUBDOMAIN}',
    ),
    "negative": (
        {"capacity": "-1", "maximumVolumeSize": "-2"},
        'capacity: Invalid value: "-1": must be greater than or equal to 0',
        'maximumVolumeSize: Invalid value: "-2": must be greater than or equal to 0',
    ),
    "place": (
        {"nodeTopology": {"matchLabels": {"a b": "c"}}},
        f'nodeTopology.matchLabels: Invalid value: "a b": {formats.QUALIFIED}',
    ),
}
CAPACITY_CHANGES: Table = {
    "less": ({"capacity": "5Mi"},),
    "class": (
        {"storageClassName": "t"},
        'storageClassName: Invalid value: "t": field is immutable',
    ),
}


@cases(
    storage_class=("storageclasses.storage.k8s.io", CLASS, CLASSES),
    attributes=("volumeattributesclasses.storage.k8s.io", ATTRIBUTES, ATTRIBUTE_CLASSES),
    capacity=("csistoragecapacities.storage.k8s.io", CAPACITY, CAPACITIES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    storage_class=("storageclasses.storage.k8s.io", CLASS, CLASS_CHANGES),
    attributes=("volumeattributesclasses.storage.k8s.io", ATTRIBUTES, ATTRIBUTE_CHANGES),
    capacity=("csistoragecapacities.storage.k8s.io", CAPACITY, CAPACITY_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
