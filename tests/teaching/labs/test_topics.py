"""The learning path has every built-in exercise, and teaches each subject before a task needs it."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

import pytest

from core.teaching.demos.script_registry import demo_scripts
from core.teaching.drills.curricula import COMPETENCIES
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import drill_catalog, game_day_catalog, lab_catalog, lab_named
from core.teaching.topics.topics import (
    DEMO,
    DRILL,
    GAME_DAY,
    LAB,
    TASK,
    Topic,
    competencies_of,
    subjects_of,
    topics,
)
from tests.support.teaching.labs.catalog import REFERENCE
from tests.support.teaching.labs.prerequisites import shown_by, used_by

ITEMS = [item for topic in topics() for item in topic.items]
POSITIONS = {item.name: position for position, item in enumerate(ITEMS)}
CORE = {name for topic in topics() for name in topic.core}


def untaught(path: Sequence[Topic]) -> dict[str, set[str]]:
    """Return what each exercise needs beyond the core labs before it, in the solution that needs the least.

    It covers every task and drill, because an exam can draw any of them.
    """
    taught: set[str] = set()
    missing = {}
    for topic in path:
        for kind, name in topic.items:
            if kind == LAB and name in topic.core:
                taught |= shown_by(lab_named(name))
            elif kind in (TASK, DRILL):
                solutions = lab_named(name).drill.scripts.repairs
                missing[name] = min((used_by(each) - taught for each in solutions), key=len)
    return {name: needs for name, needs in missing.items() if needs}


def labs_of(exercise: str) -> set[str]:
    return {step.lab for subject in subjects_of(exercise) for step in subject.steps}


def test_every_built_in_item_has_exactly_one_place():
    shipped = [
        *((DEMO, script.name) for script in demo_scripts()),
        *((LAB, name) for name in lab_catalog().labs),
        *((lab.drill.kind, name) for name, lab in drill_catalog().labs.items() if not lab.drill.is_outage),
        *((GAME_DAY, name) for name in game_day_catalog()),
    ]
    assert Counter(ITEMS) == Counter(shipped)
    assert sorted(ORDER) == sorted(name for kind, name in ITEMS if kind == LAB)


def test_the_topics_fill_twelve_weeks_in_order():
    weeks = [topic.week for topic in topics()]
    assert weeks == sorted(weeks)
    assert set(weeks) == set(range(1, 13))


@pytest.mark.parametrize("topic", topics(), ids=lambda topic: topic.name)
def test_a_core_is_short_and_leads_from_a_lab_to_practice(topic: Topic):
    kinds = [item.kind for item in topic.core_items]
    assert kinds[0] == LAB
    assert kinds[-1] in (TASK, DRILL)
    assert sum(lab_named(name).minutes for name in topic.core) <= 90
    assert topic.competencies
    assert topic.documentation.startswith("https://kubernetes.io/docs/")


def test_each_subject_has_a_unique_name_and_a_step_that_exists():
    subjects = [subject for topic in topics() for subject in topic.subjects]
    assert len({subject.name for subject in subjects}) == len(subjects)
    assert [each for each in subjects if each.step not in {step.id for step in lab_named(each.lab).steps}] == []


def test_an_exercise_points_back_only_to_earlier_labs():
    for kind, name in ITEMS:
        if kind in (TASK, DRILL):
            assert max(POSITIONS[lab] for lab in labs_of(name)) < POSITIONS[name], name
    assert {lab for name in CORE for lab in labs_of(name)} <= CORE


def test_the_exercises_cover_every_competency():
    tested = [competencies_of(name) for kind, name in ITEMS if kind in (TASK, DRILL)]
    assert all(tested)
    assert {key for keys in tested for key in keys} == set(COMPETENCIES)


def test_a_lab_comes_after_those_that_its_introduction_requires():
    for name in ORDER:
        numbers = re.findall(r"\d+", " ".join(REFERENCE.findall(lab_named(name).steps[0].text)))
        for required in (ORDER[int(number) - 1] for number in numbers):
            assert POSITIONS[required] < POSITIONS[name], f"{name} requires {required}"
            assert required in CORE or name not in CORE, f"{name} requires {required}"


def test_the_path_teaches_what_a_task_needs_before_the_task():
    assert untaught(topics()) == {}


@pytest.mark.parametrize(
    ("lab", "task", "need"),
    [
        ("basics-namespaces", "save-container-logs", "--namespace"),
        ("apps-network-policies", "restrict-incoming-traffic", "NetworkPolicy"),
        ("apps-init-containers", "prepare-content-before-start", "initContainers"),
        ("admin-helm", "upgrade-a-helm-release", "helm upgrade"),
        ("admin-cluster-upgrades", "upgrade-the-control-plane", "kubeadm upgrade"),
    ],
)
def test_a_lab_that_comes_too_late_is_noticed(lab: str, task: str, need: str):
    path = [replace(topic, core=tuple(name for name in topic.core if name != lab)) for topic in topics()]
    assert need in untaught(path)[task]
