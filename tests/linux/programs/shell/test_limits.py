"""Endless and huge scripts end at the container's limits. They run only in the simulated shell."""

import pytest

from core.linux.kernel.limits import CPU_PER_UNIT, UNITS_PER_SECOND
from tests.support.linux.kernel.node import Node

BIG = "x=a; for i in {1..21}; do x=$x$x; done; "


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("x=a; while :; do x=$x$x; done", "a string of the shell can hold 4 MiB"),
        ("x=a; while :; do x+=$x; done", "a string of the shell can hold 4 MiB"),
        (BIG + "echo ${x//a/$x}", "a string of the shell can hold 4 MiB"),
        ("printf %999999999999s", "a string of the shell can hold 4 MiB"),
        ("x=$(cat /dev/zero)", "a program can hold 4 MiB of input"),
        ("read x < /dev/zero", "a string of the shell can hold 4 MiB"),
        ('set -- ""; while :; do set -- "$@" "$@"; done', "a command or array of the shell can hold"),
        ("echo {1..99999999999}", "a command or array of the shell can hold"),
        ("echo " + "{a,b}" * 40, "a command or array of the shell can hold"),
        ("f() { f; }; f", "the stack of the shell can hold"),
        ("x='eval $x'; eval $x; :", "the stack of the shell can hold"),
        ("echo " + "$(" * 500, "the shell can nest"),
        ("{ " * 500, "the shell can nest"),
        ("echo " + '"${a:-' * 500, "the shell can nest"),
        ("echo $((" + "(" * 150 + "1" + ")" * 150 + "))", "the shell can nest"),
        ("a=a; echo $((a))", "the shell can nest"),
        ("echo $((" + "1+" * 5000 + "1))", "an arithmetic expression can hold"),
        ("echo " + "a " * 20_000, "a command of the shell can hold"),
        (BIG + "[[ $x == *$x* ]]", "a pattern of the shell can hold"),
        (BIG + "echo ${x##*${x:0:4000}b}", "needs more computation"),
        ("echo " + "/*/.." * 12, "a command or array of the shell can hold"),
    ],
    ids=lambda value: value[-30:],
)
def test_a_script_ends_at_a_limit_with_a_message(script, message):
    result = Node(strict=False).idle("debian").exec("bash", "-c", script, seconds=3000)
    assert result.status
    assert result.err.startswith("cluster-viz: ")
    assert message in result.err


def test_a_pattern_with_many_stars_does_not_backtrack():
    script = f"case {'a' * 500} in {'*a' * 50}b) echo yes;; *) echo no;; esac"
    assert Node().idle().sh(script).out == "no\n"


def test_a_fork_bomb_stops_at_the_pid_limit(monkeypatch):
    monkeypatch.setattr("core.linux.kernel.processes.PIDS_MAX", 60)
    node = Node(strict=False)
    box = node.start("busybox", "sh", "-c", "f() { f | f & sleep 1000; }; f")
    node.run(20)
    assert "sh: can't fork: Resource temporarily unavailable" in box.log()
    assert len(box.task.processes) <= 60


def test_fork_bombs_that_start_together_share_one_burst(monkeypatch):
    monkeypatch.setattr("core.linux.kernel.calls.replay.MANY_PROCESSES", 8)
    node, burst = Node(strict=False), 3000
    boxes = [node.start("busybox", "sh", "-c", "sleep 1; f() { f | f & }; f; sleep 1000") for _ in range(6)]
    for box in boxes:
        box.task.state.sessions["1"].burst = burst
    node.run(1.5)
    assert burst < sum(box.task.state.cpu_total for box in boxes) / CPU_PER_UNIT < 4 * burst  # six without sharing


def test_the_processes_of_a_fork_bomb_share_one_budget(monkeypatch):
    monkeypatch.setattr("core.linux.kernel.processes.BURST_UNITS", 2000)
    node = Node(strict=False)
    box = node.start("debian", "bash", "-c", ":(){ :|:& };:; sleep 1000")
    node.run(2)
    before = box.task.state.cpu_total
    node.run(20)
    assert 0 < (box.task.state.cpu_total - before) / CPU_PER_UNIT < 2 * 20 * UNITS_PER_SECOND


def test_an_endless_loop_that_changes_something_gets_a_fixed_budget(monkeypatch):
    monkeypatch.setattr("core.linux.kernel.processes.BURST_UNITS", 100)
    node = Node(strict=False)
    box = node.start("busybox", "sh", "-c", "while [ $((i += 1)) -gt 0 ]; do :; done")
    node.run(10)
    assert 0 < int(box.task.processes[1].state["variables"]["i"]) < 10 * UNITS_PER_SECOND


@pytest.mark.parametrize("script", ["select x in a; do :; done", "fc", "[[ a == +(a) ]]", "set -o posix", "read -i a"])
def test_a_feature_that_is_not_simulated_fails_visibly(script):
    box = Node().idle("debian")
    result = box.exec("bash", "-c", f"{script}; echo never")
    assert (result.out, result.status) == ("", 125)
    assert result.err == f"cluster-viz: {box.task.state.notices[0]}\n"


def test_many_processes_get_a_notice_that_they_take_no_memory():
    node = Node(strict=False)
    few, many = (node.start("busybox", "sh", "-c", f"for i in $(seq {n}); do sleep 99 & done; wait") for n in (20, 140))
    node.run(20)
    assert not few.task.state.notices
    assert "takes no memory" in many.task.state.notices[0]
