"""Outages: their format, the proof of their chain, their debrief, and where they are listed."""

import shutil
from threading import Event

import pytest
from django.urls import reverse

from core.models import Cluster, JournalEntry
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.teaching.drills import outage_debrief, practice
from core.teaching.drills.activity import DrillActivity
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import prove, prove_chain
from core.teaching.exams import plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from core.teaching.exercise_format.loading.registry import DRILLS, LabCatalog, drill_catalog, lab_named, outage_names
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.progress import Progress
from core.teaching.runs.result import Status
from core.teaching.scripts import checks
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.teaching.labs.drills.outages import NAME, cached_untouched_run, learner
from tests.support.teaching.labs.drills.proving import OUTAGES
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

__all__ = ["cached_untouched_run", "learner"]  # fixtures
pytestmark = pytest.mark.django_db(transaction=True)

RESTORED = "The service is restored"


def work(learner, line, seconds):
    cluster = learner.run.cluster
    with VirtualCluster(cluster, cluster.clock_base) as virtual:
        assert virtual.shell(f"{line} -n {learner.values['namespace']}").status == 0
        virtual.run(seconds)
        virtual.save()
        Cluster.objects.update(paused=True, clock_base=virtual.now())


def comparison(learner):
    learner.column()
    checks.wait(f"comparison-{learner.run.pk}")
    return learner.run.steps["debrief"]["comparison"]


def with_chain(folder, *expressions, kind="drill"):
    drill_in(folder, kind, "wants: [{that: 'true', say: S}]")
    chain = [{"say": each, "that": each} for each in expressions]
    lesson = folder / "sample/lesson.md"
    fields = f"source: {{title: T, url: 'https://example.com', simplified: S}}\nchain: {chain}\npath:"
    lesson.write_text(lesson.read_text().replace("path:", fields))
    return DrillLab(read_lab(lesson.parent))


@pytest.mark.parametrize("folder", OUTAGES, ids=lab_name)
def test_built_in_outage_repeats_its_trigger_and_resists_a_restart(folder):
    drill = DrillLab(read_lab(folder))
    *restored, survives = drill.repair.criteria.wants
    assert restored
    assert not any(each.script for goal in restored for each in goal.conditions)
    assert survives.script
    assert any(each.name.startswith("restart") for each in drill.scripts.shortcuts)
    assert not drill.card.has_single_repair
    assert "by_tag" not in (folder / "lab.yaml").read_text(), "a ConfigMap shows how the releases differ"


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("url: https:", "url: javascript:", "starts with https://"),
        ("  simplified:", "  changed:", "'simplified' is missing"),
        ("chain:", "links:", "'chain' is missing"),
        ("source:", "origin:", "'source' is missing"),
        ("chain:", "chain: []\nlinks:", "between 2 and 8 links"),
        ("failed > 0.99", "failed >", "'that': column"),
    ],
)
def test_mistake_is_reported(tmp_path, old, new, error):
    lesson = shutil.copytree(DRILLS / f"203-{NAME}", tmp_path / "mine") / "lesson.md"
    lesson.write_text(lesson.read_text().replace(old, new))
    with pytest.raises(BadLab) as raised:
        read_lab(lesson.parent)
    assert any(error in str(each) for each in raised.value.problems)


def test_task_cannot_be_an_outage(tmp_path):
    with pytest.raises(BadLab, match="unknown field 'source'"):
        with_chain(tmp_path, "true", "false", kind="task")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("seconds", "error"),
    [
        ((0, 40), "already true before the set-up"),
        ((40, 10), "before the previous one"),
        ((10, 700), "not true within 600 s"),
        ((10, 30), "must become true after the drill opens"),
    ],
)
def test_proof_rejects_a_chain_that_does_not_happen(tmp_path, seconds, error):
    drill = with_chain(tmp_path, *(f"now - began >= {each}.0" for each in seconds))
    (problem,) = (note.text for note in prove_chain(drill) if note.is_problem)
    assert error in problem


def test_proof_rejects_an_outage_that_counts_as_restored_without_a_repair(tmp_path):
    with_chain(tmp_path, "now - began >= 10.0", "now - began >= 40.0")
    lesson = tmp_path / "sample/lesson.md"
    lesson.write_text(lesson.read_text().replace("say: S}]", "say: S}, {script: '> within 1s false', say: T}]"))
    assert any("must fail an earlier goal" in note.text for note in prove(lesson.parent, 1))


