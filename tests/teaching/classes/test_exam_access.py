"""A class exam holds its debriefs, counts its browsers, and can require the campus login."""

import pytest
from django.test import Client
from django.urls import reverse

from core.models import ApiToken, Assignment, Cluster, Course, Enrollment, Exam, GradeChange, limits
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import roster
from core.web.common.guards.permissions import CLUSTERS
from tests.support.teaching.campus.fixtures import mode, platform
from tests.support.teaching.campus.launches import ENTER, launch
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.passing_checks import CAUSE, passing_checks
from tests.support.teaching.classroom.routes import ROUTES, SAMPLES
from tests.support.teaching.classroom.sockets import open_sockets
from tests.support.teaching.labs.drills.exams import four_tasks, outcomes

__all__ = ["four_tasks", "mode", "passing_checks", "platform"]


def with_word(browser=None):
    browser, ada = browser or Client(), Enrollment.objects.get()
    browser.post("/join/", {"code": ada.course.code, "name": ada.name, "word": ada.word})
    return browser


def with_campus_login(platform):
    browser = launch(platform, Assignment.objects.get())
    browser.post(ENTER, {"name": "Ada", "word": Enrollment.objects.get().word})
    return browser


def test_a_new_exam_holds_its_debriefs_until_the_instructor_opens_them():
    work = Assigned("exam/cka")
    page = work.open()
    work.browser.post(f"{page}end")
    outcomes()
    work.configure()
    assert CAUSE not in work.do("debrief")
    for _ in range(2):
        work.configure("debriefs")
    assert CAUSE in work.do("debrief")
    assert GradeChange.objects.get().action == "debriefs"


def test_an_exam_of_an_earlier_release_opens_its_debriefs_at_once():
    work = Assigned("exam/cka")
    work.number = Course.objects.get().assignments.create(kind="exam", lab="cka").pk
    Enrollment.objects.update(unapproved_since=None)  # as the upgrade leaves it
    work.configure()
    work.browser.post(f"{work.open()}end")
    outcomes()
    assert CAUSE in work.do("debrief")


def test_the_console_counts_the_browsers_of_a_running_exam():
    def console():
        return work.teacher.get(work.base).text

    work = Assigned("exam/cka")
    page, second = work.open(), with_word()
    for browser in (work.browser, with_word(work.browser), work.teacher):
        browser.get(page)
    second.get("/me/labs/")
    assert "2 browsers" not in console()
    second.get(page)
    assert "2 browsers" in console()
    open_sockets(with_word())
    work.browser.post(f"{page}end")
    outcomes()
    with_word().get(page)
    assert "3 browsers" in console()
    assert len(second.get("/me/?as=json").json()["assignments"][0]["exam_browsers"]) == 3


@pytest.mark.system
def test_a_required_campus_login_closes_every_route_to_an_earlier_session(platform, monkeypatch):
    monkeypatch.setattr(limits, "GUEST", limits.ALONE)
    work = Assigned("exam/cka")
    work.configure("open-book", is_open_book="on")
    page, campus, name = work.open(), with_campus_login(platform), Cluster.objects.get().name
    kubeconfig, sockets = reverse("kubeconfig", args=[name]), open_sockets(work.browser)
    assert work.browser.get(kubeconfig).status_code == 200
    work.configure("login", requires_campus_login="on")

    assert not ApiToken.objects.exists()
    values = SAMPLES | dict.fromkeys(CLUSTERS, name) | {"exam_id": Exam.objects.get().pk, "number": work.number}
    for route in ROUTES:
        if route.pattern.converters.keys() & {*CLUSTERS, "exam_id"} or "me/assignments/<" in str(route.pattern):
            url = reverse(route.name, kwargs={key: values[key] for key in route.pattern.converters})
            assert [work.browser.generic(method, url).status_code for method in ("GET", "POST")] == [403, 403], url
    assert "requires your campus login" in with_word().get(page).text
    assert work.browser.get("/me/?as=json").status_code == 403
    assert work.browser.post("/me/", {"deed": "forget"}).status_code == 403
    assert (open_sockets(work.browser), open_sockets(campus)) == ([], sockets)
    assert len(sockets) >= 4

    assert [campus.get(url).status_code for url in (page, kubeconfig, "/me/?as=json")] == [200] * 3
    work.configure("login", requires_campus_login="on")
    assert ApiToken.objects.exists()
    assert work.teacher.get(page).status_code == 200
    work.configure("login")
    assert work.browser.get(page).status_code == 200


@pytest.mark.system
def test_a_word_opens_other_work_but_does_not_restore_a_campus_login(platform):
    work = Assigned("exam/cka")
    work.configure("login", requires_campus_login="on")
    work.configure("open-book", is_open_book="on")
    start = reverse("open-assignment", args=[work.number])
    assert work.browser.post(start).status_code == 403
    campus = with_campus_login(platform)
    page = campus.post(start).url
    assert with_word(campus).get(page).status_code == 200
    roster.reset_word(Enrollment.objects.get())
    assert with_word(campus).get(page).status_code == 403
    work.number = assignments.add(Course.objects.get(), "lab", "why-three", assignments.Schedule()).pk
    assert work.browser.get(work.open()).status_code == 200


@pytest.mark.parametrize(
    ("fields", "error"),
    [({}, "no campus login"), ({"kind": "lab"}, "nly an exam")],
)
def test_a_campus_login_that_cannot_be_enforced_is_refused(fields, error):
    work = Assigned("exam/cka")
    Assignment.objects.update(**fields)
    assert error in work.configure("login", requires_campus_login="on")
    assert not Assignment.objects.get().requires_campus_login
