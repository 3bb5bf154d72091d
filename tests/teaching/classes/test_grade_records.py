"""A grade's scale, its history, and the written answers of earlier attempts."""

import time

import pytest

from core.models import Cluster, Course, GradeChange
from core.simulator.engine.creation import clusters
from core.teaching.classes.grading import gradebook
from core.teaching.exercise_format.loading import registry
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("upgraded", "regraded"),
    [(QUESTION.replace("5", "20") + GOAL, ("20", "22")), (GOAL, ("0", "2"))],
    ids=["points", "removed"],
)
def test_changed_built_in_lab_keeps_its_edition_until_a_regrade(
    home, folder, settings, monkeypatch, upgraded, regraded
):
    monkeypatch.setattr(registry, "CATALOGUE", folder.parent)
    settings.LABS = []
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    write_lab(home, upgraded)
    assert "out of 7" in work.configure("collect")
    assert work.exported() == ("5", "7", "handed in")
    assert "The files have changed" in work.configure("")
    work.configure("regrade")
    assert work.exported()[:2] == regraded


def test_empty_cluster_takes_a_manual_grade():
    work = Assigned("cluster/managed")
    work.open()
    assert "set the maximum points" in work.change("override", points=8)
    assert "from 0 to 1000" in work.configure("maximum", points="nan")
    assert "Maximum points 0 → 10" in work.configure("maximum", points=10)
    work.change("override", points=8)
    assert "above the new maximum" in work.configure("maximum", points=5)
    for action in ("", "collect", "regrade"):
        work.configure(action)
        assert work.exported() == ("8", "10", "graded manually")


def test_regrade_leaves_no_manual_grade_above_the_maximum(home):
    work = Assigned()
    work.change("override", points=7)
    write_lab(home, GOAL)
    assert "above the new maximum of 2" in work.configure("regrade")
    assert work.exported()[:2] == ("7", "7")


def test_policy_edits_have_a_history():
    work = Assigned()
    for _ in range(2):
        work.configure(closes="2040-01-02T10:00", attempts=2, note="Outage")
    work.configure(attempts=0)
    work.configure("collect")
    assert list(GradeChange.objects.order_by("pk").values_list("author", "action", "detail", "note")) == [
        ("grace", "closes", "– → 2040-01-02 10:00", "Outage"),
        ("grace", "attempt", "1 → 2", "Outage"),
        ("grace", "collect", "", ""),
    ]
    assert "Closing date – → 2040" in work.teacher.get(work.page).text


def test_written_answers_of_an_earlier_attempt_are_graded_as_of_that_attempt(home):
    write_lab(home, QUESTION.replace("accept: [etcd]\n", ""))
    work = Assigned(attempts=2)
    work.open()
    work.do("answer", "First")
    work.open(after=1)
    second_started = time.time()
    work.do("answer", "Second")
    url = f"{work.base}written-answers/"

    def grade(attempt, points):
        (sheet,) = work.teacher.get(url).context["sheets"]
        assert [row.answer.text for row in sheet.rows] == ["First", "Second"]
        row = sheet.rows[attempt - 1]
        shown = f"{row.answer.digest} {row.awarded}"
        work.teacher.post(url, {"sheet": sheet.key, f"points-{row.key}": points, f"shown-{row.key}": shown})
        (result,) = gradebook.read(Course.objects.get(), time.time()).rows[0].grades
        return result.points, "first" if result.handed_in < second_started else "second"

    assert grade(1, 4) == (4, "first")
    assert grade(2, 2) == (4, "first")
    assert grade(1, 1) == (2, "second")
    assert grade(1, 3) == (3, "first")
    clusters.delete(Cluster.objects.get())
    assert grade(2, 5) == (5, "second")
    assert "Written answer Name it: 4 → 1" in work.teacher.get(work.page).text


@pytest.mark.parametrize(("scales", "points"), [("on", "18.86"), ("", "6")])
def test_regrade_scales_a_manual_grade_or_names_the_student(home, scales, points):
    work = Assigned()
    page = work.open()
    work.change("override", points=6)
    write_lab(home, QUESTION.replace("points: 5", "points: 20") + GOAL)
    text = work.configure("regrade", scales_manual_grades=scales)
    assert ("from 7 to 22. Check the manual grades of: Ada" in text) == (not scales)
    work.configure("regrade", scales_manual_grades=scales)
    assert work.exported() == (points, "22", "graded manually")
    assert f"Your instructor set your grade to {points} of 22 points" in work.browser.get(page).text