@pytest.mark.soak
def test_learner_restores_the_service_and_then_prevents_the_next_outage(learner, client):
    work(learner, "kubectl get pods", 300)
    assert RESTORED not in learner.check()
    work(learner, "kubectl delete pods -l app=designer", 60)
    assert RESTORED in learner.check()
    work(learner, "kubectl set env deployment/launcher LAUNCH_TIMEOUT=1m", 60)
    assert "Your repair works" in learner.check()

    debrief, download = learner.drill.debrief, f"{learner.url}post-mortem.md"
    secrets = [debrief.source.url, debrief.source.title, debrief.source.simplified, debrief.chain[1].say]
    pages = "".join(client.get(url).text for url in (learner.url, download, "/learn/", f"/drills/{NAME}/"))
    assert [each for each in secrets if each in pages] == []

    assert "<progress max" in learner.do("debrief")
    stored = comparison(learner)
    assert len(stored["own"]) == len(stored["untouched"]) == 43
    assert stored["own"][30] == pytest.approx(stored["untouched"][30], abs=25)
    assert stored["own"][-1] == stored["own"][33]
    assert stored["untouched"][-1] - stored["untouched"][33] == pytest.approx(5 * 90, abs=25)
    figures = [f"Your run: {stored['own'][-1]}", f"Doing nothing: {stored['untouched'][-1]}", "−0:"]
    for page in (learner.column(), client.get(download).text):
        assert [each for each in secrets + figures if each not in page] == []
    assert "repair" in learner.graded()


@pytest.mark.soak
@pytest.mark.usefixtures("cached_untouched_run")
def test_debrief_has_no_chart_without_the_first_request_counts(learner):
    work(learner, "kubectl get pods", 30)
    JournalEntry.objects.filter(kind="traffic").delete()
    work(learner, "kubectl get pods", 30)
    learner.do("debrief")
    assert len(comparison(learner)["times"]) == len(learner.drill.debrief.chain)
    assert "not enough request counts" in learner.column()


@pytest.mark.soak
@pytest.mark.usefixtures("cached_untouched_run")
def test_time_after_the_removal_of_the_users_is_not_compared(learner):
    work(learner, "kubectl get pods", 42)
    work(learner, "kubectl delete service designer", 120)
    learner.do("debrief")
    comparison(learner)
    assert "Failed requests from 0:00 to 0:50" in learner.column()


def test_stalled_comparison_is_repeated_and_a_failed_one_is_not(learner, monkeypatch):
    errors = [JobFailed(), JobStalled()]

    def fail(*_):
        raise errors.pop()

    learner.do("debrief")
    monkeypatch.setattr(JobClient, "results", fail)
    assert [comparison(learner) for _ in range(3)] == [{}, {"times": {}}, {"times": {}}]


@pytest.mark.soak
def test_check_runs_during_the_comparison(learner, monkeypatch):
    started, checked = Event(), Event()
    monkeypatch.setattr("core.teaching.drills.kind.compare", lambda _: started.set() or checked.wait(30))
    monkeypatch.setattr(outage_debrief.DrillSession, "judge", lambda *_, **__: checked.set())
    learner.do("debrief")
    learner.column()
    assert started.wait(30)
    learner.check()
    assert checked.is_set()
    checks.wait(f"comparison-{learner.run.pk}")


def test_comparison_ends_at_its_cpu_limit(monkeypatch):
    monkeypatch.setattr(outage_debrief, "process_time", iter([0, 1, 2, 21]).__next__)
    *progress, result = outage_debrief.do_nothing(DrillLab(lab_named(NAME)), START, 1000)
    assert [each["percent"] for each in progress] == [0, 1]
    assert len(result["untouched"]) == 3


def test_learn_lists_outages_and_teachers_can_assign_them(client):
    names = [name for name, lab in drill_catalog().labs.items() if lab.drill.is_outage]
    assert [row.item.name for row in client.get("/learn/").context["outages"]] == names
    assert [row.item.name for row in client.get("/learn/?q=product+designer").context["outages"]] == [NAME]
    assert "Neue Sitzungen starten nicht mehr" in client.get("/learn/", headers={"Accept-Language": "de"}).text
    assert NAME in [each.name for each in DrillActivity().choices()]


def test_continue_leads_to_the_next_outage_that_is_not_solved(client):
    first, second, third, *others = outage_names()
    assert second in client.post(reverse("learn-continue"), {"after": first}).url
    solved = [(name, Status.PASSED) for name in (second, third, *others)]
    assert Progress(exam_results=solved[:1]).next_item(first).name == third
    assert Progress(exam_results=solved).next_item(first).name == Progress().course.next_item().name


def test_outages_change_no_draw_and_are_never_suggested(monkeypatch):
    def draws():
        return plans.candidates(), [plans.plan_of(kind, 7) for kind in FORMATS.values()]

    assert practice.suggestion(practice.listed(map(lab_named, outage_names()), Progress())) is None
    drawn = draws()
    others = {name: lab for name, lab in drill_catalog().labs.items() if not lab.drill.is_outage}
    monkeypatch.setattr(plans, "drill_catalog", lambda _: LabCatalog(others, {}))
    assert draws() == drawn


@pytest.mark.parametrize("key", ["DeletionCandidateOfClusterAutoscaler", "ToBeDeletedByClusterAutoscaler"])
def test_autoscaler_taint_is_the_learners_change_in_a_cluster_without_pools(tmp_path, key):
    drill = drill_in(tmp_path, "drill", "wants: [{that: 'true', say: S}]")
    (verdict,) = verdicts(drill, f"kubectl taint node worker-1 {key}:NoSchedule")
    assert "has a new taint" in " ".join(verdict.problems)
