"""The pure parts of a game day: the error budget, the targets, the differences of designs, and the formats."""

import pytest

from core.journal.events import RequestCount
from core.teaching.exercise_format.loading.loader import read_steps
from core.teaching.exercise_format.loading.registry import GAME_DAYS
from core.teaching.game_days import targets
from core.teaching.game_days.budget import Objective, Result
from core.teaching.game_days.design import Difference, differences
from core.teaching.game_days.proofs import read_claims
from core.teaching.parsing.fields import BadLab, text_of

pytestmark = pytest.mark.quick

NODES = ["a", "b", "c", "d"]
ZONES = {"east": ["a", "b"], "west": ["c", "d"]}


def test_failed_and_slow_requests_of_the_first_tier_spend_the_budget():
    counts = [
        RequestCount(99, "default/web", "timeout", 1000, 9),  # before the run
        RequestCount(100, "default/web", "success", 300, 4),
        RequestCount(101, "default/web", "success", 301, 1),
        RequestCount(101, "default/web", "error", 1, 2),
        RequestCount(102, "default/api", "refused", 0, 7),
        RequestCount(103, "default/web", "timeout", 1000, 9),  # after it
    ]
    assert Objective(50, 300, 3, 4).bad_requests(counts, "default/web", 100.4) == [0, 3, 0]
    assert [Objective(percent, 300, 250, 4).budget for percent in (99.9, 99.5, 85)] == [1, 5, 150]
    assert Objective(99, 300, 30, "10/10s,100/10s,10").budget == 12


def test_one_request_over_the_budget_misses_and_shows():
    at, over = Result([1000], 1000, 10_000), Result([1001], 1000, 10_000)
    assert [(each.is_met, each.spent) for each in (at, over)] == [(True, 100), (False, 101)]
    cheated = Result([0], 1000, 10_000, problems=["bypassed"])
    assert not cheated.is_met
    assert sorted([cheated, over, at], key=lambda each: each.rank) == [at, over, cheated]


@pytest.mark.parametrize(("bad", "outage"), [([0, 0], 0), ([1], 1), ([1, *[0] * 5, 1], 7), ([1, *[0] * 6, 1, 1, 0], 2)])
def test_outage_is_the_longest_period_with_bad_requests(bad, outage):
    assert Result(bad, 1, 1).outage == outage


@pytest.mark.parametrize(
    ("tiers", "selector", "hit"),
    [
        ([NODES, ["c"]], "@busiest-node", "c"),
        ([["a"], ["d"]], "@busiest-node", "d"),
        ([["a"], ["d"]], "@second-busiest-node", "a"),
        ([["b", "b", "c"], NODES], "@busiest-node", "b"),
        ([["a", "c"], ["d"]], "@busiest-zone", "cd"),
    ],
)
def test_fault_hits_what_the_application_depends_on_most(tiers, selector, hit):
    for seed in range(5):
        lines = targets.resolved(f"at 1s kill {selector}", NODES, ZONES, tiers, seed).splitlines()
        assert lines == [f"at 1s kill node/{node}" for node in hit]


def test_differences_name_changed_added_and_removed_fields():
    left = {"deployment/web": {"replicas": "1", "image": "nginx", "paused": "true"}}
    right = {"deployment/web": {"replicas": "4", "image": "nginx"}, "priorityclass/high": {"value": "9"}}
    assert differences(left, right) == [
        Difference("deployment/web", "paused", "true", ""),
        Difference("deployment/web", "replicas", "1", "4"),
        Difference("priorityclass/high", "value", "", "9"),
    ]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("percent: 93", "percent: 100", "'percent' must be above 0"),
        ("rate: 4", "rate: 2000000", "'rate' must be requests per second from 1 to"),
        ("800m", "plenty", "'cpu_budget' must be a quantity"),
        ("800m", "-1", "'cpu_budget' must be a quantity"),
        ("[web, api]", "[]", "'tiers' must list Services"),
        ("@busiest-node", "@busiest-zone", "needs 'zones'"),
        ("at 30s kill", "at 5m kill", "must end within 'seconds'"),
        ("at 30s kill", "at 30s rollout", "rollout deployment/NAMESPACE/NAME IMAGE"),
        ("at 30s kill @busiest-node", "blind", "must start with `at`"),
    ],
)
def test_error_in_an_experiment_step_names_its_line(old, new, message):
    lesson = text_of(GAME_DAYS / "1-losing-a-node" / "lesson.md")
    with pytest.raises(BadLab, match=rf"lesson\.md:\d\d: .*{message}"):
        read_steps(lesson.replace(old, new))


def test_designs_need_valid_headings_and_one_that_meets_the_objective():
    with pytest.raises(BadLab, match=r"designs\.txt:2: expected `== meets"):
        read_claims("== meets: a\n== repair: b")
    with pytest.raises(BadLab, match="add a design that meets"):
        read_claims("== misses 101..200%: a\n> run 1s")
