"""A step agrees with the diagram, also after *Back*, *Start over* and *Do it for me*, and no point is lost."""

import io
from random import Random

import pytest
from django.urls import reverse

from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.runs.grading import grade
from core.teaching.topics.topics import INTRODUCTION
from tests.support.soak import cases
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.custom_lab import Learner, home, write_lab
from tests.support.teaching.labs.revisits import MOVED_ON, RevisitingRun, ticks_in
from tests.support.teaching.labs.virtual_learner import VirtualLearner

__all__ = ["home"]

pytestmark = pytest.mark.django_db(transaction=True)

WALKED = (INTRODUCTION, "basics-pods", "basics-namespaces")
OTHER_CLUSTER = "This is the solution’s cluster"
IDENTITY = "kubectl get pod web -o jsonpath='{.metadata.uid} {.spec.nodeName} {.status.podIP}'"
TWO_TASKS = """---
kind: act
title: Scheduler
wants: [{that: "parts.scheduler == 'stopped'", say: The scheduler is down.}]
---
---
kind: act
title: Another
wants:
  - {that: "journal.exists(e, e.kind == 'fault' && e.verb == 'kill')", say: You have killed a component.}
  - {that: "journal.exists(e, e.kind == 'fault' && e.verb == 'pause')", say: You have paused a component.}
---
"""
KILLED = "You have killed a component."


@pytest.fixture
def begin(client, monkeypatch):
    runs = []

    def begin(name, seed=0):
        learner = VirtualLearner(client, monkeypatch, read_lab(CATALOGUE / name), seed + 3)
        runs.append(RevisitingRun(learner, read_solution(CATALOGUE / name), Random(f"{name} {seed}")))
        return runs[0]

    yield begin
    for run in runs:
        run.learner.terminal.close()


@pytest.fixture
def two_tasks(client, home):
    write_lab(home, TWO_TASKS)
    return Learner(client)


def kill_scheduler(learner):
    learner.fault("kill", "scheduler")
    assert ticks_in(learner.column()) == ["The scheduler is down."]


def advance_to(run, step_id):
    while run.step.id != step_id:
        run.advance()


def graded_points(run):
    return [row.points for row in grade(io.BytesIO(run.learner.submission())).rows]


@pytest.mark.parametrize("seed", cases(1, 20))
@pytest.mark.parametrize("name", WALKED)
def test_walk_shows_no_tick_for_something_that_was_not_done(begin, name, seed):
    run = begin(name, seed)
    try:
        run.walk(rounds=5 if seed else 2)
    except AssertionError as error:
        error.add_note("\n".join(run.moves))
        raise
    assert graded_points(run) == run.expected_points()


@pytest.mark.parametrize("way", ["prepare", "over"])
def test_work_in_a_redone_step_meets_no_goal_of_the_next(begin, way):
    run = begin(INTRODUCTION)
    advance_to(run, "endpoints")
    learner, points = run.learner, run.expected_points()
    learner.do("to", 5)
    learner.do(way)
    run.type("by-hand bind default/web-* worker-3")
    run.type("by-hand bind default/web-* worker-1")
    learner.look()
    learner.do("on")
    assert ticks_in(learner.column) == []
    assert "The container is running" not in learner.column
    assert graded_points(run) == points


@pytest.mark.parametrize("before", ["skip", "start over", "checkpoint", "two visits", "undone attempt"])
def test_work_that_passes_an_earlier_task_meets_no_goal_of_an_opened_one(two_tasks, client, before):
    learner = two_tasks
    if before in ("start over", "checkpoint"):
        kill_scheduler(learner)
    if before == "start over":
        learner.do("over")
    if before == "checkpoint":
        client.post(reverse("do-reset", args=[learner.name]), {"to": learner.run.steps["Scheduler"]["kept"]})
    learner.do("on")
    if before == "undone attempt":
        learner.fault("pause", "controller-manager")
    learner.do("to", 0)
    if before == "undone attempt":
        learner.do("over")
    if before == "two visits":
        learner.fault("kill", "controller-manager")
        learner.do("on")
        learner.do("to", 0)
    kill_scheduler(learner)
    assert ticks_in(learner.do("on")) == []
    learner.fault("kill", "kubelet/worker-1")
    learner.fault("pause", "apiserver")
    learner.column()
    assert [row.points for row in grade(io.BytesIO(learner.submission())).rows] == [1, 1]


