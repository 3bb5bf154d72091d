"""The autoscaler's arithmetic, without a cluster: pods that cannot be counted, and how fast it may go."""

import pytest

from core.kubernetes.controllers.workloads.autoscaler.behavior import History, TimestampedReplicas, normalize_replicas
from core.kubernetes.controllers.workloads.autoscaler.calculator import (
    CalculationError,
    PodMetric,
    Target,
    calculate_replicas,
)
from core.lib.kube.times import timestamp
from tests.support.builders import make_pod

pytestmark = pytest.mark.quick

NOW = 10_000.0
HALF = Target("cpu", utilization=50)
READY, STARTING, PENDING, UNMEASURED, GONE = "ready", "starting", "pending", "unmeasured", "gone"


def pod(name, state):
    built = make_pod(name).asks(cpu="100m").phase("Pending" if state == PENDING else "Running")
    since = 20 if state == STARTING else 1000
    built.status["startTime"] = timestamp(NOW - since)
    told = {"type": "Ready", "status": "False" if state == STARTING else "True"}
    built.status["conditions"] = [told | {"lastTransitionTime": timestamp(NOW - since)}]
    return built.terminating().obj() if state == GONE else built.obj()


def proposed(target, *cast, current=None):
    """`cast`: (state, thousandths used) of each pod."""
    pods = [pod(f"p{number}", state) for number, (state, _) in enumerate(cast)]
    measured = {
        f"p{number}": PodMetric(used, NOW, 15) for number, (state, used) in enumerate(cast) if state != UNMEASURED
    }
    return calculate_replicas(target, current or len(cast), pods, measured, NOW)[0]


@pytest.mark.parametrize(
    ("cast", "replicas"),
    [
        pytest.param([(READY, 100)] * 3, 6, id="twice-the-target"),
        pytest.param([(READY, 54)] * 3, 3, id="within-the-tolerance"),
        pytest.param([(READY, 56)] * 3, 4, id="beyond-it"),
        pytest.param([(READY, 25)] * 4, 2, id="half-the-target"),
        pytest.param([(READY, 100), (STARTING, 900)], 2, id="a-start-is-no-load"),
        pytest.param([(READY, 200), (READY, 200), (PENDING, 0)], 8, id="who-waits-is-taken-to-be-idle"),
        pytest.param([(READY, 10), (READY, 10), (UNMEASURED, 0)], 3, id="who-is-unknown-is-taken-to-be-busy"),
        pytest.param([(READY, 10)] * 4 + [(UNMEASURED, 0)], 3, id="and-still-some-can-go"),
        pytest.param([(READY, 100), (GONE, 900)], 2, id="who-leaves-does-not-count"),
    ],
)
def test_pods_that_cannot_be_counted_never_make_it_rash(cast, replicas):
    assert proposed(HALF, *cast) == replicas


def test_an_average_has_its_own_fallback():
    assert proposed(Target("cpu", average=50), (READY, 10), (READY, 10), (UNMEASURED, 0)) == 2


def test_a_tolerance_of_its_own():
    assert proposed(Target("cpu", utilization=50, up=0.5), (READY, 70)) == 1


def test_nothing_is_known_of_pods_that_start():
    with pytest.raises(CalculationError, match="pods might be unready"):
        proposed(HALF, (STARTING, 100))
    with pytest.raises(CalculationError, match="no pods returned"):
        calculate_replicas(HALF, 1, [], {}, NOW)


SLOW = {"selectPolicy": "Max", "policies": [{"type": "Pods", "value": 1, "periodSeconds": 60}]}
FAST = {
    "selectPolicy": "Max",
    "policies": [
        {"type": "Pods", "value": 4, "periodSeconds": 15},
        {"type": "Percent", "value": 100, "periodSeconds": 15},
    ],
}
ALL = {"selectPolicy": "Max", "policies": [{"type": "Percent", "value": 100, "periodSeconds": 15}]}
OFF = FAST | {"selectPolicy": "Disabled"}


