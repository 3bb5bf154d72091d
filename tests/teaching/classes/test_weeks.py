"""The week is the graded unit: it has one set of dates, one weight and one column."""

import csv
import io
import random
import re
import time
from datetime import UTC, datetime, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.models import Assignment, AssignmentWork, Course, Enrollment, GradeChange, Week
from core.teaching.classes.assigning import assignments
from tests.support.chromium import chromium
from tests.support.teaching.classroom.assignments import Assigned, in_hours
from tests.support.teaching.classroom.static_pages import show
from tests.support.teaching.classroom.topics import assign

pytestmark = pytest.mark.django_db(transaction=True)

ON_TIME = "Total by the due dates (%)"


class Term(Assigned):
    """The ready-made course in its second week, and an exam that opens after it."""

    def __init__(self, *, is_weighted=True):
        super().__init__("exam/cka-short", opens=in_hours(2000), due=in_hours(2002))
        Course.objects.update(is_weighted=is_weighted)
        Assignment.objects.update(is_practice=False)
        assign(self, "all", datetime.now(UTC).date() - timedelta(days=9))
        self.ada = Enrollment.objects.get()

    def post(self, path, **form):
        return self.teacher.post(self.base + path, form)

    def edit(self, number, **form):
        return self.post(f"weeks/{week(number).pk}/", **form)

    def grade(self, number, action, **form):
        return self.post(f"students/{self.ada.pk}/weeks/{week(number).pk}/", action=action, **form)

    def row(self, query="&by=week"):
        text = self.teacher.get(f"{self.base}gradebook.csv?format=plain{query}").text
        return next(csv.DictReader(io.StringIO(text)))

    def total(self):
        total = self.row()["Total (%)"]
        assert f"<strong>{total}%" in self.teacher.get(f"{self.base}gradebook/").text
        assert f"Total: {total}%" in self.browser.get("/me/labs/").text
        return float(total)


def week(number):
    return Week.objects.get(number=number)


def earn(person, exercises, share=1):
    """Store results that were handed in just now, and return the maximum points."""
    total, now = 0, time.time()
    for each in exercises:
        maximum = assignments.choice_of(each).maximum
        result = {"time": now, "points": share * maximum, "seconds": 60}
        each.students.create(
            enrollment=person, joined=now, points=share * maximum, maximum=maximum, submissions=[result]
        )
        total += maximum
    return total


def test_the_total_weights_the_weeks_that_are_due_or_finished():
    term = Term()
    first = earn(term.ada, week(1).assignments.all())
    earn(term.ada, week(3).assignments.all(), share=0.2)
    assert term.total() == 60
    assert list(term.row())[2:] == ["Total (%)", *(f"Week {n} (%)" for n in range(1, 13)), "A (%)", ON_TIME]
    detailed = term.row("")
    assert (len(detailed), float(detailed["Total points"])) == (7 + 7 * Assignment.objects.count(), first)
    shares = re.findall(r">([\d.]+)%<", term.teacher.get(f"{term.base}assignments/").text)
    assert shares == ["5"] * 12 + ["40"]
    for _ in range(2):
        term.post("assignments/weights", **{f"weight-week-{week(1).pk}": "35"})
    assert term.total() == 90
    assert term.teacher.get(f"{term.base}weeks/{week(1).pk}/").text.count("Weight 5 → 35") == 1
    term.configure()  # the exam opens
    assert term.total() == 90
    term.configure(due=in_hours(-1))
    assert term.total() == 45
    term.grade(3, "excuse")
    term.change("excuse")
    assert (term.total(), term.row()["Week 3 (%)"]) == (100, "excused")


def test_a_weight_gets_the_obvious_reading_or_an_error_that_keeps_the_input():
    work = Assigned("exam/cka-short", due="2130-01-01T00:00")
    assign(work, "services")
    url, first, exam = (
        f"{work.base}assignments/weights",
        f"weight-week-{week(1).pk}",
        f"weight-assignment-{work.number}",
    )
    for typed in ("", " ", "-1", "nan", "inf", "1e9", "9" * 400, "1001", "1,000", "1_0", "%", "1 2", "²", "0.001"):
        response = work.teacher.post(url, {first: "7,5", exam: typed})
        assert response.status_code == 400
        assert all(each in response.text for each in ("A: enter a weight", 'value="7,5"', f'{exam}" value="{typed}"'))
    assert "a weight above 0" in work.teacher.post(url, {first: "0", exam: "0 %"}).text
    assert (week(1).weight, GradeChange.objects.count()) == (5, 0)
    for typed, weight in {"12,5 %": 12.5, " 3.25 ": 3.25, "20\u202f%": 20, ",5": 0.5, "0": 0, "1000": 1000}.items():
        work.teacher.post(url, {exam: typed})
        assert Assignment.objects.get(kind="exam").weight == weight


