"""Reopening and regrading an exam. Both start from the frozen submission, whatever the student has done since."""

import pytest
from django.urls import reverse

from core.journal.actors import author
from core.models import AssignmentWork, Cluster, Component, Course, Exam, ExamTask, FrozenSubmission, GradeChange, Home
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.faults import act
from core.teaching.classes.class_settings import courses
from core.teaching.classes.expiry import retention
from core.teaching.exams import ending
from core.teaching.exercise_format.loading.registry import DRILLS
from tests.support.teaching.classroom.assignments import in_hours
from tests.support.teaching.classroom.corrections import (
    assert_grade,
    assigned_exam,
    correct,
    end,
    grades,
    pass_due_date,
    take_exam,
    text_of,
    work,
)
from tests.support.teaching.classroom.exam_tasks import TASK, choose, create_service, results, upload_task, write_answer
from tests.support.teaching.classroom.staff import shared
from tests.support.teaching.labs.drills.exams import outcomes

__all__ = ["shared", "work"]

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_student_continues_after_the_closing_date_and_is_not_late(work):
    page = work.open()
    address = create_service()
    end(work)
    assert "The exam has ended" in work.browser.post(f"{page}tasks/1", follow=True).text
    pass_due_date()
    work.configure(due=in_hours(-2), closes=in_hours(-1), debriefs_open=in_hours(-1))
    handed_in, spent = grades()[0].handed_in, grades()[0].seconds
    assert "has ended stays ended" in work.change("time", minutes=5)
    before = WallClock().wall()
    for _ in range(2):
        work.change("reopen", minutes=10, note="Power failure")
    exam = Exam.objects.get()
    assert before <= exam.deadline - 600 <= WallClock().wall()
    assert exam.seconds_spent(exam.deadline - 600) == pytest.approx(spent, abs=0.01)
    assert GradeChange.objects.get(action="reopen").note == "Power failure"
    assert "Reopened" in text_of(work.browser, "/me/labs/")
    assert "Task 2 of 2" in work.browser.post(f"{page}tasks/2", follow=True).text
    task_page = work.browser.post(f"{page}tasks/1", follow=True).text
    assert ("Flag for later" in task_page, "Until the debrief" in task_page) == (True, True)
    assert "The exam has ended" not in task_page
    write_answer(address)
    end(work)
    assert_grade(work, 0.5)
    assert (grades()[0].handed_in, grades()[0].minutes_late) == (handed_in, 0)


def test_the_clusters_of_an_idle_exam_expire_without_its_grade(work, settings):
    take_exam(work)
    submissions = list(FrozenSubmission.objects.values())
    settings.KEEP_IDLE = -1
    retention.forget_the_old()
    assert not Cluster.objects.filter(run__exam_task__isnull=False).exists()
    assert list(FrozenSubmission.objects.values()) == submissions
    assert_grade(work, 0.5)


def test_reopening_discards_what_the_student_did_after_the_end(work):
    take_exam(work)
    work.do("over")
    write_answer("later")
    work.change("reopen", minutes=10)
    assert results(work)[0] == ("open", "", "")
    assert [home.exam for home in Home.objects.filter(files__content=b"later")] == [None]
    assert "~/backup-N" in text_of(work.browser, reverse("exam", args=[Exam.objects.get().pk]))
    student, code = AssignmentWork.objects.get(), Course.objects.get().code
    review = text_of(work.teacher, reverse("review-run", args=[code, student.pk]))
    assert "The exam was reopened" in review
    assert "Frozen submission" in review
    class_results = reverse("exam-results", args=[code, student.classroom_id])
    assert f"These students have one: {student.name}" in text_of(work.teacher, class_results)
    end(work)
    assert_grade(work, 0.5)
    assert "These students have one" not in text_of(work.teacher, class_results)

    work.change("reopen", minutes=10)
    work.configure("drop", name=TASK, note="Unclear")
    work.configure("restore", name=TASK)
    assert work.exported()[0] == "0.5"
    write_answer("worse")
    end(work)
    assert_grade(work, 0.5)
    (card, _) = work.teacher.get(reverse("review-run", args=[code, student.pk])).context["cards"]
    assert card["submission"].pk == student.frozen_submissions.first().pk
    correct(work, 0)
    assert_grade(work, 0)


