"""Cluster time waits for the worker. The worker and the wall clock are simulated."""

from types import SimpleNamespace

import pytest

from core.kubernetes.apiserver.http.directory import Directory
from core.lib.kube.objects import is_true
from core.simulator.engine import pacing
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.lifecycle.status import as_text, cluster_status
from core.simulator.engine.loop import control
from core.simulator.processes.cluster_backoff import ClusterBackoffs
from core.web.dashboard.feed.clock import clock_of
from tests.support.simulator.engine.workers import Workers
from tests.support.world import START

pytestmark = pytest.mark.django_db


def test_a_healthy_host_keeps_exact_pace():
    workers = Workers(speed=1)
    before = workers.row
    workers.run(60, steps=15)  # each timer is up to four seconds late
    after = workers.row
    assert (after.clock_base, after.clock_anchor) == (before.clock_base, before.clock_anchor)
    assert workers.elapsed == pytest.approx(60)
    assert (cluster_status(after)["clock"]["actual_speed"], clock_of(after)["actual"]) == (1, None)
    assert "clock:" not in as_text(cluster_status(after))


def test_the_clock_waits_for_a_stopped_worker_and_goes_on_without_a_jump():
    workers = Workers(speed=20)
    workers.act("replicate", "scheduler")
    workers.run(0.25, steps=3)
    workers.wall.advance(3600)
    assert workers.elapsed == 15
    status = cluster_status(workers.row)
    assert (status["clock"]["actual_speed"], status["clock"]["paused"]) == (0, False)
    assert "clock: stopped, waiting for the worker process" in as_text(status)
    assert clock_of(workers.row) == {"speed": 20, "paused": False, "asleep": False, "until": START + 15, "actual": 0}
    assert workers.row.wall_delay(START + 15.001, workers.wall.time) == 1  # a waiting worker does not spin

    workers.run(0)
    workers.run(3, steps=15)
    assert workers.elapsed == pytest.approx(75)
    workers.assert_healthy()


def test_a_slow_worker_slows_the_clock_and_the_status_says_so():
    workers = Workers(speed=100)
    for _ in range(12):
        workers.run(0.8)
    assert workers.elapsed == pytest.approx(125)
    workers.assert_healthy()
    status = cluster_status(workers.row)
    assert 10 < status["clock"]["actual_speed"] == clock_of(workers.row)["actual"] < 20
    assert "because the server cannot keep up" in as_text(status)

    control.set_speed(workers.row, 1)
    workers.run(1)
    assert clock_of(workers.row)["actual"] is None


def test_a_worker_reports_no_progress_past_work_that_is_still_waiting():
    workers = Workers(speed=1, nodes=3)
    workers.wall.advance(11)
    workers.driver.host.agenda.advance(START + 11)  # three heartbeats are due, and at most two get their turn
    workers.wall.advance(20)
    workers.driver.drive(steps=1)
    workers.wall.advance(20)
    workers.driver.drive(steps=1)
    assert (workers.elapsed, workers.row.clock_limit) == (25, START + 25)


def test_simulated_faults_do_not_hold_the_clock():
    workers = Workers(speed=20)
    workers.act("kill", "node/worker-1")
    workers.run(3, steps=15)
    assert [is_true(node, "Ready") for node in workers.world.all("nodes")] == [False, True]
    workers.act("pause", "node/worker-2")
    for target in ("controller-manager", "scheduler", "cloud-controller-manager", "apiserver", "etcd-0", "etcd-1"):
        workers.act("kill", target)
    workers.run(3, steps=15)
    assert workers.elapsed == pytest.approx(120)


def test_a_cluster_that_fails_is_retried_although_the_clock_waits_for_it():
    workers, backoffs = Workers(speed=1), ClusterBackoffs()
    workers.wall.advance(60)
    assert backoffs.begin(workers.pk, LookupError("broken")) == 1
    workers.wall.advance(1)
    assert backoffs.left(workers.pk) == 0


def test_new_forked_and_reset_clusters_wait_for_their_first_workers():
    workers = Workers(speed=100)
    early = take(workers.row)
    workers.run(0.6, steps=15)
    made = [clusters.create("new", members=1, workers=0), forks.fork(workers.row, "fork"), workers.row]
    forks.reset(made[-1], early)
    for cluster in made:
        assert cluster.virtual_time(workers.wall.time + 3600) - workers.now(cluster) == pytest.approx(15)
        assert pacing.is_waiting(cluster, workers.wall.time + 3600)


def test_the_api_does_not_answer_from_a_row_whose_limit_has_passed(monkeypatch):
    workers = Workers(speed=100)
    monkeypatch.setattr(f"{Directory.__module__}.time", SimpleNamespace(monotonic=lambda: 0.0))
    directory = Directory(lambda name: workers.driver.host.server)
    directory.find("test")
    workers.run(0.4, steps=10)
    assert workers.now(directory.find("test").cluster) == pytest.approx(START + 40)


def test_stepping_moves_the_limit_along():
    workers = Workers(speed=1)
    cluster = workers.row
    control.pause(cluster)
    while cluster.clock_base < START + 20:
        control.step(cluster)
    control.resume(cluster)
    assert cluster.virtual_time(workers.wall.time + 3) == pytest.approx(cluster.clock_base + 3)
