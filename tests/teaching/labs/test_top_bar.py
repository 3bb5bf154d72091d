"""The top bar of an exercise has its title, and that of a lab also has its steps."""

import re

import pytest
from django.utils.html import escape

from core.models import LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.markup import compact
from tests.support.teaching.labs.custom_lab import Learner, home, write_lab
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks
from tests.support.teaching.labs.drills.runs import NAME, learner

__all__ = ["four_tasks", "home", "learner"]

pytestmark = pytest.mark.django_db(transaction=True)

QUESTION = """---
kind: observe
title: Count
ask: How many?
number: {unit: Pods}
truth: "2"
hints: [Count again.]
---
Count the Pods.
"""


def title_of(client, language="en"):
    page = client.get(f"/clusters/{LabRun.objects.get().cluster.name}/lab/", headers={"Accept-Language": language})
    return re.search(r"<h1>(.*?)</h1>", page.text)[1]


def test_a_lab_has_its_translated_title(client):
    Learner(client, "why-three")
    assert title_of(client) == "Quorum: why three members?"
    assert title_of(client, "de") == "Quorum: Warum drei Mitglieder?"


def test_a_drill_has_its_title(learner):
    assert title_of(learner.client) == escape(lab_named(NAME, LabRun.objects.get().cluster.seed).title)


def test_the_task_of_an_exam_has_only_its_number(client, four_tasks):
    Candidate(client).open(1)
    assert title_of(client) == "Task 1"


def test_each_response_updates_the_step_bar(client):
    student = Learner(client, "why-three")
    assert client.get(student.url).text.count('id="step-bar"') == 1
    student.do("on")
    bar = compact(student.do("on").encode()).partition('id="step-bar"')[2]
    assert "hx-swap-oob" in bar
    assert ">3 of 10<" in bar
    assert re.search(r'id="lab-back" name="answer" value="1"\s*>', bar)


def test_a_question_needs_start_over_after_an_attempt_and_no_hint_after_a_pass(client, home):
    write_lab(home, QUESTION)
    student = Learner(client)
    assert "data-is-unneeded" in client.get(student.url).text
    tried = student.do("answer", "1")
    assert "data-is-unneeded" not in tried
    assert 'id="lab-hint"' in tried
    assert 'id="lab-hint"' not in student.do("answer", "2")
