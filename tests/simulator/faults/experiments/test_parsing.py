"""A chaos experiment as a text: what it means, and what is refused with the number of its line."""

import pytest

from core.journal.fault_verbs import FAULT_VERBS, HEALS
from core.simulator.faults.experiments import SHIPPED, parse, shipped
from core.simulator.faults.experiments.parsing import ACTIONS_MAX, LINES_MAX, UNDO_VERBS, ChaosStep, InvalidExperiment
from core.simulator.faults.verbs import VERBS

pytestmark = pytest.mark.quick

HEAD = "title Lesson\n"


def test_a_programme_says_what_when_how_long_and_how_likely():
    plan = parse(
        "# of a lesson\ntitle  A lesson\nseed 7\nevery 1m30s\nrounds 3\n"
        "at 10s kill etcd-0 for 20s\nat 5s..1m partition node/worker-1 apiserver for 0.5s..2s likely 25%  # rarely\n"
    )
    assert (plan.title, plan.seed, plan.every, plan.rounds, plan.is_blind) == ("A lesson", 7, 90, 3, False)
    assert plan.acts == (
        ChaosStep(6, (10, 10), "kill", "etcd-0", lasts=(20, 20)),
        ChaosStep(7, (5, 60), "partition", "node/worker-1", "apiserver", (0.5, 2), 0.25),
    )


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("at 10s kil etcd-0", "unknown verb 'kil'"),
        ("at ten kill etcd-0", "invalid duration 'ten'"),
        ("at 30s..10s kill etcd-0", "ends before it starts"),
        ("at 999h kill etcd-0", "longer than the limit of one day"),
        ("at 10s kill", "write an action as `at TIME VERB TARGET`"),
        ("at 10s kill @boss", "unknown selector @boss"),
        ("at 10s kill ../../etc/passwd", "is not a valid target name"),
        ("at 10s partition etcd-0 @leader", "is not a valid target name"),
        ("at 10s kill etcd-0 for", "unexpected 'for'"),
        ("at 10s kill etcd-0 for 10s or so", "unexpected 'or'"),
        ("at 10s kill etcd-0 likely 150%", "invalid probability"),
        ("at 10s restart etcd-0 for 10s", "restart cannot have a duration"),
        ("every 0s", "a round must last at least 1 s"),
        ("rounds 99999", "not an integer from 1 to 1000"),
        ("rounds ٣", "not an integer"),
        ("seed", "the keyword needs a value"),
        ("blind please", "takes no arguments"),
        ("unannounced 5s", "takes no arguments"),
        ("import os", "unknown keyword 'import'"),
        ("title \x1b[2J", "invisible character U+001B"),
        ("about " + "x" * 400, "at most 300 characters"),
    ],
)
def test_a_line_that_cannot_be_is_refused_by_its_number(line, said):
    with pytest.raises(InvalidExperiment) as refusal:
        parse(f"{HEAD}at 1s kill etcd-0\n{line}\n")
    ((number, text),) = refusal.value.problems
    assert number == 3
    assert said in text


def test_every_wrong_line_is_told():
    with pytest.raises(InvalidExperiment, match=r"line 1: .*; line 2: "):
        parse("nonsense\nseed x\n")


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("", "no title"),
        (HEAD, "the experiment has no actions"),
        (f"{HEAD}rounds 2\nat 1s kill etcd-0", "`rounds` needs an `every` line"),
        (HEAD + "at 1s kill etcd-0\n" * (ACTIONS_MAX + 1), f"at most {ACTIONS_MAX} actions"),
        ("\n" * (LINES_MAX + 1), f"at most {LINES_MAX} lines"),
        (f"{HEAD}{'#' * 20_000}", "characters"),
    ],
)
def test_a_text_that_is_no_programme_is_refused(text, said):
    with pytest.raises(InvalidExperiment, match=said):
        parse(text)


def test_what_ends_a_fault_heals_it():
    assert set(UNDO_VERBS) | set(UNDO_VERBS.values()) <= set(VERBS)
    assert {FAULT_VERBS[verb].effect for verb in UNDO_VERBS.values()} == {HEALS}


def test_the_programmes_that_ship_can_be_read():
    assert list(shipped()) == list(SHIPPED)
    assert all(plan.about for plan in shipped().values())
    assert [slug for slug, plan in shipped().items() if plan.is_blind] == ["blind-drill"]
