"""Processor time: a busy loop takes a core or what its limit leaves it, and the kernel counts what it was held back."""

from dataclasses import replace

import pytest

from core.kubernetes.runtime.processor import cpu_stat, shared
from core.kubernetes.runtime.stats import usage
from tests.support.kubernetes.runtime.boxes import Box, script_at
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import get

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("script", "millis"),
    [
        ("while true; do :; done", 1000),
        ("yes > /dev/null", 1000),
        ("dd if=/dev/zero of=/dev/null", 1000),
        ("sha256sum /dev/urandom", 1000),
        ("while true; do date; sleep 1; done", 0),
        ("sleep infinity", 0),
        ("for i in 1 2 3; do while :; do :; done & done; wait", 3000),
        ("yes > /dev/null & yes > /dev/null & wait", 2000),
        ("while :; do :; done & sleep infinity", 1000),
    ],
)
def test_cpu_follows_from_what_a_process_does(script: str, millis: float) -> None:
    assert usage(script_at(160.0, script), 160.0).cpu_millis == pytest.approx(millis, abs=1)


def counted_between(box: Box, start: float, end: float) -> dict[str, int]:
    """What cpu.stat counts in an interval, which leaves out the work of starting."""
    before, after = (cpu_stat(box.at(now), now) for now in (start, end))
    return {name: after[name] - before[name] for name in after}


def test_a_limit_throttles_and_the_control_group_says_so() -> None:
    box = Box()
    box.script("while true; do :; done", cpu_limit=250)
    expected = {"usage_usec": 15_000_000, "nr_periods": 600, "nr_throttled": 600, "throttled_usec": 45_000_000}
    assert counted_between(box, 130.0, 190.0) == pytest.approx(expected, rel=0.01)
    assert usage(box.at(190.0), 190.0).cpu_millis == 250


def test_whoever_needs_less_than_the_limit_is_never_throttled() -> None:
    box = Box()
    box.start(cpu_limit=250)
    expected = {"usage_usec": 60_000, "nr_periods": 600, "nr_throttled": 0, "throttled_usec": 0}
    assert counted_between(box, 100.0, 160.0) == expected


@pytest.mark.parametrize(("limit", "waited"), [(20, 29 * 98_000), (600, 0)])
def test_one_request_is_throttled_although_the_average_is_below_the_limit(limit: int, waited: int) -> None:
    node = Node()
    server = node.start("registry.k8s.io/hpa-example", cpu_limit=limit)
    get(server)
    node.tasks.flush()
    counted = cpu_stat(server.record, node.now + 60)
    assert (counted["throttled_usec"], counted["nr_throttled"]) == (waited, round(waited / 98_000))


def test_without_a_limit_there_are_no_periods() -> None:
    assert cpu_stat(script_at(160.0, "while true; do :; done"), 160.0)["nr_periods"] == 0


def test_what_was_counted_stays_when_the_limit_changes() -> None:
    box = Box()
    busy = box.at(160.0, box.script("while true; do :; done", cpu_limit=250))
    wider = box.runtime.update_container(busy, replace(busy.config, cpu_limit=2000), 160.0)
    assert cpu_stat(wider, 160.0) == cpu_stat(busy, 160.0)
    later = counted_between(box, 160.0, 170.0)
    assert (later["usage_usec"], later["nr_throttled"]) == (pytest.approx(10_000_000, rel=0.01), 0)


def test_a_process_that_has_ended_counts_no_further() -> None:
    brief = script_at(9999.0, "while true; do :; done", settings={"exit-after": 5.0})
    assert cpu_stat(brief, 9999.0)["usage_usec"] == cpu_stat(brief, 105.0)["usage_usec"] >= 5_000_000


@pytest.mark.parametrize(
    ("claims", "got"),
    [
        pytest.param([(100, 2), (200, 2)], [100, 200], id="room-for-all"),
        pytest.param([(4000, 1024), (4000, 1024)], [2000, 2000], id="equals"),
        pytest.param([(4000, 3072), (4000, 1024)], [3000, 1000], id="by-weight"),
        pytest.param(
            [(500, 1024), (4000, 1024), (4000, 1024)], [500, 1750, 1750], id="what-one-leaves-the-others-share"
        ),
        pytest.param([], [], id="nobody"),
    ],
)
def test_neighbours_share_by_their_weights(claims: list[tuple[float, int]], got: list[float]) -> None:
    assert shared(claims, 4000) == pytest.approx(got)
