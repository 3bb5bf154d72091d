"""A data folder and a backup of 0.1.0 open with their clusters, grades and files. `record_course.py` describes them."""

import base64
import csv
import io

import pytest
from django.test import Client

from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX
from core.models import Assignment, AssignmentWork, Course, Enrollment, HomeFile
from core.simulator.engine.lifecycle import kubeconfigs
from core.teaching.classes.student_work import runs
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.game_days.session import GameDaySession
from core.teaching.runs.lab_run import LabSession
from core.terminal.workstation.home import files_of_student
from tests.support.upgrade.clusters import FIXTURES, containers, reimport, resume, run
from tests.support.upgrade.gradebooks import released_columns

pytestmark = [
    pytest.mark.usefixtures("database"),
    pytest.mark.parametrize("release", ["aea12f78", "aea12f78-backup.zip"]),
]


def test_clusters_keep_running():
    world = resume("shop")
    before = containers(world)
    assert len(before) == 6
    run(world, 60)
    assert containers(world) == before
    assert containers(reimport(world, "copy")) == before
    cluster = AssignmentWork.objects.get().cluster
    run(resume(cluster.name), 10)
    assert cluster.members.filter(state="stopped").count() == 1


def test_the_exported_points_are_unchanged():
    released = list(csv.DictReader(io.StringIO((FIXTURES / "aea12f78-gradebook.csv").read_text("utf-8-sig"))))
    assert [row["Name"] for row in released] == ["Student 1", "Student 2"]
    assert float(released[0]["Total points"]) > 0
    page = f"/class/{Course.objects.get().code}"
    exported = Client().get(f"{page}/gradebook.csv?format=plain").content.decode("utf-8-sig")
    assert released_columns(exported) == released
    assert "Student 1" in Client().get(f"{page}/gradebook/").text


def test_a_restore_holds_the_scores_and_an_upgrade_does_not(release):
    assert Course.objects.get().holds_scores == release.endswith(".zip")


def test_a_student_signs_in_and_has_the_home_directory():
    student = Enrollment.objects.get(name="Student 1")
    form = {"code": student.course.code, "name": student.name, "word": student.word}
    assert Client().post("/join/", form).status_code == 302
    files = {path: base64.b64decode(content).decode() for path, content in files_of_student(student).items()}
    assert files == {"~/hello.sh": "#!/bin/sh\necho hello\n", "~/notes.txt": "Grüße\n"}
    assert dict(HomeFile.objects.values_list("path", "mode")) == {"/hello.sh": 0o755, "/notes.txt": 0o600}


def test_the_kubeconfig_in_the_data_folder_is_an_instructors():
    assert f"token: {INSTRUCTOR_PREFIX}" in kubeconfigs.keep(AssignmentWork.objects.get().cluster).read_text()


def test_an_assignment_has_the_objective_of_its_game_day():
    Assignment.objects.update(kind="game-day", lab="losing-a-node", edition="2f1a4656")
    cluster = runs.open_run(Assignment.objects.get(), Enrollment.objects.get(name="Student 2")).cluster
    session = LabSession(cluster.run, lab_named("losing-a-node"))
    session.go_on()
    objective = GameDaySession(session).step.objective
    assert (objective.percent, objective.cpu_millis) == (93, 800)
