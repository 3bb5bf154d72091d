"""A worker commits each slice once, and nothing leaves it before that commit."""

import time
from math import inf
from unittest.mock import Mock

import pytest
from django.db import connection, connections

from bench.manifests import deployment
from core.journal import on_commit
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, ClusterObject, Failure, unit_of_work
from core.models.refusals import FULL, NotWritable
from core.models.store import store
from core.simulator.engine.loop.host import Host
from core.simulator.processes import cpu_shares, driver_cache, tasks
from core.simulator.processes.cluster_backoff import ClusterBackoffs
from tests.support.world import START, World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def ids(monkeypatch, wall_clock):
    """Three guest clusters with warm drivers, each with a new Deployment. No slice and no transaction runs out of time."""
    worlds = [World(name, workers=0) for name in "abc"]
    monkeypatch.setattr(unit_of_work, "monotonic", lambda: 0.0)
    monkeypatch.setattr(driver_cache, "slice_time", lambda: 0.0)
    monkeypatch.setattr(tasks, "line", Mock)
    monkeypatch.setattr(tasks, "backoffs", ClusterBackoffs())
    Cluster.objects.update(guest=True, clock_base=START, clock_anchor=wall_clock.time)
    ids = [world.cluster.pk for world in worlds]
    drive(ids)
    for world in worlds:
        world.create("deployments.apps", deployment(2))
    yield ids
    for key in list(driver_cache.drivers):
        driver_cache.let_go(key)


@pytest.fixture
def announced(ids):
    """Whether a transaction was open at each announcement."""
    states = []
    remove = on_commit(lambda _: states.append(connection.in_atomic_block))
    yield states
    remove()


def drive(ids):
    tasks.drive_all({pk: [] for pk in ids})


def pods(ids):
    return [ClusterObject.objects.filter(cluster_id=pk, resource="pods").count() for pk in ids]


def test_each_slice_commits_once_and_announces_after_it(ids, announced, monkeypatch):
    commit = Mock(wraps=connection.commit)
    monkeypatch.setattr(connections["default"], "commit", commit)
    drive(ids)
    assert pods(ids) == [2, 2, 2]
    assert commit.call_count == 3
    assert len(announced) > 6
    assert not any(announced)


def test_a_failed_commit_announces_nothing_and_the_work_is_done_again(ids, announced, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(connections["default"], "commit", Mock(side_effect=NotWritable(FULL)))
        drive(ids)
    assert (pods(ids), announced) == ([0, 0, 0], [])
    assert not any(pk in driver_cache.drivers for pk in ids)
    drive(ids)
    assert pods(ids) == [2, 2, 2]


def test_one_clusters_error_leaves_the_others_alone(ids, announced, monkeypatch):
    def save(host, transaction, save=Host.save):
        save(host, transaction)
        if host.cluster_id == ids[1]:
            raise RuntimeError("a bug")

    monkeypatch.setattr(Host, "save", save)
    drive(ids)
    assert pods(ids) == [2, 0, 2]
    assert {failure.cluster_id for failure in Failure.objects.all()} == {ids[1]}
    assert not any(announced)


@pytest.mark.parametrize("writer", ["timer", "stream"])
def test_a_write_after_the_last_round_wakes_the_cluster_once(ids, monkeypatch, writer):
    """A drain evicts from a timer, and a command of `kubectl exec` can call the API after the slice."""
    pk, wakeups = ids[0], Mock()
    drive([pk])
    host = driver_cache.drivers[pk].host
    request = Request("delete", "deployments.apps", "default", deployment(2)["metadata"]["name"], user=ADMIN)
    writes = iter([[], [request]])

    def serve(*_):
        for each in next(writes, []):
            host.api.write(each)
        return False

    if writer == "timer":
        host.agenda.at(host.agenda.now, lambda: host.transport.execute([request]))
    else:
        driver_cache.relays[pk] = Mock(serve=serve, wall_delay=lambda _: inf)
    monkeypatch.setattr(tasks, "line", lambda: wakeups)
    drive([pk])
    wakeups.try_wake.assert_called_once_with(pk)
    drive([pk])
    assert (pods([pk]), wakeups.try_wake.call_count) == ([0], 1)


def test_a_cluster_that_has_used_its_share_waits(ids):
    driver_cache.shares.charge(ids[0], 100, time.monotonic())
    drive(ids)
    assert pods(ids) == [0, 2, 2]


@pytest.mark.parametrize("lock", ["cluster", "database"])
@pytest.mark.parametrize("work", ["processes", "postponed processes", "webhook", "expression"])
def test_long_work_between_transactions_releases_the_locks(ids, monkeypatch, work, lock):
    driver, is_locked = driver_cache.drivers[ids[0]], []
    host = driver.host

    def run(_, between_steps):
        with store.transaction(host.cluster_id):
            pass
        with monkeypatch.context() as patch:
            if lock == "cluster":
                patch.setattr(unit_of_work, "monotonic", lambda: inf)
            else:
                Cluster.objects.update(touched=1)
            between_steps()
        is_locked.append(connection.in_atomic_block)
        raise InterruptedError

    monkeypatch.setattr(host.tasks.kernel, "run", run)
    monkeypatch.setattr(host.batches, "_is_postponed", work == "postponed processes")
    start = {
        "processes": lambda: driver.drive(budget=1),
        "postponed processes": host.refresh,
        "webhook": lambda: host.webhooks.send([Mock(outcome=None)]),
        "expression": lambda: host.server.evaluation.run([Mock(can_wait=False, work=Mock(run=run))], 1),
    }
    with pytest.raises(InterruptedError), store.slice(host.cluster_id):
        start[work]()
    assert is_locked == [False]


def test_endless_work_gets_its_share_after_a_burst():
    shares, subject, now, used = cpu_shares.CpuShares(), 1, 0.0, 0.0
    while now < 100:
        now += shares.delay(subject, now) + 0.05
        used += 0.05
        shares.charge(subject, 0.05, now)
    assert used == pytest.approx(100 * cpu_shares.SHARE + cpu_shares.BURST, rel=0.02)
