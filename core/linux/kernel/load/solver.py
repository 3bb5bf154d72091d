"""Finds the rates and queues of the next second.

A queue grows by its arrivals, less its capacity. Clients that wait for each response, and a server's workers, are a fixed
number of open requests. By Little's law, their rate is that number divided by the response time, which in turn depends
on the rate. Using the last second's response time would make the rate oscillate, so `_rate_for` solves for both.
"""

from collections import defaultdict
from collections.abc import Mapping
from math import inf, isclose, sqrt

from core.lib.kube.rates import RATE_MAX, rate_at
from core.linux.kernel.capacity import queue_limit
from core.linux.kernel.clock import SECOND
from core.linux.kernel.limits import CALL_DEPTH_MAX
from core.linux.kernel.load import cpu_limits
from core.linux.kernel.load.model import Graph, Server, Source
from core.linux.kernel.load.outcomes import evaluate

ROUNDS, BISECTIONS = 4, 30
RATE_MIN = 1e-4
TIME_MIN = 1e-4  # seconds that a request takes at least
UTILIZATION_MAX = 0.9  # for the random wait, which a queue would take minutes to reach above this


def solve(graph: Graph, now: int) -> None:
    """Set the rates of the sources and handlers, the waits of the servers, and the results."""
    evaluate(graph)
    closed = [source for source in graph.sources if source.flow.clients]
    for source in graph.sources:
        source.rate = rate_at(source.flow.stages, (now - source.flow.since) / SECOND) if source.flow.stages else 0.0
    _propagate(graph)
    random_waits = [cpu_limits.shorten_random_wait(each, _random_wait(each)) for each in graph.servers.values()]
    for source in closed:
        source.rate = min(source.clients / _round_time(source), source.rate_max)
    if closed:
        _propagate(graph)
    for _ in range(ROUNDS):
        if not any([*map(_limit_clients, closed), *map(_limit_workers, graph.servers.values())]):
            break
        _propagate(graph)
    waits = zip(graph.servers.values(), random_waits, strict=True)
    random_waits = [cpu_limits.add_waiting_clients(server, wait, closed) for server, wait in waits]
    if any([*map(_update_wait, graph.servers.values(), random_waits, strict=False)]):
        evaluate(graph)


def _propagate(graph: Graph) -> None:
    """Pass the sources' rates down. A server's share of served requests depends on all its callers, so this repeats."""
    served = dict.fromkeys(graph.servers.values(), 1.0)
    for _ in range(CALL_DEPTH_MAX + 1):
        _pass_down(graph, served)
        for server in served:
            _sum_up(server)
        before = served
        served = {server: server.served / server.arrivals if server.arrivals else 1.0 for server in served}
        if all(isclose(served[server], before[server], rel_tol=1e-6) for server in served):
            return


def _pass_down(graph: Graph, served: Mapping[Server, float]) -> None:
    for handler in graph.handlers:
        handler.arrivals = 0.0
    for lookup in graph.lookups:
        lookup.rate = 0.0
    for source in graph.sources:
        source.handler.arrivals = source.rate
    for handler in reversed(graph.handlers):
        handler.served = handler.arrivals * (served[handler.server] if handler.server is not None else 1.0)
        for step in handler.steps:
            attempts = handler.served * step.reach * step.attempts
            if step.lookup is not None:
                step.lookup.rate += attempts
            for share, _, callee in step.edges:
                if callee is not None:
                    callee.arrivals += attempts * step.resolved * share
    for lookup in graph.lookups:
        for share, _, callee in lookup.edges:
            if callee is not None:
                callee.arrivals += lookup.query_rate * share


def _sum_up(server: Server) -> None:
    """Set a server's arrivals and capacity. The requests in its queue count with the cost that they had."""
    server.arrivals = sum(each.arrivals for each in server.handlers)
    server.cpu, server.holding = server.before.cpu, server.before.holding
    if server.arrivals:
        work = sum(each.arrivals * each.cpu for each in server.handlers) + server.waiting * server.before.cpu
        server.cpu = work / (server.arrivals + server.waiting)
        server.holding = sum(each.arrivals * each.holding for each in server.handlers) / server.arrivals
    by_cpu = server.cores / server.cpu if server.cpu else inf
    by_workers = server.workers / max(server.holding, TIME_MIN) if server.workers else inf
    server.capacity = min(by_cpu, server.worker_capacity or by_workers, 10 * RATE_MAX)


def _round_time(source: Source) -> float:
    return max(source.flow.pause + source.handler.holding, TIME_MIN)


def _limit_clients(source: Source) -> bool:
    """Return whether the rate has changed."""
    before = source.rate
    rate = _rate_for(source.clients, before, _round_time(source), source.handler.waits_for)
    source.rate = min(rate, source.rate_max)
    return not isclose(source.rate, before, rel_tol=1e-5)


def _limit_workers(server: Server) -> bool:
    """Return whether the rate of served requests has changed."""
    if not (server.workers and server.arrivals):
        return False
    waits_for: dict[Server, float] = defaultdict(float)
    for handler in server.handlers:
        for other, times in handler.waits_for.items():
            waits_for[other] += times * handler.arrivals / server.arrivals
    before = server.served
    if server.worker_capacity is None and not any(each.wait or each.arrivals > each.capacity for each in waits_for):
        return False
    server.worker_capacity = _rate_for(server.workers, before, server.holding, waits_for)
    _sum_up(server)
    return not isclose(server.served, before, rel_tol=1e-5)


def _rate_for(open_requests: float, rate: float, seconds: float, waits_for: Mapping[Server, float]) -> float:
    """Return the rate at which so many requests are open. At `rate`, one takes `seconds`.

    This assumes that the servers' other callers change their rates by the same factor, as replicas of one client do.
    """
    without_waits = max(seconds - sum(n * each.wait * (1 - each.refused) for each, n in waits_for.items()), TIME_MIN)
    callees = [(each, times, max(each.arrivals / rate, times)) for each, times in waits_for.items()]

    def waited(tried: float) -> float:
        queues = ((each, times, *each.queue_after(tried * factor)) for each, times, factor in callees)
        return sum(times * waiting / each.capacity * (1 - refused) for each, times, waiting, refused in queues)

    low, high = RATE_MIN, open_requests / without_waits
    if not waited(high):
        return high
    for _ in range(BISECTIONS):
        middle = sqrt(low * high)
        low, high = (low, middle) if middle * (without_waits + waited(middle)) > open_requests else (middle, high)
    return low


def _random_wait(server: Server) -> float:
    """Return the mean wait for independent arrivals and a fixed service time, by Sakasegawa's approximation."""
    utilization = min(server.arrivals / server.capacity, UTILIZATION_MAX)
    parallel = max(server.cores if server.is_cpu_bound else server.workers, 1.0)
    return float(utilization ** (sqrt(2 * (parallel + 1)) - 1) / (2 * (1 - utilization) * server.capacity))


def _update_wait(server: Server, random_wait: float) -> bool:
    """Return whether the wait has changed."""
    before = server.wait, server.refused, server.random_wait
    waiting, server.refused = server.queue_after(server.arrivals)
    server.wait = waiting / server.capacity
    free = max(queue_limit(server.task, server.capacity) - waiting, 0.0) / server.capacity
    target = min(random_wait, free / 2)
    is_close = isclose(target, server.random_wait, rel_tol=0.1, abs_tol=0.005)
    server.random_wait = target if is_close else (target + server.random_wait) / 2
    if server.random_wait > target:  # what remains of an earlier wait must not fall on a few requests
        server.delayed = max(server.delayed, server.before.delayed)
    return before != (server.wait, server.refused, server.random_wait)
