"""A short game day through its views, with real measurements in children of the drill server."""

import shutil
from dataclasses import asdict, replace
from functools import cache
from math import ceil
from unittest.mock import DEFAULT, patch

import pytest

from core.lib.kube.requests import PatchType
from core.models import ChaosExperiment, Component, ExperimentRun, LabRun
from core.simulator.engine.injection import chaos
from core.simulator.engine.injection.dispatch import do
from core.simulator.engine.loop.clock_changes import skip_to
from core.simulator.jobs.protocol import JobDied, JobStalled
from core.teaching.classes import dates
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading import gradebook
from core.teaching.classes.student_work import step_checks
from core.teaching.classes.submissions.contents import objects_of
from core.teaching.drills import jobs
from core.teaching.drills.proofs import START
from core.teaching.drills.script import read_script
from core.teaching.exercise_format.loading.registry import GAME_DAYS, lab_named
from core.teaching.game_days import starting
from core.teaching.game_days.budget import Result
from core.teaching.game_days.history import run_history
from core.teaching.game_days.measuring import measure
from core.teaching.game_days.session import GameDaySession
from core.teaching.labs import study
from core.teaching.runs.record_store import with_work
from core.teaching.runs.records import record_of
from core.teaching.scripts import checks
from core.teaching.topics.topics import topics
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills.instructor import send
from tests.support.teaching.labs.game_days.runs import Learner
from tests.support.wall_clock import stop_wall_clock

pytestmark = pytest.mark.django_db(transaction=True)
SHORT = {"seconds: 240": "seconds: 20", "percent: 93": "percent: 50", "at 30s": "at 5s"}
first_state = starting.first_state


@cache
def state():
    lab = lab_named("short")
    return first_state(lab, lab.experiment, 1, START)


@pytest.fixture(autouse=True)
def lab(settings, tmp_path, monkeypatch):
    """The first game day, cut to 20 seconds: one replica fails 75% of the requests, and four fail about 33%."""
    lesson = shutil.copytree(GAME_DAYS / "1-losing-a-node", tmp_path / "short") / "lesson.md"
    for old, new in SHORT.items():
        lesson.write_text(lesson.read_text().replace(old, new))
    settings.LABS = [tmp_path]
    monkeypatch.setattr(starting, "first_state", lambda *_: state())
    return lab_named("short")


def test_learner_misses_rewinds_meets_and_compares(client, monkeypatch):
    monkeypatch.setattr(study, "topic_of", lambda name: topics()[0])
    assert 'action="/labs/losing-a-zone/"' in client.get("/drills/").text
    learner = Learner(client, client.post("/labs/short/").url)
    assert "The error budget is 40 of 80 requests" in learner.column()
    assert "has no question" in learner.do("answer", "0")
    assert "estimate" in learner.do("start-experiment")
    assert learner.cluster.speed == 10
    assert "rewind the cluster before" in learner.do("start-experiment")
    learner.run(learner.world(), 18)
    live = learner.column()
    assert "estimate" in live
    assert 'data-layout="chart"' in live
    assert ">api: 1<" in live
    assert "Objective missed" not in live
    assert '<dd class="tone-ok">0%' not in live

    # Undoing the fault, stopping the clients and stopping the experiment change nothing.
    do(learner.cluster, "restart", Component.objects.get(kind="node", state="stopped").target)
    do(learner.cluster, "unload", "service/default/web")
    chaos.stop(learner.cluster)
    assert "Objective missed" in learner.column()
    assert "What to review" in learner.column()
    assert sum(ExperimentRun.objects.get().outcome["bad"]) in range(55, 61)
    assert learner.cluster.speed == 1
    assert LabRun.objects.get().steps["experiment"]["passed"] is None

    assert "Start the experiment" in learner.do("rewind")
    assert not ChaosExperiment.objects.exists()
    learner.harden()
    learner.do("start-experiment")
    learner.column()
    ExperimentRun.objects.filter(number=2).update(outcome=None)  # as after a restart of the server
    learner.do("skip-experiment")
    assert "Objective met" in learner.column()
    assert "What to review" not in learner.column()
    assert ExperimentRun.objects.get(number=2).outcome["replicas"]["api"][0] == [0, 4]
    assert LabRun.objects.get().steps["experiment"]["passed"] is not None
    learner.do("over")
    assert LabRun.objects.get().steps["experiment"]["passed"] is not None

    page = client.get(f"{learner.url}runs")
    changed = {(each.object, each.field): each[2:] for each in page.context["differences"]}
    assert changed.keys() == {(f"deployment/{name}", field) for name in ("web", "api") for field in ("replicas", "")}
    assert changed["deployment/web", "replicas"] == ("1", "4")
    assert [(each["name"], bool(each["lanes"])) for each in page.context["histories"]] == [
        ("Run 1", True),
        ("Run 2", True),
    ]
    assert [client.get(f"{learner.url}runs?left={bad}").status_code for bad in ("3", "x", "")] == [404] * 3


