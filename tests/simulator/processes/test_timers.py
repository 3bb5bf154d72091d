"""A timer fires once, at the time that was set last. These tests use real time."""

import threading
from queue import Queue

import pytest

from core.simulator.processes.timers import Timers

pytestmark = pytest.mark.quick


class Recorder:
    def __init__(self):
        self.calls = []
        self.called = threading.Semaphore(0)

    def __call__(self, subjects):
        self.calls += subjects
        self.called.release(len(subjects))


def test_subjects_fire_in_order_of_time():
    recorder = Recorder()
    timers = Timers(recorder)
    timers.set(1, 0.06)
    timers.set(2, 0.01)
    assert recorder.called.acquire(timeout=5)
    assert recorder.called.acquire(timeout=5)
    assert recorder.calls == [2, 1]


def test_setting_again_replaces_the_time():
    recorder = Recorder()
    timers = Timers(recorder)
    timers.set(1, 0.3)
    timers.set(1, 0.01)
    assert recorder.called.acquire(timeout=5)
    assert not recorder.called.acquire(timeout=0.4)


def test_cancelled_does_not_fire():
    recorder = Recorder()
    timers = Timers(recorder)
    timers.set(1, 0.3)
    timers.cancel(1)
    assert not recorder.called.acquire(timeout=0.4)


def test_timers_that_have_expired_share_one_call(monkeypatch):
    now, calls = 10.0, Queue()
    monkeypatch.setattr("core.simulator.processes.timers.monotonic", lambda: now)
    timers = Timers(calls.put)
    for cluster, delay in enumerate((0.1, 0.2, 0.4)):
        timers.set(cluster, delay)
    now = 10.3
    assert calls.get(timeout=30) == [0, 1]
