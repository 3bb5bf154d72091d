"""The result explains a difference only by the counts, and the chart draws them."""

import pytest

from core.journal.events import Outcome
from core.teaching.challenges.chart import chart_row
from core.teaching.challenges.counts import Counts
from core.teaching.challenges.deviations import Deviations
from core.teaching.challenges.reasons import Reason, stored_failures
from core.teaching.challenges.result import result_of
from core.teaching.challenges.scenario import resolve

pytestmark = pytest.mark.quick

SECONDS = 60


def counts(**series):
    padded = {name: [*each, *[0] * (SECONDS - len(each))] for name, each in series.items()}
    return Counts({outcome: padded.get(outcome, [0] * SECONDS) for outcome in Outcome})


def failures(**series):
    return {reason: series.get(reason.name.lower(), []) for reason in Reason}


KUBERNETES = failures(node_down=[20] * 40)


@pytest.mark.parametrize(
    ("player", "headline", "reasons"),
    [
        (failures(node_down=[20] * 41), "about as well", []),
        (failures(node_down=[20] * 10), "You beat", ["sooner. They timed out for 10 s"]),
        (failures(node_down=[10] * 40), "You beat", ["A smaller share of your requests"]),
        (failures(node_down=[40] * 40), "lost fewer", ["A larger share of your requests"]),
        (failures(node_down=[20] * 60), "lost fewer", ["for 60 s in your cluster, and for 40 s"]),
        (failures(node_down=[20] * 30, not_listening=[900]), "lost fewer", ["had crashed", "sooner"]),
        (failures(node_down=[20] * 30, overload=[190]), "about as well", ["sooner", "Too few Pods"]),
        (failures(node_down=[20] * 40, no_endpoints=[90]), "lost fewer", ["no ready endpoint"]),
        (failures(pod_gone=[20] * 60), "lost fewer", ["left deleted Pods", "No request went to a Pod"]),
    ],
)
def test_the_largest_reason_comes_first(player, headline, reasons):
    result = result_of(player, KUBERNETES, Deviations())
    assert headline in result.headline
    assert all(part in reason for part, reason in zip(reasons, result.reasons, strict=True))
    assert sum(row.player for row in result.rows) == sum(map(sum, player.values()))


def test_a_run_from_an_earlier_release_has_a_result():
    kubernetes = stored_failures(counts(success=[9], timeout=[20] * 40, refused=[7]))
    result = result_of(failures(node_down=[20] * 40), kubernetes, Deviations())
    assert [row[1:] for row in result.rows] == [(800, 800), (0, 7)]


def test_the_chart_draws_the_failed_share_and_never_hides_a_failure():
    row = chart_row(counts(success=[10, 5, 5, 999], refused=[0, 5, 5, 1]).until(5))
    assert row == (5, "M1 0h2v10H1zM3 0h1v2H3z", 11)


@pytest.mark.parametrize("seed", range(1, 6))
def test_different_pods_crash_and_none_is_on_the_failed_node(seed):
    nodes_by_pod = {"default/a": "a", "default/b": "b", "default/c": "c"}
    targets = resolve("@pod @node @pod", seed, nodes_by_pod).split()[2:]
    assert sorted(target[-1] for target in targets) == ["a", "b", "c"]
