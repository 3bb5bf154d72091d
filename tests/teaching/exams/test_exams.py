"""Exams: drawing the tasks, the rules while the timer runs, and the results."""

from concurrent.futures import ThreadPoolExecutor
from itertools import groupby

from django.contrib.auth.models import User
from django.db.models import F
from django.test import Client

from core.models import AssignmentWork, Cluster, Exam
from core.teaching.classes.assigning import assignments
from core.teaching.classes.assigning.assignments import Schedule
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading.grades import Submission
from core.teaching.classes.student_work import runs
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import early_checks, ending
from core.teaching.runs.activities import Score, activities
from core.teaching.scripts import checks
from tests.support.teaching.labs.drills.exams import Candidate, fail, four_tasks, outcomes
from tests.support.teaching.labs.drills.runs import NAME

__all__ = ["four_tasks"]  # fixtures


def test_exam_reveals_nothing_and_judges_the_work_as_it_was_when_time_was_up(four_tasks, client, monkeypatch):
    assert "Start the exam" in client.get("/exams/cka-short/").text
    assert not Exam.objects.exists()
    candidate = Candidate(client)
    assert (client.post("/exams/ckad/").url, Cluster.objects.count()) == (candidate.page, 0)
    assert 2300 < client.get(f"{candidate.page}timer").json()["seconds"] <= 2400

    candidate.open(2)
    for action in ("hint", "check", "debrief"):
        assert "unavailable until the exam ends" in candidate.do(action)
    column = candidate.diagnose()
    assert "has no diagnosis" in column
    assert [text for text in ("correct", "passed", "seed", "Check my repair", "hint") if text in column] == []
    assert "Solved" not in client.get("/drills/?status=solved").text.partition('id="drill-list"')[2]
    assert "of 8 points" not in client.get(candidate.page).text
    candidate.repair()
    candidate.open(1)
    first = candidate.url
    candidate.open(1)
    assert (candidate.url, Cluster.objects.count(), Cluster.objects.filter(asleep=None).count()) == (first, 2, 1)

    Exam.objects.update(deadline=F("started"))
    assert "has no diagnosis" in candidate.diagnose()
    with monkeypatch.context() as stopped_server:
        stopped_server.setattr(checks, "submit", lambda *_, **options: None)
        ending.end_due_exams()
    candidate.repair()
    ending.end_due_exams()
    assert outcomes() == [(False, "failed"), (False, "passed"), (False, "skipped"), (False, "skipped")]
    assert "2 of 8 points" in client.get(candidate.page).text
    assert "kube-proxy rejected" in candidate.column()
    assert "The exam has ended" in client.post(f"{candidate.page}tasks/3", follow=True).text

    assert Candidate(client).page != candidate.page
    assert not Cluster.objects.exists()
    assert "2 of 8 points" in client.get(candidate.page).text


def test_a_cluster_that_cannot_be_copied_delays_no_other_task(four_tasks, client, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    candidate, snapshot_of = Candidate(client), early_checks.snapshot_of
    candidate.open(1)
    candidate.open(2)
    Exam.objects.update(deadline=F("started"))
    with monkeypatch.context() as broken:
        broken.setattr(early_checks, "snapshot_of", lambda each: fail() if each.name[-1] == "2" else snapshot_of(each))
        ending.end_due_exams()
    assert [outcome for _, outcome in outcomes()[:2]] == ["passed", "open"]
    ending.end_due_exams()
    assert [outcome for _, outcome in outcomes()[:2]] == ["passed", "passed"]


def test_request_leaves_the_copies_to_the_timer_while_another_thread_copies(four_tasks, client, monkeypatch):
    steps, candidate, snapshot_of = [], Candidate(client), early_checks.snapshot_of
    candidate.open(1)
    candidate.open(2)
    monkeypatch.setattr(ending, "BATCH", 1)
    monkeypatch.setattr(ending, "wake", lambda: steps.append("wake"))
    monkeypatch.setattr(checks, "submit", lambda *_, **options: steps.append("check"))
    monkeypatch.setattr(early_checks, "snapshot_of", lambda each: steps.append("copy") or snapshot_of(each))
    with ThreadPoolExecutor(1) as other:
        other.submit(ending._collecting.acquire).result()
        try:
            assert "tasks graded" in client.post(f"{candidate.page}end", follow=True).text
        finally:
            other.submit(ending._collecting.release)
    assert steps == ["wake"]
    ending.end_due_exams()
    assert [step for step, _ in groupby(steps)] == ["wake", "copy", "check", "copy", "check"]


def test_what_cannot_be_set_up_or_checked_earns_its_points(four_tasks, client, monkeypatch):
    candidate = Candidate(client)
    candidate.open(1)
    monkeypatch.setattr(jobs, "set_up", fail)
    monkeypatch.setattr(jobs, "judge", fail)
    assert "could not be set up" in client.post(f"{candidate.page}tasks/2", follow=True).text
    client.post(f"{candidate.page}end")
    assert outcomes()[:2] == [(False, "unknown"), (False, "broken")]
    assert "4 of 8 points" in client.get(candidate.page).text


def test_student_takes_an_exam_that_nobody_else_can_open(four_tasks, client, settings, monkeypatch):
    settings.IS_SHARED = True
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    course = courses.create()
    people = [roster.admit(course, name) for name in ("Ada", "Bob")]
    assignment = assignments.add(course, "exam", "cka", Schedule())
    ada, bob = (runs.open_run(assignment, person) for person in people)
    other, member, page = Client(), Client(), runs.url_of(ada)
    for browser, student in ((client, ada), (other, bob)):
        browser.post("/join/", {"code": assignment.code, "name": student.name, "word": student.word})
    member.force_login(User.objects.create_user("member"))
    assert other.get(page).status_code == 403  # closed by the student's own exam
    assignment.course.assignments.update(is_open_book=True)
    assert [browser.get(page).status_code for browser in (client, other, member, Client())] == [200, 404, 404, 404]
    assert other.post(f"{page}end").status_code == 404
    assert other.post(f"{page}tasks/1/flag", {"flagged": "true"}).status_code == 404
    for number in (2, 1):
        assert f"Task {number} of 4" in client.post(f"{page}tasks/{number}", follow=True).text
    assert AssignmentWork.objects.get(pk=ada.pk).points == 0
    client.post(f"{page}end")
    outcomes()
    ada.refresh_from_db()
    assert (ada.points, ada.maximum) == (4, 8)
    assert Submission(**ada.submissions[-1]).time == ada.exams.get().ended
    roster.forget(ada.enrollment)
    assert (Exam.objects.count(), Cluster.objects.count()) == (1, 1)


def test_student_gets_a_drill_with_its_points(four_tasks):
    assignment = assignments.add(courses.create(), "drill", NAME, Schedule())
    student = runs.open_run(assignment, roster.admit(assignment.course, "Ada"))
    assert assignments.choice_of(assignment).maximum == 2
    assert activities()["drill"].score(student) == Score(0, 2)
