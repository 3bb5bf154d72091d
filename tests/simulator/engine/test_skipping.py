"""Skip ahead: the clock runs fast, and a worker sets it back."""

from io import BytesIO

import pytest

from core.models import Cluster, JournalEntry, Revision
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.loop import control
from core.simulator.engine.loop.clock_changes import skip_to
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.simulator.engine.workers import Workers
from tests.support.wall_clock import wall_time_from
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


class LiveCluster:
    """A cluster that follows a wall clock which the test moves."""

    def __init__(self) -> None:
        world = World("skipping")
        self.cluster, self.wall, self.start = world.cluster, world.now, world.now
        Cluster.objects.update(clock_base=self.start, clock_anchor=self.wall, speed=0.25, paused=False)
        self.cluster.refresh_from_db()

    def run_new_worker(self, seconds: float) -> None:
        driver = Driver(Host(self.cluster.pk, WallClock(), f"worker-{self.wall}"))
        for _ in range(round(seconds * 10)):
            self.wall += 0.1
            driver.drive()
        self.cluster.refresh_from_db()


@pytest.fixture
def live():
    live = LiveCluster()
    with wall_time_from(lambda: live.wall):
        yield live


@pytest.mark.parametrize("is_paused", [False, True])
def test_a_skip_ends_at_its_time_despite_a_double_click_and_a_new_worker(live, is_paused):
    if is_paused:
        control.pause(live.cluster)
    skip_to(live.cluster, live.start + 40)
    skip_to(live.cluster, live.start + 40)
    live.run_new_worker(1)
    assert (live.cluster.speed, live.cluster.paused) == (20, False)
    live.run_new_worker(2)
    assert (live.cluster.speed, live.cluster.paused) == (0.25, is_paused)
    assert 40 <= WallClock().now(live.cluster) - live.start < 43


def test_pausing_ends_a_skip(live):
    skip_to(live.cluster, live.start + 40)
    control.pause(live.cluster)
    assert (live.cluster.speed, live.cluster.paused) == (0.25, True)


def test_a_speed_that_you_choose_during_a_skip_stays(live):
    skip_to(live.cluster, live.start + 10)
    control.set_speed(live.cluster, 10)
    live.run_new_worker(2)
    assert live.cluster.speed == 10


@pytest.mark.parametrize("seconds", [-1, 3601, float("nan")])
def test_a_skip_must_end_within_an_hour(live, seconds):
    with pytest.raises(ValueError, match="within the next hour"):
        skip_to(live.cluster, live.start + seconds)


@pytest.mark.parametrize("speed", [0, 1e9])
def test_an_imported_skip_cannot_set_a_speed_out_of_range(live, speed):
    skip_to(live.cluster, live.start + 40)
    entry = JournalEntry.objects.get(data__speed_after=0.25)
    JournalEntry.objects.filter(pk=entry.pk).update(data=entry.data | {"speed_after": speed})
    control.pause(live.cluster)
    assert live.cluster.speed == 20


def test_a_checkpoint_from_a_skip_restores_the_speed_that_you_chose(live):
    skip_to(live.cluster, live.start + 300)
    saved = checkpoints.keep(live.cluster, checkpoints.Why.TIME)
    forks.go_back(live.cluster, saved.pk)
    assert (live.cluster.speed, live.cluster.paused) == (0.25, False)


@pytest.mark.parametrize("is_paused", [False, True])
def test_a_copy_from_a_skip_has_the_clock_that_you_chose(live, is_paused):
    if is_paused:
        control.pause(live.cluster)
    skip_to(live.cluster, live.start + 40)
    live.run_new_worker(1)
    copies = [forks.fork(live.cluster, "present"), forks.unpack(BytesIO(forks.pack(live.cluster)), "imported")]
    live.run_new_worker(2)
    copies.append(forks.fork(live.cluster, "past", at=live.start + 15))
    assert [(each.speed, each.paused) for each in copies] == [(0.25, is_paused)] * 3


def test_a_fork_of_a_time_with_a_fast_clock_runs_at_normal_speed(live):
    control.set_speed(live.cluster, 10)
    live.run_new_worker(1)
    assert forks.fork(live.cluster, "past", at=live.start + 5).speed == 1


def test_a_fork_that_is_slow_to_create_does_not_taint_a_node_again(monkeypatch):
    workers = Workers(speed=60)
    workers.run(0.1)
    workers.act("kill", "node/worker-1")
    workers.run(1.2, steps=12)
    nodes, forked_at = workers.world.all("nodes"), workers.now(workers.row)
    assert "NoExecute" in str(nodes)
    monkeypatch.setattr(kubeconfigs, "keep_quietly", lambda _: workers.wall.advance(2))
    fork = forks.fork(workers.row, "fork")
    driver = Driver(Host(fork.pk, WallClock(), "worker"))
    driver.drive()
    assert not Revision.objects.filter(cluster=fork, resource="nodes", time__gt=forked_at).values_list("actor")
    assert WallClock().now(fork) - forked_at <= 15
