"""Class results of a drill that is an assignment."""

import csv
import io

import pytest

from core.models import Cluster, LabRun
from core.simulator.engine.creation import clusters
from core.teaching.classes.console import answers
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.scripts import checks
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.teaching.classroom.assignments import Assigned

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def checks_pass(monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())


def repair_after(assigned, seconds):
    assigned.open()
    run = LabRun.objects.get()
    with VirtualCluster(run.cluster, run.steps["ticket"]["began"]["time"]) as virtual:
        virtual.run(seconds)
        virtual.save()
        Cluster.objects.update(paused=True, clock_base=virtual.now())
    assigned.do("check")
    checks.wait(run.pk)


def page_of(assigned):
    response = assigned.teacher.get(f"{assigned.base}assignments/{assigned.number}/results/")
    assert response.status_code == 200
    return response.text


def repair_row(assigned):
    reader = csv.DictReader(io.StringIO(assigned.teacher.get(f"{assigned.base}results.csv").text.lstrip("\ufeff")))
    assert tuple(reader.fieldnames[: len(answers.FIELDS)]) == answers.FIELDS
    return next(row for row in reader if row["kind"] == "repair")


def test_a_drill_that_no_student_has_started_has_a_page():
    assigned = Assigned("drill/service-unreachable")
    assert "No student has started" in page_of(assigned)
    assert f"assignments/{assigned.number}/results/" in assigned.teacher.get(assigned.base).text


def test_the_results_of_an_outage_have_the_time_and_the_failed_requests():
    assigned = Assigned("drill/every-page-is-not-found")
    repair_after(assigned, 65)
    row = repair_row(assigned)
    assert row["seconds_to_repair"] == "65"
    assert 0 < int(row["failed_requests"]) <= 30 * 66
    assert [each for each in ("Ada", "1:05", f"{int(row['failed_requests']):,}") if each not in page_of(assigned)] == []


def test_a_drill_without_users_has_no_failed_requests_and_outlives_its_cluster():
    assigned = Assigned("drill/service-unreachable")
    repair_after(assigned, 20)
    assert repair_row(assigned)["failed_requests"] == ""
    assert "Failed requests" not in page_of(assigned)
    clusters.delete(Cluster.objects.get())
    assert "0:20" in page_of(assigned)