def test_task_keeps_the_work_from_before_a_return_to_an_earlier_one(two_tasks):
    learner = two_tasks
    learner.do("on")
    learner.fault("kill", "controller-manager")
    learner.do("to", 0)
    kill_scheduler(learner)
    assert ticks_in(learner.do("on")) == [KILLED]


@pytest.mark.parametrize("is_passed", [False, True])
def test_task_counts_the_work_that_an_earlier_one_did_not_need(two_tasks, is_passed):
    learner = two_tasks
    learner.do("on")
    learner.do("to", 0)
    if is_passed:
        kill_scheduler(learner)
    learner.fault("kill", "controller-manager")
    learner.column()
    assert ticks_in(learner.do("on")) == [KILLED]


def test_work_in_an_earlier_task_is_no_change_since_the_step_after_it(client, home):
    write_lab(home, TWO_TASKS.replace("---\n---\n", "---\n---\nkind: explain\ntitle: Read\n---\n---\n"))
    learner = Learner(client)
    learner.do("on")
    learner.do("on")
    learner.do("to", 0)
    kill_scheduler(learner)
    assert MOVED_ON not in learner.do("on")
    learner.fault("kill", "controller-manager")
    assert MOVED_ON in learner.column()


def test_file_of_a_later_task_is_no_change_of_the_cluster(begin):
    run = begin("basics-namespaces")
    advance_to(run, "field")
    run.learner.do("to", 2)
    assert MOVED_ON not in run.learner.column


def test_earlier_step_says_that_the_cluster_has_moved_on_or_gone_back(begin):
    run = begin("basics-pods")
    advance_to(run, "logs")
    learner = run.learner
    learner.do("to", 1)
    assert 'id="revisit-notice"' not in learner.column
    learner.do("to", 3)
    run.type("kubectl delete pod web")
    learner.do("to", 1)
    assert MOVED_ON in learner.column
    assert learner.is_passed
    learner.do("over")
    learner.do("to", 3)
    assert "has returned to an earlier step, so the diagram" in learner.column


def test_start_over_undoes_the_start_of_a_step_that_the_solution_has_played(begin):
    run = begin("basics-pods", 5)
    advance_to(run, "port-forward")
    run.skip()
    run.do("to", 1)
    run.do("over")
    advance_to(run, "logs")
    assert 'id="revisit-notice"' not in run.learner.column


def test_supplied_task_keeps_the_learners_pod_unless_it_cannot(begin):
    run = begin("basics-pods")
    learner = run.learner
    run.advance()
    run.type("""kubectl run web --image=nginx:1.27 --overrides='{"spec": {"nodeName": "worker-2"}}'""")
    run.type("run 10s")
    run.account.worked.add(run.place)
    run.done += 1
    learner.look()
    run.compare()
    advance_to(run, "exec")
    before = run.type(IDENTITY)
    assert "worker-2" in before
    run.skip()
    assert run.type(IDENTITY) == before
    assert "The container starts again in the same Pod" in learner.column
    assert OTHER_CLUSTER not in learner.column
    advance_to(run, "manifest")
    run.skip()  # its commands write a file
    assert OTHER_CLUSTER in learner.column
    assert graded_points(run) == run.expected_points()


def test_first_lab_says_that_it_has_replaced_a_placed_pod(begin):
    run = begin(INTRODUCTION)
    advance_to(run, "schedule")
    for node in ("worker-1", "worker-2", "worker-3"):
        run.type(f"by-hand bind default/web-* {node}")
    run.learner.look()
    run.learner.do("on")
    assert "The lab has replaced one" in run.learner.column
    run.type("kubectl delete pods --field-selector spec.nodeName=worker-3 --wait=false")
    run.learner.look()
    assert ticks_in(run.learner.column) == []
