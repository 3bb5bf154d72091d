"""What counts as progress, and where a learner is sent after a failure."""

import re

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from core.models import ArchivedRun, Cluster, Enrollment, LabRun
from core.simulator.engine.creation import clusters
from core.teaching.classes.enrollment import roster
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.loading.registry import lab_named, lab_names
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.runs.progress import progress_of
from core.teaching.scripts import checks
from core.teaching.topics.topics import topics
from core.web.common.access.visitor import Visitor
from tests.support.teaching.classroom.assignments import QUESTION, Assigned, in_hours
from tests.support.teaching.labs.custom_lab import home, write_lab
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks
from tests.support.teaching.labs.drills.runs import NAME, learner

__all__ = ["four_tasks", "home", "learner"]

pytestmark = pytest.mark.django_db(transaction=True)
STEP = "/learn/steps/basics-services/repair/"


def is_listed_as_solved(client):
    return NAME in client.get("/drills/?status=solved").text.partition('id="drill-list"')[2]


def test_a_repair_counts_without_the_diagnosis_which_then_opens(learner, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    column = learner.check()
    assert is_listed_as_solved(learner.client)
    assert re.search(r"<details\s+open>\s*<summary>Name the cause", column)
    assert "Give up" not in column
    assert STEP not in column
    clusters.delete(Cluster.objects.get())
    assert is_listed_as_solved(learner.client)
    learner.client.force_login(User.objects.create_user("ada"))
    assert not is_listed_as_solved(learner.client)


def test_a_pass_in_an_exam_counts(client, four_tasks, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    candidate = Candidate(client)
    candidate.open(1)
    assert not is_listed_as_solved(client)
    run = LabRun.objects.get()
    client.post(f"{candidate.page}end")
    checks.wait(run.pk)
    clusters.delete(Cluster.objects.get())
    assert is_listed_as_solved(client)


def test_points_and_first_tries_are_shown_apart(client, home):
    write_lab(home, QUESTION + QUESTION.replace("Name it", "Name it again"))
    url = client.post("/labs/mine/").url
    for action, answer in [("answer", "etcd"), ("answer", "x"), ("on", ""), ("answer", "x"), ("answer", "etcd")]:
        client.post(f"{url}do/{action}", {"answer": answer})
    page = client.get(url).text
    assert "Points: 10 of 10" in page
    assert "first try: 1 of 2" in page
    assert "first try: 1 of 2" in client.get("/labs/").text


def test_a_failed_check_links_to_the_step_and_the_documentation(learner):
    assert STEP not in learner.column()
    column = learner.check()
    assert STEP in column
    assert "https://kubernetes.io/docs/concepts/services-networking/service/" in column


@pytest.mark.soak
def test_every_teaching_step_can_be_read_without_a_run(client):
    for subject in (subject for topic in topics() for subject in topic.subjects if subject.lab in lab_names()):
        response = client.get(reverse("learn-step", args=[subject.lab, subject.step]))
        assert response.status_code == 200, subject
        assert response.context["heading"] == find_step(lab_named(subject.lab).steps, subject.step).title
        assert response.context["texts"][-1].strip(), subject
        assert not re.search(r"data-points|data-type|\[\[", "".join(response.context["texts"])), subject
    assert client.get("/learn/steps/basics-services/summary/").status_code == 404
    assert not Cluster.objects.exists()


def test_a_running_or_held_exam_reveals_nothing(four_tasks):
    work = Assigned("exam/cka", debriefs_open=in_hours(5))
    page = work.open()
    run, visitor = LabRun.objects.get(), Visitor(enrollment=Enrollment.objects.get())

    def revealed():
        column = work.browser.get(f"/clusters/{run.cluster.name}/lab/").text
        return progress_of(visitor).item("drill", NAME).status, STEP in column

    assert revealed() == ("new", False)
    assert work.browser.get(STEP).status_code == 403
    work.browser.post(f"{page}end")
    checks.wait(run.pk)
    assert revealed() == ("new", False)
    assert NAME in progress_of(visitor).seen
    work.configure("debriefs")
    assert revealed() == ("failed", True)
    assert not progress_of(Visitor()).seen


def test_class_work_gets_no_free_hint_and_is_deleted_with_the_student(four_tasks):
    work = Assigned(f"drill/{NAME}")
    url = work.open()
    work.do("check")
    checks.wait(LabRun.objects.get().pk)
    assert STEP not in work.browser.get(url).text
    assert STEP in work.do("debrief")
    assert work.browser.get(STEP).context["hints"]
    work.teacher.post(f"{work.base}assignments/", {"activity": "lab/basics-services"})
    assert not work.browser.get(STEP).context["hints"]

    clusters.delete(Cluster.objects.get())
    assert progress_of(Visitor(enrollment=Enrollment.objects.get())).item("drill", NAME).status == "failed"
    roster.forget(Enrollment.objects.get())
    assert not ArchivedRun.objects.exists()
