"""A new name needs an instructor's approval to start an exam."""

import pytest
from django.test import Client

from core.models import Assignment, Course, Enrollment, Exam, IdentityProvider, VerifiedLogin
from core.teaching.campus import identities
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import new_names, roster, roster_import
from core.teaching.classes.enrollment.roster_file import Entry
from core.teaching.exams import activity
from tests.support.teaching.classroom.assignments import Assigned

pytestmark = pytest.mark.django_db(transaction=True)

HOUR = 3600
REFUSAL = "must approve it before you start the exam"


@pytest.fixture
def work(wall_clock, monkeypatch):
    """Ada has joined before the exam was assigned. Its tasks get no clusters."""
    monkeypatch.setattr(activity, "open_task", lambda _task: None)
    assigned = Assigned("exam/cka-short")
    wall_clock.advance(2)
    return assigned


def join(name):
    browser = Client()
    browser.post("/join/", {"code": Course.objects.get().code, "name": name})
    return browser


def start(work, browser):
    return browser.post(f"/me/assignments/{work.number}/open", follow=True).text


def listed(work):
    return [person.name for person, _ in work.teacher.get(f"{work.base}new-names").context["people"]]


def test_a_second_name_waits_until_the_instructor_approves_it(work):
    second, poll = join("Ada 2"), f"/me/approval/{Course.objects.get().code}/"
    assert REFUSAL in start(work, second)
    assert not Exam.objects.exists()
    assert "Your timer has not started" in second.get("/me/labs/").text
    assert (listed(work), second.get(poll).status_code) == (["Ada 2"], 204)
    form = {"students": Enrollment.objects.get(name="Ada 2").pk}
    second.post(f"{work.base}new-names", form)
    assert listed(work) == ["Ada 2"]
    work.teacher.post(f"{work.base}new-names", form)
    assert (listed(work), second.get(poll)["HX-Refresh"]) == ([], "true")
    second.post(f"/me/assignments/{work.number}/open")
    work.open()
    assert Exam.objects.count() == 2


def test_both_consoles_have_the_list_and_approve_only_the_names_that_they_show(work):
    assert f"{work.base}new-names" in work.teacher.get(work.base).text
    Course.objects.update(current=assignments.add(Course.objects.get(), "lab", "basics-pods", assignments.Schedule()))
    assert f"{work.base}new-names" in work.teacher.get(work.base).text
    for name in ("Bo", "Cy"):
        join(name)
    shown = work.teacher.get(f"{work.base}new-names").context["all_ids"]
    join("Di")
    work.teacher.post(f"{work.base}new-names", {"students": shown})
    assert listed(work) == ["Di"]


@pytest.mark.parametrize("date", ["opens", "assigned"])
def test_a_name_from_the_day_before_the_exam_is_new(work, wall_clock, date):
    join("Early")
    wall_clock.advance(48 * HOUR)
    late = join("Late")
    wall_clock.advance(23 * HOUR)
    Assignment.objects.update(**{date: wall_clock.time})
    assert listed(work) == ["Late"]
    assert REFUSAL in start(work, late)


def test_a_closed_exam_lists_only_those_with_an_extension(work, wall_clock):
    for name in ("Bo", "Cy"):
        join(name)
    Assignment.objects.update(closes=wall_clock.time - HOUR)
    assignments.extend(Assignment.objects.get(), Enrollment.objects.get(name="Cy"), wall_clock.time + HOUR)
    assert listed(work) == ["Cy"]


def test_the_roster_needs_no_approval(work):
    for name in ("Bo", "Cy"):
        join(name)
    roster.rename(Enrollment.objects.get(name="Bo"), "Bo", "1001")
    roster_import.apply(Course.objects.get(), [Entry(1, "1002", "Di")])
    roster_import.add(Course.objects.get(), "Ed", "")
    assert listed(work) == ["Cy"]


@pytest.mark.parametrize(
    ("kind", "has_other_names", "is_new"), [("lti", False, False), ("lti", True, True), ("oidc", False, True)]
)
def test_a_campus_login_is_new_if_it_can_be_a_second_entry(work, kind, has_other_names, is_new):
    if not has_other_names:
        Enrollment.objects.all().delete()
    provider = IdentityProvider.objects.create(name="campus", kind=kind)
    login = VerifiedLogin(provider=provider, claims={"subject": "7", "name": "Ada L.", "student_id": ""})
    person = identities.admit(login, Course.objects.get(), is_new=True)
    assert new_names.is_new(person, Assignment.objects.get()) is is_new
