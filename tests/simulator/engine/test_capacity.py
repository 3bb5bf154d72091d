"""When an instance is over capacity. Clusters are unsaved rows, and the wall clock is a number."""

import pytest

from core.models import Cluster
from core.simulator.engine import capacity
from core.simulator.engine.capacity import Episode, Sample

pytestmark = pytest.mark.quick

START = 1_000_000.0
CALM, STRAINED = Sample(40, 0), Sample(40, 40)


def overloaded_at(*phases: tuple[Sample, int]) -> list[int]:
    """Take each sample every three seconds for the given time. Return the seconds at which there is an overload."""
    episode, second, found = Episode(), 0, []
    for sample, seconds in phases:
        for _ in range(seconds // 3):
            episode = episode.after(sample, START + second)
            found += [second] * episode.is_overloaded(START + second)
            second += 3
    return found


def served(speed: float, wait: float) -> list[bool]:
    """Return whether a cluster is slow in each of 90 seconds, if every wake-up waits for `wait` wall seconds."""
    cluster, slow = Cluster(speed=speed, clock_base=START, clock_anchor=START), []
    cluster.extend_clock(START, START)
    due = START + 10 / speed + wait
    for wall in (START + second for second in range(90)):
        while due <= wall:
            now = cluster.virtual_time(due)
            cluster.extend_clock(due, now)
            due += (10 - now % 10) / speed + wait
        slow.append(capacity.is_slow(cluster, False, wall))
    return slow


@pytest.mark.parametrize("sample", [STRAINED, Sample(40, 0, requests=60, page_wait=1.5)], ids=["workers", "web"])
def test_lasting_strain_is_an_overload_until_the_instance_has_been_calm_for_a_while(sample):
    assert overloaded_at((sample, 60), (CALM, 60)) == list(range(45, 78, 3))


@pytest.mark.parametrize(
    "phases",
    [
        pytest.param([(STRAINED, 39), (CALM, 12), (STRAINED, 39)], id="two bursts"),
        pytest.param([(Sample(40, 3), 300)], id="a few heavy clusters"),
        pytest.param([(Sample(9, 9, requests=60, page_wait=9), 300)], id="a small instance on a busy machine"),
        pytest.param([(Sample(40, 0, requests=2, page_wait=9), 300)], id="a few slow requests"),
        pytest.param([(Sample(40, 11, requests=60, page_wait=0.45), 300)], id="just below the thresholds"),
    ],
)
def test_this_is_no_overload(phases):
    assert overloaded_at(*phases) == []


def test_short_breaks_do_not_end_an_episode():
    assert overloaded_at(*[(STRAINED, 6), (CALM, 6)] * 5)[0] == 48


def test_less_strain_keeps_an_overload_than_starts_one():
    assert overloaded_at((STRAINED, 48), (Sample(40, 8), 120))[-1] == 165


def test_an_overload_before_a_restart_is_forgotten():
    episode = Episode(START, START + 600).after(STRAINED, START + 630)
    assert episode == Episode(START + 630, START + 630)


@pytest.mark.parametrize(("speed", "wait"), [(1, 0), (1, 4), (100, 0.5), (0.25, 10)])
def test_a_clock_that_keeps_up_with_real_time_or_its_lower_speed_is_not_slow(speed, wait):
    assert not any(served(speed, wait))


@pytest.mark.parametrize("speed", [1, 20])
def test_wake_ups_that_wait_for_long_are_an_overload_even_if_all_clocks_stop_together(speed):
    assert overloaded_at(*((STRAINED if is_slow else CALM, 3) for is_slow in served(speed, 12)[::3]))


def test_a_worker_that_runs_no_cluster_is_absent_and_slows_nothing():
    cluster, wall = Cluster(clock_base=START, clock_anchor=START), START + 60
    cluster.extend_clock(START, START)
    assert not capacity.is_worker_absent([cluster], wall - 19, wall)
    assert capacity.is_worker_absent([cluster], START, wall)
    assert not capacity.is_worker_absent([cluster], 0.0, START + 10)  # no clock waits yet
    assert (capacity.is_slow(cluster, False, wall), capacity.is_slow(cluster, True, wall)) == (True, False)
