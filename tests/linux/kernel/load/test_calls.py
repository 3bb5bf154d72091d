"""The calls of a described server end in the same way for one request and for steady load."""

from unittest.mock import patch

import pytest

from core.kubernetes.runtime.descriptions.parser import parse
from core.linux.kernel.limits import TOO_MANY_CALLS
from core.linux.kernel.load.graph import TOO_MANY_PATHS
from core.linux.programs.servers import calls
from tests.support.linux.kernel.load.servers import call, measure, new_node, send, serve, tools
from tests.support.linux.kernel.node import Node


def request(node, server):
    status, seconds = (
        tools(node).sh(f"curl -s -o /dev/null -w '%{{http_code}} %{{time_total}}' {server.address}").out.split()
    )
    return int(status), float(seconds)


@pytest.mark.parametrize(
    ("response", "options", "status", "seconds", "attempts", "logged"),
    [
        ("delay = 0.2", "", 200, 0.2, 1, ""),
        ("status = 503", "retries = 2, backoff = 0.1", 500, 0.3, 3, "(attempt 3 of 3): 503 Service Unavailable"),
        ("status = 404", "retries = 2", 500, 0, 1, "(attempt 1 of 3): 404 Not Found"),
        ("delay = 2", "timeout = 0.5, retries = 1", 500, 1, 2, "context deadline exceeded"),
        ('cpu = "10ms"', 'timeout = "5ms"', 500, 0.005, 1, "context deadline exceeded"),
        ("delay = 2", "timeout = 0.5, optional = true", 200, 0.5, 1, "WARN call to"),
        ('run = "sleep 0.3; exit 1"', "", 500, 0.3, 1, "500 Internal Server Error"),
    ],
)
def test_one_request_and_steady_load_agree(response, options, status, seconds, attempts, logged):
    node = Node()
    dependency = serve(node, response)
    server = serve(node, call(dependency, options))
    assert request(node, server) == (status, pytest.approx(seconds, abs=0.01))
    assert [each.attempt for each in node.network.exchanges if each.pod == dependency.record.pod] == [*range(attempts)]
    assert logged in server.log()
    send(node, server, "rate = 10")
    node.run(5)
    got = measure(node, server, 10)
    assert (got.outcomes, got.latency) == ({status: 100}, pytest.approx(seconds, abs=0.01))
    assert measure(node, dependency, 10).rate == 10 * attempts


@pytest.mark.parametrize(
    ("url", "arguments", "status", "logged"),
    [
        ("redis://{}", (), 200, ""),
        ("redis://{}", ("--requirepass", "x"), 500, "NOAUTH"),
        ("redis://:x@{}", ("--requirepass", "x"), 200, ""),
        ("redis://:y@{}", ("--requirepass", "x"), 500, "redis://10.244.1.2 failed: WRONGPASS"),
        ("tcp://{}:6379", (), 200, ""),
        ("tcp://{}:1", (), 500, "connection refused"),
        ("tcp://{}", (), 500, "a valid port"),
        ("http://10.9.9.9", (), 500, "i/o timeout"),
    ],
)
def test_other_protocols_and_failures_agree_too(url, arguments, status, logged):
    node = Node()
    redis = node.start("redis", args=arguments)
    server = serve(node, f'calls = [{{ url = "{url.format(redis.address)}", timeout = 1 }}]')
    assert request(node, server)[0] == status
    assert logged in server.log()
    send(node, server, "rate = 10")
    assert measure(node, server, 10).outcomes == {status: 100}


def test_load_carries_through_a_proxy_and_a_script():
    node = new_node()
    last = serve(node)
    script = serve(node, f'run = "curl -sf {last.address} && curl -sf {last.address}"')
    config = f"server {{ listen 80; location / {{ proxy_pass http://{script.address}; }} }}"
    proxy = node.start("nginx", files={"/etc/nginx/conf.d/default.conf": config})
    send(node, proxy, "rate = 100")
    assert measure(node, last).successes == 200
    node.tasks.kill(script.record, node.now)
    node.run(1)
    assert (measure(node, proxy).successes, measure(node, last).rate) == (0, 0)


def test_the_spans_of_a_request_add_up():
    node = new_node()
    request(node, serve(node, 'cpu = "5ms"\n' + call(serve(node, "delay = 0.1")), cpu_limit=40))
    exchange = node.network.exchanges[-1]
    assert [span[:3] for span in exchange.spans] == [
        ["cpu", 0, 5000],
        ["throttled", 5000, 96_000],
        ["call", 101_000, 101_000],
    ]
    assert [span[:3] for span in exchange.spans[2][3]["spans"]] == [["cpu", 0, 1000], ["delay", 1000, 100_000]]
    assert exchange.seconds == pytest.approx(0.202)


