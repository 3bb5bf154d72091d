"""Real jobs of different kinds run together, in forks and in new processes."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest
from django.db import connections
from django.test import Client

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.predictions import prediction_client
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.results import Options
from core.models import Cluster
from core.simulator.jobs import child, launcher, server
from core.simulator.jobs.client import JobClient
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts.jobs import using
from core.web.reports.stored_baseline import StoredBaseline
from tests.support.linux.kernel.load.shop import fault
from tests.support.simulator.jobs import functions
from tests.support.web.reports.samples import MANIFEST
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

CRASHING_FORKS = "import os; os.register_at_fork(after_in_child=lambda: os.kill(os.getpid(), 9))"


def without_scheduler(name):
    world = World(name, workers=1)
    world.run(30)
    fault(world, "kill", "scheduler")
    world.run(30)
    Cluster.objects.filter(name=name).update(paused=True, clock_base=world.now)
    return Cluster.objects.get(name=name)


def try_cause(cluster):
    (incident,) = incidents(ClusterView.of(cluster))
    return Client().post(f"/clusters/{cluster.name}/do/test-cause", {"target": incident.cause.id}).status_code


def report(*faults, workers=1):
    options = Options(faults=faults, advice=False)
    return list(JobClient("report").results(lambda: ({"web.yaml": MANIFEST}, options, workers)))


def together(calls):
    def run(call):
        try:
            return call()
        finally:
            connections.close_all()

    with ThreadPoolExecutor(len(calls)) as pool:
        return list(pool.map(run, calls))


def test_three_cause_tests_at_once():
    assert together([partial(try_cause, without_scheduler(name)) for name in ("a", "b", "c")]) == [200] * 3


@pytest.mark.soak
def test_twenty_jobs_of_mixed_kinds_all_finish():
    cluster, drill = without_scheduler("demo"), DrillLab(lab_named("service-unreachable", 1))
    broken = jobs.set_up(drill).state
    repaired = jobs.play(broken, drill.scripts.repairs[0])

    def passes(kind, state):
        with using(JobClient(kind)):
            return not jobs.judge(state, drill.expectations(broken.time)).stage

    calls = [
        *[lambda: report("rollout")[-1].rows[0].fault == "rollout"] * 3,
        *[lambda: prediction_client.ask(cluster, PlannedFault("kill", "etcd-0"), ahead=10)["until"] == 10] * 4,
        *[lambda: try_cause(cluster) == 200] * 4,
        *[lambda: jobs.set_up(drill).state.time >= broken.time] * 3,
        *[lambda: not passes("check", broken)] * 3,
        *[lambda: passes("grading", repaired)] * 3,
    ]
    assert together(calls) == [True] * 20


@pytest.mark.soak
def test_if_a_trial_fork_dies_new_processes_give_the_same_report(monkeypatch, tmp_path):
    run_report = partial(report, "drain", "rollout", "bad-release", workers=2)
    assert jobs.call(functions.main_module) == server.__name__
    forked = run_report()[-1]
    (tmp_path / "sitecustomize.py").write_text(CRASHING_FORKS)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    launcher.stop()
    try:
        assert jobs.call(functions.main_module) == child.__name__
        *results, spawned = run_report()
        assert spawned.rows == forked.rows
        (baseline,) = (each for each in results if isinstance(each, StoredBaseline))
        (page,) = JobClient("replay").results(lambda: (baseline, spawned.rows[0].experiment, "en"))
        assert b'id="payload"' in page
    finally:
        launcher.stop()


def test_macos_never_forks(monkeypatch):
    with monkeypatch.context() as macos:
        macos.setattr(sys, "platform", "darwin")
        macos.delattr(os, "fork")
        assert not child.is_fork_safe.__wrapped__()