def behaviour(up=FAST, down=ALL):
    return {"scaleUp": {"stabilizationWindowSeconds": 0, **up}, "scaleDown": down}


@pytest.mark.parametrize(
    ("behavior", "current", "wanted", "replicas", "reason"),
    [
        pytest.param(None, 1, 9, 4, "ScaleUpLimit", id="at-first-to-four"),
        pytest.param(None, 5, 30, 10, "ScaleUpLimit", id="then-by-as-many-as-there-are"),
        pytest.param(None, 8, 50, 16, "ScaleUpLimit", id="and-again"),
        pytest.param(None, 15, 50, 20, "TooManyReplicas", id="no-more-than-may-be"),
        pytest.param(None, 4, 1, 2, "TooFewReplicas", id="no-less-either"),
        pytest.param(behaviour(), 1, 9, 5, "ScaleUpLimit", id="four-a-quarter-minute"),
        pytest.param(behaviour(), 8, 17, 16, "ScaleUpLimit", id="or-as-many-as-there-are"),
        pytest.param(behaviour(FAST | {"selectPolicy": "Min"}), 8, 17, 12, "ScaleUpLimit", id="or-the-lesser"),
        pytest.param(behaviour(SLOW), 4, 9, 5, "ScaleUpLimit", id="one-a-minute"),
        pytest.param(behaviour(OFF), 4, 9, 4, "ScaleUpLimit", id="never-up"),
        pytest.param(behaviour(down=SLOW), 9, 3, 8, "ScaleDownLimit", id="one-down-a-minute"),
        pytest.param(behaviour(down=OFF), 9, 3, 9, "ScaleDownLimit", id="never-down"),
        pytest.param(behaviour(), 9, 3, 3, "DesiredWithinRange", id="down-at-once"),
    ],
)
def test_policies_bound_each_step(behavior, current, wanted, replicas, reason):
    spec = {"minReplicas": 2, "maxReplicas": 20} | ({"behavior": behavior} if behavior else {})
    step = normalize_replicas(spec, History(), current, wanted, NOW)
    assert (step.replicas, step.limited[0]) == (replicas, reason)


def test_a_period_counts_what_was_added_in_it():
    spec, past = {"maxReplicas": 20, "behavior": behaviour(SLOW)}, History()
    past.store_scale_event(4, 5, NOW - 30)
    assert normalize_replicas(spec, past, 5, 9, NOW).replicas == 5
    assert normalize_replicas(spec, past, 5, 9, NOW + 31).replicas == 6


@pytest.mark.parametrize("behavior", [None, behaviour()], ids=["by-default", "with-a-behaviour"])
def test_down_it_goes_when_nobody_wanted_more_for_five_minutes(behavior):
    spec = {"maxReplicas": 20} | ({"behavior": behavior} if behavior else {})
    past = History(recommended=[TimestampedReplicas(NOW - 400, 9), TimestampedReplicas(NOW - 200, 6)])
    first = normalize_replicas(spec, past, 9, 2, NOW)
    assert (first.replicas, first.stabilized[0]) == (6, "ScaleDownStabilized")
    assert normalize_replicas(spec, past, 6, 2, NOW + 101).replicas == 2


def test_up_it_goes_when_that_was_wanted_for_the_whole_window():
    rules = behaviour(FAST | {"stabilizationWindowSeconds": 60})
    past = History(recommended=[TimestampedReplicas(NOW - 30, 3)])
    held = normalize_replicas({"maxReplicas": 20, "behavior": rules}, past, 3, 6, NOW)
    assert (held.replicas, held.stabilized[0]) == (3, "ScaleUpStabilized")
    assert normalize_replicas({"maxReplicas": 20, "behavior": rules}, past, 3, 6, NOW + 31).replicas == 6


def test_a_pod_whose_ready_condition_has_no_time_counts_as_ready():
    busy = pod("p0", READY)
    del busy["status"]["conditions"][0]["lastTransitionTime"]
    assert calculate_replicas(HALF, 1, [busy], {"p0": PodMetric(100, NOW, 15)}, NOW)[0] == 2
