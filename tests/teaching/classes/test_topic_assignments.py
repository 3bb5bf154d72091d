"""An instructor assigns a topic or the 12-week course in one step, and Continue leads a student through it."""

import pytest

from core.models import Assignment, Course, Exam, GradeChange, LabRun
from core.teaching.classes import dates
from core.teaching.classes.assigning import assignments
from core.teaching.classes.waiting_line import waiting
from core.teaching.runs.progress import Progress
from core.teaching.topics.topics import topic_named, topics
from tests.support.teaching.classroom.assignments import Assigned, in_hours
from tests.support.teaching.classroom.topics import assign

pytestmark = pytest.mark.django_db(transaction=True)


def dates_of(name):
    assignment = Assignment.objects.get(lab=name)
    return [dates.as_field(each, assignment.course.time_zone) for each in (assignment.opens, assignment.due)]


def test_the_course_has_weekly_local_dates_and_a_repeat_adds_only_what_is_missing(settings):
    work = Assigned("lab/basics-pods")
    Course.objects.update(time_zone="Europe/Berlin")
    settings.HELM = ""
    page = assign(work, "all", "2130-03-06").text
    assert "Already in the class: 1." in page
    assert "install_clients" in page
    assert not Assignment.objects.filter(lab="install-a-helm-chart").exists()
    assert dates_of("basics-pods") == ["", ""]
    assert dates_of("basics-deployments") == ["2130-03-06T00:00", "2130-03-12T23:59"]
    assert dates_of(topics()[-1].core[0]) == ["2130-05-22T00:00", "2130-05-28T23:59"]  # the clocks have gone forward
    assert page.count('name="weight-') == 13

    to_do, _, later = work.browser.get("/me/labs/").text.partition("topic-tiles")
    assert (to_do.count("<h4>"), later.count('class="later"')) == (1, 12)

    settings.HELM = "/nonexistent/helm"
    assign(work, "all", "2130-03-06")
    assert "Assignments added: 0." in assign(work, "all", "2130-03-06").text
    expected = sorted(item.name for item in Progress().course.items if item.exercise)
    assert sorted(Assignment.objects.values_list("lab", flat=True)) == expected
    assert not Assignment.objects.filter(edition="").exists()


def test_existing_assignments_move_only_on_request_and_keep_their_policy():
    work = Assigned("lab/basics-services", attempts=3)
    assign(work, "services", "2130-01-02", move="on")
    assert {tuple(dates_of(name)) for name in topic_named("services").core} == {
        ("2130-01-02T00:00", "2130-01-08T23:59")
    }
    assert Assignment.objects.get(lab="basics-services").attempts == 3
    assert set(GradeChange.objects.values_list("action", "author")) == {("opens", "grace"), ("due", "grace")}


def test_a_refusal_adds_nothing(monkeypatch):
    work = Assigned("lab/basics-pods")
    for topic, start in [("x\0", None), ("", None), ("all", ""), ("all", "9999-12-31"), ("all", "2030-02-30")]:
        assert assign(work, topic, start).status_code == 400
    monkeypatch.setattr(assignments, "ASSIGNMENTS_MAX", 3)
    assert "at most 3 assignments" in assign(work, "services").text
    assert Assignment.objects.count() == 1


def test_continue_starts_no_exam_and_nothing_closed_or_early(monkeypatch):
    work = Assigned("exam/cka-short")
    for name, policy in [("basics-pods", {"closes": in_hours(-1)}), ("basics-probes", {"opens": in_hours(1)})]:
        work.teacher.post(f"{work.base}assignments/", {"activity": f"lab/{name}", **policy})
    assert "No other exercise is open" in work.browser.post("/learn/continue/", follow=True).text
    assert (Exam.objects.count(), LabRun.objects.count()) == (0, 0)
    assert work.browser.post("/me/assignments/next", {"assignment": work.number + 99}).status_code == 404

    assign(work, "services")
    monkeypatch.setattr(waiting, "place_of", lambda student: 3)
    assert work.browser.post("/me/assignments/next").url.endswith("/wait")
