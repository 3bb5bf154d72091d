"""On every page that shows the goals of a task, their points and the adjustments add up to the points given."""

import random
import re

import pytest
from django.urls import reverse

from core.models import AssignmentWork, ExamTask, LabRun
from core.teaching.drills import jobs
from core.teaching.drills.goal_points import CheckedGoals
from core.teaching.drills.verdict import NOT_READY, RAILS, Verdict
from core.teaching.exams.results import points_of_task
from core.teaching.scripts import checks
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.corrections import assigned_exam, end
from tests.support.teaching.classroom.exam_tasks import choose
from tests.support.teaching.classroom.staff import shared
from tests.support.teaching.labs.drills.tasks import NAME, PARTIAL, prepared_cluster

__all__ = ["shared"]

pytestmark = pytest.mark.django_db(transaction=True)

DEDUCTED = Verdict("now", (NOT_READY,), (True,) * 3, 3, 4)
VOIDED = Verdict(RAILS, ("A guard rail is broken.",), (False,) * 3, 0, 4)
PASSED = Verdict("", (), (True,) * 3, 4, 4)


@pytest.fixture(autouse=True)
def _set_up_once(monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: prepared_cluster())


def sums(page):
    """Return the sum of the lines and that of the goals' maximums, of the last task on a page."""
    text = page.rpartition('<ol class="findings"')[2]
    goals = re.findall(r'(?:goal-points">·\s*|\*\* \()Points: ([\d.]+) of ([\d.]+)', text)
    lines = [earned for earned, _ in goals] + re.findall(r"[a-z]: (?:<b>)?([+-][\d.]+)(?:</b>|\n)", text)
    return round(sum(map(float, lines)), 2), round(sum(float(maximum) for _, maximum in goals), 2)


def staff_pages(work):
    student = AssignmentWork.objects.get()
    code = student.classroom.course.code
    review = reverse("review-run", args=[code, student.pk])
    submission = reverse("submission", args=[code, student.frozen_submissions.last().pk])
    return [work.teacher.get(url).text for url in (review, f"{review}?current", submission)]


def test_rounded_goals_need_no_adjustment():
    generator = random.Random(1)
    for _ in range(2000):
        weights = generator.choices(range(1, 21), k=generator.randint(1, 12))
        met, maximum = generator.choices([True, False], k=len(weights)), generator.randint(1, 20)
        credit = sum(weight * is_met for weight, is_met in zip(weights, met, strict=True)) / sum(weights)
        earned = round(maximum * credit, 2)
        score = CheckedGoals(weights, met, all(met)).score(maximum, earned)
        assert (score.earned, score.adjustments) == (earned, ())
        assert round(sum(goal.maximum for goal in score.goals), 2) == maximum
        exact = [maximum * weight / sum(weights) for weight in weights]
        assert [goal.maximum for goal in score.goals] == pytest.approx(exact, abs=0.015)


def test_homework(monkeypatch):
    work = Assigned(f"drill/{NAME}")
    url = work.open()
    for action, verdict, line in (
        ("hint", DEDUCTED, "outside the goals: <b>-1<"),
        ("over", VOIDED, "earlier check: <b>+3<"),
        ("debrief", PASSED, "were final: <b>-1<"),
    ):
        monkeypatch.setattr(jobs, "judge", lambda *_, verdict=verdict: verdict)
        work.do(action)
        work.do("check")
        checks.wait(LabRun.objects.get().pk)
        page = work.browser.get(f"{url}step").text
        assert line in page
        assert "3 of 4 points" in page
        assert list(map(sums, [page, *staff_pages(work)])) == [(3, 4)] * 4
    assert sums(work.browser.get(f"{url}post-mortem.md").text) == (3, 4)
    assert work.exported()[:2] == ("3", "4")


@pytest.mark.parametrize("verdict", [PARTIAL, DEDUCTED], ids=["partial", "deducted"])
def test_exam(monkeypatch, verdict):
    monkeypatch.setattr(jobs, "judge", lambda *_: verdict)
    work = assigned_exam()
    choose(work, NAME)
    results = work.open()
    end(work)
    work.configure("debriefs")
    assert sums(work.browser.get(results).text) == (1.5, 2)
    url = work.browser.post(f"{results}tasks/1").url
    for change in ({}, {"maximum": 7}, {"awarded": 0.25}, {"is_dropped": True}):
        ExamTask.objects.update(**change)
        task = ExamTask.objects.get()
        pages = [work.browser.get(url + each).text for each in ("step", "post-mortem.md")]
        assert f"{points_of_task(task):g} of {task.maximum} points" in pages[0]
        assert list(map(sums, pages + staff_pages(work))) == [(points_of_task(task), task.maximum)] * 5
