"""Periodic jobs repeat, and none can stop another."""

import inspect
import threading
from queue import SimpleQueue
from unittest.mock import Mock

import pytest
from django.db import connection
from django.utils.module_loading import import_string

from core.models import Cluster
from core.models.drills import DOWNTIME_MIN
from core.simulator import periodic
from core.simulator.periodic import JOBS, WEB, WORKER, Job
from core.simulator.processes.shared_state import CLAIM_SECONDS
from core.teaching.exams import ending
from tests.support.machine import eventually

pytestmark = pytest.mark.quick

OFTEN, NEVER = 0.001, 3600


@pytest.fixture
def register(monkeypatch):
    """Adds a job to an empty table, and returns its function."""
    threads = {}
    monkeypatch.setattr(periodic, "JOBS", {})
    monkeypatch.setattr(periodic, "_threads", threads)

    def add(name, effect=None, period=OFTEN, processes=(WEB,), **options):
        monkeypatch.setitem(globals(), name, Mock(side_effect=effect))
        periodic.JOBS[name] = Job(f"{__name__}.{name}", period, processes, **options)
        return globals()[name]

    yield add
    for thread in threads.values():
        thread.stop()
        thread.join(60)


def wait_for_runs(function, count):
    eventually(lambda: function.call_count >= count, every=OFTEN)


@pytest.mark.parametrize("name", JOBS)
def test_job_names_a_function_without_arguments(name):
    inspect.signature(import_string(JOBS[name].function)).bind()


def test_a_late_run_loses_no_claim_and_counts_as_no_downtime():
    assert 2 * JOBS["claims"].period < CLAIM_SECONDS
    assert 2 * JOBS["exam-heartbeat"].period < DOWNTIME_MIN


def test_a_process_runs_only_its_own_jobs_and_starts_each_once(register):
    own, other = register("own"), register("other", processes=(WORKER,))
    periodic.start_all(WEB)
    periodic.start_all(WEB)
    periodic.wake("other")
    wait_for_runs(own, 3)
    assert not other.called
    assert [thread.name for thread in threading.enumerate()].count("own") == 1


def test_failing_and_slow_jobs_stop_no_other(register, monkeypatch):
    monkeypatch.setattr(periodic, "logger", Mock())
    release = threading.Event()
    slow, failing, healthy = register("slow", release.wait), register("failing", ValueError), register("healthy")
    periodic.start_all(WEB)
    wait_for_runs(slow, 1)
    wait_for_runs(failing, failing.call_count + 3)
    wait_for_runs(healthy, healthy.call_count + 3)
    assert slow.call_count == 1
    assert periodic.logger.exception.call_count == 1
    release.set()


def test_a_wake_up_during_a_run_causes_another_run(register):
    release = threading.Event()
    job = register("job", release.wait, NEVER, runs_at_start=True)
    periodic.start("job")
    wait_for_runs(job, 1)
    periodic.wake("job")
    periodic.wake("job", within=NEVER)
    release.set()
    wait_for_runs(job, 2)
    periodic.wake("job")
    wait_for_runs(job, 3)


@pytest.mark.django_db(transaction=True)
def test_a_failed_run_leaves_no_connection_open(register):
    inherited = SimpleQueue()

    def query_and_fail():
        inherited.put(connection.connection)
        Cluster.objects.get()

    register("job", query_and_fail)
    periodic.start("job")
    assert [inherited.get(timeout=60) for _ in range(2)] == [None, None]


@pytest.mark.django_db(transaction=True)
def test_a_frequent_job_keeps_its_connection_to_sqlite(register):
    is_open = SimpleQueue()

    def query():
        is_open.put(connection.connection is not None)
        Cluster.objects.count()

    register("job", query)
    periodic.start("job")
    assert [is_open.get(timeout=60) for _ in range(2)] == [False, connection.vendor == "sqlite"]


@pytest.mark.django_db
def test_the_exam_timer_runs_again_at_the_next_deadline(register, monkeypatch):
    timer = register(ending.TIMER, period=NEVER)
    periodic.start_all(WEB)
    monkeypatch.setattr(ending, "end_due_exams", lambda: OFTEN)
    ending.check_deadlines()
    wait_for_runs(timer, 1)
