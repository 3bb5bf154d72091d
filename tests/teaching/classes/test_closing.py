"""Every reader of a grade agrees, for each kind of work, set of dates, extension and way of closing."""

from itertools import product

import pytest
from django.db import transaction

from core.models import Assignment, AssignmentWork, Enrollment, Exam, IdentityProvider, OutgoingScore
from core.simulator.engine.clock import WallClock
from core.teaching.campus import outbox
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending
from core.teaching.runs.activities import activities
from core.teaching.scripts import checks
from tests.support.soak import in_soak
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills.exams import four_tasks
from tests.support.teaching.labs.drills.runs import NAME

__all__ = ["four_tasks"]

NAMES = {"lab": "why-three", "drill": NAME, "exam": "cka", "cluster": "managed"}
DATES = [(None, None), (1, None), (-3, None), (None, 2), (None, -2), (-3, 2), (-3, -2)]  # due and closing, in hours
EXTENSIONS = [None, -1, 3]
WAYS = {"none": 2, "end the class": 1, "collect": 10, "hand in": 10}  # each tries every nth combination
CHECKED_WAYS = {"lab": list(WAYS), "exam": list(WAYS), "cluster": ["none"]}
"""What `make check` tries for the kinds that have their own rules. Any other kind is only handed in."""


@pytest.fixture(autouse=True)
def inline_checks(four_tasks, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    monkeypatch.setattr(checks, "submit", lambda _, check, **options: check())


def link_to_platform(line_item="scores"):
    platform = IdentityProvider.objects.create(name="Campus LMS", kind=IdentityProvider.Kind.LTI)
    platform.links.create(assignment=Assignment.objects.get(), context="course", line_item=line_item)
    platform.identities.create(subject="ada", enrollment=Enrollment.objects.get(), contexts=["course"])


def in_hours(hours):
    return hours and WallClock().wall() + 3600 * hours


def close(work, way):
    if way == "end the class":
        work.teacher.post(f"{work.base}do/close")
    elif way == "collect":
        work.configure("collect")
    elif way == "hand in":
        work.browser.post(f"/me/assignments/{work.number}/hand-in")
    ending.end_due_exams()


def is_handed_in(kind, due, closes, extension, way):
    """The rules of the manual. A closing date does not move the deadline of an exam that has started."""
    if way in ("collect", "hand in"):
        return True
    if extension and extension > 0:
        return False
    if way == "end the class" and kind != "exam" and not (due or closes):
        return kind not in ("cluster", "challenge")  # which have no points
    if kind == "exam":
        return way == "end the class"
    return bool(closes and closes < 0) or way == "end the class"


def readers(work, points):
    """Return, for each reader, whether it counts the points or shows the hand-in."""
    outbox.enqueue(Assignment.objects.get().course)
    console = work.teacher.get(work.base, headers={"HX-Request": "true"}).text
    return {
        "outbox": OutgoingScore.objects.filter(points=points).exists(),
        "CSV": work.exported()[0] == str(points),
        "gradebook": f'/">{points}</a>' in work.teacher.get(f"{work.base}gradebook/").text,
        "console": '<span class="tone-ok">handed in</span>' in console,
        "assignments": work.teacher.get(f"{work.base}assignments/").context["rows"][0]["handed_in"] == 1,
        "student's list": f"Points: {points} of" in work.browser.get("/me/labs/").text,
        "student's data": bool(work.browser.get("/me/?as=json").json()["assignments"][0]["submissions"]),
    }


def kinds_and_ways():
    for kind, way in product(activities(), WAYS):
        is_checked = way in CHECKED_WAYS.get(kind, ["hand in"])
        yield (kind, way) if is_checked else in_soak(kind, way)


@pytest.mark.parametrize(("kind", "way"), list(kinds_and_ways()))
def test_all_readers_agree(kind, way):
    work = Assigned(f"{kind}/{NAMES.get(kind) or activities()[kind].choices()[0].name}")
    Assignment.objects.update(manual_maximum=5, is_open_book=kind == "exam")
    work.open()
    link_to_platform()
    points = {"cluster": 0, "challenge": 0, "exam": 2}.get(kind, 1)
    if kind != "exam":
        AssignmentWork.objects.update(points=points, scored=in_hours(-4))
    for (due, closes), extension in list(product(DATES, EXTENSIONS))[:: WAYS[way]]:
        with transaction.atomic():
            Assignment.objects.update(due=in_hours(due), closes=in_hours(closes))
            AssignmentWork.objects.update(extension=in_hours(extension))
            close(work, way)
            found = readers(work, points)
            expected = dict.fromkeys(found, is_handed_in(kind, due, closes, extension, way))
            if points and kind != "exam":
                expected |= dict.fromkeys(("outbox", "CSV", "gradebook", "student's list"), True)
            is_overdue = ((due or closes or 0) < 0 or way == "end the class") and (extension or 0) <= 0
            if kind == "cluster" and is_overdue:  # missing work counts as 0
                expected |= {"outbox": True, "gradebook": True}
            if kind == "challenge":  # without a maximum, a platform gets no score
                expected["outbox"] = False
            assert found == expected, (due, closes, extension)
            transaction.set_rollback(True)


def test_extra_time_outlasts_the_end_of_the_class():
    work = Assigned("exam/cka")
    work.open()
    AssignmentWork.objects.update(extra_minutes=10)
    close(work, "end the class")
    assert Exam.objects.values_list("ended", "deadline").get() == (None, Assignment.objects.get().closed + 600)


def test_a_manual_grade_replaces_the_collected_points_on_the_console_and_in_the_history():
    work = Assigned("cluster/managed")
    Assignment.objects.update(manual_maximum=5)
    work.open()
    AssignmentWork.objects.update(points=1)
    Assignment.objects.update(closes=in_hours(-1))
    assert "1 → 0.5" in work.change("override", points=0.5)
    assert "0.5 / " in work.teacher.get(work.base).text


@pytest.mark.parametrize("line_item", ["", "scores"])
def test_the_student_is_told_which_platform_gets_the_grades(line_item):
    work = Assigned("lab/why-three")
    link_to_platform(line_item)
    page = work.browser.get("/me/").text
    assert ("Campus LMS" in page, "nowhere else" in page) == (bool(line_item), not line_item)
