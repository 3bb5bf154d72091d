"""A server serves no more than its CPU and its workers allow, whoever sends the requests."""

import random

import pytest

from core.kubernetes.runtime.processor import cpu_stat
from core.kubernetes.runtime.stats import usage
from tests.support.linux.kernel.load.servers import call, figure, measure, new_node, send, serve, tools
from tests.support.soak import cases, sweep

CAPACITY = 500 / 60


def limited(node):
    return node.start("registry.k8s.io/hpa-example", cpu_limit=500)


def random_chain(node, draw):
    """Return the first of up to three servers that call each other, and the most requests a second that all can serve."""
    server, most = None, float("inf")
    for _ in range(draw.randint(1, 3)):
        millis, limit = draw.choice([1, 3, 10, 40]), draw.choice([100, 250, 500, 1200])
        calls = call(server, "timeout = 600") if server else ""
        settings = draw.choice(["", "workers = 1", "workers = 4", "workers = 32"]) + "\nqueue = 1000"
        server = serve(
            node, f'cpu = "{millis}ms"\ndelay = {draw.choice([0, 0, 0.05])}\n{calls}', settings, cpu_limit=limit
        )
        most = min(most, limit / millis)
    return server, most


@pytest.mark.parametrize("seed", cases(3, 300))
def test_throughput_never_exceeds_what_the_cpu_allows(seed):
    node, draw = new_node(), random.Random(seed)
    server, most = random_chain(node, draw)
    for _ in range(draw.randint(1, 3)):
        rate = max(round(most * draw.choice([0.2, 0.8, 3, 100])), 1)
        send(node, server, draw.choice([f"rate = {rate}", f"users = {draw.randint(1, 80)}"]) + ", timeout = 5")
    # A request counts when it starts, and has five seconds to end.
    assert measure(node, server, 60).successes * 60 <= most * (60 + 5) + 1


@pytest.mark.parametrize("seed", cases(3, 300))
def test_littles_law_holds_for_clients_that_wait(seed):
    node, draw = new_node(), random.Random(seed)
    server, most = random_chain(node, draw)
    groups, pause = [draw.randint(1, 20) for _ in range(draw.randint(1, 3))], draw.choice([0, 0.1, 2])
    for users in groups:
        send(node, server, f"users = {users}, pause = {pause}, timeout = 600")
    node.run(120)
    got = measure(node, server, 100)
    assert got.rate * (got.latency + pause) == pytest.approx(sum(groups), rel=0.05)
    assert got.successes == got.rate <= most * 1.02
    load = server.task.state.load
    in_server = load.waiting + load.arrivals * (load.holding + load.random_wait)
    assert in_server == pytest.approx(got.rate * got.latency, rel=0.05)


@pytest.mark.soak
@pytest.mark.parametrize("clients", [1, 10, 50])
@pytest.mark.parametrize(("tool", "total"), [("ab", 50), ("ab", 500), ("hey", 50), ("hey", 500)])
def test_more_clients_get_no_more_throughput(tool, total, clients):
    node = new_node()
    server, client, start = limited(node), tools(node), node.now
    output = client.sh(f"{tool} -n {total} -c {clients} http://{server.address}/").out
    assert figure(output, "(?:Requests per second|Requests/sec)") == pytest.approx(CAPACITY, rel=0.03)
    assert node.now - start == pytest.approx(total / CAPACITY, rel=0.03)


@pytest.mark.parametrize("loops", sweep([1, 4, 20, 50], [4]))
def test_shell_loops_agree_with_as_many_clients(loops):
    node = new_node()
    server = limited(node)
    loop = f"while true; do wget -q -O /dev/null {server.address}; done"
    client = node.start("busybox", "sh", "-c", f"for i in $(seq {loops}); do {loop} & done; wait")
    node.run(90)
    got = measure(node, server, 60)
    assert (got.successes, got.latency) == pytest.approx((CAPACITY, loops / CAPACITY), rel=0.05)
    assert usage(server.record, node.now).cpu_millis == pytest.approx(500, rel=0.03)
    assert usage(client.record, node.now).cpu_millis < 100


