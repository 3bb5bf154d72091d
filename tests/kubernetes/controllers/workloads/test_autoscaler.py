"""The autoscaler at work on a whole cluster: it scales up, waits, scales down, and says what it does and why not."""

import pytest

from core.lib.kube.objects import condition
from tests.support.kubernetes.controllers.workloads.autoscalers import HPAS, MODEST, make_deployment, make_hpa, use
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
@played_once
def world():
    world = World(workers=2, members=1)
    world.run()  # until pods can be placed: what follows counts from now
    return world


def hpa_of(world, name="web"):
    return world.get(HPAS, "default", name)


def replicas(world, name="web"):
    return world.get("deployments.apps", "default", name)["spec"]["replicas"]


def said(world, about="web"):
    events = [event for event in world.all("events") if event["involvedObject"]["kind"] == "HorizontalPodAutoscaler"]
    return [(event["reason"], event["message"]) for event in events if event["involvedObject"]["name"] == about]


def test_busy_pods_get_company_until_there_are_as_many_as_may_be(world):
    world.create("deployments.apps", make_deployment(resources=MODEST))
    world.create(HPAS, make_hpa(most=7))
    world.run(16)
    hpa = hpa_of(world)
    assert hpa["status"]["currentMetrics"] == [
        {
            "type": "Resource",
            "resource": {"name": "cpu", "current": {"averageUtilization": 100, "averageValue": "100m"}},
        }
    ]
    assert said(world)[-1] == (
        "SuccessfulRescale",
        "New size: 2; reason: cpu resource utilization (percentage of request) above target",
    )
    world.run(300)
    hpa = hpa_of(world)
    assert (replicas(world), hpa["status"]["desiredReplicas"], hpa["status"]["currentReplicas"]) == (7, 7, 7)
    assert {entry["type"]: (entry["status"], entry["reason"]) for entry in hpa["status"]["conditions"]} == {
        "AbleToScale": ("True", "ReadyForNewScale"),
        "ScalingActive": ("True", "ValidMetricFound"),
        "ScalingLimited": ("True", "TooManyReplicas"),
        "ScaledToZero": ("False", "NotScaledToZero"),
    }
    assert hpa["status"]["lastScaleTime"]


def test_idle_pods_go_when_the_window_is_over(world):
    world.create("deployments.apps", make_deployment(4, ["sleep", "infinity"], MODEST))
    world.create(HPAS, make_hpa(least=2))
    world.run(290)
    assert replicas(world) == 4
    assert condition(hpa_of(world), "AbleToScale")["reason"] == "ScaleDownStabilized"
    world.run(60)
    assert replicas(world) == 2
    assert said(world)[-1] == ("SuccessfulRescale", "New size: 2; reason: All metrics below target")


def test_an_autoscaler_with_nothing_to_do_writes_nothing(world):
    world.create("deployments.apps", make_deployment(2, ["sleep", "infinity"], MODEST))
    world.create(HPAS, make_hpa(least=2))
    world.run(400)
    before = hpa_of(world)["metadata"]["resourceVersion"]
    world.run(100)
    assert hpa_of(world)["metadata"]["resourceVersion"] == before


def test_memory_counts_by_its_average(world):
    leak = {"cluster-viz.dev/memory-growth": "1"}
    world.create("deployments.apps", make_deployment(1, ["sleep", "infinity"], **leak))
    world.create(HPAS, make_hpa(metrics=[use("memory", averageValue="50Mi")], most=3))
    world.run(76)
    assert replicas(world) == 2
    assert said(world)[-1] == ("SuccessfulRescale", "New size: 2; reason: memory resource above target")


def test_one_container_can_be_what_counts(world):
    deployment = make_deployment(resources=MODEST)
    lazy = {"name": "lazy", "image": "busybox", "command": ["sleep", "infinity"]}
    deployment["spec"]["template"]["spec"]["containers"].append(lazy)
    world.create("deployments.apps", deployment)
    source = {"name": "cpu", "container": "app", "target": {"type": "Utilization", "averageUtilization": 50}}
    world.create(HPAS, make_hpa(metrics=[{"type": "ContainerResource", "containerResource": source}]))
    world.run(16)
    assert (
        said(world)[-1][1]
        == "New size: 2; reason: cpu container resource utilization (percentage of request) above target"
    )


