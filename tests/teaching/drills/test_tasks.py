"""A hands-on task through its views: its files, the credit for each goal, and where that credit shows."""

import io
import json
import zipfile

import pytest
from django.core.management import call_command

from core.models import Enrollment, Home, LabRun
from core.simulator.engine.clock import ManualClock
from core.teaching.authoring import uploads
from core.teaching.drills import jobs
from core.teaching.drills.results import result_of
from core.teaching.drills.session import DrillSession
from core.teaching.drills.starting import start_drill
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import plans
from core.teaching.exams.formats import DrawnTask
from core.teaching.exercise_format.loading.registry import DRILLS
from core.teaching.runs.grading import grade
from core.teaching.runs.points import maximum_of, points_of
from core.teaching.scripts import checks
from core.terminal.workstation.home import home_of_student, home_of_user
from core.terminal.workstation.task_files import attach_home, learner_files
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills.runs import SEED, Learner
from tests.support.teaching.labs.drills.tasks import ANSWER, NAME, PARTIAL, prepared_cluster, write
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def _set_up_once(monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: prepared_cluster())


@pytest.fixture
def learner(client):
    return Learner(client, NAME)


def test_check_reads_the_learners_file_and_the_best_check_counts(learner):
    assert "0 of 4 points" in learner.client.get(learner.url).text
    assert "A task has no diagnosis" in learner.do("answer", "node/worker-1", 0)
    cluster, world = learner.run.cluster, World.__new__(World)
    world._live_in(cluster, ManualClock(cluster.clock_base))
    metadata = {"name": learner.values["app"], "namespace": learner.values["namespace"]}
    service = world.create("services", {"metadata": metadata, "spec": {"ports": [{"port": 1}]}})
    write(ANSWER, service["spec"]["clusterIP"])
    column = learner.check()
    assert "1 of 4 points" in column
    assert "<b>The file has the cluster IP</b>" in column
    assert "Goal 1" not in column
    assert "The Service does not answer" in column
    assert "wget: download timed out" in column
    assert "The file does not contain" not in column
    assert "The Service does not answer" not in learner.do("over")
    assert learner_files(learner.run)[ANSWER].data == ""
    assert "The file does not contain" in learner.check()
    assert (points_of(learner.run, learner.drill.lab), maximum_of(learner.drill.lab)) == (1, 4)


def test_partial_credit_reaches_the_submission_and_ends_with_the_debrief(learner, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: PARTIAL)
    column = learner.check()
    assert "&lt;b&gt;mine" in column
    assert ".operand" not in column + str(learner.run.steps)
    assert "uses the same number" not in column
    debrief = learner.do("debrief")
    assert "uses the same number" in debrief
    assert '<details id="debrief-ticket" open>' in debrief, "the goals of a task need its specification"
    document = learner.client.get(f"{learner.url}post-mortem.md").text
    assert "Points: 3 of 4" in document
    assert "[x] **The Service serves the Pods on port" in document
    assert "injected" not in document
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    assert "3 of 4 points" in learner.check()
    rows = grade(io.BytesIO(learner.client.get(f"{learner.url}hand-in").content)).rows
    assert sum(row.points for row in rows) == 3


def test_task_is_solved_without_a_diagnosis_and_listed_by_kind(learner, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    assert "4 of 4 points" in learner.check()
    assert result_of(learner.run).is_finished
    for kind, expected in (("task", [NAME]), ("drill", [])):
        listed = learner.client.get("/drills/", {"kind": kind, "status": "solved"}).context["drills"]
        assert [one.lab.name for one in listed] == expected
    call_command("drill", "list", "--json", stdout=(out := io.StringIO()))
    kinds = {entry["name"]: entry["kind"] for entry in json.loads(out.getvalue())}
    assert (kinds[NAME], kinds["service-unreachable"]) == ("task", "drill")


def test_stored_files_do_not_follow_later_changes(learner, monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: PARTIAL)
    write(ANSWER, "in time")
    write("/diary.txt", "private")
    DrillSession(learner.run, learner.drill.lab).store_files()
    write(ANSWER, "too late")
    learner.check()
    files = DrillSession(learner.run, learner.drill.lab).expectations().files
    assert {path: inode.data for path, inode in files.items()} == {"/publish": "", ANSWER: "in time"}


def test_practice_does_not_overwrite_the_answers_of_a_running_exam(learner, client, monkeypatch):
    monkeypatch.setattr(plans, "plan_of", lambda *_: plans.Plan([DrawnTask(NAME, "networking", SEED)], 10))
    monkeypatch.setattr(checks, "submit", lambda *_, **options: None)
    practice, page = learner.run, client.post("/exams/cka-short/").url
    client.post(f"{page}tasks/1")
    in_exam, exam_home = LabRun.objects.get(exam_task__number=1), Home.objects.exclude(exam=None).get()
    write(ANSWER, "mine", exam_home.pk)
    start_drill(NAME, SEED)
    for run, expected in ((practice, "mine"), (in_exam, "")):
        DrillSession(run, learner.drill.lab).start_over()
        assert learner_files(in_exam)[ANSWER].data == expected


def test_class_gets_partial_credit_and_only_the_students_own_files_count(monkeypatch, settings):
    settings.IS_SHARED = True
    monkeypatch.setattr(jobs, "judge", lambda *_: PARTIAL)
    work = Assigned(f"drill/{NAME}")
    url, run = work.open(), LabRun.objects.get()
    own = home_of_student(Enrollment.objects.get())
    attach_home(run.cluster, own)
    assert learner_files(run)[ANSWER].data == ""
    write(ANSWER, "the student's", own)
    for home_id in (home_of_user(None), own):
        attach_home(run.cluster, home_id)
        assert learner_files(LabRun.objects.get())[ANSWER].data == "the student's"
    work.do("check")
    checks.wait(run.pk)
    page = work.browser.get(url).text
    assert "The file does not contain" in page
    assert "the-answer" not in page
    assert "the-answer" in work.do("debrief")
    assert work.exported() == ("3", "4", "handed in")


def test_uploaded_task_runs_and_hides_what_a_drill_hides(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for path in (DRILLS / f"100-{NAME}").iterdir():
            archive.write(path, f"my-task/{path.name}")
    uploads.install(io.BytesIO(packed.getvalue()), "mine.zip")
    learner = Learner(client, "my-task")
    assert "Check my work" in learner.column()
    assert client.get(f"{learner.url}hand-in").status_code == 409
    assert client.get(f"{learner.url}post-mortem.md").status_code != 200
