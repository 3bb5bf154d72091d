"""The placement rules in a real Redis. Nothing expires by itself: a test deletes the keys whose time has passed."""

from collections import Counter
from collections.abc import Iterator

import pytest
import redis
from django.test import override_settings

from core.lib.instance.broker import SWEEP
from core.simulator.processes import placement
from core.simulator.processes.placement import Placement
from core.simulator.processes.wakeups import Wakeups
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.simulator.processes.wakeups import answers

ROLE = "worker"
CLUSTERS = range(30)


class Workers:
    def __init__(self, server: redis.Redis, url) -> None:
        self.server, self.placement = server, Placement(server, url)

    def start(self, *names: str) -> None:
        for name in names:
            with override_settings(WORKER_NAME=name):
                self.placement.send_heartbeat()

    def finish_loading(self) -> None:
        for key in self.server.keys("loading:*"):
            self.server.delete(key)

    def begin(self, name: str, cluster: int, **options) -> list[bytes] | None:
        with override_settings(WORKER_NAME=name):
            return self.placement.take(f"{ROLE}.{name}", **options)[cluster]

    def wake(self, cluster: int) -> str:
        self.placement.wake([cluster])
        return self.server.get(placement.home(cluster)).decode()

    def drive(self, cluster: int, **options) -> str:
        """Wake the cluster, pass the wake-up on as a worker does, and return the worker that takes it."""
        while True:
            name = self.wake(cluster).removeprefix(f"{ROLE}.")
            if self.begin(name, cluster, **options) is not None:
                return name

    def drive_all(self, **options) -> list[str]:
        """Drive each cluster once, with enough time between them for a handover."""
        return [self.finish_loading() or self.drive(cluster, **options) for cluster in CLUSTERS]


@pytest.fixture
def workers(monkeypatch: pytest.MonkeyPatch) -> Iterator[Workers]:
    for name in ("WAKE", "TAKE", "HEARTBEAT"):
        script = getattr(placement, name).replace("'EX', ", "'EX', 600 + ").replace("'PX', ", "'PX', 600000 + ")
        monkeypatch.setattr(placement, name, script)
    with redis_server() as url:
        line = Wakeups(url)
        eventually(lambda: answers(line))
        yield Workers(line.redis, url)
        line.redis.close()


def test_new_clusters_spread_evenly_and_stay(workers: Workers) -> None:
    workers.start("a", "b", "c")
    homes = workers.drive_all()
    assert Counter(homes) == {"a": 10, "b": 10, "c": 10}
    assert workers.drive_all() == homes


def test_an_added_worker_gets_its_share_and_then_nothing_moves(workers: Workers) -> None:
    workers.start("a", "b")
    before = workers.drive_all()
    workers.start("c")
    after = workers.drive_all()
    assert (after.count("c"), max(Counter(after).values())) == (9, 11)
    assert {new for old, new in zip(before, after, strict=True) if old != new} == {"c"}
    assert workers.drive_all() == after


def test_a_new_worker_gets_nothing_at_first_and_then_one_cluster_at_a_time(workers: Workers) -> None:
    workers.start("a")
    workers.drive_all()
    workers.start("b")
    assert Counter(map(workers.drive, CLUSTERS)) == {"a": 30}
    workers.finish_loading()
    assert Counter(map(workers.drive, CLUSTERS)) == {"a": 29, "b": 1}


def test_a_cluster_with_open_streams_stays(workers: Workers) -> None:
    workers.start("a")
    workers.drive_all()
    workers.start("b")
    assert set(workers.drive_all(pinned=CLUSTERS)) == {"a"}


def test_only_the_clusters_of_a_lost_worker_move_even_if_tasks_wait_for_it(workers: Workers) -> None:
    workers.start("a", "b", "c")
    before = workers.drive_all()
    assert workers.wake(before.index("c")) == f"{ROLE}.c"
    workers.server.delete(f"{placement.ALIVE}{ROLE}.c")
    after = workers.drive_all()
    assert Counter(after) == {"a": 15, "b": 15}
    assert {old for old, new in zip(before, after, strict=True) if old != new} == {"c"}


def test_an_old_task_takes_back_neither_the_cluster_nor_its_frames(workers: Workers) -> None:
    workers.start("a")
    workers.wake(1)
    with override_settings(WORKER_NAME="a"):
        workers.placement.leave()
    workers.start("b")
    assert workers.wake(1) == f"{ROLE}.b"
    workers.start("a")
    workers.server.rpush("frames1", b"\0frame")
    assert workers.begin("a", 1, inbox="frames", items_max=10) is None
    assert workers.server.llen(workers.wake(1)) == 1, "b already has a task"
    assert workers.begin("b", 1, inbox="frames", items_max=10) == [b"\0frame"]


def test_a_worker_that_leaves_gets_a_task_that_ends_its_wait(workers: Workers) -> None:
    workers.start("a")
    with override_settings(WORKER_NAME="a"):
        workers.placement.leave()
    (message,) = workers.server.lrange(f"{ROLE}.a", 0, -1)
    assert SWEEP.encode() in message
