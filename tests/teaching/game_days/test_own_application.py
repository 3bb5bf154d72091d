"""The game day for a learner's own application: its format, its pages, and the shortcuts that must not pass it."""

import shutil
import threading
from dataclasses import replace
from functools import cache
from queue import Queue
from unittest.mock import Mock

import pytest
from django.test import Client
from django.urls import reverse

from core.analysis.resilience.results import BASELINE, Options, Report, Row, Verdict
from core.lib.kube import requests
from core.models import ExperimentRun, LabRun, SavedCheckpoint
from core.simulator.engine.history import forks
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobCanceled, Request, Requester
from core.simulator.jobs.queue import Job, JobQueue
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.drills import jobs
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import GAME_DAYS
from core.teaching.game_days import proofs, starting
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.own_application import page, session
from core.teaching.game_days.own_application.jobs import measure_application
from core.teaching.game_days.own_application.session import ApplicationSession
from core.teaching.parsing.fields import BadLab
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts import checks
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.analysis.resilience import objects
from tests.support.soak import in_soak
from tests.support.teaching.labs.game_days.runs import Learner

FOLDER = GAME_DAYS / "5-your-own-application"
LIMITS = "  node: 60\n  drain: 0\n  rollout: 0\n  bad-release: 0\n"
SHOP = (
    "kubectl create deployment shop --image=example.com/shop:1 --port=80",
    "kubectl set resources deployment shop --requests=cpu=100m,memory=64Mi",
)
DESCRIBE = "kubectl create configmap image.web --from-literal=image.toml='ports = [8080]'"
first_state = starting.first_state


@cache
def empty():
    lab = read_lab(FOLDER)
    return first_state(lab, lab.experiment, 1, START)


@cache
def hardened():
    return jobs.play(empty(), proofs.read_claims((FOLDER / "designs.txt").read_text())[0].script)


def changed(state, *lines):
    return jobs.play(state, read_script("test", "\n".join(f"> {line}" for line in (*lines, "run 60s"))))


def measured(state, limits=None, first=None):
    lab = read_lab(FOLDER)
    step = replace(lab.experiment, max_outage=limits or {"drain": 0})
    return measure_application(state, first or empty(), replace(lab, steps=(step,)))


def edited(tmp_path, old, new):
    lesson = shutil.copytree(FOLDER, tmp_path / "own") / "lesson.md"
    lesson.write_text(lesson.read_text().replace(old, new))
    return lesson.parent


@pytest.mark.parametrize(("seed", "designs"), [(1, 1), *(in_soak(seed, None) for seed in range(1, 5))])
def test_designs_are_proven(seed, designs):
    """`make check` plays the untouched cluster and the first design, and `make soak` all designs."""
    notes = list(proofs.prove(FOLDER, seed, designs))
    assert [note.text for note in notes if note.is_problem] == []
    assert notes[0].text.endswith("Deploy an application that has a Service.")


def test_shortcuts_keep_a_run_from_starting():
    state = changed(
        hardened(),
        "add node/worker-4",
        "kubectl create service clusterip decoy --tcp=80",
        "kubectl run free --image=nginx",
        SHOP[0],
        "kubectl set resources deployment shop --requests=cpu=1m,memory=1500Mi",
        "kubectl autoscale deployment web --min=3 --max=12",
    )
    assert measured(state).problems == [
        "The cluster must keep its original nodes and etcd members.",
        "The Service decoy has no ready endpoints.",
        "Set resources.requests.cpu for the container free of Pod free.",
        "Set resources.requests.memory for the container free of Pod free.",
        "Each Pod of Deployment shop must request at least 100m of CPU.",
        "The application requests 1201m of CPU, but the resource budget is 1200m.",
        "The application requests 2268Mi of memory, but the resource budget is 2Gi.",
    ]


def test_hidden_parts_and_own_descriptions_do_not_count():
    state = changed(
        hardened(),
        "kubectl label node worker-1 topology.kubernetes.io/zone=mine --overwrite",
        "kubectl create deployment hidden --image=nginx -n kube-system",
        "kubectl create namespace ingress-nginx",
        *(f"{line} -n ingress-nginx" for line in SHOP),
        DESCRIBE,
        *SHOP,
        "kubectl expose deployment shop --cluster-ip=None",
        "run 30s",
        "kubectl annotate pods -l app=shop cluster-viz.dev/start-seconds=0",
        "kubectl -n kube-public create configmap images.stand-ins --from-literal=images=shop:dev",
    )
    assert [each.partition(". ")[0] for each in measured(state).problems] == [
        "The nodes must keep their original zones.",
        "Deployment kube-system/hidden cannot be tested",
        "Only your teacher can describe the image example.com/web:1.0",
        "Only your teacher can set up stand-ins",
        "Remove the annotation cluster-viz.dev/start-seconds from the Pods of Deployment shop.",
        "Deployment ingress-nginx/shop cannot be tested",
        "No request reaches the Service shop",
    ]


