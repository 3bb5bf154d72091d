"""Lazy loops have no timer, and sampled loops run twice a second."""

import random

import pytest

from core.linux.kernel.errors import Signal
from core.linux.kernel.limits import LOG_LINES
from core.linux.kernel.outside import signal_session
from core.linux.kernel.usage import declared_millis
from tests.support.linux.kernel.node import START, Node
from tests.support.soak import cases

WEEK = 7 * 86400
LAZY = [
    'i=0; while true; do echo "$i: $(date)"; i=$((i+1)); sleep 1; done',
    "while sleep 2.5; do date +%T; hostname >&2; let n+=3; echo $n > /dev/null; done",
    'trap "exit 0" TERM; n=1; until false; do t=$(date); printf "$t\\n$n\\n"; n=$(expr $n + 2); sleep 3 & wait $!; done',
    "while :; do echo $((i++)) && sleep 1 && sleep 0.5; done",
    "while true; do echo a; sleep 2; done & while true; do echo b$((i++)); sleep 3; done",
    "while :; do sleep 1; i=$((i - 1)); done",
]


def start(script, image="busybox", shell="sh"):
    node = Node(strict=False)
    return node, node.start(image, shell, "-c", script)


def variables(box):
    return [each.state.get("variables") for each in box.task.state.processes]


@pytest.mark.parametrize("seed", cases(2, len(LAZY)))
def test_a_lazy_loop_ends_in_the_same_state_however_it_is_observed(seed, monkeypatch):
    draw, results = random.Random(seed), []
    for looks in (0, 3, 25):
        node, box = start(LAZY[seed])
        node.kernel.keep_lines = 20
        for moment in [*sorted(draw.uniform(20, 200) for _ in range(looks)), 200.25]:
            node.run(START + moment - node.now)
            assert node.kernel.next_due() is None
            assert box.task
            if looks == 3:
                node.restart()
                node.kernel.keep_lines = 20
        results.append((box.log().split("\n")[-21:], variables(box), box.task.state.log.total))
    monkeypatch.setattr("core.linux.programs.shell.loops.pacing._only_reaches_log", lambda *_: False)
    node, box = start(LAZY[seed])
    node.run(200.25)
    assert node.kernel.next_due() is not None
    assert results == results[:1] * 3
    lines, *rest = results[0]  # two loops that write at the same moment can do so in either order
    assert sorted(lines) == sorted(box.log().split("\n")[-21:])
    assert rest == [variables(box), box.task.state.log.total]


@pytest.mark.soak
def test_a_week_of_logging_costs_only_the_lines_that_are_kept():
    node, box = start(LAZY[0])
    node.run(WEEK)
    lines = box.log().split("\n")[:-1]
    assert (len(lines), lines[-1]) == (LOG_LINES, f"{WEEK}: Thu Jan  8 00:00:00 UTC 2026")
    assert box.exec("ps").out.endswith(" ps\n")
    assert box.task.state.last_pid < 20


@pytest.mark.parametrize("script", ["while :; do :; done", "while true; do i=$((i+1)); echo $i; done"])
def test_a_busy_loop_uses_one_core_without_a_timer(script):
    node, box = start(script)
    node.run(5)
    assert (node.kernel.next_due(), declared_millis(box.task.state)) == (None, 1000)


@pytest.mark.parametrize(
    "script",
    [
        "while true; do date >> /tmp/log; sleep 1; done",
        "exec > /tmp/log; while true; do date; sleep 1; done",
        "date() { touch /tmp/x; }; while true; do date; sleep 1; done",
        "echo 'touch /tmp/x' > /tmp/date; chmod +x /tmp/date; PATH=/tmp:$PATH; while true; do date; sleep 1; done",
        "while true; do x=$x.; sleep 1; done",
        "while true; do i=$((i+1)); sleep $i; done",
        "while true; do echo $RANDOM; sleep 1; done",
        "while true; do printf .; sleep 1; done",
        "while true; do date -d nonsense; sleep 1; done",
        "i=0; while [ $i -lt 100 ]; do i=$((i+1)); sleep 1; done",
        "set -e; i=100; while true; do let i--; sleep 1; done",
    ],
)
def test_a_loop_that_others_could_notice_keeps_its_timer(script):
    node, _ = start(script)
    node.run(20)
    assert node.kernel.next_due() is not None


@pytest.mark.parametrize(("pause", "late"), [("sleep 30", 20), ("sleep 30 & wait $!", 0)])
def test_a_trap_ends_a_lazy_loop_after_the_foreground_command(pause, late):
    node, box = start(f"trap 'echo bye $i; exit 7' TERM; while true; do i=$((i+1)); {pause}; done")
    node.run(3010)
    box.exec("kill", "1")
    node.run(60)
    assert (box.record.exits_at, box.record.code, box.log()) == (START + 3010 + late, 7, "bye 101\n")


def test_a_loop_that_repeats_itself_is_sampled_and_says_so_once():
    node, box = start("while sleep 0.01; do cat /etc/hostname; n=$((n+1)); done")
    node.run(60)
    assert box.log().count("cluster-viz: the output of this loop is sampled") == 1
    assert 130 <= box.log().count("pod-0") <= 150
    assert int(variables(box)[0]["n"]) == pytest.approx(6000, rel=0.15)
    assert box.task.processes[1].weight == pytest.approx(50, rel=0.15)


@pytest.mark.parametrize("head", ["while true", "while sleep 0.01"])
def test_a_load_generator_sends_two_real_requests_a_second(head):
    node = Node(strict=False)
    server = node.start("nginx")
    node.run(5)
    node.start("busybox", "sh", "-c", f"{head}; do wget -q -O- {server.address}; done")
    node.run(5)
    node.network.exchanges.clear()
    node.run(20)
    assert 36 <= sum(bool(each.spans) for each in node.network.exchanges) <= 44
    assert sum(each.weight for each in node.network.exchanges) > 50 * 20


def test_a_faster_clock_samples_less_often_and_counts_as_many_requests():
    node = Node(strict=False)
    node.kernel.set_speed(60)
    node.start("busybox", "sh", "-c", f"while sleep 0.01; do wget -qO- {node.start('nginx').address}; done")
    node.run(10)
    node.network.exchanges.clear()
    node.run(120)
    assert 29 <= sum(bool(each.spans) for each in node.network.exchanges) <= 31
    assert sum(each.weight for each in node.network.exchanges) > 50 * 120


def test_a_sampled_loop_notices_a_change_and_goes_on_at_the_usual_pace():
    node, box = start("until [ -e /tmp/go ]; do sleep 0.1; done; echo on; sleep 100")
    node.run(30)
    assert box.task.processes[1].weight > 1
    box.write("/tmp/go", "")
    node.run(1)
    assert (box.log(), box.task.processes[1].weight) == ("on\n", 1)


def test_a_trap_interrupts_the_pause_of_a_sampled_loop():
    node, box = start("trap 'exit 3' TERM; while true; do cat /dev/null; done")
    node.run(10.1)
    signal_session(node.kernel, box.task, 1, Signal.TERM)
    node.run()
    assert (box.record.exits_at, box.record.code) == (node.now, 3)


def test_a_counter_that_a_loop_tests_is_exact():
    script = "while true; do i=$((i+1)); [ $i = 200 ] && break; done; echo $i"
    assert Node(strict=False).idle().sh(script) == ("200\n", "", 0)