def test_exercises_count_by_their_minutes_and_a_manual_grade_stays_as_typed():
    term = Term()
    minutes = {each: assignments.lab_of(each).minutes for each in week(1).assignments.all()}
    drill = week(1).assignments.filter(kind="drill").earliest("pk")
    earn(term.ada, [drill])
    assert float(term.row()["Total (%)"]) == pytest.approx(100 * minutes[drill] / sum(minutes.values()), abs=0.03)
    maximum = sum(assignments.choice_of(each).maximum for each in minutes)
    for points in (0, 0.01, 1, 7.77, 13, maximum - 0.01, maximum):
        assert f"Points: {points:g} of" in term.teacher.get(term.grade(1, "override", points=points).url).text


def test_one_action_changes_a_whole_week_and_covers_exercises_that_join_it():
    term = Term()
    term.edit(2, action="save", due=in_hours(-1))
    maximum = earn(term.ada, week(1).assignments.all())
    works = AssignmentWork.objects.filter(classroom__week=week(1))
    for cents in (0, 1, 100 * maximum - 1, 100 * maximum, *random.Random(1).sample(range(int(100 * maximum)), 5)):
        term.grade(1, "override", points=cents / 100)
        assert round(100 * sum(works.values_list("override", flat=True))) == cents
    term.grade(1, "override", points="")
    for typed in ("-1", "nan", "9999", "x"):
        assert f'value="{typed}"' in term.grade(1, "override", points=typed).text
    assert term.total() == 50
    assert ">late<" in term.teacher.get(f"{term.base}gradebook/").text
    term.grade(1, "extend", due=in_hours(5))
    assert ">late<" not in term.teacher.get(f"{term.base}gradebook/").text

    term.grade(1, "override", points=maximum / 2)
    term.grade(2, "excuse")
    for number, moved in enumerate(week(5).assignments.all()[:2], 1):
        term.edit(number, action="add", activity=f"{moved.kind}/{moved.lab}")
    assert works.exclude(extension=None).count() == week(1).assignments.count()
    assert term.total() == 50
    term.grade(2, "include")
    assert term.total() == 25


def test_a_week_and_its_exercises_always_have_the_same_dates():
    term = Term()
    before = set(Week.objects.values_list("pk", "number"))
    moved, detached = week(1).assignments.all()[:2]
    steps = [
        lambda: term.edit(2, action="save", title="Mine", due="2130-01-01T10:00", closes="2131-01-01T10:00"),
        lambda: term.edit(2, action="add", activity=f"{moved.kind}/{moved.lab}"),
        lambda: assign(term, "all", "2130-03-06", move="on"),
        lambda: term.post(f"assignments/{detached.pk}/", action="save", due=in_hours(1)),
    ]
    for step in steps:
        assert step().status_code < 400
        for each in Assignment.objects.exclude(week=None).select_related("week"):
            assert assignments.dates_of(each) == assignments.dates_of(each.week)
    assert set(Week.objects.values_list("pk", "number")) == before
    assert set(Assignment.objects.filter(week=None).values_list("pk", flat=True)) == {term.number, detached.pk}
    assert (week(2).title, week(2).opens - week(1).opens) == ("Mine", 7 * 86_400)
    assert 'value="Typed"' in term.edit(1, action="save", title="Typed", opens=in_hours(2), due=in_hours(1)).text
    assert "cannot be part of a week" in term.edit(1, action="add", activity="exam/cka-short").text


@pytest.mark.soak
def test_moving_a_topic_leaves_another_week_that_has_one_of_its_exercises():
    term = Term()
    moved = week(2).assignments.earliest("pk")
    term.edit(1, action="add", activity=f"{moved.kind}/{moved.lab}")
    before = dict(Week.objects.values_list("number", "due"))
    assign(term, "services", "2130-03-06", move="on")
    assert [each.number for each in Week.objects.all() if each.due != before[each.number]] == [2]


def test_a_removed_exercise_that_returns_loses_the_weight_0():
    work = Assigned("lab/basics-pods", due=in_hours(5), in_week="on")
    url = f"{work.base}weeks/{week(1).pk}/"
    earn(Enrollment.objects.get(), Assignment.objects.all())
    work.teacher.post(url, {"remove": work.number})
    work.teacher.post(url, {"action": "add", "activity": "lab/basics-pods"})
    work.configure(due=in_hours(9))  # it leaves the week
    assert "Total: 100%" in work.browser.get("/me/labs/").text


