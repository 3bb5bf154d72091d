"""A week's link opens the week, and carries its grade."""

import re
import time

import pytest
from django.test import Client

from core.models import Assignment, AssignmentWork, Course, Enrollment
from core.teaching.campus.lti import CLAIM, assignment_key
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import personal_data
from core.teaching.classes.grading import scores, week_grades
from tests.support.soak import in_soak
from tests.support.teaching.campus.launches import LAUNCH, begin, grade, launch, run_round, trial
from tests.support.teaching.campus.modes import Canvas, Moodle
from tests.support.teaching.classroom.assignments import Assigned, folder, in_hours
from tests.support.teaching.labs.custom_lab import home

__all__ = ["folder", "home"]  # fixtures

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

DUE = 1_700_000_040


@pytest.fixture
def mode():
    return Canvas


@pytest.fixture
def week(exam):
    week = exam.course.weeks.create(number=1, due=DUE)
    for name in ("mine", "why-three"):
        week.assignments.add(assignments.add(exam.course, "lab", name, assignments.Schedule(due=DUE)))
    return week


def listed(exam):
    return re.findall(r'data-copy="assignment=(.+?)"', Client().get(f"/class/{exam.code}/campus/").text)


@pytest.mark.soak
def test_the_course_with_one_exam_has_13_links(platform, exam):
    Client().post(f"/class/{exam.code}/assignments/topics", {"topic": "all", "start": "2030-01-07"})
    assert len(listed(exam)) == 13
    assert listed(exam) == [assignment_key(each) for each in (*exam.course.weeks.order_by("number"), exam)]


@pytest.mark.soak
def test_a_link_opens_its_week(platform, exam, week):
    browser, form = begin(platform, week)
    assert browser.post(LAUNCH, form, follow=True).redirect_chain[-1][0] == week_grades.student_url(week)
    assert personal_data.grade_recipients(Enrollment.objects.get()) == ["Canvas"]
    for key in (f"w{assignment_key(exam)}", assignment_key(week)[1:], "w", "w" + "9" * 30):
        assert "names no assignment" in trial(platform, week, changes={f"{CLAIM}custom": {"assignment": key}})


@pytest.mark.parametrize("mode", [Canvas, in_soak(Moodle)])
def test_a_skipped_week_is_0_without_a_submission_until_it_is_extended_or_excused(platform, week, wall_clock):
    launch(platform, week)
    url = f"/class/{week.course.code}/students/{Enrollment.objects.get().pk}/weeks/{week.pk}/"
    for action, due, points in (
        ("include", "", 0),
        ("extend", in_hours(1), None),
        ("extend", "", 0),
        ("excuse", "", None),
    ):
        Client().post(url, {"action": action, "due": due})
        wall_clock.advance(2)
        run_round()
        assert (platform.points()["u1"][0], platform.submitted) == (points, {})


def test_a_week_has_the_sum_and_the_time_of_its_last_point(platform, week):
    Course.objects.update(is_weighted=False)
    first, second = week.assignments.all()
    launch(platform, week)
    grade(first, 5, DUE - 600)
    grade(second, 0, DUE + 600)
    assert (platform.points(), platform.submitted) == ({"u1": (5, 16)}, {"u1": DUE - 600})
    grade(second, 2, DUE + 600)
    assert (platform.points(), platform.submitted) == ({"u1": (7, 16)}, {"u1": DUE + 600})
    AssignmentWork.objects.filter(classroom=second).update(is_excused=True)
    run_round()
    assert (platform.points(), platform.submitted) == ({"u1": (5, 8)}, {"u1": DUE - 600})
    AssignmentWork.objects.update(is_excused=True)
    run_round()
    assert platform.points() == {"u1": (None, None)}


def test_a_link_to_one_exercise_of_a_week_keeps_its_grade(platform, exam, week):
    first, second = week.assignments.all()
    launch(platform, week)
    trial(platform, first)  # the same activity with another parameter
    grade(first, 5)
    grade(second, 2)
    assert platform.points() == {"u1": (5, 8)}
    assert listed(exam) == [assignment_key(each) for each in (week, exam, first)]


def test_a_point_arrives_without_a_hand_in_and_stays_on_time(platform):
    work = Assigned(due=in_hours(1))
    assignment = Assignment.objects.get()
    week = assignment.course.weeks.create(number=1, due=assignment.due)
    week.assignments.add(assignment)
    ada = Enrollment.objects.get()
    launch(platform, week, name="Ada").post(
        "/campus/enter/", {"code": assignment.code, "name": "Ada", "word": ada.word}
    )
    work.open()
    work.do("answer", "etcd")
    platform.due = time.time()
    run_round()
    assert (platform.points(), platform.attempts, platform.late()) == ({"u1": (5, 7)}, {"u1": 1}, set())
    scores.hand_in(AssignmentWork.objects.get(), now=week.due + 600)
    run_round()
    assert platform.posted == 1
