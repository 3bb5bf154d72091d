"""An exam in an earlier release's data folder keeps its points, and gives its rules to the rest of its assignment."""

import json
import lzma
import sqlite3
from contextlib import closing

import pytest
from django.core.management import call_command

from core.models import Assignment, AssignmentWork
from core.teaching.classes.assigning import assignments
from core.teaching.exams import plans
from core.teaching.exams.formats import FORMATS
from core.teaching.runs.activities import activities
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database

EXAM = """
UPDATE core_classroom SET kind = 'exam', lab = 'cka-short';
INSERT INTO core_exam (id, name, seed, student_id, prefix, started, deadline, ended)
    SELECT 1, 'cka-short', 1, id, '', 0, 3600, 60 FROM core_student;
INSERT INTO core_examtask (exam_id, number, drill, domain, seed, has_failed_set_up, outcome, is_diagnosed) VALUES
    (1, 1, 'a', 'storage', 1, 0, 'passed', 1), (1, 2, 'b', 'storage', 1, 0, 'passed', 0),
    (1, 3, 'c', 'storage', 1, 0, 'failed', 1), (1, 4, 'd', 'storage', 1, 0, 'unknown', 0),
    (1, 5, 'e', 'storage', 1, 1, 'broken', 0), (1, 6, 'f', 'storage', 1, 0, 'skipped', 0);
"""


@pytest.mark.long
def test_an_assignment_keeps_its_points_for_diagnoses(tmp_path, django_db_blocker):
    with closing(sqlite3.connect(path := tmp_path / "old.sqlite3")) as database:
        database.executescript(lzma.decompress((FIXTURES / "aea12f78.sql.xz").read_bytes()).decode() + EXAM)
    with django_db_blocker.unblock(), default_database(path):
        call_command("migrate", verbosity=0)
        student = AssignmentWork.objects.get()
        score = activities()["exam"].score(student)
        assert (score.points, score.maximum, assignments.choice_of(student.classroom).maximum) == (7, 12, 12)
        later = plans.plan_of(FORMATS["cka-short"], 2, student.classroom)
    assert (len(later.tasks), later.minutes, later.has_diagnosis) == (6, 60, True)
    assert {task.drill for task in later.tasks} <= {each.name for each in plans.candidates() if each.is_repair}


@pytest.mark.long
def test_an_exam_that_began_before_the_previous_upgrade_is_of_the_first_release(tmp_path, django_db_blocker):
    earlier = (
        "UPDATE core_cluster SET created_at = '2026-01-01 00:00:00' WHERE id = (SELECT MIN(id) FROM core_cluster);"
    )
    with closing(sqlite3.connect(path := tmp_path / "old.sqlite3")) as database:
        database.executescript(lzma.decompress((FIXTURES / "a43662dc.sql.xz").read_bytes()).decode() + earlier)
    with django_db_blocker.unblock(), default_database(path):
        call_command("migrate", verbosity=0)
        assert list(Assignment.objects.filter(release="0.1.0").values_list("kind", flat=True)) == ["exam"]


@pytest.mark.long
def test_an_assignment_that_nobody_has_started_keeps_its_draws_and_points(tmp_path, django_db_blocker, settings):
    """The fixture has the results of `plan_of` from before exams were weighted."""
    assigned = "UPDATE core_classroom SET kind = 'exam', lab = 'cka';"
    with closing(sqlite3.connect(path := tmp_path / "old.sqlite3")) as database:
        database.executescript(lzma.decompress((FIXTURES / "aea12f78.sql.xz").read_bytes()).decode() + assigned)
    with django_db_blocker.unblock(), default_database(path):
        call_command("migrate", verbosity=0)
        assignment = Assignment.objects.get()
        assert assignments.choice_of(assignment).maximum == 24
        for recorded in json.loads((FIXTURES / "exam-draws.json").read_text()):
            settings.HELM = recorded["helm"]
            seen = {name for name, _, _ in recorded["tasks"]}
            plan = plans.plan_of(FORMATS[recorded["exam"]], recorded["seed"], assignment, seen)
            assert plan.tasks == [(*task, 2) for task in recorded["tasks"]]
