"""Streams in a cluster that runs inline."""

import pytest

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import CLUSTER_STREAMS_MAX, WINDOW, Attach, Dial, End, Exec
from core.linux.kernel.limits import PIPE_CAPACITY
from core.simulator.engine.nodes.disks import load_disk
from core.simulator.engine.streams.kinds import ATTACHED_MAX, SKIPPED
from core.simulator.engine.streams.manager import KUBELET_LOST, SERVER_LOST
from core.simulator.faults import act
from tests.support.simulator.engine.streams.inline import pod, with_pods
from tests.support.simulator.engine.streams.requests import forward, say, sh


@pytest.fixture
def world(db):
    return with_pods()


def commands(world):
    (task,) = (task for task in world.host.tasks.kernel.tasks.values() if task.pod.name == "default/box")
    return [each.argv[0] for each in task.state.processes if not each.hidden and each.pid != task.state.init]


def break_with(world, *fault):
    act(world.cluster, *fault, now=lambda cluster: world.now)
    world.run()


def test_a_command_has_input_output_and_an_exit_code(world):
    data = bytes(range(256)) * 2000
    result = world.host.streams.run(sh("cat; echo oops >&2; exit 3", stdin=True), data)
    assert result == (data, b"oops\n", End(3))


def test_effects_are_saved_before_the_output_that_follows_them(world):
    stream = world.host.streams.open(sh("echo kept > /tmp/note; echo written; sleep 5"))
    assert say(world, stream) == b"written\n"
    (stored,) = load_disk(world.cluster.pk, "worker-1").containers.of_pod("default/box")
    assert stored.task.files["/tmp/note"].data == "kept\n"


def test_a_command_that_sleeps_waits_for_the_clock(world):
    stream = world.host.streams.open(sh("echo one; sleep 5; echo two"))
    assert (say(world, stream), stream.end) == (b"one\n", None)
    assert world.host.streams.next_due() == pytest.approx(world.now + 5, abs=0.1)
    world.run(6)
    assert (say(world, stream), stream.end) == (b"two\n", End(0))


def test_a_shell_keeps_working_while_no_time_passes(world):
    stream = world.host.streams.open(Exec("default", "box", "", ("sh",), stdin=True, tty=True))
    assert say(world, stream).endswith(b"# ")
    for _ in range(3):  # more delay than a session may collect
        assert b"\r\nready\r\n" in say(world, stream, b"for i in $(seq 400); do /bin/true; done; echo ready\r")
    assert say(world, stream, b"sleep 100\r") == b"sleep 100\r\n"
    assert say(world, stream, b"\x03").endswith(b"# ")
    assert b"\r\n130\r\n" in say(world, stream, b"echo $?\r")
    assert say(world, stream, b"cat > /tmp/typed\rhello\r\x04").endswith(b"# ")
    assert b"\r\nhello\r\n" in say(world, stream, b"cat /tmp/typed\r")
    say(world, stream, b"\x04")
    assert stream.end == End(0)


@pytest.mark.parametrize(
    "target", [sh("cat", stdin=True), sh("cat /dev/zero"), sh("sleep 100; sleep 100", stdin=True, tty=True)]
)
def test_a_client_that_leaves_leaves_no_process_waiting(world, target):
    stream = world.host.streams.open(target)
    world.host.streams.exchange()
    assert commands(world)
    stream.close()
    world.host.streams.exchange()
    assert commands(world) == []


def test_unread_output_and_input_are_bounded(world):
    stream = world.host.streams.open(sh("cat /dev/zero", stdin=True))
    stream.write(bytes(WINDOW))
    world.host.streams.exchange()
    world.run(60)
    assert (len(say(world, stream)), len(stream.input)) == (WINDOW, WINDOW - PIPE_CAPACITY)
    assert [len(say(world, stream)) for _ in range(4)] == [2 * WINDOW, 4 * WINDOW, ATTACHED_MAX, ATTACHED_MAX]


def test_a_cluster_has_a_limit_of_streams(world):
    streams = [world.host.streams.open(forward(world, "box", None)) for _ in range(CLUSTER_STREAMS_MAX)]
    with pytest.raises(ApiError, match="a cluster can have 64 open streams"):
        world.host.streams.open(sh("true"))
    streams[0].close()
    assert world.host.streams.run(sh("true")).end == End(0)


@pytest.mark.parametrize(
    ("name", "container", "command", "message"),
    [
        ("nobody", "", "ls", 'pods "nobody" not found'),
        ("box", "x", "ls", "container x is not valid for pod box"),
        ("done", "", "ls", 'unable to upgrade connection: container not found ("c")'),
        ("box", "", "nope", 'container process: exec: "nope": executable file not found in $PATH: unknown'),
        ("box", "", "/etc", 'exec: "/etc": permission denied: unknown'),
    ],
)
def test_a_command_that_cannot_start_is_refused(world, name, container, command, message):
    with pytest.raises(ApiError) as refused:
        world.host.streams.open(Exec("default", name, container, (command,)))
    assert refused.value.message.endswith(message)


