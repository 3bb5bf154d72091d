"""New learners start with the introductory lab, and it changes nothing for those who have started before."""

import pytest

from core.models import ArchivedRun, Assignment, LabRun
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.progress import Progress
from core.teaching.runs.result import Status
from core.teaching.topics.topics import INTRODUCTION, topic_named, topics
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.topics import assign

pytestmark = pytest.mark.quick


def passed_steps(name):
    return {step.id: {"passed": 1.0} for step in lab_named(name).steps}


def opened(name, worked=1):
    return Attempt(LabRun(lab=name), name, worked)


def finished(name, worked=1):
    return Attempt(LabRun(lab=name, steps=passed_steps(name)), name, worked)


def test_a_new_learner_starts_and_resumes_it():
    assert Progress().next_item().name == INTRODUCTION
    assert Progress([opened(INTRODUCTION)]).next_item().name == INTRODUCTION


def test_it_leads_to_the_first_topic():
    assert Progress([finished(INTRODUCTION)]).next_item().name == "basics-pods"
    assert Progress([opened(INTRODUCTION)]).next_item(INTRODUCTION).name == "basics-pods"
    assert Progress([opened(INTRODUCTION), opened("basics-pods", 2)]).next_item().name == "basics-pods"


@pytest.mark.parametrize("after", ["", INTRODUCTION])
def test_an_advanced_learner_continues_where_they_were(after):
    attempts = [finished("basics-pods"), opened("basics-volumes", 2)]
    assert Progress(attempts).next_item().name == "basics-volumes"
    assert Progress([*attempts, opened(INTRODUCTION, 3)]).next_item(after).name == "basics-volumes"


def test_further_practice_and_exams_count_as_a_start():
    assert Progress([opened("elections-and-terms")]).next_item().name == "basics-pods"
    assert Progress(exam_results=[("service-unreachable", Status.FAILED)]).next_item().name == "basics-pods"


def test_a_site_without_it_starts_with_its_first_lab(settings):
    settings.NEEDS_INSTALLATION = {"demos": {}, "exercises": {"basics-services": ""}}
    assert Progress().introduction is None
    assert Progress().next_item().name == "basics-services"


def test_topics_and_labs_keep_their_numbers():
    assert (topics()[0].name, topic_named("etcd").number) == ("pods", 22)
    assert (ORDER.index("basics-pods"), ORDER.index("admin-node-autoscaling")) == (0, 41)


@pytest.mark.django_db(transaction=True)
def test_a_completed_topic_stays_completed(client):
    ArchivedRun.objects.bulk_create(ArchivedRun(lab=name, steps=passed_steps(name)) for name in topics()[0].core)
    overview = client.get("/learn/").context["overview"]
    assert (overview.completed, overview.next_item.name) == (1, "basics-deployments")


@pytest.mark.django_db(transaction=True)
def test_assigning_its_topic_does_not_add_it_to_a_class():
    work = Assigned("lab/basics-pods")
    assign(work, "pods")
    assert set(Assignment.objects.values_list("lab", flat=True)) == set(topic_named("pods").core)
