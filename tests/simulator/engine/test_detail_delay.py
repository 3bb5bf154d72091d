"""With the wall clock, Events and journal events that only follow up on a write can wait for a later transaction."""

from math import inf
from unittest.mock import Mock

import pytest

from bench.manifests import deployment
from core.journal.events import Reconciled, RuntimeCalled, WatchDelivered
from core.lib.kube.objects import revision_of
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, JournalEntry, RoleState
from core.simulator.engine.loop.drive import DETAIL_DELAY
from core.simulator.engine.notes import Notes
from core.simulator.processes import driver_cache, role_states, tasks
from tests.support.simulator.engine.workers import Workers

pytestmark = pytest.mark.django_db


@pytest.fixture
def workers():
    workers = Workers(speed=1, nodes=1)
    Cluster.objects.filter(pk=workers.pk).update(watched_until=workers.wall.time + 100)
    workers.run(2)
    workers.run(2)
    workers.wall.advance(2)
    return workers


def change(workers, name):
    """Create a ConfigMap, drive the cluster, and return a query for the journaled delivery of that change."""
    created = workers.world.create("configmaps", {"metadata": {"name": name, "namespace": "default"}})
    workers.run(0.1)
    revision = int(created["metadata"]["resourceVersion"])
    entries = JournalEntry.objects.filter(cluster_id=workers.pk, kind=WatchDelivered.kind)
    return lambda: [one for one in entries.all() if revision in (one.data["revision"], *one.data["also"])]


def test_a_single_change_is_journaled_at_once(workers):
    assert change(workers, "first")()


def test_a_burst_waits_for_one_transaction(workers):
    change(workers, "first")
    second, third = change(workers, "second"), change(workers, "third")
    assert not second()
    assert workers.driver.detail_delay() == pytest.approx(DETAIL_DELAY - 0.1, abs=1e-3)
    workers.run(DETAIL_DELAY)
    assert second()
    assert third()
    assert workers.driver.detail_delay() == inf


def test_a_write_takes_the_waiting_detail_along(workers):
    change(workers, "first")
    second = change(workers, "second")
    workers.world.create("namespaces", {"metadata": {"name": "more"}})
    workers.run(0.1)
    assert second()


def test_a_pause_saves_the_waiting_detail(workers, monkeypatch):
    change(workers, "first")
    second = change(workers, "second")
    monkeypatch.setattr(driver_cache, "owner", lambda: "worker")
    monkeypatch.setitem(tasks.drivers, workers.pk, workers.driver)
    Cluster.objects.filter(pk=workers.pk).update(paused=True)
    assert not second()
    assert tasks.driver_of(workers.pk) is None
    assert second()


@pytest.mark.parametrize(
    ("event", "is_urgent"),
    [
        (Reconciled("scheduler", "scheduler", "a", writes=1, note="bound"), False),
        (Reconciled("scheduler", "scheduler", "a", writes=1, retry_after=2.0), True),
        (Reconciled("kube-proxy/worker-1", "proxy", "a", note="wrote rules"), True),
        (RuntimeCalled("worker-1", "PullImage", "nginx"), True),
    ],
)
def test_an_event_whose_time_matters_does_not_wait(event, is_urgent):
    notes = Notes(lambda: True)
    notes.record(event)
    assert notes.is_urgent == is_urgent


def test_the_events_of_a_large_rollout_follow_its_pods_and_none_is_lost():
    workers = Workers(speed=1, nodes=1)
    workers.act("pause", "kubelet/worker-1")  # so that it gets all Pods in one batch, despite the slow start
    workers.world.create("deployments.apps", deployment(40))
    workers.run(0.1)
    workers.act("resume", "kubelet/worker-1")
    workers.run(0.1)
    last_ready = max(map(revision_of, workers.world.all("pods", "default")))
    started = [revision_of(event) for event in workers.world.all("events", "default") if event["reason"] == "Started"]
    assert len(started) == 40
    assert sum(revision > last_ready for revision in started) > 30


def test_a_worker_stores_the_waiting_events_of_a_cluster_that_has_moved(workers, monkeypatch):
    event = {"metadata": {"name": "late", "namespace": "default"}, "involvedObject": {"namespace": "default"}}
    driver = workers.driver
    driver.host.outbox.send(Request("create", "events", "default", body=event, user=ADMIN), pytest.fail)
    monkeypatch.setitem(tasks.drivers, workers.pk, driver)
    monkeypatch.setattr(tasks, "line", Mock)
    monkeypatch.setattr(tasks, "close_old_connections", lambda: None)  # it would end the test's transaction
    tasks.drive_all({workers.pk: None})
    assert workers.pk not in tasks.drivers
    assert "late" in [one["metadata"]["name"] for one in workers.world.all("events", "default")]


@pytest.mark.parametrize(
    ("due", "is_behind", "seconds", "stored"),
    [
        pytest.param(20.0, False, 0.1, 10.0, id="later timer"),
        pytest.param(20.0, False, role_states.NOTE_EVERY, 20.0, id="later timer, after the interval"),
        pytest.param(5.0, False, 0.1, 5.0, id="earlier timer that the sweep would miss"),
        pytest.param(5.0, True, 0.1, 10.0, id="earlier timer of a cluster that the sweep wakes anyway"),
    ],
)
def test_a_workers_note_waits_unless_the_sweep_needs_it(workers, monkeypatch, due, is_behind, seconds, stored):
    monkeypatch.setattr(role_states, "owner", lambda: "worker")
    for name in ("notes", "unnoted"):
        monkeypatch.setattr(role_states, name, {})
    driver = workers.driver
    tasks.note(driver, 10.0, 1000.0)
    if is_behind:
        change(workers, "first")
    tasks.note(driver, due, 1000.0 + seconds)
    assert [state.due_at for state in RoleState.objects.filter(cluster_id=workers.pk)] == [stored]
