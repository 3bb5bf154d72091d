"""Autoscalers: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

HPA: Obj = {
    "metadata": {"name": "h"},
    "spec": {"maxReplicas": 3, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}},
}
CPU = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}
TARGET = {"kind": "Service", "name": "web"}
EACH = {"type": "AverageValue", "averageValue": "1"}
USE = {"type": "Utilization", "averageUtilization": 50}


def metric(source: str, **fields: Any) -> dict[str, Any]:
    """A metric whose type is that of its source."""
    return {"type": source[0].upper() + source[1:], source: fields}


AUTOSCALERS: Table = {
    "plain": ({},),
    "negative": ({"spec.minReplicas": -1}, "spec.minReplicas: Invalid value: -1: must be greater than or equal to 0"),
    "none at all": (
        {"spec.minReplicas": 0},
        "spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas",
    ),
    "most below least": (
        {"spec.minReplicas": 5},
        "spec.maxReplicas: Invalid value: 3: must be greater than or equal to `minReplicas`",
    ),
    "no most": (
        {"spec.maxReplicas": 0},
        "spec.maxReplicas: Invalid value: 0: must be greater than 0",
        "spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`",
    ),
    "nothing scaled": ({"spec.scaleTargetRef.name": ""}, "spec.scaleTargetRef.name: Required value"),
    "metric": ({"spec.metrics": [CPU]},),
    "metric without source": (
        {"spec.metrics": [{"type": "Resource"}]},
        "spec.metrics[0].resource: Required value: must populate information for the given metric source",
    ),
    "two sources": (
        {"spec.metrics": [CPU | {"external": {"metric": {"name": "x"}, "target": {"type": "Value", "value": "1"}}}]},
        "spec.metrics[0].external: Forbidden: must populate the given metric source only",
    ),
    "no target": (
        {"spec.metrics": [{"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization"}}}]},
        "spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a"
        " target utilization",
    ),
    "window": (
        {"spec.behavior": {"scaleDown": {"stabilizationWindowSeconds": 4000}}},
        "spec.behavior.scaleDown.stabilizationWindowSeconds: Invalid value: 4000: must be less than or equal to 3600",
    ),
    "policy": (
        {"spec.behavior": {"scaleUp": {"policies": [{"type": "X", "value": 0, "periodSeconds": 2000}]}}},
        'spec.behavior.scaleUp.policies[0].type: Unsupported value: "X": supported values: "Percent", "Pods"',
        "spec.behavior.scaleUp.policies[0].value: Invalid value: 0: must be greater than zero",
        "spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 2000: must be less than or equal to 1800",
    ),
    "kind": (
        {"spec.scaleTargetRef.kind": "a/b"},
        "spec.scaleTargetRef.kind: Invalid value: \"a/b\": may not contain '/'",
    ),
    "metric without type": (
        {"spec.metrics": [{}]},
        "spec.metrics[0].type: Required value: must specify a metric source type",
        'spec.metrics[0].type: Unsupported value: "": supported values: "ContainerResource", "External",'
        ' "Object", "Pods", "Resource"',
    ),
    "unknown metric": (
        {"spec.metrics": [{"type": "X"}]},
        'spec.metrics[0].type: Unsupported value: "X": supported values: "ContainerResource", "External",'
        ' "Object", "Pods", "Resource"',
    ),
    "pods": ({"spec.metrics": [metric("pods", metric={"name": "m"}, target=EACH)]},),
    "pods without an average": (
        {"spec.metrics": [metric("pods", metric={"name": "m"}, target={"type": "Value", "value": "1"})]},
        "spec.metrics[0].pods.target.averageValue: Required value: must specify a positive target averageValue",
    ),
    "object": ({"spec.metrics": [metric("object", describedObject=TARGET, metric={"name": "m"}, target=EACH)]},),
    "object without a value": (
        {"spec.metrics": [metric("object", describedObject=TARGET, metric={"name": "m"}, target={"type": "Value"})]},
        "spec.metrics[0].object.target.averageValue: Required value: must set either a target value or averageValue",
    ),
    "external": ({"spec.metrics": [metric("external", metric={"name": "m"}, target=EACH)]},),
    "external without a value": (
        {"spec.metrics": [metric("external", metric={"name": ""}, target={"type": "Value"})]},
        "spec.metrics[0].external.metric.name: Required value: must specify a metric name",
        "spec.metrics[0].external.target.averageValue: Required value: must set either a target value for"
        " metric or a per-pod target",
    ),
    "external with two": (
        {"spec.metrics": [metric("external", metric={"name": "m"}, target=EACH | {"value": "1"})]},
        "spec.metrics[0].external.target.value: Forbidden: may not set both a target value for metric and a"
        " per-pod target",
    ),
    "metric with a selector": (
        {
            "spec.metrics": [
                metric("external", metric={"name": "a%b", "selector": {"matchLabels": {"a b": "c"}}}, target=EACH)
            ]
        },
        "spec.metrics[0].external.metric.name: Invalid value: \"a%b\": may not contain '%'",
    ),
    "container": ({"spec.metrics": [metric("containerResource", name="cpu", container="c", target=USE)]},),
    "container without a name": (
        {"spec.metrics": [metric("containerResource", target=USE)]},
        "spec.metrics[0].containerResource.name: Required value: must specify a resource name",
        "spec.metrics[0].containerResource.container: Required value: must specify a container",
    ),
    "resource without a name": (
        {"spec.metrics": [metric("resource", target=USE)]},
        "spec.metrics[0].resource.name: Required value: must specify a resource name",
    ),
    "use and amount": (
        {"spec.metrics": [metric("resource", name="cpu", target=USE | {"averageValue": "1"})]},
        "spec.metrics[0].resource.target.averageValue: Forbidden: may not set both a target raw value and a"
        " target utilization",
    ),
    "target without type": (
        {"spec.metrics": [metric("resource", name="cpu", target={"averageUtilization": 5})]},
        "spec.metrics[0].resource.target.type: Required value: must specify a metric target type",
        'spec.metrics[0].resource.target.type: Invalid value: "": must be either Utilization, Value, or AverageValue',
    ),
    "target type": (
        {"spec.metrics": [metric("resource", name="cpu", target=USE | {"type": "X"})]},
        'spec.metrics[0].resource.target.type: Invalid value: "X": must be either Utilization, Value, or AverageValue',
    ),
    "nothing wanted": (
        {"spec.metrics": [metric("resource", name="cpu", target={"type": "Utilization", "averageUtilization": 0})]},
        "spec.metrics[0].resource.target.averageUtilization: Invalid value: 0: must be greater than 0",
    ),
    "less than nothing": (
        {"spec.metrics": [metric("pods", metric={"name": "m"}, target={"type": "AverageValue", "averageValue": "-1"})]},
        'spec.metrics[0].pods.target.averageValue: Invalid value: "-1": must be positive',
    ),
    "container with a bad name": (
        {"spec.metrics": [metric("containerResource", name="cpu", container="C", target=USE)]},
        f'spec.metrics[0].containerResource.container: Invalid value: "C": {formats.dns_label("C")}',
    ),
    "window back": (
        {"spec.behavior": {"scaleUp": {"stabilizationWindowSeconds": -1}}},
        "spec.behavior.scaleUp.stabilizationWindowSeconds: Invalid value: -1: must be greater than or equal to zero",
    ),
    "choice": (
        {"spec.behavior": {"scaleUp": {"selectPolicy": "X"}}},
        'spec.behavior.scaleUp.selectPolicy: Unsupported value: "X": supported values: "Disabled", "Max", "Min"',
    ),
    "no policies": ({"spec.behavior": {"scaleUp": {"policies": []}}},),
    "no period": (
        {"spec.behavior": {"scaleUp": {"policies": [{"type": "Pods", "value": 1, "periodSeconds": 0}]}}},
        "spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 0: must be greater than zero",
    ),
}
HPA_STATUS: Table = {
    "counts": ({"status": {"currentReplicas": 1, "desiredReplicas": 2}},),
    "negative": (
        {"status": {"currentReplicas": -1, "desiredReplicas": -2}},
        "status.currentReplicas: Invalid value: -1: must be greater than or equal to 0",
        "status.desiredReplicas: Invalid value: -2: must be greater than or equal to 0",
    ),
}


@cases(
    autoscaler=("horizontalpodautoscalers.autoscaling", HPA, AUTOSCALERS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    status=("horizontalpodautoscalers.autoscaling", HPA, HPA_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