def test_throttled_service_cannot_lower_the_rate():
    state = changed(
        empty(),
        "kubectl create deployment slow --image=registry.k8s.io/hpa-example --port=80",
        "kubectl set resources deployment slow --limits=cpu=400m,memory=128Mi",
        "kubectl expose deployment slow",
    )
    assert measured(state).problems == ["The Service slow must be able to serve 12 requests per second."]


@pytest.mark.soak
def test_application_with_a_database_and_a_job_can_pass():
    container = "{name: redis, readinessProbe: {tcpSocket: {port: 6379}}, lifecycle: {preStop: {sleep: {seconds: 5}}}}"
    state = changed(
        hardened(),
        "kubectl create deployment cache --image=redis:7 --port=6379 --replicas=3",
        "kubectl set resources deployment cache --requests=cpu=100m,memory=64Mi",
        "kubectl patch deployment cache -p 'spec: {template: {spec: {containers: [" + container + "]}}}'",
        "kubectl expose deployment cache",
        "kubectl create job migrate --image=example.com/migrate:1",
    )
    result = measured(state)
    assert (result.problems, result.missed, result.cpu) == ((), [], 600)


def test_service_behind_the_entry_point_counts_without_users():
    lines = (*SHOP, "kubectl expose deployment shop", "kubectl set env deployment/web SHOP_URL=http://shop")
    result = measured(changed(hardened(), *lines))
    assert (result.problems, result.missed) == ((), ["drain"])
    assert list(result.report["services"]) == ["default/web"]


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("extra", "fault"), [("worst-node", "node"), ("drain-all", "drain")])
def test_data_that_only_an_extra_run_loses_misses_its_fault(extra, fault):
    limits = {"node": 60, "drain": 0}
    rows = tuple(Row(each, each, Verdict.SURVIVED) for each in limits)
    loss = Row(extra, extra, Verdict.FAILED, lost_data=("StatefulSet/default/db",))
    assert ApplicationResult.of(Report(Options(), rows=rows), limits, 100).is_met
    result = ApplicationResult.of(Report(Options(), rows=rows, extra_rows=(loss,)), limits, 100)
    assert result.missed == [fault]
    assert "data loss" in page._side(read_lab(FOLDER), 1, result)["cells"][fault].text


@pytest.mark.django_db(transaction=True)
def test_store_that_loses_its_data_misses_the_limit_without_an_outage():
    copy = VirtualCluster.restore(empty())
    for name, kind, replicas, volume in (
        ("kafka", "StatefulSet", 2, {"emptyDir": {}}),
        ("couchdb", "Deployment", 1, {"hostPath": {"path": "/srv"}}),
    ):
        container = objects.GRACEFUL | {
            "volumeMounts": [{"name": "data", "mountPath": "/data"}],
            "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}},
        }
        store = objects.workload(name, kind, container, {"volumes": [{"name": "data", **volume}]}, replicas=replicas)
        copy.execute(requests.Request("create", f"{kind.lower()}s.apps", "default", body=store))
        copy.execute(requests.Request("create", "services", "default", body=objects.service(name)))
    copy.run(60)
    result = measured(copy.state(), {"rollout": 0})
    assert (result.problems, result.missed, result.outages) == ((), ["rollout"], {"rollout": 0})
    assert result.report["rows"][0]["lost_data"] == ("Deployment/default/couchdb",)


def test_description_counts_only_if_the_game_day_started_with_it():
    described = changed(hardened(), DESCRIBE, "kubectl rollout restart deployment web")
    assert measured(described, first=described).is_met
    assert "Only your teacher" in measured(hardened(), first=described).problems[0]
    assert "Only your teacher" in measured(changed(described, "kubectl delete configmap image.web")).problems[0]


@pytest.mark.parametrize(
    ("limits", "lines"),
    [
        ({"drain": 0}, [*SHOP, "kubectl expose deployment shop", "load service/default/web 1"]),
        ({"drain": 0}, SHOP),
        ({"drain": 900}, ["kubectl create pdb web --selector=app=web --min-available=3"]),
        ({"spike": 900, "lost-dependency": 900}, []),
        ({"rollout": 900}, [*SHOP, "kubectl expose deployment shop", "kubectl rollout pause deployment web"]),
    ],
    ids=["decoy Service", "workload without a Service", "blocked drain", "not judged", "one target not judged"],
)
def test_robust_workload_does_not_cover_for_the_rest(limits, lines):
    state = changed(hardened(), *lines, "kubectl annotate services --all cluster-viz.dev/users=1")
    result = measured(state, limits)
    assert (result.problems, result.missed, result.is_met) == ((), list(limits), False)
    assert "web (50/s)" in str(result.report["assumptions"])


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("node: 60", "nodes: 60", "unknown fault 'nodes'; choose from"),
        ("node: 60", "node: 1m", "the limit of 'node' must be"),
        ("node: 60", "zone: 60", "needs 'zones'"),
        (LIMITS, "  {}\n", "at least one fault"),
        ("cpu_budget: 1200m\n", "", "'cpu_budget' is required"),
        ("2Gi", "much", "'memory_budget' must be a quantity"),
    ],
)
def test_invalid_step_is_reported(tmp_path, old, new, message):
    with pytest.raises(BadLab, match=rf"lesson.md:\d+: .*{message}"):
        read_lab(edited(tmp_path, old, new))


