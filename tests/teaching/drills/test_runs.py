"""A drill run through its views, with real set-ups and checks in children of the drill server."""

import io
import shutil
import threading

import pytest
from django.core.management import call_command

from core.linux.kernel.inodes import FILE, Inode
from core.models import ClusterObject, JournalEntry, LabRun, Revision
from core.simulator.engine.history.past import earliest
from core.teaching.drills import jobs
from core.teaching.drills.changes.wording import SPARE_FIELD
from core.teaching.drills.results import DrillResult, result_of
from core.teaching.drills.verdict import Failure, Verdict
from core.teaching.exercise_format.loading.registry import DRILLS
from core.teaching.scripts import checks
from core.terminal.workstation.task_files import learner_files
from tests.support.teaching.labs.drills.runs import NAME, SEED, Learner, broken_cluster, learner, set_up

__all__ = ["learner"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)


def test_drill_opens_broken_without_a_past_and_keeps_its_pass(learner):
    cluster, page = learner.run.cluster, learner.client.get(learner.url).text
    assert (cluster.name, cluster.seed) == (NAME, SEED)
    assert Revision.objects.exclude(revision=None).count() == ClusterObject.objects.count()
    assert {entry.kind for entry in JournalEntry.objects.all()} <= {"continued", "before"}
    assert earliest(cluster) >= broken_cluster().state.time
    assert f"<code>{learner.values['namespace']}</code>" in page
    assert "kube-proxy rejected" not in page
    assert "Send a request" not in page
    assert "Send a request" in learner.do("hint")

    assert "Requests to a Service do not get an answer" in learner.check()
    assert "Your diagnosis is correct" in learner.diagnose()
    learner.repair()
    assert "Your repair works" in learner.check()
    learner.do("over")
    assert "Your earlier pass still counts" in learner.check()
    assert "kube-proxy rejected" in learner.do("debrief")
    assert result_of(learner.run) == DrillResult(True, True, True, True, hints=1, checks=2)
    assert learner.graded() == ["ticket", "cause", "repair", "debrief"]


def test_diagnosis_has_one_answer_and_nothing_counts_after_the_debrief(learner, monkeypatch):
    assert "Select an object and a cause" in learner.do("answer", "service/unknown", 0)
    assert "Select an object and a cause" in learner.do("answer", "node/worker-1", 9)
    assert "is not correct" in learner.diagnose("app2")
    learner.do("over")
    assert "already given your diagnosis" in learner.diagnose()
    assert learner.client.post(f"{learner.url}do/on").status_code == 404
    learner.do("debrief")
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    assert "It earns no points" in learner.check()
    assert result_of(learner.run) == DrillResult(True, False, False, True, hints=0, checks=0)
    assert learner.graded() == ["ticket", "debrief"]


def test_double_click_is_one_check_which_counts_although_the_debrief_is_opened_meanwhile(learner, monkeypatch):
    released, calls = threading.Event(), []
    monkeypatch.setattr(jobs, "judge", lambda *_: calls.append(released.wait(30)) or Verdict())
    assert "Testing a copy" in learner.do("check")
    assert "Testing a copy" in learner.do("check")
    learner.do("debrief")
    assert "which names the cause" in learner.diagnose()
    released.set()
    checks.wait(learner.run.pk)
    assert calls == [True]
    assert result_of(learner.run) == DrillResult(False, False, True, True, hints=0, checks=1)


def test_broken_drill_costs_nothing_and_keeps_its_page(client, settings, tmp_path, monkeypatch):
    settings.LABS = [tmp_path]
    folder = shutil.copytree(DRILLS / f"37-{NAME}", tmp_path / "37-mine")
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    learner = Learner(client, "mine")
    learner.diagnose()
    monkeypatch.setattr(jobs.verdict, "judge", divmod)  # the child crashes
    assert "could not be evaluated" in learner.check()

    monkeypatch.setattr(jobs, "set_up", set_up)
    (folder / "scripts.txt").write_text("== setup\n> kubectl get secret-cause\n")
    refused = client.post("/drills/mine/")
    assert (refused.status_code, "secret-cause" in refused.text) == (409, False)

    (folder / "lesson.md").write_text("nonsense")
    assert "your results are kept" in client.get(learner.url).text
    assert client.post("/drills/mine/").status_code == 404
    assert result_of(learner.run) == DrillResult(True, True, False, False, hints=0, checks=0)


@pytest.mark.parametrize(
    ("path", "seed", "status"), [(NAME, "-1", 400), (NAME, "9" * 30, 400), ("why-three", "1", 404)]
)
def test_start_refuses_a_bad_seed_and_a_lab(client, path, seed, status):
    assert client.post(f"/drills/{path}/", {"seed": seed}).status_code == status
    assert not LabRun.objects.exists()


def test_command_starts_a_second_run_beside_the_first(learner):
    call_command("drill", "start", NAME, "--seed", str(SEED), stdout=(out := io.StringIO()))
    assert f"namespace {learner.values['namespace']} refuses" in out.getvalue()
    assert f"/clusters/{NAME}-2/lab/" in out.getvalue()


def test_learner_gets_only_the_set_up_files_that_the_ticket_names(client, monkeypatch, settings, tmp_path):
    settings.LABS = [tmp_path]
    lesson = shutil.copytree(next(DRILLS.glob(f"*{NAME}")), tmp_path / "with-files") / "lesson.md"
    lesson.write_text(lesson.read_text().replace("\n---\nkind: cause", "Read ~/notes.txt.\n\n---\nkind: cause"))
    files = dict.fromkeys(("/fault.yaml", "/notes.txt"), Inode(FILE, "text"))
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster()._replace(files=files))
    assert set(learner_files(Learner(client, "with-files").run)) == {"/", "/notes.txt"}


def test_a_check_names_the_faulty_object_only_after_the_diagnosis(learner, monkeypatch):
    app, goal = learner.values["app"], learner.drill.repair.criteria.wants[0]
    verdict = Verdict("now", (goal.say,), (False, False), failures=(Failure(0, "now", reason=f"No {app}."),))
    monkeypatch.setattr(jobs, "judge", lambda *_: verdict)
    revealing = [f"<code>{app}</code> answers", f"No {app}."]
    before, after = learner.check(), learner.diagnose()
    assert goal.say in before
    assert [(text in before, text in after) for text in revealing] == [(False, True)] * 2


def test_note_stays_with_its_verdict(learner, monkeypatch):
    note = SPARE_FIELD.format(kind="Deployment", name="web", word="the environment variable DEBUG")
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict(notes=(note,)))
    assert note in learner.check()
    learner.client.defaults["HTTP_ACCEPT_LANGUAGE"] = "de"
    assert "nicht braucht: die Umgebungsvariable DEBUG." in learner.check()
    assert "DEBUG" not in learner.do("over")