def test_the_slowest_parallel_request_takes_as_long_as_the_script():
    node = new_node()
    server, client, start = limited(node), tools(node), node.now
    script = f"for i in $(seq 12); do curl -s -o /dev/null -w '%{{time_total}}\\n' {server.address} & done; wait"
    times = sorted(map(float, client.sh(script).out.split()))
    ends = [work + (work - 1) // 50 * 50 for work in range(60, 721, 60)]  # a pause of 50 ms after each quota
    assert times == pytest.approx([each / 1000 for each in ends], abs=0.005)
    assert node.now - start == pytest.approx(times[-1], abs=0.03)


def test_a_single_request_waits_behind_steady_load():
    node = new_node()
    server, client = limited(node), tools(node)
    send(node, server, "users = 20")
    node.run(30)
    assert float(client.sh(f"curl -s -o /dev/null -w '%{{time_total}}' {server.address}").out) == pytest.approx(
        2.4, rel=0.03
    )
    assert client.sh(f"curl -s -m 1 {server.address}").status == 28


def test_top_and_cpu_stat_count_what_is_served():
    node = new_node()
    server = limited(node)
    send(node, server, 'rate = "5/20s,50/20s,0"')
    for millis, throttled in ((301, False), (500, True)):
        node.run(5)
        before = cpu_stat(server.record, node.now)
        node.run(10)
        after = cpu_stat(server.record, node.now)
        assert usage(server.record, node.now).cpu_millis == pytest.approx(millis, abs=2)
        assert (after["usage_usec"] - before["usage_usec"]) / 10_000 == pytest.approx(millis, abs=2)
        assert (after["nr_throttled"] - before["nr_throttled"] > 90) is throttled
        node.run(5)
    node.run(40)
    assert (server.task.state.load, usage(server.record, node.now).cpu_millis) == (None, 1)


@pytest.mark.parametrize("request_millis", [100, 400])
def test_on_a_full_node_a_server_gets_its_share_by_requests(request_millis):
    node = new_node()
    server = serve(node, 'cpu = "10ms"', cpu_request=request_millis)
    send(node, server, "users = 10")
    node.run(5)
    assert measure(node, server).successes == pytest.approx(396, rel=0.02)
    node.start("polinux/stress", "stress", "--cpu", "32", cpu_request=3500)
    node.run(10)
    assert measure(node, server).successes == pytest.approx(396 * request_millis / (3500 + request_millis), rel=0.03)


@pytest.mark.parametrize("total", [40, 400])
def test_a_request_holds_its_worker_while_it_waits_for_a_call(total):
    node = new_node()
    server = serve(node, call(serve(node, "delay = 0.5")), "workers = 4")
    output = tools(node).sh(f"ab -n {total} -c 20 http://{server.address}/").out
    assert figure(output, "Requests per second") == pytest.approx(4 / 0.5, rel=0.03)


def test_a_full_queue_resets_connections():
    node = new_node()
    server = serve(node, 'cpu = "100ms"', "workers = 1\nqueue = 4")
    output = tools(node).sh(f"hey -n 8 -c 8 http://{server.address}/").out
    assert "[200]\t5 responses" in output
    assert f'[3]\tGet "http://{server.address}/": EOF' in output
    send(node, server, "rate = 30")
    node.run(5)
    assert measure(node, server, 10).outcomes == {200: 100, "closed": 200}


def test_waiting_requests_can_exhaust_the_memory():
    node = new_node()
    slow = serve(node, "after = 30\ndelay = 4\n[[responses]]")
    server = serve(node, call(slow), 'memory = "20Mi"\nrequest_memory = "1Mi"', memory_limit=64 << 20)
    send(node, server, "rate = 50")
    node.run(29)
    assert server.record.reason == ""
    node.run(5)
    assert server.record.reason == "OOMKilled"


def test_a_rate_ramps():
    node = new_node()
    send(node, server := serve(node), 'rate = "0-200/40s"')
    assert [measure(node, server).rate for _ in range(3)] == pytest.approx([50, 150, 200], abs=3)


def test_a_stopped_server_makes_its_load_time_out():
    node = new_node()
    server = serve(node, settings='script = "server & sleep 10; kill -STOP $!; sleep 30; kill -CONT $!; wait"')
    send(node, server, "rate = 10, timeout = 1")
    node.run(15)
    assert measure(node, server).outcomes == {"timeout": 200}
    node.run(10)
    assert measure(node, server).outcomes == {200: 200}


def test_the_hosts_work_does_not_grow_with_the_rate():
    def work(rate):
        node = new_node()
        send(node, server := serve(node, call(serve(node))), f"rate = {rate}")
        assert measure(node, server, 60).rate == pytest.approx(rate, rel=0.01)
        return node.kernel.work_done

    assert work(1_000_000) <= 1.5 * work(10)


def test_a_costly_request_delays_steady_load_by_no_more_than_its_cpu_time():
    node = new_node()
    server = serve(node, 'path = "/report"\ncpu = "300ms"\n[[responses]]\ndelay = 0.2', "workers = 4", cpu_limit=1000)
    send(node, server, "rate = 10, timeout = 1")
    node.run(5)
    tools(node).sh(f"curl {server.address}/report")
    assert set(measure(node, server).outcomes) == {200}


@pytest.mark.parametrize("command", ["hey -c 1 -n 60", "hey -c 1 -z 50ms"])
def test_load_on_another_server_does_not_change_a_short_test(command):
    node = new_node()
    server, client = serve(node), tools(node)
    send(node, serve(node), "rate = 1")
    assert figure(client.sh(f"{command} http://{server.address}/").out, "Requests/sec") == pytest.approx(1000, rel=0.03)


def test_the_counters_of_a_full_node_add_up_to_its_cores():
    node = new_node()
    hogs = [node.start("polinux/stress", "stress", "--cpu", "32", cpu_request=each) for each in (1000, 3000)]

    def cores():
        before = [cpu_stat(each.record, node.now)["usage_usec"] for each in hogs]
        node.run(10)
        return [
            (cpu_stat(each.record, node.now)["usage_usec"] - was) / 1e7 for each, was in zip(hogs, before, strict=True)
        ]

    assert cores() == pytest.approx([1, 3], rel=0.02)
    node.tasks.kill(hogs[1].record, node.now)
    assert cores() == pytest.approx([4, 0], rel=0.02)
