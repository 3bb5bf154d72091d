"""Processes, pipes, signals and sockets, with small programs written for each test."""

import pytest

from core.linux.kernel import outside
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.inodes import EXECUTABLE
from core.linux.kernel.limits import LOG_LINES, PIDS_MAX, UNITS_PER_SECOND
from core.linux.kernel.state import CATCH
from core.linux.kernel.usage import declared_millis
from tests.support.linux.kernel.node import START, Node, Result, run


def container_with(node=None, **programs):
    box = (node or Node(programs)).idle()
    for name in programs:
        box.write(f"/bin/{name}", EXECUTABLE + name, 0o755)
    return box


def test_a_command_gets_its_input_and_returns_its_status():
    assert run("cat", "-", "/absent", stdin="a\xff\n") == Result(
        "a\xff\n", "cat: can't open '/absent': No such file or directory\n", 1
    )


def test_a_container_ends_with_its_process_even_after_a_restart():
    node = Node()
    box = node.start("busybox", "sleep", "30")
    node.run(10)
    node.restart()
    node.run(60)
    assert (box.record.exits_at, box.record.code, box.record.reason) == (START + 30, 0, "Completed")


def test_a_missing_program_is_a_start_error():
    record = Node().start("busybox", "absent").record
    assert (record.code, record.reason) == (128, "StartError")
    assert 'exec: "absent": executable file not found in $PATH' in record.message


def test_a_program_that_is_not_simulated_fails_visibly():
    box = Node().idle()
    assert box.exec("fdisk") == Result("", "cluster-viz: the program fdisk is not simulated\n", 125)
    assert box.task.state.notices == ["the program fdisk is not simulated"]


def test_a_writer_waits_for_its_reader_and_dies_of_sigpipe():
    def writer(system):
        for _ in system.loop():
            system.write("y\n" * 1000)

    def parent(system):
        reader, end = system.pipe()
        pid = system.spawn(["writer"], fds={1: end})
        system.close(end)
        system.sleep(5)
        system.write(system.read_line(reader))
        system.close(reader)
        return system.wait(pid)[1]

    assert container_with(writer=writer, parent=parent).exec("parent") == Result("y\n", "", 128 + Signal.PIPE)


def test_pid_1_gets_only_the_signals_that_it_handles():
    def kill(system):
        system.kill(1, int(system.argv[1]))

    box = container_with(kill=kill)
    assert [box.exec("kill", number).status for number in ("15", "9")] == [0, 0]
    assert box.record.exits_at is None


def test_a_caught_signal_interrupts_only_an_interruptible_sleep():
    def child(system):
        system.signal(Signal.TERM, CATCH)
        first = system.sleep(2)
        system.print(f"{first} {system.sleep(100, interruptible=True)} {system.take_signals()} {system.time() - START}")

    def parent(system):
        pid = system.spawn(["child"])
        system.sleep(1)
        system.kill(pid)
        system.wait(pid)

    assert container_with(child=child, parent=parent).exec("parent").out == "True False [15] 2.0\n"


def test_forks_stop_at_the_pid_limit():
    def forker(system):
        for state in system.loop(count=0):
            try:
                system.spawn(["sleep", "infinity"])
            except SystemCallError as error:
                return system.print(f"{state['count']} {error}")
            state["count"] += 1

    box = container_with(Node({"forker": forker}, strict=False), forker=forker)
    assert box.exec("forker", seconds=1000).out == f"{PIDS_MAX - 2} Resource temporarily unavailable\n"


def test_a_busy_process_shows_as_one_core_and_costs_a_fixed_budget():
    rounds = []

    def busy(system):
        for _ in system.loop():
            rounds.append(system.work(100))

    box = container_with(busy=busy)
    assert box.exec("busy", seconds=10).status is None
    rounds.clear()
    box.node.run(100)
    assert 0 < len(rounds) * 100 <= 102 * UNITS_PER_SECOND
    assert declared_millis(box.task.state) == 1000


def counter(system):
    for state in system.loop(count=0):
        system.set_lazy()
        state["count"] += system.skip(1_000_000, 1)
        system.print(f"{state['count']} {system.time() - START:.0f}")
        state["count"] += 1
        system.sleep(1)


def test_a_lazy_loop_has_no_timer_and_the_same_log_however_often_it_is_entered(monkeypatch):
    monkeypatch.setattr("core.kubernetes.runtime.tasks.find_program", lambda name: counter)
    results = []
    for steps in (1, 7, 500):
        node = Node({"sleep": counter}, strict=False)
        box = node.idle()
        for _ in range(steps):
            node.run(7000 / steps)
            assert node.kernel.next_due() is None
            if steps > 1:
                assert box.task
        results.append(box.log())
    assert results == ["".join(f"{n} {n}\n" for n in range(7001 - LOG_LINES, 7001))] * 3


def server(system):
    if not system.state:
        system.listen(80, "handler")
        system.state["count"] = 0
        system.commit()
    system.sleep(None)


def handler(system):
    line = system.read_line(3)
    system.update(lambda: system.server.update(count=system.server["count"] + 1))
    system.compute(0.05)
    system.print(f"from {system.socket(3).remote.partition(':')[0]}")
    system.sleep(1)
    system.write(f"HTTP/1.1 200 {line}{system.once(lambda: system.server['count'])}", 3)


def client(system):
    fd = system.connect(system.argv[1], int(system.argv[2]), timeout=5)
    system.print("hello", fd)
    system.write(system.read_all(fd, timeout=5))


@pytest.fixture
def pods():
    node = Node({"server": server, "handler": handler, "client": client})
    boxes = container_with(node, server=server), container_with(node, client=client)
    boxes[0].served = boxes[0].command("server")
    node.run()
    return boxes


def test_a_request_reaches_another_pod_and_is_counted(pods):
    first, second = pods
    assert second.exec("client", first.address, "80") == Result("HTTP/1.1 200 hello\n1", "", 0)
    assert first.served.stdout.read() == f"from {second.address}\n"
    (exchange,) = first.node.network.exchanges
    assert (exchange.pod, exchange.outcome, exchange.status, exchange.seconds) == (
        "default/pod-0",
        "answered",
        200,
        1.05,
    )


def test_refused_and_timed_out_are_different_outcomes(pods):
    first, second = pods
    assert (second.exec("client", first.address, "81").err, first.node.now) == ("client: Connection refused\n", START)
    assert (second.exec("client", "10.9.9.9", "80").err, first.node.now) == (
        "client: Connection timed out\n",
        START + 5,
    )


def test_a_port_is_bound_once_in_a_pod(pods):
    assert pods[0].exec("server").err == "server: Address already in use\n"


def test_a_client_outside_the_cluster_connects_to_a_pod(pods):
    from core.linux.kernel.interfaces import Route

    node, route = pods[0].node, Route(pod=pods[0].record.sandbox_id, address="127.0.0.1", port=80, source="127.0.0.1")
    stream = outside.connect(node.kernel, route)
    stream.write("hi\n")
    node.run(1.05)
    assert (stream.read(), stream.at_end) == ("HTTP/1.1 200 hi\n1", True)
    with pytest.raises(SystemCallError) as refused:
        outside.connect(node.kernel, route._replace(port=81))
    assert refused.value.errno == Errno.ECONNREFUSED
