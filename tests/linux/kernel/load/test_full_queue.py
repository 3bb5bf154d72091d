"""What the logs and the latency figures show when a server's queue is full."""

import pytest

from core.journal.events import Outcome
from core.journal.traffic import counts_between, sum_of_edges
from core.web.dashboard.feed.traffic import series
from tests.support.linux.kernel.load.shop import fault, set_env, shop, totals
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@played_once
def shedding() -> World:
    set_env(world := shop(), "catalog", QUEUE=50)
    world.run(20)
    fault(world, "load", "service/default/catalog", "2000")
    world.run(25)
    return world


def test_a_full_queue_does_not_look_like_a_service_without_endpoints():
    log = run_kubectl(shedding(), ["logs", "-l", "app=storefront", "--tail=500", "--since=20s"]).output
    assert "connection refused" not in log
    assert "connection reset by peer" in log


def test_the_mean_latency_leaves_out_refusals():
    world = shedding()
    counts = [each for each in counts_between(world.cluster.pk, world.now - 5, world.now) if "catalog" in each.service]
    served = [each.millis for each in counts if each.outcome == Outcome.SUCCESS]
    edges = [edge for edge in view_of(world).recent_traffic.edges if edge.target.endswith("catalog")]
    assert sum_of_edges(edges).failed > sum_of_edges(edges).requests / 2
    for mean in (totals(world, "catalog").millis, sum_of_edges(edges).millis):
        assert 0.9 * min(served) <= mean <= 1.1 * max(served)
    _, requests, failed, _, refused = series(world.cluster, world.now - 5, world.now)["default/catalog"][0]
    assert requests > refused == failed
