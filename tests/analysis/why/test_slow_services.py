"""Why a Service is slow or failing, from figures that are set by hand. tests/e2e/traffic has whole clusters."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import Past
from core.analysis.why.saturation import probe_clauses
from core.journal.events import PathCount, PodUsage, RequestSampled, RequestsCounted, Span, UsageSampled
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.usage import IDLE, OVERLOADED, edge, pod
from tests.support.builders import make_service, make_slice
from tests.support.web.dashboard.scene import NOW, scene

pytestmark = pytest.mark.quick

THROTTLED = OVERLOADED._replace(cpu=200, cpu_limit=200, throttled=100)
NO_WORKERS = OVERLOADED._replace(workers=8, cpu_available=4000)
HOG = PodUsage("default/hog", "Pod/default/hog", 3765, 0, 20, 2000, 0, 0, 0)
AUTOSCALER = {
    "apiVersion": "autoscaling/v2",
    "kind": "HorizontalPodAutoscaler",
    "metadata": {"name": "web", "namespace": "default"},
    "spec": {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "maxReplicas": 2},
    "status": {"currentMetrics": [{}], "conditions": [{"type": "ScalingLimited", "reason": "TooManyReplicas"}]},
}


def why(*edges, usage=(IDLE,), objects=(), example=None, **status):
    for app in ("web", "db"):
        service = make_service(app).selects(app=app).port(80).obj()
        objects = (*objects, pod(app), service, make_slice(app).endpoint("10.244.0.1").obj())
    events = [UsageSampled("worker-1", sum(row.cpu for row in usage), 900, usage), example]
    view = scene(*objects, journal=[Past(1, 1.0, event) for event in events if event], **status)
    counted = RequestsCounted(NOW - 1, NOW, (), (PathCount("", "default/web", "", "timeout", 1),), edges)
    return asked(replace(view, traffic=lambda since: [counted]), "service/default/web")[0]


def example(kind, status, *spans):
    return RequestSampled("default/web", kind, 1, "", (Span(0, "call", 0, 900_000, "web", status=status), *spans))


def test_a_fast_service_needs_no_explanation():
    assert why(edge(millis=20), usage=(THROTTLED,)) == ""


def test_throttling():
    assert why(edge(), usage=(THROTTLED,)) == (
        "Why is it slow? [holds] Requests to web take 900 ms on average. "
        "[fails] Requests wait 900 ms in the queue of web-0. "
        "[fails] That Pod gets 60 requests a second, and can serve 40. "
        "[fails] web-0 is throttled at its CPU limit (200m)."
    )


def test_a_neighbor_is_the_cause_only_if_the_pod_gets_less_than_its_limit():
    assert why(edge(), usage=(OVERLOADED._replace(cpu=200, cpu_limit=500), HOG)).endswith(
        "worker-1 has no idle CPU, so its Pods get shares by their CPU requests, and web-0 requests 100m. "
        "[fails] The noisy neighbor hog uses 3765m of CPU on worker-1."
    )
    assert "neighbor" not in why(edge(), usage=(THROTTLED, HOG))


def test_neighbors_that_each_use_less_than_the_pod_are_named_together():
    jobs = (HOG._replace(pod=f"default/{name}-x", workload=f"Job/default/{name}", cpu=1300) for name in "ab")
    text = why(edge(), usage=(OVERLOADED._replace(cpu=1365, cpu_limit=3000), *jobs))
    assert text.endswith("The noisy neighbors a, b together use 2600m of CPU on worker-1.")


@pytest.mark.parametrize(
    ("retries", "expected"),
    [
        (25, "Retries add to the load: they are 25 % of the requests."),
        (60, "A retry storm keeps web overloaded: 60 % of its requests are retries, and it could serve the rest."),
    ],
)
def test_retries_are_a_storm_if_the_first_attempts_would_fit(retries, expected):
    text = why(edge(failed=80, retries=retries), usage=(THROTTLED._replace(refused=33),))
    assert text.startswith("Why are requests failing? [fails] 80 % of the recent requests to web failed.")
    assert "The queue of web-0 is full, so it refuses 33 % of its requests." in text
    assert expected in text


@pytest.mark.parametrize("millis", [200, 800])
def test_workers_wait_for_a_dependency_with_an_injected_delay(millis):
    delay = {"kind": "delay", "target": "service/default/db", "peer": "", "amount": 0.1, "since": NOW}
    text = why(edge(), edge("web", "db", millis=millis), usage=(NO_WORKERS,), faults=[delay])
    assert "web-0 has CPU to spare, but only 8 workers, and each request holds one until it ends." in text
    assert f"web waits {millis} ms for each call to db." in text
    assert text.count("An injected fault affects") == 1


def test_a_blocked_dependency_ends_the_chain_even_in_a_cycle():
    text = why(edge(failed=100), edge("web", "db", 100, policy="default/deny"), edge("db", "web", 100))
    assert "web depends on db, and its calls are failing." in text
    assert text.endswith("default/deny selects the Pod, and none of its rules allows this connection.")


@pytest.mark.parametrize(("age", "is_named"), [(5, True), (60, False)])
def test_a_spike_is_named_while_it_lasts(age, is_named):
    spike = {"kind": "load", "target": "service/default/web", "peer": "40/30s,0", "since": NOW - age}
    text = why(edge(), usage=(THROTTLED,), faults=[spike])
    assert ("Injected load adds 40 requests a second to web." in text) == is_named


def test_too_few_pods():
    text = why(edge(), usage=(THROTTLED,), objects=[AUTOSCALER])
    assert "web cannot add any more Pods. [fails] The metrics call for more Pods than maxReplicas (2)" in text
    text = why(edge(), usage=(THROTTLED,), objects=[pod("web", 1, "False")])
    assert "web-1 is not ready, so the other Pods get its share of the requests." in text


def test_a_dead_node_and_a_partition():
    text = why(edge(failed=50), states={"node/worker-1": "stopped"})
    assert "Requests still went to web-0, although its node worker-1 is down." in text
    text = why(edge(failed=50), machines=("worker-1", "worker-2"), cuts=[("node/worker-1", "node/worker-2")])
    assert "between worker-1 and worker-2 has been partitioned" in text


def test_without_another_cause_an_example_shows_what_the_application_did():
    call = Span(1, "call", 0, 5, outcome="refused", request="10.0.0.1:80")
    assert "A call from web to 10.0.0.1:80 failed: connection refused." in why(
        edge(failed=9), example=example("failed", 500, call)
    )
    assert "web itself responds with HTTP 500; check its logs." in why(edge(failed=9), example=example("failed", 500))
    text = why(edge(), example=example("typical", 200, Span(1, "delay", 0, 800_000)))
    assert text.endswith("[holds] web itself needs 800 ms for a request, even without a queue.")


def test_overload_explains_only_a_probe_that_failed_at_that_time():
    samples = [Past(1, age, UsageSampled("worker-1", 300, 900, (row,))) for age, row in ((100, IDLE), (400, THROTTLED))]
    view = scene(journal=samples)
    first, _ = probe_clauses(view, pod("web"), 102)
    assert first.text == "The Pod was overloaded: probes share the queue with requests, where the wait was 900 ms."
    assert list(probe_clauses(view, pod("web"))) == []


def test_an_example_from_before_the_slowdown_does_not_explain_it():
    spans = Span(0, "call", 0, 45_000, "web", status=200), Span(1, "delay", 0, 42_000)
    assert "42 ms" not in why(edge(), example=RequestSampled("default/web", "typical", 1, "", spans))
    assert "needs 800 ms" in why(edge(), example=example("slowest", 200, Span(1, "delay", 0, 800_000)))