def test_a_week_is_extended_only_while_the_extension_is_later():
    work = Assigned("lab/basics-pods", due=in_hours(5), in_week="on")
    path, ada = f"weeks/{week(1).pk}/", Enrollment.objects.get()
    work.teacher.post(f"{work.base}students/{ada.pk}/{path}", {"action": "extend", "due": in_hours(9)})
    assert ">extended<" in work.teacher.get(f"{work.base}gradebook/").text
    work.teacher.post(work.base + path, {"action": "save", "due": in_hours(20)})
    assert ">extended<" not in work.teacher.get(f"{work.base}gradebook/").text


def test_an_instructor_builds_a_week_and_removing_an_exercise_loses_no_work():
    work = Assigned("lab/basics-pods", due=in_hours(5), in_week="on")
    url = f"{work.base}weeks/{week(1).pk}/"
    earn(Enrollment.objects.get(), Assignment.objects.all())
    for _ in range(2):
        work.teacher.post(url, {"action": "add", "activity": "drill/publish-a-web-server"})
    page = work.teacher.get(f"{work.base}gradebook/?week={week(1).pk}").text
    assert (page.count("Hands-on task ·"), page.count("Drill ·"), page.count("/runs/")) == (1, 0, 1)
    assert work.teacher.post(url, {"action": "delete"}).status_code == 400
    for each in 2 * list(Assignment.objects.all()):
        assert work.teacher.post(url, {"remove": each.pk}, follow=True).status_code == 200
    assert list(Assignment.objects.values_list("lab", "week", "weight")) == [("basics-pods", None, 0)]
    for page in ("gradebook/", "gradebook.csv?by=week", "assignments/"):
        assert "Week 1" in work.teacher.get(work.base + page).text
    assert "Total:" not in work.browser.get("/me/labs/").text
    assert [work.teacher.post(url, {"action": "delete"}).status_code for _ in range(2)] == [302, 302]
    assert (Week.objects.count(), AssignmentWork.objects.count()) == (0, 1)


def test_the_switch_changes_no_date_or_grade_and_can_be_reversed():
    term = Term(is_weighted=False)
    earn(term.ada, Assignment.objects.filter(due__lt=time.time()), share=0.5)
    dates = Assignment.objects.order_by("pk").values_list("opens", "due", "closes")
    before = term.row(""), list(dates.all())
    page = term.teacher.get(f"{term.base}assignments/").text
    assert ("Grade by week" in page, page.count('class="due-group"')) == (True, 13)
    for _ in range(2):
        term.post("assignments/weights", grading="weeks")
        assert (Week.objects.count(), term.total()) == (12, 50)
        assert [name for name, value in term.row("").items() if value != before[0][name]] == ["Total maximum"]
        term.post("assignments/weights", grading="points")
        assert (term.row(""), list(dates.all())) == before
        assert "topic-tiles" not in term.browser.get("/me/labs/").text


def test_the_switch_keeps_the_shares_of_a_class_without_weeks():
    term = Term(is_weighted=False)
    Course.objects.update(closed=time.time() - 600)  # so that missing work counts
    Assignment.objects.update(opens=None, due=None)
    earn(term.ada, Assignment.objects.filter(kind="exam"))
    before = term.row()["Total (%)"]
    term.post("assignments/weights", grading="weeks")
    assert term.row()["Total (%)"] == before
    assert 0 < float(before) < 100


@pytest.mark.soak
def test_the_history_has_each_switch_once():
    term = Term(is_weighted=False)
    for grading in ("weeks", "weeks", "points", "points"):
        term.post("assignments/weights", grading=grading)
    for target in (week(1), Assignment.objects.get(kind="exam")):
        assert [each.action for each in target.changes.order_by("pk")] == ["by-week", "by-points"]


@pytest.mark.soak
def test_a_student_sees_the_current_week_or_the_selected_one():
    term = Term()
    for query, number in {"": 2, "x": 2, "9" * 30: 2, week(1).pk: 1, week(7).pk: 7}.items():
        page = term.browser.get(f"/me/labs/?week={query}").text
        assert (page.count("topic-number"), re.findall(r"<h3>Week (\d+)", page)) == (12, [str(number)])
        assert page.count('/open"') == (week(number).assignments.count() if number <= 2 else 0)


@pytest.mark.soak
def test_an_exercise_links_back_to_its_own_week():
    term = Term()
    lab = week(1).assignments.filter(kind="lab").earliest("pk")
    page = term.browser.post(f"/me/assignments/{lab.pk}/open", follow=True).text
    assert f'href="/me/labs/?week={week(1).pk}"' in page