def test_instructors_design_does_not_count(client):
    learner = Learner(client, client.post("/labs/short/").url)
    LabRun.objects.update(has_teacher_faults=True)
    world, body = learner.world(), {"spec": {"replicas": 4}}
    for name in ("web", "api"):
        send(world, "patch", "deployments.apps", "default", name, body=body, patch_type=PatchType.MERGE)
    learner.run(world, 15)
    learner.do("start-experiment")
    learner.do("skip-experiment")
    assert "Objective missed" in learner.column()


def test_changing_what_is_measured_does_not_count(lab):
    def problems(*lines):
        designed = jobs.play(state(), read_script("test", "\n".join(f"> {line}" for line in lines)))
        return jobs.call(measure, designed, lab.beginning, lab.experiment).problems

    assert problems(
        "kubectl delete quota pods",
        "kubectl set selector service api run=decoy",
        "kubectl run decoy --image=nginx",
        "kubectl set image deployment/api api=nginx",
        """kubectl patch configmap web -p '{"data":{"default.conf":"server { return 200; }"}}'""",
        "kubectl scale deployment web --replicas=0",
        "run 10s",
        "pause controller-manager",
        "add node/worker-5",
    ) == [
        "The cluster must keep its original nodes and etcd members.",
        "The cluster has a fault, or a chaos experiment is running.",
        "You cannot change selector of the Service api.",
        "You cannot change image of the Deployment api.",
        "You cannot change data of the ConfigMap web.",
        "The Deployment web has fewer replicas than before.",
        "The ResourceQuota pods no longer exists.",
        "The Service api has an endpoint that is not a Pod of the application.",
    ]
    assert problems("kubectl scale deployment web --replicas=8") == [
        "The Deployments request 900m of CPU, but the resource budget is 800m."
    ]
    config = "events {} http { server { listen 80; return 200; } }"
    bypass = f"""kubectl exec deploy/web -- sh -c 'echo "{config}" > /etc/nginx/nginx.conf; nginx -s reload'"""
    assert problems(bypass, "run 2s") == ["Requests were answered without the Service api."]


@pytest.mark.parametrize("line", ["disable controller/taint-eviction", "take-over controller/node"])
def test_a_design_without_one_of_the_controllers_does_not_count(lab, line):
    designed = jobs.play(state(), read_script("test", f"> {line}"))
    problems = jobs.call(measure, designed, lab.beginning, lab.experiment).problems
    assert problems == ["The cluster has a fault, or a chaos experiment is running."]


def test_review_has_the_design_that_met_the_objective(monkeypatch):
    monkeypatch.setattr(GameDaySession, "_measure", lambda *_: Result([10], 40, 80))
    work = Assigned("game-day/short")
    learner = Learner(work.browser, work.open())
    learner.do("start-experiment")
    learner.world().create("configmaps", {"metadata": {"name": "afterward", "namespace": "default"}})
    learner.do("skip-experiment")
    assert "Objective met" in learner.column()
    work.configure("collect")
    review = work.teacher.get(f"{work.base}runs/{learner.cluster.student.pk}/review/")
    assert "spent 25% of the error budget" in review.text
    names = {obj["metadata"]["name"] for obj in objects_of(review.context["cards"][0]["submission"])}
    assert names & {"web", "afterward"} == {"web"}


def test_a_run_counts_from_its_start_although_its_result_arrives_after_the_closing(monkeypatch):
    clock, queue = stop_wall_clock(), []
    started, due = clock.time, dates.as_field(clock.time, "UTC")
    monkeypatch.setattr(GameDaySession, "_measure", lambda *_: Result([10], 40, 80))
    monkeypatch.setattr(checks, "submit", lambda _, measurement, **options: queue.append(measurement))
    work = Assigned("game-day/short", due=due, closes=due)
    learner = Learner(work.browser, work.open())
    learner.do("start-experiment")
    learner.do("to", "0")
    clock.advance(600)
    chaos.stop(learner.cluster)
    queue[0]()
    step_checks.check_active()
    (grade,) = gradebook.read(learner.cluster.student.classroom.course, clock.time).rows[0].grades
    assert (grade.points_on_time, grade.handed_in, learner.cluster.run.step) == (1, started, 0)


