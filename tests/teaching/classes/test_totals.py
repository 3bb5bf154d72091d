"""When work counts toward the total, and what a platform gets for it."""

import pytest

from core.models import Assignment, Course
from core.teaching.classes import dates
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console import progress
from tests.support.teaching.campus.course_total import resend_form
from tests.support.teaching.campus.linked_class import Linked
from tests.support.teaching.classroom.exam_attempts import graded

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def linked(wall_clock, monkeypatch):
    return Linked(wall_clock, monkeypatch)


@pytest.mark.parametrize(("date", "waited"), [("due", 0), ("closes", 0), ("due", 20)])
def test_an_idle_class_sends_0_when_the_deadline_passes(linked, date, waited):
    Assignment.objects.update(**{date: linked.clock.time + 1000})
    if waited:
        linked.lab.students.create(enrollment=linked.ada, waited_minutes=waited)
    assert [linked.sent_after(1059 + 60 * waited), linked.sent_after(15)] == [None, 0]
    assert (linked.row()["Total (%)"], linked.row()["A: points"], linked.row("&by=week")["A (%)"]) == ("0", "", "")


def test_the_end_of_the_class_is_the_deadline_of_opened_work(linked):
    linked.add_exam(opens=linked.clock.time + 100, due=linked.clock.time + 200)
    assert linked.row()["Total (%)"] == ""
    courses.close(Course.objects.get())
    assert linked.sent_after(0) == 0
    linked.lab.students.create(enrollment=linked.ada, maximum=4, **graded(3))
    assert (linked.sent_after(400), linked.row()["Total (%)"]) == (75, "75")


@pytest.mark.parametrize("is_weighted", [True, False])
def test_a_running_exam_does_not_count_and_both_exports_show_lateness(linked, is_weighted):
    Course.objects.update(is_weighted=is_weighted)
    now = linked.clock.time
    linked.add_exam().students.create(enrollment=linked.ada, joined=now)
    Assignment.objects.update(due=now - 600)
    history = [[now - 900, 1], [now, 3]]
    linked.lab.students.create(enrollment=linked.ada, joined=now, points=3, maximum=4, point_history=history)
    for row in (linked.row(), linked.row("&by=week")):
        assert (row["Total (%)"], row["Total by the due dates (%)"]) == ("75", "25")
    assert "Total: 75%" in linked.browser.get("/me/labs/").text
    assert "<strong>75%" in linked.teacher.get(f"{linked.base}gradebook/").text


def set_weight(linked, weight):
    linked.teacher.post(f"{linked.base}assignments/weights", {f"weight-assignment-{linked.lab.pk}": weight})


def is_update_requested(linked):
    return "update the platform" in linked.teacher.get(f"{linked.base}gradebook/").text


def grade_by_points(linked):
    Course.objects.update(is_weighted=False)


def move_into_a_week(linked):
    linked.lab.course.weeks.create(number=1).assignments.add(linked.lab)


@pytest.mark.parametrize("change", [lambda linked: set_weight(linked, 10), grade_by_points, move_into_a_week])
def test_a_changed_maximum_grade_is_reported_until_the_scores_are_sent_again(linked, change):
    linked.lab.students.create(enrollment=linked.ada, maximum=4, **graded(3))
    assert (linked.sent_after(15), is_update_requested(linked)) == (75, False)
    change(linked)
    linked.sent_after(4000)
    assert is_update_requested(linked)
    linked.platform.follow_page(linked.teacher, f"{linked.base}campus/")
    assert not is_update_requested(linked)
    assert linked.sent_after(15) == (None if change is move_into_a_week else 75)
    assert linked.platform.posted == 2


def test_an_old_page_does_not_confirm_a_later_weight(linked):
    url = f"{linked.base}campus/"
    set_weight(linked, 10)
    form = resend_form(linked.teacher.get(url).text)
    set_weight(linked, 1)  # the first weight, but the platform may have 10 by now
    linked.teacher.post(url, form)
    assert is_update_requested(linked)


