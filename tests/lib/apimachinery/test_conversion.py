"""One stored object, two views."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery import schema
from core.lib.apimachinery.conversion import CONVERSIONS, answered, from_stored, spoken_row, stored_row, to_stored
from core.lib.kube.errors import success
from core.lib.kube.requests import Request
from core.lib.kube.resources import REGISTRY, TABLE

pytestmark = pytest.mark.quick

VIEW = REGISTRY["events.events.k8s.io"]
STORED = {
    "apiVersion": "v1",
    "kind": "Event",
    "metadata": {"name": "web.1", "namespace": "default"},
    "involvedObject": {"kind": "Pod", "name": "web"},
    "reason": "Scheduled",
    "message": "assigned",
    "source": {"component": "scheduler"},
    "firstTimestamp": "2026-11-24T01:11:35Z",
    "lastTimestamp": "2026-11-24T01:11:35Z",
    "count": 2,
    "type": "Normal",
    "reportingComponent": "default-scheduler",
}


def test_a_view_is_well_formed_and_goes_back_to_what_is_stored() -> None:
    shown = from_stored(VIEW, STORED)
    assert (shown["apiVersion"], shown["regarding"], shown["note"]) == (
        "events.k8s.io/v1",
        STORED["involvedObject"],
        "assigned",
    )
    assert schema.conform(VIEW, dict(shown)) == []
    assert to_stored(VIEW, shown) == STORED


def test_other_resources_are_what_is_stored() -> None:
    assert from_stored(REGISTRY["events"], STORED) is STORED
    assert to_stored(REGISTRY["events"], STORED) is STORED


def test_every_view_has_its_names() -> None:
    assert {row.name for row in TABLE if row.stored_as} == set(CONVERSIONS)


V1, V2 = REGISTRY["horizontalpodautoscalers.v1.autoscaling"], REGISTRY["horizontalpodautoscalers.autoscaling"]


def resource(name, **side):
    return {"type": "Resource", "resource": {"name": name, **side}}


CPU = resource("cpu", target={"type": "Utilization", "averageUtilization": 50})
MEMORY = resource("memory", target={"type": "AverageValue", "averageValue": "1Gi"})
PODS = {"type": "Pods", "pods": {"metric": {"name": "requests"}}}
IN_USE = resource("cpu", current={"averageUtilization": 70})


def autoscaler(spec, status=None, **annotations):
    meta = {"name": "web"} | ({"annotations": annotations} if annotations else {})
    return {"apiVersion": "autoscaling/v2", "metadata": meta, "spec": spec} | ({"status": status} if status else {})


@pytest.mark.parametrize(
    ("spec", "shown"),
    [
        ({"maxReplicas": 3}, {"maxReplicas": 3}),
        ({"maxReplicas": 3, "metrics": [CPU]}, {"maxReplicas": 3, "targetCPUUtilizationPercentage": 50}),
        ({"metrics": [MEMORY, CPU]}, {"targetCPUUtilizationPercentage": 50}),
        ({"metrics": [MEMORY], "behavior": {"scaleUp": {}}}, {}),
    ],
    ids=["no metric", "cpu", "cpu among others", "no cpu"],
)
def test_an_autoscaler_of_v1_knows_the_use_of_cpu(spec, shown):
    stored = autoscaler(spec)
    view = from_stored(V1, stored)
    assert (view["apiVersion"], view["spec"]) == ("autoscaling/v1", shown)


METRICS = st.lists(st.sampled_from([MEMORY, PODS]), max_size=3)


@given(METRICS, st.booleans(), st.sampled_from([None, {"currentMetrics": [IN_USE, MEMORY]}]))
def test_a_client_of_v1_that_writes_what_it_read_loses_nothing(others, is_by_cpu, status):
    metrics = [CPU, *others] if is_by_cpu else others
    stored = autoscaler({"maxReplicas": 3} | ({"metrics": metrics} if metrics else {}), status, note="mine")
    assert to_stored(V1, from_stored(V1, stored)) == stored


@pytest.mark.parametrize("text", ["x", "{}", "1", None], ids=str)
def test_an_annotation_that_carries_nothing_stays_one(text):
    stored = to_stored(V1, autoscaler({}, **{"autoscaling.alpha.kubernetes.io/metrics": text}))
    assert stored["metadata"]["annotations"] == {"autoscaling.alpha.kubernetes.io/metrics": text}
    assert stored["spec"] == {}


def test_answers_are_shown_in_the_view_whatever_they_are():
    listed = answered(VIEW, {"kind": "EventList", "items": [STORED]})
    assert (listed["apiVersion"], listed["items"][0]["note"]) == ("events.k8s.io/v1", "assigned")
    assert answered(VIEW, STORED) == from_stored(VIEW, STORED)
    assert answered(VIEW, success()) == success()


def test_a_request_speaks_the_kind_it_names():
    stored = REGISTRY["events"]
    assert stored_row(VIEW) is stored
    assert stored_row(stored) is stored
    assert spoken_row(stored, Request("get", "events.events.k8s.io")) is VIEW
    assert spoken_row(stored, Request("get", "events")) is stored
    assert spoken_row(stored, Request("get", "pods")) is stored
