"""Environment variables: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


ENVIRONMENT: Table = {
    "value": (c(env=[{"name": "A", "value": "b"}]),),
    "no name": (c(env=[{"name": "", "value": "b"}]), f"{C}.env[0].name: Required value"),
    "bad name": (c(env=[{"name": "a=b"}]), f'{C}.env[0].name: Invalid value: "a=b": {formats.ENV_NAME}'),
    "two sources": (
        c(env=[{"name": "A", "value": "b", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]),
        f'{C}.env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty',
    ),
    "no source": (
        c(env=[{"name": "A", "valueFrom": {}}]),
        f'{C}.env[0].valueFrom: Invalid value: "": must specify one of: `configMapKeyRef`, `fieldRef`,'
        " `fileKeyRef`, `resourceFieldRef` or `secretKeyRef`",
    ),
    "field": (c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}]),),
    "unknown field": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "status.zz"}}}]),
        f'{C}.env[0].valueFrom.fieldRef.fieldPath: Invalid value: "status.zz": error converting fieldPath: field label'
        " not supported: status.zz",
    ),
    "from nothing": (
        c(envFrom=[{}]),
        f'{C}.envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`',
    ),
    "from a secret": (c(envFrom=[{"secretRef": {"name": "s"}}]),),
    "key of no name": (
        c(env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "", "key": ""}}}]),
        f'spec.containers[0].env[0].valueFrom.configMapKeyRef.name: Invalid value: "": {formats.SUBDOMAIN}',
        "spec.containers[0].env[0].valueFrom.configMapKeyRef.key: Required value",
    ),
    "key": (
        c(env=[{"name": "A", "valueFrom": {"secretKeyRef": {"name": "s", "key": "a b"}}}]),
        f'spec.containers[0].env[0].valueFrom.secretKeyRef.key: Invalid value: "a b": {formats.CONFIG_KEY}',
    ),
    "field of another version": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"apiVersion": "v9", "fieldPath": "metadata.name"}}}]),
        'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Invalid value: "metadata.name": error'
        " converting fieldPath: unsupported pod version: v9",
    ),
    "field of no path": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": ""}}}]),
        "spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Required value",
    ),
    "a label": (c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['a']"}}}]),),
    "a label of no name": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['a b']"}}}]),
        f'spec.containers[0].env[0].valueFrom.fieldRef: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "a part of what has none": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName['a']"}}}]),
        "spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Invalid value: \"spec.nodeName['a']\": error"
        " converting fieldPath: field label does not support subscript: spec.nodeName['a']",
    ),
    "amount": (c(env=[{"name": "A", "valueFrom": {"resourceFieldRef": {"resource": "limits.cpu", "divisor": "1m"}}}]),),
    "amount of nothing": (
        c(env=[{"name": "A", "valueFrom": {"resourceFieldRef": {"resource": ""}}}]),
        "spec.containers[0].env[0].valueFrom.resourceFieldRef.resource: Required value",
    ),
    "amount in wrong parts": (
        c(env=[{"name": "A", "valueFrom": {"resourceFieldRef": {"resource": "limits.memory", "divisor": "5"}}}]),
        'spec.containers[0].env[0].valueFrom.resourceFieldRef.divisor: Invalid value: "limits.memory": only'
        " divisor's values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei are supported with the"
        " memory resource",
    ),
    "all of a map": (c(envFrom=[{"configMapRef": {"name": "c"}, "prefix": "P_"}]),),
    "all of two": (
        c(envFrom=[{"configMapRef": {"name": "C"}, "secretRef": {"name": ""}, "prefix": "="}]),
        f'spec.containers[0].envFrom[0].prefix: Invalid value: "=": {formats.ENV_NAME}',
        f'spec.containers[0].envFrom[0].configMapRef.name: Invalid value: "C": {formats.SUBDOMAIN}',
        "spec.containers[0].envFrom[0].secretRef.name: Required value",
        'spec.containers[0].envFrom: Invalid value: "": may not have more than one field specified at a time',
    ),
    "field of the node": (
        c(env=[{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "spec.hostname"}}}]),
        'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Invalid value: "spec.hostname": error'
        " converting fieldPath: field label not supported: spec.hostname",
    ),
    "amount of what": (
        c(env=[{"name": "A", "valueFrom": {"resourceFieldRef": {"resource": "limits.x"}}}]),
        'spec.containers[0].env[0].valueFrom.resourceFieldRef.resource: Unsupported value: "limits.x":'
        ' supported values: "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu",'
        ' "requests.ephemeral-storage", "requests.memory"',
    ),
    "huge pages in milli": (
        c(
            env=[
                {"name": "A", "valueFrom": {"resourceFieldRef": {"resource": "limits.hugepages-2Mi", "divisor": "1m"}}}
            ]
        ),
        "spec.containers[0].env[0].valueFrom.resourceFieldRef.divisor: Invalid value:"
        ' "limits.hugepages-2Mi": only divisor\'s values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi,'
        " 1Ei are supported with the hugepages resource",
    ),
}


@cases(
    variable=("pods", pod(), ENVIRONMENT),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
