"""Hostile commands in a container end at its own limits. They never reach the host, and cost it a bounded amount of work."""

import sys

import pytest

from core.linux.kernel.calls.replay import Replay
from core.linux.kernel.limits import BURST_UNITS, RUN_UNITS_MAX, UNITS_PER_SECOND
from core.linux.kernel.usage import declared_millis
from tests.support.linux.kernel.node import Node
from tests.support.soak import in_soak

SECONDS = 30


@pytest.fixture
def units(monkeypatch):
    """The work that processes do, in the kernel's units."""
    spent, work = [0], Replay.work

    def counted(system, amount):
        spent[0] += amount
        work(system, amount)

    monkeypatch.setattr(Replay, "work", counted)
    return spent


@pytest.mark.parametrize(
    "script",
    [
        "while :; do :; done",
        in_soak("while :; do i=$((i + 1)); [ $i = x ] && exit; done"),
        "while :; do echo $RANDOM > /tmp/f; done",
        "yes",
        "cat /dev/urandom | tr -d x > /dev/null",
    ],
)
def test_an_endless_loop_shows_as_load_and_leaves_the_container_usable(units, script):
    node = Node(strict=False)
    box = node.start("busybox", "sh", "-c", script)
    node.run(SECONDS)
    assert units[0] < BURST_UNITS + 3 * SECONDS * UNITS_PER_SECOND
    assert declared_millis(box.task.state) >= 900
    assert box.sh("echo alive", seconds=0) == ("alive\n", "", 0)


def test_many_busy_containers_share_one_budget(units):
    node = Node(strict=False)
    for _ in range(30):
        node.start("busybox", "sh", "-c", "while :; do echo $RANDOM > /tmp/f; done")
    node.run(SECONDS)
    assert units[0] < 3 * (BURST_UNITS + SECONDS * UNITS_PER_SECOND)


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("f() { f | f & }; f; sleep 100", None),
        ("x=a; while :; do x=$x$x; done", "cluster-viz:"),
        ("x=$(cat /dev/urandom)", "cluster-viz:"),
        ("f() { f; }; f", "cluster-viz:"),
        ("printf '%0200d' 0 | sed 's/$/x/' | grep -E '^(0|00)+\\1$'", "cluster-viz:"),
        ("cat /dev/urandom > /tmp/f", "No space left on device"),
        ("cd /tmp; while mkdir d$((i = i + 1)); do :; done", None),
    ],
)
def test_a_bomb_ends_at_a_limit(units, script, message):
    node = Node(strict=False)
    box = node.idle()
    result = box.sh(script, seconds=SECONDS)
    assert message is None or message in result.err
    assert units[0] < RUN_UNITS_MAX + BURST_UNITS + 3 * SECONDS * UNITS_PER_SECOND
    assert node.idle().sh("echo alive").out == "alive\n"


def test_no_command_touches_the_host(tmp_path, monkeypatch):
    secret = tmp_path / "secret"
    secret.write_text("of the host")
    monkeypatch.setenv("HOST_SECRET", "of the host")
    script = f"""
        cat {secret} ../../../../..{secret} /proc/1/root{secret} /proc/self/environ; env; ls {tmp_path}
        ln -s {secret} /tmp/link; cat /tmp/link; echo changed > /tmp/link; sed -i s/host/pod/ {secret}
        tar cf - {secret} | tar xf - -C /tmp; cp {secret} /tmp; awk '{{print}}' {secret}; . {secret}
        curl file://{secret}; wget -qO- 127.0.0.1:8000; nc 127.0.0.1 6443
    """
    box = Node().idle("nicolaka/netshoot")
    box.sh(script)  # imports the programs, which reads the host's files
    events, is_recording = [], True

    def record(event, arguments):
        if is_recording and event.startswith(("open", "os.", "socket.", "subprocess.")):
            events.append((event, arguments))

    sys.addaudithook(record)
    try:
        result = box.sh(script)
    finally:
        is_recording = False
    assert events == []
    assert "of the host" not in result.out + result.err
    assert secret.read_text() == "of the host"
