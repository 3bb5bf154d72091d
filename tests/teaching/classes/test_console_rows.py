"""The console caches its rows, and still shows every change."""

import re
from unittest import mock

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.models import AssignmentWork, Component, Course, LabRun
from core.teaching.classes.console import cluster_health, progress
from core.teaching.classes.console.console_rows import render_rows
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.teaching.classroom.students import seat

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


@pytest.fixture
def classroom():
    course = Course.objects.create(code="ABCDE", opened=0)
    course.current = course.assignments.create(lab="why-three")
    course.save()
    return course.current


def test_a_row_follows_the_time_the_run_and_the_cluster(classroom):
    def html(now):
        return render_rows(progress.progress_of(classroom, lab_named("why-three"), progress.seats_of(classroom), now))

    seat(classroom, "<time>")
    assert html(105) == html(103).replace(">3 s<", ">5 s<") != html(103)
    assert ">&lt;time&gt;</a>" in html(105)
    for change, text in (
        (lambda: LabRun.objects.update(step=1), "2 · What if the leader fails?"),
        (lambda: Component.objects.update(state="stopped"), 'title="scheduler: stopped"'),
        (lambda: AssignmentWork.objects.update(submissions=[{"time": 1, "points": 1, "seconds": 1}]), "handed in"),
        (lambda: AssignmentWork.objects.update(override=0), "graded manually"),
    ):
        assert text not in html(105)
        change()
        assert text in html(105)


def test_rows_are_in_the_readers_language_and_cost_no_queries(classroom, client, monkeypatch):
    monkeypatch.setattr(cluster_health, "EXAMINED_MAX", 0)  # the next test bounds this cost

    def console(language):
        with CaptureQueriesContext(connection) as queries:
            text = client.get("/class/ABCDE/", headers={"HX-Request": "true", "Accept-Language": language}).text
        return len(re.findall(r">\s*Manage\s*<", text)), len(queries)

    seat(classroom, "Ada")
    _, queries = console("en")
    seat(classroom, "Bob")
    assert [console("en"), console("de")] == [(2, queries), (0, queries)]


def test_one_request_examines_only_a_few_clusters(classroom, client):
    for number in range(cluster_health.EXAMINED_MAX + 2):
        seat(classroom, f"Student {number}")
    with mock.patch.object(cluster_health, "_main_incident", return_value="") as examine:
        client.get("/class/ABCDE/", headers={"HX-Request": "true"})
    assert examine.call_count == cluster_health.EXAMINED_MAX
