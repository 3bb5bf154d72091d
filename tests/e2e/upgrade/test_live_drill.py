"""A finished live drill keeps its results, and a paused one continues. `record_live_drill.py` describes them."""

import csv
import io
import json

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.models import Enrollment, LiveDrill
from core.teaching.classes.live_drills import lifecycle
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Check
from core.teaching.runs.result import lab_of
from core.teaching.scripts import checks
from core.teaching.scripts.virtual_cluster import VirtualCluster, state_of
from tests.support.upgrade.clusters import FIXTURES
from tests.support.wall_clock import stop_wall_clock

pytestmark = pytest.mark.parametrize("release", ["7cd8a73a-live"])


@pytest.fixture(autouse=True)
def recorded(database, release):
    facts = json.loads((FIXTURES / f"{release}.json").read_text())
    stop_wall_clock().time = facts["time"]
    return facts


@pytest.fixture
def teacher():
    browser = Client()
    browser.force_login(User.objects.get())
    return browser


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text.lstrip("\ufeff"))))


def download(teacher, live, form):
    response = teacher.get(f"/class/{live.course.code}/live/{live.pk}/debrief.{form}")
    assert response.status_code == 200
    return response.text


def problems_of(team):
    run = team.cluster.run
    with VirtualCluster.restore(state_of(team.cluster)) as copy:
        return Check(copy, DrillSession(run, lab_of(run)).expectations()).run().problems


def test_a_finished_drill_keeps_its_results(recorded, teacher):
    live = LiveDrill.objects.get(state="finished")
    for row, released in zip(rows_of(download(teacher, live, "csv")), rows_of(recorded["results"]), strict=True):
        assert row.items() >= released.items()
    assert "Doing nothing" in download(teacher, live, "html")


def test_each_student_returns_to_the_cluster_of_the_team():
    first, second = LiveDrill.objects.get(state="paused").teams.filter(number__gt=0)
    student, browser = Enrollment.objects.get(name="Student 1"), Client()
    browser.post("/join/", {"code": student.course.code, "name": student.name, "word": student.word})
    assert browser.get(f"/clusters/{first.cluster.name}/lab/").status_code == 200
    assert browser.get(f"/clusters/{second.cluster.name}/lab/").status_code in (403, 404)
    assert problems_of(first) == ()
    assert problems_of(second) != ()


def test_a_paused_drill_resumes_and_ends_with_the_work_of_its_teams(teacher):
    live = LiveDrill.objects.get(state="paused")
    assert "Student 2" in teacher.get(f"/class/{live.course.code}/live/").text
    lifecycle.resume(live)
    assert not live.teams.filter(cluster__paused=True).exists()
    lifecycle.end(live)
    checks.wait(f"live-chain-{live.pk}")
    rows = rows_of(download(teacher, live, "csv"))
    changes = {row["team"]: row["seconds_to_first_change"] for row in rows}
    assert changes == {"Team 1": "10", "Team 2": "", "Doing nothing": ""}
    assert all(int(row["failed_requests"]) for row in rows)
