"""Released data folders and backups open with their kit, exam and editions. `record_exam.py` describes them."""

import csv
import io

import pytest
from django.test import Client
from django.urls import reverse

from core.models import Assignment, Course, Exam, ExamTask, FrozenSubmission, LabRun
from core.simulator.engine.history import forks
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import runs
from core.teaching.drills.baseline import regressions
from core.teaching.drills.changes.machines import watched_settings
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Check
from core.teaching.exams import grading
from core.teaching.runs.result import lab_of
from core.teaching.scripts.virtual_cluster import VirtualCluster, state_of
from core.terminal.kits.attachment import current_kit
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.soak import in_soak
from tests.support.upgrade.clusters import FIXTURES, containers, resume, run
from tests.support.upgrade.gradebooks import released_columns

RELEASE_0_2 = ["a43662dc", in_soak("a43662dc-backup.zip")]
RELEASE_0_3 = ["2f1a4656", in_soak("2f1a4656-backup.zip")]
pytestmark = pytest.mark.usefixtures("database")
each_release = pytest.mark.parametrize("release", [*RELEASE_0_2, *RELEASE_0_3])


@pytest.fixture
def commit(release):
    return release.removesuffix("-backup.zip")


@each_release
def test_the_exam_and_the_gradebook_are_unchanged(commit):
    released = list(csv.DictReader(io.StringIO((FIXTURES / f"{commit}-gradebook.csv").read_text("utf-8-sig"))))
    assert float(released[0]["Total points"]) > 0
    exported = (
        Client().get(f"/class/{Course.objects.get().code}/gradebook.csv?format=plain").content.decode("utf-8-sig")
    )
    assert released_columns(exported) == released
    exam = Exam.objects.get()
    assert exam.ended
    assert Client().get(reverse("exam", args=[exam.pk])).status_code == 200


@each_release
def test_the_cluster_of_the_task_keeps_running_with_the_kit(commit):
    cluster = LabRun.objects.get(lab="publish-a-web-server").cluster
    assert cluster.run.edition == commit
    assert current_kit(cluster).folder.files["notes.txt"].decode() == "Grüße\n"
    assert Client().get(f"/class/{Course.objects.get().code}/kit/").status_code == 200
    world = resume(forks.fork(cluster, "fork").name)
    before = containers(world)
    run(world, 30)
    assert before
    assert containers(world) == before
    line = "kubectl run tea --image acme/tea; sleep 30; kubectl exec tea -- wget -qO- localhost:8080"
    assert "Tea is ready" in on_workstation(world, line).output


@each_release
def test_an_assigned_drill_of_the_first_release_gets_the_same_verdict_in_old_and_new_runs():
    """Its webhook has no caBundle, so its own repair breaks no guard rail, but cannot make the webhook work."""
    old = LabRun.objects.get(lab="own-webhook")
    forks.go_back(old.cluster)
    assignment = Assignment.objects.get(lab="own-webhook")
    enrollment = assignment.course.enrollments.create(name="Student 2", word="amber oak", joined=0)
    for lab_run in (old, runs.open_run(assignment, enrollment).cluster.run):
        session = DrillSession(lab_run, lab_of(lab_run))
        with VirtualCluster.restore(state_of(lab_run.cluster)) as copy:
            copy.play(session.drill.scripts.repairs[0])
            current = watched_settings(copy, session.drill.lab.beginning.objects)
            assert regressions(session.expectations().baseline, current) == set()
            assert "x509" in copy.shell("sleep 60; kubectl create configmap test")[0]
            verdict = Check(copy, session.expectations()).run()
            assert (verdict.stage, verdict.problems[0]) == ("now", "A ConfigMap cannot be created.")
    assert Client().get(f"/class/{assignment.code}/assignments/{assignment.pk}/").status_code == 200


@pytest.mark.parametrize("release", RELEASE_0_3)
def test_a_frozen_exam_task_opens_and_gets_the_same_verdict_again():
    submission = FrozenSubmission.objects.get(reason=FrozenSubmission.Reason.EXAM)
    arguments = [Course.objects.get().code, submission.pk]
    goals = [goal for step in submission.verdicts for goal in step["goals"]]
    assert [goal["status"] for goal in goals] == ["passed", "passed", "wrong"]
    assert "The file has the cluster IP" in Client().get(reverse("submission", args=arguments)).text
    download = Client().get(reverse("submission-file", args=arguments))
    forks.unpack(io.BytesIO(download.getvalue()), "copy")
    assert containers(resume("copy"))

    task = ExamTask.objects.filter(pk=submission.task_id)
    verdict = task.values("outcome", "met", "credit").get()
    assert verdict["credit"] == 0.75
    task.update(outcome=ExamTask.Outcome.WAITING, met=[], credit=0)
    FrozenSubmission.objects.update(is_pending=True)
    grading.grade(submission.task_id)
    assert task.values(*verdict).get() == verdict


@pytest.mark.parametrize("release", RELEASE_0_3)
def test_a_student_returns_to_an_open_assignment():
    assignment = Assignment.objects.get(lab="own-webhook")
    student = roster.join(assignment, "Student 1", assignment.course.enrollments.get().word)
    assert student.cluster.run == LabRun.objects.get(lab="own-webhook")
    assert Client().get(f"/clusters/{student.cluster.name}/lab/").status_code == 200