@pytest.mark.parametrize("shape", ["cycle", "fan-out"])
def test_endless_calls_hit_a_stated_limit(shape):
    node = new_node()
    servers = [serve(node)]
    for _ in range(4):
        target = "$address" if shape == "cycle" else servers[-1].address
        calls = ", ".join([f'{{ url = "http://{target}/", retries = 10 }}'] * 64)
        servers.append(serve(node, f"calls = [{calls}]"))
    assert request(node, servers[-1])[0] == 508
    send(node, servers[-1], "rate = 1")
    assert measure(node, servers[-1], 10).outcomes == {508: 10}
    assert any(TOO_MANY_CALLS in each.task.state.notices for each in servers)
    assert node.kernel.work_done < 50_000


@pytest.mark.parametrize(("retries", "outcomes"), [(0, {200}), (10, {200, 508})])
def test_retries_count_toward_the_limit_of_paths(retries, outcomes):
    node = new_node()
    calls = ", ".join([f'{{ url = "http://{serve(node).address}/", retries = {retries} }}'] * 64)
    server = serve(node, f"calls = [{calls}]")
    load = ", ".join(f'{{ url = "http://{server.address}/{path}", rate = 1 }}' for path in range(12))
    node.start("acme/users:1", image_description=f"load = [{load}]")
    assert set(measure(node, server, 1).outcomes) == outcomes
    assert (TOO_MANY_PATHS in server.task.state.notices) is (508 in outcomes)


@pytest.mark.parametrize(("env", "logged"), [({}, "N is not set"), ({"N": "x"}, "N=x must be a whole number from 1")])
def test_an_invalid_variable_ends_the_server(env, logged):
    server = serve(new_node(), settings='workers = "$N"', env=env)
    assert server.record.code == 1
    assert logged in server.log()


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('[[responses]]\ncalls = [{ url = "orders" }]', r"line 2: responses\[0\].calls\[0\].url must be a URL"),
        ('[[responses]]\ncalls = [\n{ url = "http://a", retries = 11 }]', "line 3: .*retries must be .* 0 to 10"),
        ('[[responses]]\ncalls = [{ url = "tcp://a:1", method = "GET" }]', "line 2: .*method has no effect"),
        ('\nload = [{ url = "http://a" }]', "line 2: .* needs either"),
        ('load = [{ url = "http://a", rate = 1000001 }]', "line 1: .*rate must be requests per second"),
        ('script = "true"\nworkers = 1', "line 2: workers has no effect"),
    ],
)
def test_a_wrong_description_names_its_key_and_line(text, message):
    with pytest.raises(ValueError, match=message):
        parse(text)


def test_a_sidecar_gets_the_load_of_calls_to_localhost():
    node = new_node()
    pod, description = node.pod(), 'ports = [81]\nresponses = [{ cpu = "10ms" }]'
    node.start("acme/sidecar:1", pod=pod, name="sidecar", image_description=description, cpu_limit=200)
    server = serve(node, 'calls = [{ url = "http://localhost:81/" }]', pod=pod)
    send(node, server, "users = 10")
    node.run(10)
    assert measure(node, server).successes == pytest.approx(20, rel=0.02)


def test_a_quick_response_arrives_while_the_clock_is_paused():
    node = new_node()
    node.kernel.is_paused = True
    server = serve(node, 'cpu = "100ms"\nbody = "done"')
    assert tools(node).sh(f"curl -s {server.address}", seconds=0).out == "done"


def test_a_thread_that_wakes_does_not_replay_its_finished_calls():
    node = new_node()
    server = serve(node, call(serve(node, "delay = 0.1"), "times = 10"))
    with patch.object(calls, "target_of", wraps=calls.target_of) as target_of:
        assert request(node, server)[0] == 200
    assert target_of.call_count <= 30


@pytest.mark.parametrize("seconds", [0.5, 2.5, 4.5])
def test_a_stored_thread_repeats_no_call(seconds):
    """At 4.5 s, the thread waits after its last call."""
    node = new_node()
    dependency = serve(node, "delay = 1")
    server = serve(node, "delay = 1\n" + call(dependency, "times = 4"))
    node.start("busybox", args=("wget", "-qO-", server.address))
    node.run(seconds)
    earlier = node.network.exchanges
    node.restart()
    node.run(10)
    served = [(each.pod, each.status, round(each.seconds)) for each in earlier + node.network.exchanges]
    assert served == [(dependency.record.pod, 200, 1)] * 4 + [(server.record.pod, 200, 5)]