@pytest.mark.parametrize(
    ("fault", "why"),
    [
        (("kill", "kubelet/worker-1"), "dial tcp 172.18.0.2:10250: connect: connection refused"),
        (("kill", "node/worker-1"), "dial tcp 172.18.0.2:10250: connect: no route to host"),
        (("partition", "node/worker-1", "apiserver"), "dial tcp 172.18.0.2:10250: i/o timeout"),
        (("kill", "runtime/worker-1"), "containerd.sock: connect: connection refused"),
        (("kill", "apiserver"), "the API server of this cluster is not running"),
    ],
)
def test_a_fault_ends_streams_and_refuses_new_ones(world, fault, why):
    targets = sh("cat", stdin=True), Attach("default", "echo"), forward(world, "web", 80), forward(world, "web", None)
    streams = [world.host.streams.open(target) for target in targets]
    world.host.streams.exchange()
    break_with(world, *fault)
    assert [stream.end for stream in streams] == [End(error=KUBELET_LOST)] * len(targets)
    for target in targets:
        with pytest.raises(ApiError, match=why):
            world.host.streams.open(target)


def test_a_restarted_node_has_ended_its_streams(world):
    targets = sh("cat", stdin=True), Attach("default", "echo"), forward(world, "web", 80)
    streams = [world.host.streams.open(target) for target in targets]
    world.host.streams.exchange()
    act(world.cluster, "kill", "node/worker-1", now=lambda cluster: world.now)
    break_with(world, "restart", "node/worker-1")
    assert [bool(stream.end and stream.end.error) for stream in streams] == [True] * 3


def test_the_proxy_needs_no_kubelet_but_a_node(world):
    target = Dial(world.get("pods", "default", "web")["status"]["podIP"], 80)
    break_with(world, "kill", "kubelet/worker-1")
    assert say(world, world.host.streams.open(target), b"GET / HTTP/1.0\r\n\r\n").startswith(b"HTTP/1.1 200")
    stream = world.host.streams.open(target)
    break_with(world, "kill", "node/worker-1")
    assert stream.end == End(error=SERVER_LOST)


def test_the_end_of_a_container_kills_its_commands(world):
    stream = world.host.streams.open(sh("sleep 1000"))
    world.host.streams.exchange()
    world.api("delete", "pods", "default", "box")
    world.run(40)
    world.host.streams.exchange()
    assert stream.end == End(137)


def test_attach_shows_new_output_and_leaves_the_input_open(world):
    for line in (b"first\n", b"second\n"):
        stream = world.host.streams.open(Attach("default", "echo", stdin=True))
        assert say(world, stream, line) == line
        stream.close_input()
        assert (say(world, stream), stream.end) == (b"", End(0))


def test_stdin_once_closes_the_input_with_its_client(world):
    stream = world.host.streams.open(Attach("default", "once", stdin=True))
    stream.write(b"all\n")
    stream.close_input()
    assert (say(world, stream), stream.end) == (b"all\n", End(0))
    world.run(5)
    assert world.get("pods", "default", "once")["status"]["phase"] == "Succeeded"


def test_attach_to_a_terminal_echoes_and_logs(world):
    stream = world.host.streams.open(Attach("default", "tty", stdin=True, tty=True))
    assert say(world, stream, b"echo $((6 * 7))\r").startswith(b"echo $((6 * 7))\r\n42\r\n")
    say(world, stream, b"exit 4\r")
    world.run(5)
    (status,) = world.get("pods", "default", "tty")["status"]["containerStatuses"]
    assert (stream.end, status["state"]["terminated"]["exitCode"]) == (End(0), 4)


def test_a_slow_client_loses_attached_output(world):
    world.create("pods", pod("loud", "busybox:1.36", "sh", "-c", "sleep 9; head -c 3000000 /dev/zero; sleep 99"))
    world.run(5)
    stream = world.host.streams.open(Attach("default", "loud"))
    world.run(10)
    output = say(world, stream) + say(world, stream)
    assert len(output) <= ATTACHED_MAX + len(SKIPPED)
    assert output.endswith(SKIPPED.encode())


def test_a_forwarded_port_is_on_the_loopback_interface(world):
    stream = world.host.streams.open(forward(world, "web", 80))
    assert b"Welcome to nginx" in say(world, stream, b"GET / HTTP/1.0\r\n\r\n")
    assert stream.end == End()
    with pytest.raises(ApiError, match=r"error forwarding port 81 .* 127\.0\.0\.1:81: connect: connection refused"):
        world.host.streams.open(forward(world, "web", 81))
