"""Every built-in lab asks before it tells, and has a way out of each step."""

import re
from functools import cache

import pytest

from core.lib.releases import COMMITS
from core.teaching.exercise_format.loading.curriculum import APPENDED
from core.teaching.exercise_format.loading.registry import builtin_folders, lab_named
from core.teaching.exercise_format.steps import ActStep, Diagnose
from tests.support.teaching.labs.catalog import shared_lab

WITHOUT_PREPARATION = {"admin-helm", "blind-drill"}
LATER_LABS = {"admin-node-autoscaling", *APPENDED}  # than release 0.4.0
WRITE = re.compile(r"kubectl (apply|create|run|expose|patch|edit|set|scale|delete|label|taint|drain|rollout undo)\b")


@cache
def labs():
    return {lab.name: lab for lab in map(shared_lab, builtin_folders())}


def tasks(lab):
    return [step for step in lab.steps if isinstance(step, ActStep | Diagnose)]


def test_a_lab_prepares_its_steps_or_says_what_a_skip_leaves_missing():
    assert {name for name, lab in labs().items() if not lab.prepares} == WITHOUT_PREPARATION
    assert [step.id for name in WITHOUT_PREPARATION for step in tasks(labs()[name]) if not step.if_skipped] == []


def test_the_last_task_is_a_challenge_with_hints_and_no_instructions():
    last = {name: tasks(lab)[-1] for name, lab in labs().items()}
    assert [name for name, step in last.items() if not step.title.startswith("Challenge: ")] == []
    assert [name for name, step in last.items() if len(step.hints) < 2 or WRITE.search(step.text)] == []


@pytest.mark.soak
@pytest.mark.django_db
def test_no_lab_takes_over_five_minutes_more_than_teachers_have_planned():
    released = {name: lab for name, lab in labs().items() if name not in LATER_LABS}
    added = {name: lab.minutes - lab_named(name, edition=COMMITS["0.4.0"]).minutes for name, lab in released.items()}
    assert 0 < max(added.values()) <= 5, added


@pytest.mark.parametrize("kind", ["Service", "Ingress", "Role", "ConfigMap"])
def test_a_lesson_prints_the_manifest(kind):
    assert any(f"\nkind: {kind}\n" in step.text for lab in labs().values() for step in lab.steps)


@pytest.mark.parametrize(
    "need",
    ["subPath", "startupProbe", "externalTrafficPolicy", "stabilizationWindowSeconds", "--to-revision", "change-cause"],
)
def test_a_lab_practices_what_a_core_task_needs(need):
    assert any(need in (folder / "solution.txt").read_text() for folder in builtin_folders())
