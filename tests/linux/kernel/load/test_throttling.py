"""A CPU limit is a quota for each period of 100 ms, so it also throttles a server whose average is below it."""

import random
from collections import deque
from statistics import mean, median

import pytest

from core.kubernetes.runtime.processor import cpu_stat
from tests.support.linux.kernel.load.servers import figure, measure, new_node, send, serve, tools


def counter(node, server, name="nr_throttled"):
    return cpu_stat(server.record, node.now)[name]


def simulate(millis, limit, rate, periods=3000):
    """Serve random arrivals, one millisecond at a time. Return the share of throttled periods and the mean latency."""
    draw, queue, latencies, throttled = random.Random(1), deque(), [], set()
    arrival = quota = 0
    for now in range(periods * 100):
        while arrival <= now:
            queue.append([now, millis])
            arrival += draw.expovariate(rate / 1000)
        if now % 100 == 0:
            quota = limit // 10
        if queue and not quota:
            throttled.add(now // 100)
        elif queue:
            quota -= 1
            queue[0][1] -= 1
            if not queue[0][1]:
                latencies.append(now + 1 - queue.popleft()[0])
    return len(throttled) / periods, mean(latencies) / 1000


@pytest.mark.parametrize("utilization", [0.2, 0.5, 0.8])
@pytest.mark.parametrize(("millis", "limit"), [(1, 100), (5, 100), (4, 200), (6, 500), (20, 300), (60, 400), (20, 100)])
def test_steady_load_agrees_with_a_simulation_of_the_periods(millis, limit, utilization):
    node, rate = new_node(), round(utilization * limit / millis)
    server = serve(node, f'cpu = "{millis}ms"', cpu_limit=limit)
    send(node, server, f"rate = {rate}, timeout = 60")
    node.run(15)
    before = counter(node, server)
    latency = measure(node, server, 20).latency
    share, expected = simulate(millis, limit, rate)
    assert (counter(node, server) - before) / 200 == pytest.approx(share, rel=0.25, abs=0.03)
    assert latency == pytest.approx(expected, rel=0.35, abs=0.005)


@pytest.mark.parametrize("total", [20, 120])
def test_most_requests_that_exceed_the_quota_are_counted(total):
    node = new_node()
    server = node.start("registry.k8s.io/hpa-example", cpu_limit=400)
    output = tools(node).sh(f"hey -n {total} -c 1 -q 3 http://{server.address}/").out
    assert 0.6 * total <= counter(node, server) <= total
    assert 0.07 < figure(output, "Average") < 0.12
    waited = counter(node, server, "throttled_usec") / 1e6 / total
    assert waited == pytest.approx(figure(output, "Average") - 0.06, abs=0.005)


@pytest.mark.parametrize("total", [20, 120])
def test_a_request_within_the_quota_runs_at_full_speed(total):
    node = new_node()
    server = serve(node, 'cpu = "5ms"', cpu_limit=100)
    output = tools(node).sh(f"hey -n {total} -c 1 -q 1 http://{server.address}/").out
    assert figure(output, "Average") == pytest.approx(0.005, abs=0.001)
    assert counter(node, server) == 0


@pytest.mark.parametrize("load", ["rate = 8", "users = 8, pause = 1"])
def test_below_the_limit_most_requests_are_fast_and_a_few_are_throttled(load):
    node = new_node()
    server = serve(node, 'cpu = "5ms"', cpu_limit=100)
    send(node, server, load)
    script = f"for i in $(seq 100); do sleep 1; curl -s -o /dev/null -w '%{{time_total}}\\n' {server.address}; done"
    times = [float(each) for each in tools(node).sh(script).out.split()]
    assert median(times) < 0.01 < 0.03 < max(times)
    assert 0.03 < counter(node, server) / counter(node, server, "nr_periods") < 0.1


@pytest.mark.parametrize(("limit", "periods"), [(200, 40), (1000, 8), (2000, 4)])
def test_a_burst_is_counted_also_after_an_overload(limit, periods):
    node = new_node()
    server = serve(node, 'cpu = "20ms"', cpu_limit=limit)
    send(node, server, 'rate = "150/10s,0"')
    node.run(60)
    before = counter(node, server)
    tools(node).sh(f"hey -n 40 -c 40 http://{server.address}/")
    assert counter(node, server) - before == pytest.approx(periods, abs=1)


def test_a_request_that_waits_for_quota_needs_no_place_in_the_queue():
    node = new_node()
    server = serve(node, 'cpu = "5ms"', "workers = 1\nqueue = 0", cpu_limit=100)
    send(node, server, "users = 1")
    node.run(5)
    assert measure(node, server).outcomes == pytest.approx({200: 400}, abs=2)