@pytest.mark.soak
def test_more_students_need_no_more_queries():
    term, counts = Term(), []
    for name in ("Bo", "Cy", "Di"):
        earn(term.ada.course.enrollments.create(name=name), week(1).assignments.all())
        with CaptureQueriesContext(connection) as queries:
            term.teacher.get(f"{term.base}gradebook/")
        counts.append(len(queries))
    assert counts[1] == counts[2]


@pytest.mark.soak
def test_a_later_due_date_keeps_the_order_of_the_weeks():
    term = Term()
    term.edit(1, action="save", opens=in_hours(-240), due=in_hours(900))
    assert [name for name in term.row() if name.startswith("Week")] == [f"Week {n} (%)" for n in range(1, 13)]
    assert "<h3>Week 2:" in term.browser.get("/me/labs/").text


def test_teacher_and_student_see_the_same_rounded_percentage():
    term = Term()
    maximum = earn(term.ada, week(1).assignments.all())
    term.grade(1, "override", points=str(maximum / 8))
    assert ">13%</span>" in term.browser.get("/me/labs/").text
    assert ">13%</a>" in term.teacher.get(f"{term.base}gradebook/").text


@pytest.mark.soak
def test_handing_in_returns_to_the_same_week():
    term = Term()
    exercise = week(1).assignments.first()
    earn(term.ada, [exercise])
    assert "<h3>Week 1:" in term.browser.post(f"/me/assignments/{exercise.pk}/hand-in", follow=True).text


def test_a_student_sees_the_points_that_were_on_time():
    term = Term()
    earn(term.ada, week(1).assignments.all()[:1])
    work = AssignmentWork.objects.get()
    work.submissions.insert(0, {"time": week(1).due - 60, "points": 1.5, "seconds": 30})
    work.save()
    assert "1.5 on time" in term.browser.get(f"/me/labs/?week={week(1).pk}").text


@pytest.mark.soak
def test_a_term_with_a_roster_and_an_exam_takes_five_screens(admin_client):
    pages = [admin_client.get("/class/")]

    def go(ending="", **form):
        """Use a link or a form of the current page."""
        page = pages[-1]
        url = re.search(f'(?:href|action)="([^"]*{ending})"', page.text)[1] if ending else page.request["PATH_INFO"]
        assert all(f'name="{name}"' in page.text for name in form)
        pages.append((admin_client.post if form else admin_client.get)(url, form, follow=True))
        assert pages[-1].status_code == 200

    go(name="Cloud")
    go("/topics", topic="all", start="2130-03-06")
    go(activity="exam/cka-short", opens="2130-06-01T10:00")
    go("/tasks/")
    go(task=["publish-a-web-server"], minutes="30")
    go("/assignments/")
    go("/roster/", file=SimpleUploadedFile("roster.csv", b"ID,Name\n007,Kim\n"))
    (primary,) = re.findall(r'"button first"\s+name="action"\s+value="(\w+)"', pages[-1].text)
    go(action=primary, content=pages[-1].context["content"], student_id=0, name=1)
    assert Enrollment.objects.get().word in pages[-1].text
    assert (Week.objects.count(), Assignment.objects.get(week=None).exam_tasks) == (12, ["publish-a-web-server"])
    assert len({page.resolver_match.url_name for page in pages}) <= 5


@pytest.mark.soak
@pytest.mark.system
def test_the_gradebook_fits_a_laptop():
    term = Term()
    Assignment.objects.filter(kind="exam").update(title="Modulabschlussprüfung Containerorchestrierung")
    for name in ("Maximiliane Freifrau von Hohenzollern-Sigmaringen", "W" * 100):
        earn(term.ada.course.enrollments.create(name=name, student_id=name), Assignment.objects.all())
    term.grade(1, "excuse")
    term.grade(2, "override", points="3")
    term.grade(3, "extend", due=in_hours(900))
    pages = [
        term.teacher.get(f"{term.base}gradebook/", headers={"Accept-Language": code}).text for code in ("en", "de")
    ]
    overflowing = "all => all.filter(each => each.scrollWidth > each.clientWidth).map(each => each.tagName)"
    with chromium() as browser:
        for html in pages:
            page = show(browser, html)
            page.locator(".gradebook").evaluate("box => box.style.marginRight = '17px'")  # a long list has a scroll bar
            assert page.locator("#gradebook thead th").count() == 15
            assert page.locator("html, .gradebook, .gradebook :is(th, td)").evaluate_all(overflowing) == []
