"""However the dashboard is served, and by however many processes, its pictures are live and its clicks reach the workers."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

import orjson
import pytest
import requests
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from core.models.limits import ALONE
from tests.support.machine import ROOT, Machine, eventually, free_port
from tests.support.soak import sweep

pytestmark = pytest.mark.timeout(180)

WITHOUT_POLL = "tests.e2e.system.settings_without_poll"

UP_WEB = ["manage.py", "up", "--role", "web"]
SERVERS = {
    # name → what Python runs to serve on a port
    "daphne": lambda port: ["-m", "daphne", "-p", str(port), "cluster_viz.asgi:application"],
    "runserver": lambda port: ["manage.py", "runserver", "--noreload", str(port)],
    "up --role web": lambda port: [*UP_WEB, "--port", str(port), "--api-port", str(free_port())],
}


@contextmanager
def second_web(
    machine: Machine, command: Callable[[int], list[str]], settings: str = "cluster_viz.settings"
) -> Iterator[str]:
    """Another web process beside the machine's own; its address."""
    port = free_port()
    with subprocess.Popen(
        [sys.executable, *command(port)],
        cwd=ROOT,
        env=machine.environment | {"DJANGO_SETTINGS_MODULE": settings},
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            eventually(lambda: answers(f"http://127.0.0.1:{port}/"), 40)
            yield f"127.0.0.1:{port}"
        finally:
            process.terminate()
            _, said = process.communicate(timeout=20)
        assert "Traceback" not in said, said


def answers(url: str) -> bool:
    try:
        return requests.get(url, timeout=5).status_code == 200
    except requests.RequestException:
        return False


def socket_of(address: str) -> ClientConnection:
    now = requests.get(f"http://{address}/clusters/demo/snapshot.json", timeout=10).json()["at"]
    since = ".".join(map(str, now))
    return connect(f"ws://{address}/ws/clusters/demo/?since={since}", origin=f"http://{address}", max_queue=None)  # type: ignore[arg-type]


def unbound(name: str) -> dict:
    """A pod that concerns no worker: nobody lives where it is bound to."""
    spec = {"nodeName": "nowhere", "containers": [{"name": "c", "image": "nginx"}]}
    return {"metadata": {"name": name}, "spec": spec}


def set_clock(address: str, action: str) -> None:
    response = requests.post(f"http://{address}/api/clusters/demo/clock/{action}", json={}, timeout=60)
    assert response.ok, response.text


def assert_feed_shows_a_write(machine: Machine, socket: ClientConnection, name: str) -> None:
    assert machine.cluster("demo").post("/api/v1/namespaces/default/pods", unbound(name)).status_code == 201
    eventually(lambda: name in socket.recv(timeout=60), every=0)


@contextmanager
def stopped(machine: Machine, role: str) -> Iterator[None]:
    pid = machine.children()[role]
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


@pytest.mark.parametrize("server", sweep(SERVERS, ["daphne"]))
def test_a_second_web_process_needs_neither_the_poll_nor_the_sweep(machine: Machine, server: str) -> None:
    cluster, name = machine.cluster("demo"), server.split()[0]
    pod = {"metadata": {"name": f"waits-{name}"}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
    with stopped(machine, "beat"):
        set_clock(f"127.0.0.1:{machine.port}", "pause")  # so that no timer wakes a worker either
        assert cluster.post("/api/v1/namespaces/default/pods", pod).status_code == 201
        with second_web(machine, SERVERS[server], WITHOUT_POLL) as address, socket_of(address) as socket:
            assert requests.get(f"http://{address}/static/css/stage.css", timeout=60).status_code == 200
            set_clock(address, "resume")
            eventually(lambda: cluster.get(f"/api/v1/namespaces/default/pods/waits-{name}")["spec"].get("nodeName"))
            for number in range(3):
                assert_feed_shows_a_write(machine, socket, f"{name}-{number}")


@pytest.mark.soak
def test_a_picture_goes_on_without_redis(machine: Machine) -> None:
    with second_web(machine, SERVERS["daphne"]) as address, socket_of(address) as socket, stopped(machine, "redis"):
        assert_feed_shows_a_write(machine, socket, "without-redis")
        with socket_of(address) as opened_meanwhile:
            assert orjson.loads(opened_meanwhile.recv(timeout=60))["t"] == "batch"


@pytest.mark.soak
def test_announcements_arrive_again_after_redis_restarts(machine: Machine) -> None:
    with second_web(machine, SERVERS["daphne"], WITHOUT_POLL) as address, socket_of(address) as socket:
        assert_feed_shows_a_write(machine, socket, "before-restart")
        killed = machine.kill("redis")
        eventually(lambda: machine.children().get("redis", killed) != killed)
        for number in range(3):
            assert_feed_shows_a_write(machine, socket, f"after-restart-{number}")


@pytest.fixture(scope="module")
def peer(machine: Machine) -> Iterator[tuple[str, int]]:
    """The dashboard's address and the API port of a second web process."""
    api_port = free_port()
    with second_web(machine, lambda port: [*UP_WEB, "--port", str(port), "--api-port", str(api_port)]) as address:
        yield address, api_port


def terminal_at(address: str, cluster: str = "demo") -> ClientConnection:
    return connect(f"ws://{address}/ws/clusters/{cluster}/terminal/", origin=f"http://{address}")  # type: ignore[arg-type]


def run(terminal: ClientConnection, line: str) -> str:
    terminal.send(orjson.dumps({"t": "run", "line": line, "draft": ""}).decode())
    text = ""
    while (message := orjson.loads(terminal.recv(timeout=60)))["t"] != "done":
        text += message.get("text", "")
    return text


def test_terminals_that_open_at_once_share_a_workstation_without_redis(machine: Machine, peer) -> None:
    with stopped(machine, "redis"), terminal_at(f"127.0.0.1:{machine.port}") as one, terminal_at(peer[0]) as other:
        run(one, "echo shared > /tmp/note; sleep 987 &")
        assert run(other, "cat /tmp/note") == "shared\n"
        assert "sleep 987" in run(other, "ps aux")


def test_a_terminal_reaches_the_forwarded_port_of_another_process(machine: Machine, peer) -> None:
    with terminal_at(f"127.0.0.1:{machine.port}") as one, terminal_at(peer[0]) as other:
        run(one, "kubectl run site --image=nginx; kubectl wait pod/site --for=condition=Ready --timeout=50s")
        run(one, "kubectl port-forward site 8080:80 > /dev/null &")
        eventually(lambda: "Welcome to nginx" in run(other, "curl -s localhost:8080"))


@pytest.mark.soak
def test_terminals_recover_from_the_end_of_either_process(machine: Machine, peer) -> None:
    first = f"127.0.0.1:{machine.port}"
    machine.create_cluster("owned", workers=0)  # so that no terminal of an earlier test still holds the workstation
    with terminal_at(first, "owned") as owner:
        run(owner, "true")
        with terminal_at(peer[0], "owned") as relayed:
            run(relayed, "echo kept > note")
            machine.kill("web")
            with pytest.raises(ConnectionClosed):
                relayed.recv(timeout=60)
    with terminal_at(peer[0], "owned") as owner:
        assert run(owner, "cat note") == "kept\n"
        eventually(machine.answers)
        with terminal_at(first, "owned") as relayed:
            run(relayed, "sleep 987 &")
            assert "sleep 987" in run(owner, "ps aux")
            machine.kill("web")
            eventually(lambda: "sleep 987" not in run(owner, "ps aux"))
    eventually(machine.answers)


def test_watches_count_in_all_processes_until_theirs_is_killed(machine: Machine, peer) -> None:
    cluster = machine.create_cluster("watched", workers=0)
    here = f"{cluster.url}/api/v1/namespaces?watch=1"
    there = here.replace(f":{machine.api_port}/", f":{peer[1]}/")

    def status_there() -> int:
        with cluster.session.get(there, stream=True, timeout=60) as response:
            return response.status_code

    with ExitStack() as stack:
        for _ in range(ALONE.watches):
            assert stack.enter_context(cluster.session.get(here, stream=True, timeout=60)).ok
        eventually(lambda: status_there() == 429, every=1)
        machine.kill("web")
        eventually(lambda: status_there() == 200)
    eventually(machine.answers)