@pytest.mark.soak
@pytest.mark.parametrize(
    ("metric", "reason", "message"),
    [
        pytest.param(
            use("cpu", averageUtilization=50),
            "FailedGetResourceMetric",
            "failed to get cpu utilization: missing request for cpu in container app of Pod {pod}",
            id="no-request",
        ),
        pytest.param(
            {
                "type": "Pods",
                "pods": {"metric": {"name": "qps"}, "target": {"type": "AverageValue", "averageValue": "1k"}},
            },
            "FailedGetPodsMetric",
            "unable to get metric qps: unable to fetch metrics from custom metrics API: no custom metrics API "
            "(custom.metrics.k8s.io) registered",
            id="pods",
        ),
        pytest.param(
            {
                "type": "Object",
                "object": {
                    "metric": {"name": "rps"},
                    "describedObject": {"apiVersion": "v1", "kind": "Service", "name": "web"},
                    "target": {"type": "Value", "value": "1k"},
                },
            },
            "FailedGetObjectMetric",
            "unable to get metric rps on Service default/web: unable to fetch metrics from custom metrics API: no custom "
            "metrics API (custom.metrics.k8s.io) registered",
            id="object",
        ),
        pytest.param(
            {
                "type": "External",
                "external": {
                    "metric": {"name": "queue", "selector": {"matchLabels": {"of": "mail"}}},
                    "target": {"type": "AverageValue", "averageValue": "30"},
                },
            },
            "FailedGetExternalMetric",
            "failed to get queue external metric: unable to get external metric default/queue/&LabelSelector{MatchLabels:"
            "map[string]string{of: mail,},MatchExpressions:[]LabelSelectorRequirement{},}: unable to fetch metrics from "
            "external metrics API: the server could not find the requested resource (get queue.external.metrics.k8s.io)",
            id="external",
        ),
    ],
)
def test_a_metric_that_cannot_be_had_is_said_to_be_so(world, metric, reason, message):
    world.create("deployments.apps", make_deployment())
    world.create(HPAS, make_hpa(metrics=[metric]))
    world.run(59)
    (pod,) = world.all("pods")
    message = message.replace("{pod}", pod["metadata"]["name"])
    active = condition(hpa_of(world), "ScalingActive")
    assert (active["status"], active["reason"]) == ("False", reason)
    assert active["message"] == f"the HPA was unable to compute the replica count: {message}"
    assert (reason, message) in said(world)
    assert any(told == "FailedComputeMetricsReplicas" for told, _ in said(world))
    assert replicas(world) == 1


def test_what_is_not_there_cannot_be_scaled(world):
    world.create(HPAS, make_hpa())
    world.create(HPAS, make_hpa("odd", kind="Spaceship"))
    world.run(20)
    able = condition(hpa_of(world), "AbleToScale")
    assert (able["status"], able["reason"]) == ("False", "FailedGetScale")
    assert able["message"].endswith('current scale: deployments.apps "web" not found')
    assert said(world, "odd") == [("FailedGetScale", 'no matches for kind "Spaceship" in group "apps"')]


def test_a_workload_of_no_pods_is_left_alone(world):
    world.create("deployments.apps", make_deployment(0, resources=MODEST))
    world.create(HPAS, make_hpa(least=2))
    world.run(60)
    assert replicas(world) == 0
    assert condition(hpa_of(world), "ScalingActive")["reason"] == "ScalingDisabled"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("replicas_now", "then", "why"),
    [
        (1, 3, "Current number of replicas below Spec.MinReplicas"),
        (9, 5, "Current number of replicas above Spec.MaxReplicas"),
    ],
)
def test_the_bounds_hold_at_once(world, replicas_now, then, why):
    world.create("deployments.apps", make_deployment(replicas_now, resources=MODEST))
    world.create(HPAS, make_hpa(least=3, most=5))
    world.run(16)
    assert replicas(world) == then
    assert said(world)[-1] == ("SuccessfulRescale", f"New size: {then}; reason: {why}")


def test_two_autoscalers_of_the_same_pods_both_give_up(world):
    world.create("deployments.apps", make_deployment(resources=MODEST))
    world.create(HPAS, make_hpa())
    world.create(HPAS, make_hpa("other"))
    world.run(35)
    before = replicas(world)
    world.run(100)
    assert {condition(hpa, "ScalingActive")["reason"] for hpa in world.all(HPAS)} == {"AmbiguousSelector"}
    assert replicas(world) == before


def test_an_autoscaler_deleted_meanwhile_is_forgotten(world):
    world.create("deployments.apps", make_deployment(resources=MODEST))
    world.create(HPAS, make_hpa())
    world.run(16)
    world.api("delete", HPAS, "default", "web")
    before = replicas(world)
    world.run(100)
    assert replicas(world) == before


def test_a_minimum_of_zero_is_accepted_with_an_external_metric_which_has_no_adapter(world):
    world.create("deployments.apps", make_deployment(2, ["sleep", "infinity"], MODEST))
    hpa = make_hpa()
    queue = {"metric": {"name": "queue"}, "target": {"type": "Value", "value": "10"}}
    hpa["spec"] |= {"minReplicas": 0, "metrics": [{"type": "External", "external": queue}]}
    world.create(HPAS, hpa)
    world.run(16)
    assert condition(hpa_of(world), "ScalingActive")["reason"] == "FailedGetExternalMetric"
    assert replicas(world) == 2


def test_the_status_names_the_generation_of_the_spec(world):
    hpa = world.create(HPAS, make_hpa())
    world.api("update", HPAS, "default", "web", body=hpa | {"spec": hpa["spec"] | {"maxReplicas": 99}})
    world.run(16)
    assert (hpa_of(world)["metadata"]["generation"], hpa_of(world)["status"]["observedGeneration"]) == (2, 2)


def test_a_tolerance_in_the_behavior_holds_back_a_scale_up(world):
    world.create("deployments.apps", make_deployment(resources=MODEST))
    hpa = make_hpa(most=7)
    hpa["spec"]["behavior"] = {"scaleUp": {"tolerance": "2"}}
    world.create(HPAS, hpa)
    world.run(16)
    assert (condition(hpa_of(world), "ScalingActive")["status"], replicas(world)) == ("True", 1)