@pytest.mark.django_db(transaction=True)
def test_student_misses_meets_and_is_ranked(client, settings, tmp_path, monkeypatch):
    settings.LABS = [edited(tmp_path, LIMITS, "  drain: 0\n").parent]
    monkeypatch.setattr(starting, "first_state", lambda *_: empty())
    classroom = assignments.add(courses.create(), "game-day", "own", assignments.Schedule())
    client.post("/join/", {"code": classroom.code, "name": "Ada"})
    learner = Learner(client, client.post(f"/me/assignments/{classroom.pk}/open").url)
    student = classroom.students.get()
    assert "Deploy an application" in learner.do("start-experiment")
    assert "has no question" in learner.do("answer", "0")
    assert not ExperimentRun.objects.exists()

    forks.reset(learner.cluster, changed(hardened(), *SHOP, "kubectl expose deployment shop"))
    learner.do("start-experiment")
    assert "Objective missed" in learner.column()
    assert LabRun.objects.get().steps["objective"]["passed"] is None

    forks.reset(learner.cluster, hardened())
    learner.do("start-experiment")
    assert "Objective met" in learner.column()
    assert LabRun.objects.get().steps["objective"]["passed"] is not None
    assert "example.com/shop:1" in client.get(f"{learner.url}runs").text
    assert "A node is drained" in client.get(f"{learner.url}report.html").text
    (row,) = Client().get(f"/class/{classroom.code}/").context["ranking"]
    assert (row["best"], row["result"].is_met) == (2, True)

    monkeypatch.setattr("core.web.reports.jobs.start", start := Mock(return_value=None))
    client.post(reverse("report", args=[learner.cluster.name]) + "start", {"source": "cluster"})
    assert start.call_args.args[-1].baseline == row["result"].report["options"]["baseline"] == BASELINE

    queue = JobQueue()
    queue.add(Job(Request("report", Requester(f"student {student.enrollment_id}", is_limited=True)), None))
    queue.finish(queue.start_next(0), 10_000, 0)
    monkeypatch.setattr(session, "check_admission", lambda *request: queue.check_admission(Request(*request), 0))
    assert "used your share" in learner.do("start-experiment")


@pytest.mark.django_db(transaction=True)
def test_long_run_delays_no_check_and_stops_when_it_is_deleted(monkeypatch):
    started, finish = Queue(), threading.Event()

    def results(client, get_arguments):
        positions.publish(7)
        started.put(client.is_wanted)
        finish.wait(120)
        positions.publish(0)
        raise JobCanceled

    monkeypatch.setattr(starting, "first_state", lambda *_: hardened())
    lab = read_lab(FOLDER)
    run = starting.start_game_day(lab)
    monkeypatch.setattr(JobClient, "results", results)
    ApplicationSession(LabSession(run, lab), lab.experiment).start()
    all_checks = threading.Barrier(checks.SLOTS + 1, timeout=30)
    others = range(-checks.SLOTS, 0)
    try:
        is_wanted = started.get(timeout=120)
        LabRun.objects.update(step=lab.steps.index(lab.experiment))
        assert "number 7 in the queue" in Client().get(reverse("lab-step", args=[run.cluster.name])).text
        for other in others:
            checks.submit(other, all_checks.wait)
        assert checks.position(others[-1]) == 0
        all_checks.wait()
        assert is_wanted()
        ExperimentRun.objects.all().delete()
        assert not is_wanted()
    finally:
        all_checks.abort()
        finish.set()
        for each in (run.pk, *others):
            checks.wait(each)


@pytest.mark.django_db(transaction=True)
def test_run_with_an_unreadable_checkpoint_ends(monkeypatch):
    monkeypatch.setattr(starting, "first_state", lambda *_: hardened())
    lab = read_lab(FOLDER)
    run = starting.start_game_day(lab)
    SavedCheckpoint.objects.update(packed=b"damaged")
    ApplicationSession(LabSession(run, lab), lab.experiment).start()
    checks.wait(run.pk)
    assert "could not be measured" in str(ExperimentRun.objects.get().outcome)
