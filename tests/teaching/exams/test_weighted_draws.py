"""Exams that are drawn by competency from the built-in catalog."""

from collections import Counter

import pytest

from core.teaching.drills.curricula import COMPETENCIES, WEIGHTS
from core.teaching.drills.worked_repair import worked_repair
from core.teaching.exams import plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.weighted import CLUSTER_REPAIRS, draw, duration, points_of
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.topics.topics import competencies_of

CKA = FORMATS["cka"]


@pytest.fixture
def catalog(settings):
    settings.HELM = "helm"
    return plans.candidates()


def names(tasks):
    return {task.name for task in tasks}


@pytest.mark.parametrize("kind", FORMATS.values(), ids=FORMATS)
def test_every_seed_fills_the_time_and_gives_each_domain_its_weight(kind, catalog):
    minutes = plans.minutes_of(kind)
    draws = [draw(kind, catalog, minutes, seed) for seed in range(10)]
    for tasks in draws:
        assert len(names(tasks)) == len({task.competencies for task in tasks}) == (15 if kind.is_full else 6)
        assert 0.9 * minutes <= duration(tasks) <= minutes
        points, by_domain = points_of(kind.curriculum, tasks), Counter()
        for task in tasks:
            by_domain[task.domain] += points[task.name]
            assert task.is_repair or COMPETENCIES[task.competencies[0]].domains[kind.curriculum] == task.domain
            shorter = [each for each in tasks if each.domain == task.domain and each.minutes < task.minutes]
            assert all(0 < points[each.name] <= points[task.name] for each in shorter)
        assert by_domain == WEIGHTS[kind.curriculum]
    assert len({frozenset(names(tasks)) for tasks in draws}) == len(draws)
    assert draws[0] == draw(kind, catalog, minutes, 0)


def test_each_cluster_repair_needs_a_node_or_etcd(catalog):
    repairs = [each.name for each in catalog if CLUSTER_REPAIRS.intersection(each.competencies)]
    solutions = {name: worked_repair(lab_named(name).drill.scripts) for name in repairs}
    assert [name for name, commands in solutions.items() if "ssh " not in commands and "etcdctl" not in commands] == []


@pytest.mark.soak
def test_cka_exams_have_a_cluster_repair_and_share_tasks_with_the_ckad(catalog):
    drawn = set()
    for seed in range(50):
        tasks = {task.drill for task in plans.plan_of(CKA, seed).tasks}
        assert any(CLUSTER_REPAIRS.intersection(competencies_of(name)) for name in tasks)
        drawn |= tasks
    assert drawn >= {"install-a-helm-chart", "write-a-kustomize-overlay"}
    assert drawn >= {"configure-with-a-configmap", "roll-back-and-tune-a-rollout"}


@pytest.mark.parametrize("kind", FORMATS.values(), ids=FORMATS)
def test_a_draw_finds_the_last_unseen_exercises_and_repeats_others_only_to_be_complete(kind, catalog):
    minutes = plans.minutes_of(kind)
    unseen = names(draw(kind, catalog, minutes, 1))
    assert names(draw(kind, catalog, minutes, 2, names(catalog) - unseen)) == unseen
    assert len(draw(kind, catalog, minutes, 2, names(catalog))) == len(unseen)


def test_a_short_time_limit_or_a_missing_domain_leaves_the_total(catalog):
    assert draw(CKA, catalog, 3, 1) == draw(CKA, [], 120, 1) == []
    for candidates, minutes in ((catalog, 15), (catalog, 45), ([each for each in catalog if each.is_repair], 120)):
        tasks = draw(CKA, candidates, minutes, 1)
        assert duration(tasks) <= minutes
        assert sum(points_of("cka", tasks).values()) == 100


def test_the_pages_name_the_tasks_that_a_missing_program_rules_out(db, client, settings):
    for program, is_named in (("", True), ("helm", False)):
        settings.HELM = program
        assert ("manage.py install_clients" in client.get("/exams/cka/").text) == is_named


def test_an_exercise_is_listed_for_both_exams(db, client):
    for exam in WEIGHTS:
        listed = {one.lab.name for one in client.get("/drills/", {"exam": exam}).context["drills"]}
        assert listed >= {"install-a-helm-chart", "configure-with-a-configmap", "authorize-a-pipeline"}
        assert ("join-a-node" in listed) == (exam == "cka")