def test_a_file_from_after_the_end_earns_nothing(work):
    work.open()
    address = create_service()
    end(work)
    write_answer(address)
    work.change("reopen", minutes=10)
    assert Exam.objects.get().ended is None
    end(work)
    assert_grade(work, 0)


def test_the_cluster_runs_again_after_the_class_has_ended_and_without_the_instructors_fault(work):
    work.open()
    cluster = Cluster.objects.get()
    act(cluster, "kill", "scheduler", by=author(cluster, "grace"), now=WallClock().now)
    courses.close(Course.objects.get())
    end(work)
    work.change("reopen", minutes=10)
    assert not Cluster.objects.get().paused
    assert Component.objects.get(target="scheduler").state == "running"
    assert "Flag for later" in work.browser.post(f"{work.open()}tasks/1", follow=True).text


def test_an_exam_that_cannot_continue_stays_ended(work):
    assert "has not started" in work.change("reopen", minutes=10)
    end(work)
    for minutes in ("", 0, 1441):
        assert "from 1 to 1440" in work.change("reopen", minutes=minutes)
    clusters.delete(Cluster.objects.get())
    assert "was deleted" in work.change("reopen", minutes=10)
    ExamTask.objects.update(outcome="waiting")
    assert "still being graded" in work.change("reopen", minutes=10)
    assert Exam.objects.get().first_ended is None


def test_regrading_checks_the_frozen_submission_against_the_corrected_task():
    work = assigned_exam()
    upload_task(work.teacher)
    choose(work, "unseen", "service-unreachable")
    take_exam(work)
    pass_due_date()
    correct(work, 1, number=2)
    work.do("over")
    write_answer("later")
    lesson, goal = (next(DRILLS.glob(f"*{TASK}")) / "lesson.md").read_text(), "name: The file has the cluster IP\n"
    for weight, points in ((3, 2), (1, 1.5)):
        upload_task(work.teacher, {"unseen/lesson.md": lesson.replace(goal, f"{goal}    points: {weight}\n")})
        work.configure("regrade", note=f"Weight {weight}")
        ending.end_due_exams()
        outcomes()
        assert_grade(work, points)
        assert grades()[0].minutes_late == 0
    history = GradeChange.objects.filter(action="regrade").exclude(student=None).order_by("pk")
    assert list(history.values_list("note", "detail")) == [("Weight 3", "1.5/4 → 2/4"), ("Weight 1", "2/4 → 1.5/4")]
    debrief = text_of(work.browser, work.browser.post(f"{work.open()}tasks/1").url)
    assert "Goals: 0.5 of 2 points" in debrief
    assert "Points: 0.5 of 0.5" in debrief
    work.configure("regrade")
    assert list(AssignmentWork.objects.get().frozen_submissions.values_list("reason", flat=True)) == [
        "exam",
        "regrade",
        "regrade",
    ]


def test_a_regrade_checks_the_better_submission_of_a_reopened_exam():
    work = assigned_exam()
    upload_task(work.teacher)
    choose(work, "unseen", "service-unreachable")
    take_exam(work)
    work.change("reopen", minutes=10)
    write_answer("worse")
    end(work)
    lesson, goal = (next(DRILLS.glob(f"*{TASK}")) / "lesson.md").read_text(), "name: The file has the cluster IP\n"
    upload_task(work.teacher, {"unseen/lesson.md": lesson.replace(goal, f"{goal}    points: 3\n")})
    work.configure("regrade")
    ending.end_due_exams()
    outcomes()
    assert_grade(work, 1)
