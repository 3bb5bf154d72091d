"""From the Service that the shop's users call, Why? reaches the root cause."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.web.dashboard.inspect.waterfall import example_links, waterfall
from core.web.dashboard.outlook import outlook_of
from tests.support.analysis.why.asked import asked
from tests.support.linux.kernel.interruptions import exported
from tests.support.linux.kernel.load.shop import fault, scale, shop
from tests.support.soak import sweep
from tests.support.traffic import failures
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

STOREFRONT = "service/default/storefront"
CAUSES = {
    failures.noisy_neighbor: "The noisy neighbor hog-worker-",
    failures.slow_dependency: "payments itself needs 2.0 s",
    failures.busy_workers: "but only 2 workers",
    failures.retry_storm: "A retry storm keeps catalog overloaded",
    failures.no_endpoints: "Deployment payments is scaled to 0 replicas",
    failures.deleted_service: "to http://catalog/products failed: DNS lookup failed",
    failures.blocked: "The NetworkPolicy default/deny-all",
    failures.failing_dns: "service/default/catalog: a DNS error rate",
    failures.autoscaler_at_maximum: "more Pods than maxReplicas (3)",
}


@pytest.mark.parametrize("failure", sweep(CAUSES, [failures.no_endpoints, failures.blocked, failures.failing_dns]))
def test_why_names_this_cause_and_none_of_the_others(failure) -> None:
    failure(world := shop())
    text, _ = asked(view_of(world), STOREFRONT)
    assert [cause for cause in CAUSES.values() if cause in text] == [CAUSES[failure]], text


@pytest.mark.soak
def test_an_optional_call_that_fails_is_not_blamed_for_other_failures() -> None:
    scale(world := shop(), "redis", 0)
    world.run(15)
    fault(world, "fail-http", STOREFRONT, "20%")
    world.run(15)
    text, _ = asked(view_of(world), STOREFRONT)
    assert "error rate" in text
    assert "redis" not in text


@pytest.mark.soak
def test_a_restart_is_traced_to_the_load_that_failed_the_probe() -> None:
    failures.liveness_probe(world := shop())
    pods = (pod["metadata"]["name"] for pod in world.all("pods", "default"))
    text, _ = asked(view_of(world), f"pod/default/{next(name for name in pods if name.startswith('catalog'))}")
    assert "[fails] The Pod was overloaded" in text.partition("its liveness probe failed (GET /healthz")[2]


@pytest.mark.soak
def test_the_answer_ends_with_the_cure_and_stays_in_the_past() -> None:
    failures.throttling(world := shop())
    time, answer = world.now, asked(view_of(world), STOREFRONT)
    assert "The Pods of catalog are throttled at their CPU limit (600m)" in outlook_of(view_of(world)).detail
    world.run(1)
    scale(world, "catalog", 3)
    world.run(45)
    view = view_of(world)
    assert asked(view, STOREFRONT) == ("", "")
    assert asked(ClusterView.at(view.cluster, time), STOREFRONT) == answer


def test_the_past_leaves_out_requests_that_came_later() -> None:
    world = shop()
    view = ClusterView.at(view_of(world).cluster, world.now)
    entry = view.traffic(view.now - 10)[-1]
    assert replace(view, now=entry.end, traffic=lambda _: [entry]).recent_traffic.edges
    assert not replace(view, now=entry.end - 1, traffic=lambda _: [entry]).recent_traffic.edges


def test_the_parts_of_a_request_add_up_also_after_an_import() -> None:
    view = view_of(exported(shop(), 0))
    whole, *parts = waterfall(view, example_links(view, "default/orders")[0].subject.removeprefix("waterfall/")).rows[
        "bars"
    ]
    own = [bar for bar in parts if len(bar.indent) == 1]
    assert [bar.name for bar in own if bar.style == "call"] == ["catalog GET /products", "payments POST /charges"]
    assert sum(bar.width for bar in own) == pytest.approx(whole.width, rel=0.1)
