"""The result explains a difference only by the counts, and the chart draws them."""

import pytest

from core.journal.events import Outcome
from core.teaching.challenges.chart import chart_row
from core.teaching.challenges.counts import Counts
from core.teaching.challenges.deviations import Deviations
from core.teaching.challenges.result import result_of
from core.teaching.challenges.scenario import resolve

pytestmark = pytest.mark.quick

SECONDS = 60


def counts(**series):
    padded = {name: [*each, *[0] * (SECONDS - len(each))] for name, each in series.items()}
    return Counts({outcome: padded.get(outcome, [0] * SECONDS) for outcome in Outcome})


KUBERNETES = counts(timeout=[20] * 40)


@pytest.mark.parametrize(
    ("player", "headline", "reasons"),
    [
        (counts(timeout=[20] * 41), "about as well", []),
        (counts(timeout=[20] * 10), "You beat", ["sooner. They timed out for 10 s"]),
        (counts(timeout=[10] * 40), "You beat", ["A smaller share"]),
        (counts(timeout=[40] * 40), "lost fewer", ["A larger share"]),
        (counts(timeout=[20] * 60), "lost fewer", ["for 60 s in your cluster, and for 40 s"]),
        (counts(timeout=[20] * 30, refused=[900]), "lost fewer", ["had crashed", "sooner"]),
        (counts(timeout=[20] * 30, closed=[190]), "about as well", ["sooner", "Too few Pods"]),
    ],
)
def test_the_largest_reason_comes_first(player, headline, reasons):
    result = result_of(player, KUBERNETES, Deviations())
    assert headline in result.headline
    assert all(part in reason for part, reason in zip(reasons, result.reasons, strict=True))
    assert sum(row.player for row in result.rows) == sum(player.failed)


def test_the_chart_draws_the_failed_share_and_never_hides_a_failure():
    row = chart_row(counts(success=[10, 5, 5, 999], refused=[0, 5, 5, 1]).until(5))
    assert row == (5, "M1 0h2v10H1zM3 0h1v2H3z", 11)


@pytest.mark.parametrize("seed", range(1, 6))
def test_different_pods_crash_and_none_is_on_the_failed_node(seed):
    nodes_by_pod = {"default/a": "a", "default/b": "b", "default/c": "c"}
    targets = resolve("@pod @node @pod", seed, nodes_by_pod).split()[2:]
    assert sorted(target[-1] for target in targets) == ["a", "b", "c"]
