"""Nested waits and the queue of jobs, in virtual time."""

import atexit
import pickle
from types import SimpleNamespace

import pytest
from django.db import transaction

from core.browser import background, jobs
from core.browser import loop as single
from core.browser.background import sleep
from core.browser.loop import DEPTH_MAX, Pool, exclusive, host
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.kinds import CPU_MAX
from core.simulator.jobs.protocol import JobCanceled, JobDied, JobStalled, Reply

pytestmark = pytest.mark.quick

atexit.register(single.loop.close)


@pytest.fixture(autouse=True)
def tab(monkeypatch, settings):
    """`durations` has the seconds after which each job returns its ID. Other jobs never end."""
    tab = SimpleNamespace(now=0.0, posted=[], durations=[], loop=single.Loop())

    def wait(seconds):
        tab.now += seconds
        assert tab.now < 1000, "a deadlock"

    def finish(head):
        for reply in (Reply.RESULT, Reply.DONE):
            jobs.deliver(head, pickle.dumps((reply, head["id"])))

    def post(head, body):
        tab.posted.append((head["kind"], head["id"]))
        if head["kind"] == "job" and tab.durations:
            tab.loop.call_later(tab.durations.pop(0), finish, head)

    settings.JOB_SERVICE = f"{jobs.__name__}.connect"
    tab.loop.time = lambda: tab.now
    for module in (single, jobs, background):
        monkeypatch.setattr(module, "loop", tab.loop)
    monkeypatch.setattr(single, "_queue", [])
    monkeypatch.setattr(single, "time", SimpleNamespace(thread_time=lambda: tab.now))
    monkeypatch.setattr(jobs, "_ids", iter((1, 2)))
    monkeypatch.setattr(host, "wait", wait)
    monkeypatch.setattr(host, "post", post)
    yield tab
    tab.loop.close()


def run(kind="check", **options):
    return list(JobClient(kind, **options).results(tuple))


def test_only_essential_work_starts_in_an_exclusive_wait():
    ordinary, essential = Pool().submit(int), Pool(is_essential=True).submit(int)
    with exclusive():
        sleep(1)
    assert (ordinary.done(), essential.done()) == (False, True)
    sleep(1)
    assert ordinary.done()


@pytest.mark.django_db(transaction=True)
def test_no_work_joins_a_transaction():
    work = Pool(is_essential=True).submit(int)
    with transaction.atomic():
        sleep(1)
    assert not work.done()


@pytest.mark.parametrize(("size", "depth"), [(1, 1), (2, 2), (50, DEPTH_MAX - 1)])
def test_the_size_of_a_pool_and_the_depth_limit_nested_calls(size, depth):
    pool = Pool(size)
    calls = [pool.submit(lambda: sleep(1) or single.stack.waits) for _ in range(20)]
    sleep(30)
    assert max(call.result(0) for call in calls) == depth


def test_nested_waits_cost_no_processor_time():
    before = single.thread_time()
    Pool().start(lambda: sleep(2))
    sleep(5)
    assert single.thread_time() == pytest.approx(before)


def test_a_notification_ends_a_wait(tab):
    changed = background.Condition()
    assert not changed.wait(1)
    tab.loop.call_later(1, changed.notify_all)
    assert changed.wait(60)


def test_a_failed_periodic_function_is_logged_and_repeated(caplog):
    single.every(2, lambda: 1 / 0)
    sleep(5)
    assert [record.exc_info[0] for record in caplog.records] == [ZeroDivisionError] * 3


def test_an_inner_job_starts_when_the_outer_one_has_ended(tab):
    tab.durations, positions = [5, 5], []
    inner = Pool().submit(run, on_position=positions.append)
    assert (run(), inner.result(0), positions) == ([1], [2], [1, 0])
    assert tab.posted == [("job", 1), ("job-end", 1), ("job", 2), ("job-end", 2)]


def test_an_inner_caller_ends_an_outer_job_that_is_canceled(tab):
    tab.durations = [500, 1]
    inner = Pool().submit(run)
    with pytest.raises(JobCanceled):
        run("report", is_wanted=lambda: tab.now < 3)
    assert inner.result(0) == [2]
    assert tab.now < 10


def test_a_canceled_job_leaves_the_queue(tab):
    tab.durations = [5]
    inner = Pool().submit(run, is_wanted=lambda: False)
    assert run() == [1]
    assert isinstance(inner.exception(0), JobCanceled)
    assert ("job", 2) not in tab.posted


def test_an_exclusive_caller_does_not_wait_for_a_long_job(tab):
    tab.durations = [500, 1]
    inner = Pool().submit(exclusive()(run))
    with pytest.raises(JobStalled, match="one simulation at a time"):
        run("report")
    assert inner.result(0) == [2]


def test_a_job_ends_at_its_time_limit_and_its_late_result_is_dropped(tab):
    tab.durations = [jobs.SLOWDOWN * CPU_MAX + 5, 10]
    with pytest.raises(JobDied):
        run()
    assert run() == [2]


def test_a_dead_worker_fails_its_job_at_once(tab):
    tab.loop.call_later(1, jobs.deliver, {"kind": "job-end", "id": 1}, b"")
    with pytest.raises(JobDied):
        run()
    assert tab.now < 2
