"""The work for a transfer grows in proportion to its size."""

from typing import NamedTuple

import pytest

from core.lib.kube.streams import WINDOW
from core.models.fields import dump_json
from core.simulator.engine.nodes import disks
from tests.support.simulator.engine.streams.inline import pod
from tests.support.simulator.engine.streams.requests import forward, say, sh
from tests.support.soak import sweep
from tests.support.world import World, played_once

SMALL, LARGE = 1_000_000, 4_000_000
PROXY = "server { listen 80; client_max_body_size 0; location / { proxy_pass http://echo:8080; } }"


class Cost(NamedTuple):
    units: int
    saved_bytes: int


@played_once
def with_servers():
    world = World(workers=1, members=1)
    start_proxy = f"echo '{PROXY}' >/etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'"
    for name in ("echo", "box"):
        spec = {"selector": {"app": name}, "ports": [{"port": 8080}]}
        world.create("services", {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
    world.create("pods", pod("box", "busybox:1.36", "sleep", "infinity"))
    world.create("pods", pod("echo", "registry.k8s.io/e2e-test-images/agnhost:2.53", args=["netexec"]))
    world.create("pods", pod("proxy", "nginx:1.27", "sh", "-c", start_proxy))
    world.create("pods", pod("web", "nginx:1.27"))
    world.create("pods", pod("redis", "redis:7"))
    world.run(15)
    return world


def transfer(world, target, data=b""):
    """Send and receive one window at a time, as a worker does for a client."""
    stream, received = world.host.streams.open(target), b""
    for start in range(0, 300 * WINDOW, WINDOW):
        stream.write(data[start : start + WINDOW])
        if start >= len(data):
            stream.close_input()
        world.host.streams.exchange()
        received += b"".join(each.data for each in stream.read(WINDOW))
        if stream.end is not None and not stream.has_output:
            return received
        world.run(0.01)
    raise AssertionError("the transfer did not end within three seconds")


def content(size):
    return (b"x" * 996 + b"\r\n\r\n") * (size // 1000)


def upload(world, size, server=("echo", 8080)):
    request = b"POST /hostname HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n" % size + content(size)
    assert transfer(world, forward(world, *server), request).endswith(b"echo")


def upload_through_a_proxy(world, size):
    upload(world, size, ("proxy", 80))


def upload_in_chunks(world, size):
    chunks = b"7d0\r\n%s\r\n" % content(2000) * (size // 2000) + b"0\r\n\r\n"
    request = b"POST /hostname HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks
    assert transfer(world, forward(world, "echo", 8080), request).endswith(b"echo")


def download(world, size):
    transfer(world, sh("cat >/usr/share/nginx/html/f", "web", stdin=True), content(size))
    assert transfer(world, forward(world, "web", 80), b"GET /f HTTP/1.1\r\nHost: a\r\n\r\n").endswith(content(size))


def download_in_a_pod(world, size):
    script = "(sleep 0.05; wget -qO- localhost:8080 | wc -c) & nc -l -p 8080 >/dev/null; wait"
    response = b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % size + content(size)
    assert int(transfer(world, sh(script, stdin=True), response)) == size


def store_in_redis(world, size):
    value = content(size // 4)
    request = b"*3\r\n$3\r\nset\r\n$1\r\nk\r\n$%d\r\n%s\r\n" % (len(value), value)
    assert transfer(world, forward(world, "redis", 6379), request) == b"+OK\r\n"
    assert transfer(world, sh("redis-cli get k", "redis")) == value + b"\n"


def pipe(world, size):
    assert int(transfer(world, sh("cat | sort | tr x y | wc -c", stdin=True), content(size))) == size


def copy(world, size):
    transfer(world, sh("cat >/tmp/f", stdin=True), content(size))
    archive = transfer(world, sh("tar cf - -C /tmp f; rm /tmp/f"))
    assert int(transfer(world, sh("tar xf - -C /tmp; wc -c </tmp/f; rm /tmp/f", stdin=True), archive)) == size


@pytest.mark.parametrize(
    "play",
    sweep(
        [upload, upload_through_a_proxy, upload_in_chunks, download, download_in_a_pod, store_in_redis, pipe, copy],
        checked=[upload_in_chunks, download, pipe],
    ),
)
def test_four_times_the_data_is_not_sixteen_times_the_work(db, monkeypatch, play):
    world, saved = with_servers(), []

    def counting(record):
        saved.append(len(text := dump_json(record)))
        return text

    def cost_of(size):
        saved.clear()
        before = world.host.tasks.kernel.work_done
        play(world, size)
        return Cost(world.host.tasks.kernel.work_done - before, sum(saved))

    monkeypatch.setattr(disks, "dump_json", counting)
    small, large = cost_of(SMALL), cost_of(LARGE)
    assert large.units < 5 * small.units
    assert large.saved_bytes < 12 * LARGE


def test_nginx_reports_a_body_above_the_limit_of_the_simulator_as_too_large(db):
    world, size = with_servers(), 5_000_000
    request = b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n" % size + content(size)
    response = transfer(world, forward(world, "proxy", 80), request)
    assert response.startswith(b"HTTP/1.1 413 ")
    assert b"cluster-viz: " in response


def test_an_upload_is_saved_when_it_stalls_and_before_any_output(db):
    world = with_servers()
    stream = world.host.streams.open(sh("cat >/tmp/f; echo done; sleep 9", stdin=True))

    def stored_size():
        (stored,) = disks.load_disk(world.cluster.pk, "worker-1").containers.of_pod("default/box")
        return stored.task.files["/tmp/f"].size

    say(world, stream, content(100_000))
    world.run(2)
    say(world, stream)
    assert stored_size() == 100_000
    stream.write(content(100_000))
    stream.close_input()
    assert say(world, stream) == b"done\n"
    assert stored_size() == 200_000


@pytest.mark.parametrize(
    ("rest", "status"),
    [
        (b"\r\n", b"200"),
        (b"Content-Length: 9\r\n\r\n123456789", b"200"),
        (b"Content-Length: x\r\n\r\n", b"400"),
        (b"Transfer-Encoding: chunked\r\n\r\n5;a\r\n0\r\n\r\n\r\n1\r\nx\r\n0\r\nA: b\r\n\r\n", b"200"),
        (b"Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\nzz\r\n", b"400"),
    ],
)
def test_the_response_follows_the_last_piece_however_a_request_is_split(db, rest, status):
    world, request = with_servers(), b"POST /hostname HTTP/1.1\r\nHost: a\r\n" + rest
    for size in (1, 7, 30, len(request) - 1):
        stream = world.host.streams.open(forward(world, "echo", 8080))
        *early, last = (say(world, stream, request[at : at + size]) for at in range(0, len(request), size))
        assert not any(early)
        assert last.startswith(b"HTTP/1.1 " + status)