def week_of_two_points(linked):
    """Return the week's page for Ada. Its lab and its empty cluster have one point each, and different minutes."""
    week = linked.lab.course.weeks.create(number=1)
    linked.lab.course.assignments.create(kind="cluster", lab="managed", manual_maximum=1, week=week)
    week.assignments.add(linked.lab)
    linked.platform.link(week)
    linked.platform.follow_recipe(linked.teacher.get(f"{linked.base}campus/").text)
    linked.lab.students.create(enrollment=linked.ada, maximum=1, **graded(1))
    return f"{linked.base}students/{linked.ada.pk}/weeks/{week.pk}/"


def test_every_view_rounds_only_what_it_shows(linked):
    week_page = week_of_two_points(linked)
    Assignment.objects.get(kind="cluster").students.create(enrollment=linked.ada, override=0.25)
    minutes = assignments.choice_of(linked.lab).minutes
    percent = 100 * (minutes + 30 * 0.25) / (minutes + 30)
    points = round(percent / 50, 2)
    assert round(percent, 1) != round(50 * points, 1)
    row = linked.row("&by=week")
    cells = {row[f"{name} (%)"] for name in ("Week 1", "Total", "Total by the due dates")}
    assert cells == {linked.row()["Total (%)"]} == {f"{percent:.2f}"}
    assert linked.sent_after(15) == pytest.approx(percent)
    assert f"<strong>{percent:.1f}%" in linked.teacher.get(f"{linked.base}gradebook/").text
    own_page = linked.browser.get("/me/labs/").text
    assert f"Total: {percent:.1f}%" in own_page
    assert all(f"Points: {points} of 2" in page for page in (own_page, linked.teacher.get(week_page).text))


def test_a_manual_grade_of_a_week_is_exact(linked):
    linked.teacher.post(week_of_two_points(linked), {"action": "override", "points": "1.11"})
    assert (linked.row()["Total (%)"], linked.sent_after(15)) == ("55.5", pytest.approx(55.5))


def extend_by(linked, seconds):
    linked.change("extend", due=dates.as_field(linked.clock.time + seconds, "UTC"))


def hand_in(linked):
    linked.browser.post(f"/me/assignments/{linked.number}/hand-in")


def results_after(linked, seconds):
    """Return whether each view shows the work as finished with 0 points."""
    sent = linked.sent_after(seconds)
    own_page = linked.browser.get("/me/labs/").text
    (data,) = linked.browser.get("/me/?as=json").json()["assignments"]
    (seat,) = progress.seats_of(Assignment.objects.get())
    return {
        "platform": sent == 0,
        "CSV total": linked.row()["Total (%)"] == "0",
        "CSV status": linked.row()["A: status"].startswith("handed in"),
        "gradebook": "<strong>0%" in linked.teacher.get(f"{linked.base}gradebook/").text,
        "student's total": "Total: 0%" in own_page,
        "student's button": "/hand-in" not in own_page,
        "personal data": bool(data["submissions"]),
        "console": bool(seat.submissions),
    }


def assert_counts_as_0(linked, seconds, *, expected):
    results = results_after(linked, seconds)
    assert results == dict.fromkeys(results, expected)


@pytest.mark.parametrize("finish", [hand_in, lambda linked: linked.configure("collect"), lambda linked: None])
def test_an_extension_reopens_the_work_in_every_view(linked, finish):
    Assignment.objects.update(closes=linked.clock.time + 600)
    linked.open()
    finish(linked)
    assert_counts_as_0(linked, 700, expected=True)
    extend_by(linked, 600)
    assert_counts_as_0(linked, 15, expected=False)
    hand_in(linked)
    assert_counts_as_0(linked, 15, expected=True)
    extend_by(linked, 900)
    assert_counts_as_0(linked, 15, expected=False)
    assert_counts_as_0(linked, 1000, expected=True)


@pytest.mark.parametrize(("points", "total"), [(3, ""), (4, "100")])
def test_an_extension_keeps_the_points_and_leaves_full_points_handed_in(linked, points, total):
    Assignment.objects.update(due=linked.clock.time - 600)
    linked.lab.students.create(enrollment=linked.ada, joined=1, maximum=4, **graded(points))
    extend_by(linked, 600)
    assert (linked.row()["A: points"], linked.row()["Total (%)"]) == (str(points), total)
    linked.change("extend", due="")
    assert linked.row()["Total (%)"] == str(25 * points)
