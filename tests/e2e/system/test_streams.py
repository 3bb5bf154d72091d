"""Streams with the real kubectl and the official Python client, through Redis and a worker."""

import os
import pty
import re
import select
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
import requests
from kubernetes import client, config, stream

from tests.support.machine import eventually
from tests.support.simulator.engine.streams.inline import pod

pytestmark = [pytest.mark.quick, pytest.mark.timeout(300)]

PODS = "/api/v1/namespaces/default/pods"


@pytest.fixture
def cluster(empty_machine):
    made = empty_machine.create_cluster("streams", members=1, workers=1, profile="instant")
    eventually(lambda: made.post(PODS, pod("box", "busybox:1.36", "sleep", "infinity")).ok)
    made.post(PODS, pod("web", "nginx:1.27"))
    eventually(lambda: len(made.ready_pods()) == 2)
    yield made
    empty_machine.delete_clusters()


@contextmanager
def running(cluster, *arguments, environment=None, **streams):
    """kubectl in the background, by default with pipes."""
    command = ["kubectl", "--kubeconfig", cluster.kubeconfig, *arguments]
    env = {"PATH": os.environ["PATH"], "HOME": str(cluster.folder), **(environment or {})}
    streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT} | streams
    with subprocess.Popen(command, env=env, bufsize=0, **streams) as process:
        try:
            yield process
        finally:
            process.kill()


def read_until(fd, expected):
    seen = b""
    while expected not in seen:
        assert select.select([fd], [], [], 60)[0], seen
        more = os.read(fd, 4096)
        assert more, seen
        seen += more
    return seen


@pytest.mark.system
def test_kubectl_runs_commands_and_copies_files(cluster, tmp_path):
    said = cluster.kubectl("exec", "-i", "box", "--", "sh", "-c", "cat; exit 3", input="hello\n", check=False)
    assert said == "hello\ncommand terminated with exit code 3\n"
    assert '"nope": executable file not found in $PATH' in cluster.kubectl("exec", "box", "--", "nope", check=False)
    with running(cluster, "exec", "box", "--", "ls", environment={"KUBECTL_REMOTE_COMMAND_WEBSOCKETS": "false"}) as old:
        assert b"use kubectl 1.31 or later" in old.stdout.read()

    (tmp_path / "there").mkdir()
    (tmp_path / "there" / "data").write_bytes(data := bytes(range(256)) * 2000)
    cluster.kubectl("cp", str(tmp_path / "there"), "box:/tmp/copy")
    cluster.kubectl("cp", "box:/tmp/copy", str(tmp_path / "back"))
    assert (tmp_path / "back" / "data").read_bytes() == data

    debugging = cluster.kubectl("debug", "web", "-qi", "--image=busybox:1.36", "--target=c", "--", "sh", input="ps\n")
    assert re.search(r"^ +1 root .* nginx", debugging, re.MULTILINE)


@pytest.mark.system
def test_kubectl_run_gives_a_shell_and_removes_its_pod(cluster):
    ours, theirs = pty.openpty()
    terminal = dict.fromkeys(("stdin", "stdout", "stderr"), theirs)
    with running(
        cluster, "run", "shell", "-it", "--rm", "--restart=Never", "--image=busybox:1.36", **terminal
    ) as kubectl:
        read_until(ours, b"pressing enter")
        os.write(ours, b"echo $((6 * 7)); sleep 1000\r")
        read_until(ours, b"\n42\r")
        os.write(ours, b"\x03")
        read_until(ours, b"# ")
        os.write(ours, b"exit 0\r")
        read_until(ours, b"deleted")
        assert kubectl.wait(60) == 0
    os.close(ours)
    os.close(theirs)


@pytest.mark.system
def test_kubectl_forwards_parallel_connections_to_a_service(cluster):
    cluster.kubectl("expose", "pod", "web", "--port=8080", "--target-port=80")
    with running(cluster, "port-forward", "--address=127.0.0.1", "service/web", ":8080") as kubectl:
        port = int(re.search(rb":(\d+) ->", read_until(kubectl.stdout.fileno(), b"-> 80"))[1])

        def browse(_):
            with requests.Session() as browser:
                browser.trust_env = False
                return [browser.get(f"http://127.0.0.1:{port}/", timeout=60).text for _ in range(3)]

        with socket.create_connection(("127.0.0.1", port)), ThreadPoolExecutor(6) as pool:  # a browser's spare one
            pages = [page for pages in pool.map(browse, range(6)) for page in pages]
        assert ["Welcome to nginx" in page for page in pages] == [True] * 18
        assert cluster.kubectl("get", "--raw", f"{PODS}/web/proxy/") == pages[0]
        cluster.fault("kill", "kubelet/worker-1")
        read_until(kubectl.stdout.fileno(), b"lost connection to pod")


def test_the_python_client_runs_commands_and_forwards_a_port(cluster):
    with config.new_client_from_config(str(cluster.kubeconfig)) as connection:
        api, names = client.CoreV1Api(connection), ("box", "default")
        options = {"command": ["sh", "-c", "read a; echo $a; exit 4"], "stdin": True, "stdout": True}
        command = stream.stream(api.connect_get_namespaced_pod_exec, *names, **options, _preload_content=False)
        command.write_stdin("hello\n")
        command.run_forever(60)
        assert (command.read_stdout(), command.returncode) == ("hello\n", 4)
        command.sock.shutdown()  # the client leaves a socket open after the server has ended it
        forward = stream.portforward(api.connect_get_namespaced_pod_portforward, "web", "default", ports="80")
        http = forward.socket(80)
        http.settimeout(60)
        http.sendall(b"GET / HTTP/1.0\r\n\r\n")
        assert b"Welcome to nginx" in b"".join(iter(lambda: http.recv(4096), b""))
        http.close()
        forward.websocket.shutdown()


@pytest.mark.system
def test_a_stream_works_while_paused_and_ends_with_its_host(cluster):
    machine = cluster.machine

    def set_clock(verb):
        url = f"http://127.0.0.1:{machine.port}/api/clusters/streams/clock/{verb}"
        requests.post(url, json={}, timeout=60).raise_for_status()

    def shell():
        return running(cluster, "exec", "-i", "box", "--", "sh")

    def say(process, line, expected):
        process.stdin.write(line)
        return read_until(process.stdout.fileno(), expected)

    set_clock("pause")
    with shell() as process:
        assert say(process, b"echo one | tee /tmp/kept; sleep 1; echo two\n", b"one\n") == b"one\n"
        assert not select.select([process.stdout], [], [], 1.5)[0]
        set_clock("resume")
        say(process, b"", b"two\n")
        machine.kill("worker")
        say(process, b"", b"its worker restarted")
    with shell() as process:
        say(process, b"cat /tmp/kept\n", b"one\n")
        cluster.delete()
        say(process, b"", b"reset or deleted")


@pytest.mark.system
def test_a_long_command_works_up_to_the_limit_and_never_hangs(cluster):
    def count(length, **environment):
        arguments = ("exec", "box", "--", "sh", "-c", f"echo {'x' * length} | wc -c")
        with running(cluster, *arguments, environment=environment) as process:
            return process.communicate(timeout=30)[0], process.returncode

    assert count(60_000) == (b"60001\n", 0)
    assert count(100_000)[1] == 1
    assert b"only over WebSocket" in count(60_000, KUBECTL_REMOTE_COMMAND_WEBSOCKETS="false")[0]
