"""Drills, tasks, exams and game days refuse `take-over`, whichever way it arrives."""

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from core.models import ChaosExperiment, Course, Fault, LabRun
from core.simulator.engine.injection import chaos, dispatch
from core.simulator.faults import NothingToDo
from core.simulator.faults.manual_roles import NOT_OFFERED, offers_manual_roles
from core.teaching.classes.console.actions import Arguments, perform
from core.teaching.drills import jobs
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills import tasks
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks
from tests.support.teaching.labs.drills.runs import NAME, Learner, broken_cluster
from tests.support.world import World

__all__ = ["four_tasks"]
pytestmark = pytest.mark.django_db(transaction=True)

FAULT = {"verb": "take-over", "target": "scheduler"}
EXPERIMENT = "title Mine\nat 0s take-over scheduler"


def assert_refused(cluster):
    client = Client()
    assert not offers_manual_roles(cluster)
    responses = [
        client.post(f"/clusters/{cluster.name}/do/fault", FAULT, headers={"HX-Request": "true"}),
        client.post(f"/api/clusters/{cluster.name}/faults", FAULT, content_type="application/json"),
    ]
    assert [response.status_code in (403, 409) for response in responses] == [True, True]
    with pytest.raises(CommandError):
        call_command("fault", cluster.name, *FAULT.values())
    with pytest.raises(NothingToDo, match=NOT_OFFERED):
        dispatch.do(cluster, *FAULT.values())
    with pytest.raises(NothingToDo, match=NOT_OFFERED):
        chaos.start(cluster, EXPERIMENT)
    assert not Fault.objects.exists()
    assert not ChaosExperiment.objects.exists()


@pytest.mark.parametrize("is_diagnosed", [False, True])
def test_a_drill_refuses(client, monkeypatch, is_diagnosed):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    learner = Learner(client)
    if is_diagnosed:
        learner.diagnose()
    assert_refused(learner.run.cluster)


def test_a_task_refuses_even_when_it_hides_nothing(client, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: tasks.prepared_cluster())
    cluster = Learner(client, tasks.NAME).run.cluster
    assert_refused(cluster)
    LabRun.objects.update(fog={})
    assert_refused(cluster)


def test_an_exam_refuses(client, four_tasks):
    candidate = Candidate(client)
    candidate.open(1)
    assert_refused(candidate.run.cluster)


@pytest.mark.parametrize("lab", ["losing-a-node", "your-own-application"])
def test_a_game_day_refuses(lab):
    assert_refused(LabRun.objects.create(cluster=World(members=1, workers=1).cluster, lab=lab).cluster)


def test_a_lab_refuses_only_while_it_hides_something():
    run = LabRun.objects.create(cluster=World(members=1, workers=1).cluster, lab="basics-pods", fog={"causes": "later"})
    assert_refused(run.cluster)
    LabRun.objects.update(fog={})
    assert call_command("fault", run.cluster.name, *FAULT.values()) is None
    assert Fault.objects.exists()


def test_an_instructor_cannot_give_a_role_to_the_students_of_a_drill(monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    assigned = Assigned(f"drill/{NAME}")
    assigned.open()
    Course.objects.update(current=assigned.number)
    LabRun.objects.update(fog={})  # as after the debrief, when the fault buttons work
    message = perform(Course.objects.get(), "fault", Arguments(**FAULT), "grace")
    assert message == f"applied to 0 clusters; skipped 1: {NOT_OFFERED}"
