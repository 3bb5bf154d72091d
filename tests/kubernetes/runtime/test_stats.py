"""What a container uses: what its processes declare and write, within its limits."""

import pytest

from core.kubernetes.runtime.stats import NOTHING, usage
from tests.support.kubernetes.runtime.boxes import Box, script_at

pytestmark = pytest.mark.quick

MIB = 1 << 20


def test_usage_lasts_from_the_start_to_the_end_of_the_process() -> None:
    box = Box()
    made = box.start()
    assert usage(made, 99.0) == NOTHING
    assert usage(box.at(160.0), 160.0).memory_bytes == 9 * MIB
    box.runtime.kill_container(made, 161.0)
    after = usage(box.at(162.0), 162.0)
    assert (after.cpu_millis, after.memory_bytes, after.processes) == (0, 0, 0)


def test_memory_grows_if_it_is_told_to() -> None:
    steady, leaking = Box().start(), Box().start(settings={"memory-growth": 2.0})
    assert usage(steady, 130.0).memory_bytes == usage(steady, 9999.0).memory_bytes
    assert usage(leaking, 160.0).memory_bytes - usage(steady, 160.0).memory_bytes == 120 * MIB


def test_nobody_uses_more_than_the_limit() -> None:
    box = Box()
    leaking = box.start(settings={"memory-growth": 2.0}, memory_limit=20 * MIB)
    assert usage(leaking, 999.0).memory_bytes == 20 * MIB
    assert (box.at(999.0).exits_at, box.at(999.0).reason) == (105.5, "OOMKilled")


@pytest.mark.parametrize(
    ("image", "command", "reason"),
    [
        ("mongo", (), "OOMKilled"),
        ("polinux/stress", ("stress", "--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"), "OOMKilled"),
        ("polinux/stress", ("stress", "--vm", "1", "--vm-bytes", "50M", "--vm-hang", "1"), ""),
        ("vish/stress", ("/stress", "-mem-total", "150Mi"), "OOMKilled"),
        ("vish/stress", ("/stress", "-cpus", "2"), ""),
    ],
)
def test_a_process_that_needs_more_than_its_limit_is_killed(image: str, command: tuple, reason: str) -> None:
    box = Box()
    assert box.at(200.0, box.start(image, *command, memory_limit=64 * MIB)).reason == reason


@pytest.mark.parametrize(
    ("script", "layer", "log"),
    [
        pytest.param("echo one > /a; echo two > /b; sleep 99", 2 * 4096, 0, id="files"),
        pytest.param("while true; do echo 0123456789; sleep 1; done", 0, 60 * (11 + 40), id="a-line-a-second"),
    ],
)
def test_what_a_script_writes_takes_room_on_the_disk(script: str, layer: int, log: int) -> None:
    used = usage(script_at(159.5, script), 159.5)
    assert (used.layer_bytes, used.log_bytes) == (layer, log)


def test_a_log_is_rotated() -> None:
    chatty = script_at(1e7, "while true; do echo 0123456789; sleep 1; done")
    assert usage(chatty, 1e7).log_bytes == 50 * MIB


def test_the_disk_is_taken_until_the_container_is_removed() -> None:
    box = Box()
    box.runtime.kill_container(box.start("busybox", "sleep", "999", settings={"disk-growth": 1.0}), 160.0)
    dead = box.at(999.0)
    assert (usage(dead, 999.0).disk_bytes, usage(dead, 999.0).processes) == (60 * MIB, 0)


def test_what_runs_in_the_background_is_counted() -> None:
    assert usage(script_at(160.0, "sleep infinity & sleep infinity & wait"), 160.0).processes == 3


def test_processes_are_counted_up_to_the_limit_of_a_pod() -> None:
    forking = Box().start("busybox", "sleep", "infinity", settings={"process-growth": 10.0})
    assert (usage(forking, 110.0).processes, usage(forking, 9999.0).processes) == (101, 4096)