def test_class_gets_one_seed_and_is_ranked_by_best_runs(client, monkeypatch):
    classroom, seeds = assignments.add(courses.create(), "game-day", "short", assignments.Schedule()), []
    monkeypatch.setattr(starting, "first_state", lambda lab, step, seed, start: seeds.append(seed) or state())
    failed = {"Ada": [50, 7], "Bo": [3, 9], "Cy": [7], "Di": []}
    for name, runs in failed.items():
        student = roster.join(classroom, name)
        results = [Result([count], 40, 80) for count in runs] + [Result([0], 40, 80, problems=["bypassed"])]
        for number, result in enumerate(results, 1):
            fields = {"number": number, "began": 0, "checkpoint": 0, "outcome": asdict(result), "is_over": True}
            student.cluster.run.experiments.create(**fields)
    console = client.get(f"/class/{classroom.code}/")
    rows = console.context["ranking"]
    assert seeds == [seeds[0]] * 4
    assert [(row["place"], row["work"].name, row["best"]) for row in rows] == [
        (1, "Bo", 1),
        (2, "Ada", 2),
        (2, "Cy", 1),
    ]
    link = f"/clusters/{rows[1]['work'].cluster.name}/lab/runs?right=2"
    assert link in console.text
    assert "Objective met" in client.get(link).text


def test_run_that_ends_during_a_skip_returns_to_normal_speed(client):
    learner = Learner(client, client.post("/labs/short/").url)
    learner.do("start-experiment")
    chaos.stop(learner.cluster)
    skip_to(learner.cluster, learner.cluster.clock_base + 3000)
    learner.column()
    assert learner.cluster.speed == 1


def test_result_does_not_depend_on_the_clock(lab):
    clocks = [
        state().cluster.with_values(speed=speed, paused=paused) for speed, paused in ((0.25, True), (60.0, False))
    ]
    slow, fast = (jobs.call(measure, replace(state(), cluster=each), lab.beginning, lab.experiment) for each in clocks)
    assert slow == fast
    assert slow.failed > slow.budget


def test_history_of_a_run_agrees_with_its_result(lab):
    result = jobs.call(measure, state(), lab.beginning, lab.experiment)
    history = run_history(result, "Run 1", lab.experiment.objective.seconds)
    assert ceil(history["charts"][0]["points"][-1][2]) == result.spent
    changes = [change["at"] for lane in history["lanes"] for change in lane["changes"] if not change["is_initial"]]
    assert any(abs(at - history["markers"][0]["at"]) < 1 for at in changes)
    older = run_history(replace(result, history=""), "Run 1", lab.experiment.objective.seconds)
    assert (older["charts"], older["markers"], older["lanes"]) == (history["charts"][:1], history["markers"], [])


def test_a_stalled_measurement_is_repeated(client):
    learner = Learner(client, client.post("/labs/short/").url)
    with patch.object(GameDaySession, "_measure", side_effect=JobStalled):
        learner.do("start-experiment")
        checks.wait(LabRun.objects.get().pk)
    assert ExperimentRun.objects.get().outcome is None
    learner.column()
    checks.wait(LabRun.objects.get().pk)
    assert ExperimentRun.objects.get().outcome["problems"] == []


def test_a_measurement_whose_job_dies_is_repeated(client):
    learner = Learner(client, client.post("/labs/short/").url)
    with patch.object(jobs, "call", wraps=jobs.call, side_effect=[JobDied, DEFAULT]):
        learner.do("start-experiment")
        checks.wait(LabRun.objects.get().pk)
    assert ExperimentRun.objects.get().outcome["problems"] == []


def test_a_rewind_takes_back_the_work_of_later_steps(client):
    learner = Learner(client, client.post("/labs/short/").url)
    learner.do("start-experiment")
    learner.do("skip-experiment")
    run = LabRun.objects.get()
    checks.wait(run.pk)
    step_id, record = next(iter(run.steps.items()))
    run.steps[step_id] = asdict(with_work(run, record_of(record), True))
    run.save()
    learner.do("rewind")
    assert not record_of(LabRun.objects.get().steps[step_id]).has_work()
