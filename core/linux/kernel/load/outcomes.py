"""Computes how requests end and how long they take, given each server's wait. It goes from the last servers up."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from math import log2

from core.linux.kernel.capacity import random_waits
from core.linux.kernel.interfaces import ANSWERED, CLOSED, TIMED_OUT
from core.linux.kernel.limits import LOOP_DETECTED
from core.linux.kernel.load.lookups import DNS_TIMEOUT, evaluate_lookup
from core.linux.kernel.load.model import NOWHERE, Edge, Graph, Handler, Lookup, Result, Server, Step
from core.linux.kernel.system_servers import system_server
from core.linux.kernel.traces import is_failure, is_retried

SHARE_MIN = 1e-7
SPREAD_FROM = 0.01  # seconds; a shorter random wait is the same for all requests
SPREAD_MEAN_MIN = 0.001  # and so is one that is this short on average, because few requests have it
BAD_GATEWAY, GATEWAY_TIMEOUT = 502, 504


def evaluate(graph: Graph) -> None:
    """Set the results of all handlers and steps."""
    responses: dict[Handler, list[Result]] = {}
    for lookup in graph.lookups:
        evaluate_lookup(lookup)
    for handler in graph.handlers:
        _evaluate_handler(handler, responses)
        if handler.server is not None:
            responses[handler] = _after_queue(handler.server, handler.results)


def latency_class(seconds: float) -> int:
    """Return a number that latencies share only if they differ by less than about 40 %."""
    return int(2 * log2(1 + seconds * 1000))


def _evaluate_handler(handler: Handler, responses: dict[Handler, list[Result]]) -> None:
    computing = handler.server.time_for(handler.cpu) if handler.server is not None else 0.0
    going = [Result(1.0, handler.outcome, handler.status, computing + handler.delay)]
    ended: list[Result] = []
    handler.waits_for = defaultdict(float)
    for step in handler.steps:
        step.reach = sum(each.share for each in going)
        attempt, waits_for = _attempt(step, responses)
        results = _followed_by(going, _with_retries(step, attempt))
        for server, times in waits_for.items():
            handler.waits_for[server] += times * step.reach * step.attempts
        ended += [_failure(handler, each) for each in results if _ends_request(step, each)]
        going = [each for each in results if not _ends_request(step, each)]
        if step.pause:
            going = [each._replace(seconds=each.seconds + step.pause) for each in going]
    if handler.server is not None:
        going = [Result(each.share, handler.outcome, handler.status, each.seconds) for each in going]
    handler.results = _merged([*going, *ended])
    handler.holding = sum(each.share * each.seconds for each in handler.results)


def _ends_request(step: Step, result: Result) -> bool:
    return not step.call.is_optional and is_failure(result.outcome, result.status)


def _failure(handler: Handler, result: Result) -> Result:
    """Return a server's response after a failed call."""
    if handler.server is None or result.status == LOOP_DETECTED:
        return result
    as_proxy = result.status or (GATEWAY_TIMEOUT if result.outcome == TIMED_OUT else BAD_GATEWAY)
    return Result(result.share, ANSWERED, handler.failure or as_proxy, result.seconds)


def _attempt(step: Step, responses: dict[Handler, list[Result]]) -> tuple[list[Result], dict[Server, float]]:
    """Return the results of one attempt, and whose waits they include. One that times out includes none."""
    step.results = []
    waits_for: dict[Server, float] = defaultdict(float)
    followed = sum(edge.share for edge in step.edges)  # the endpoints past the limit behave like these
    edges, step.resolved = step.edges, 1.0
    if step.lookup is not None:
        edges = _after_lookup(step, step.lookup)
        for share, _, callee in step.lookup.edges:
            if callee is not None and callee.server is not None and callee.server.wait < DNS_TIMEOUT:
                waits_for[callee.server] += share * step.lookup.attempts
    for edge in edges:
        results = list(_along(edge, edge.share / followed, step.call.timeout, responses))
        step.results += [(edge.destination.route, each) for each in results]
        if edge.handler is not None and edge.handler.server is not None:
            in_time = sum(each.share for each in results if each.outcome != TIMED_OUT)
            waits_for[edge.handler.server] += in_time
            for server, times in edge.handler.waits_for.items():
                waits_for[server] += in_time * times * (1 - edge.handler.server.refused)
    return _merged([result for _, result in step.results]), waits_for


def _after_lookup(step: Step, lookup: Lookup) -> list[Edge]:
    """Add the failed lookups to a step's results. Return its edges for the others, which start later."""
    if not lookup.results:
        return step.edges
    edges, step.resolved = [], 0.0
    for share, outcome, _, seconds in _merged(lookup.results):
        if outcome != ANSWERED or seconds > step.call.timeout:
            step.results.append((NOWHERE, Result(share, TIMED_OUT if outcome == ANSWERED else outcome, 0, seconds)))
            continue
        step.resolved += share
        for part, destination, handler in step.edges:
            edges.append(Edge(share * part, destination._replace(seconds=seconds + destination.seconds), handler))
    return edges


def _along(edge: Edge, share: float, timeout: float, responses: dict[Handler, list[Result]]) -> Iterator[Result]:
    route, lag, own_outcome, own_status, _ = edge.destination
    results = responses[edge.handler] if edge.handler is not None else [Result(1.0, own_outcome, own_status, 0.0)]
    for part, outcome, status, seconds in results:
        if lag + seconds > timeout and route != NOWHERE:  # a timeout does not interrupt a DNS lookup
            yield Result(share * part, TIMED_OUT, 0, timeout)
        elif outcome != ANSWERED and own_status:
            yield Result(share * part, ANSWERED, own_status, lag + seconds)
        else:
            yield Result(share * part, outcome, status, lag + seconds)


def _with_retries(step: Step, attempt: list[Result]) -> list[Result]:
    results, ended, step.attempts = attempt, [], 1.0
    for retry in range(step.call.retries):
        again = [each for each in results if is_retried(each.outcome, each.status)]
        if not again:
            break
        ended += [each for each in results if not is_retried(each.outcome, each.status)]
        step.attempts += sum(each.share for each in again)
        results = _followed_by(again, attempt, step.call.backoff * 2**retry)
    return _merged([*ended, *results])


def _after_queue(server: Server, results: list[Result]) -> list[Result]:
    is_spread = server.random_wait >= max(SPREAD_FROM * server.delayed, SPREAD_MEAN_MIN)
    spread = random_waits(server.random_wait, server.delayed) if is_spread else [(1.0, server.random_wait)]
    accepted = 1 - server.refused
    waits = [Result(accepted * share, "", 0, server.wait + wait) for share, wait in spread]
    return _followed_by(waits, results) + ([_refusal(server)] if server.refused else [])


def _refusal(server: Server) -> Result:
    status = system.refusal if (system := system_server(server.task)) else 0
    return Result(server.refused, ANSWERED if status else CLOSED, status, 0.0)


def _followed_by(first: Iterable[Result], second: list[Result], pause: float = 0.0) -> list[Result]:
    return _merged(
        [
            Result(one.share * other.share, other.outcome, other.status, one.seconds + pause + other.seconds)
            for one in first
            for other in second
        ]
    )


def _merged(results: list[Result]) -> list[Result]:
    """Join similar results, so that their number stays small. Shares and the mean time are kept."""
    if len(results) < 2:
        return results
    sums: dict[tuple[str, int, int], list[float]] = {}
    for share, outcome, status, seconds in results:
        if share > SHARE_MIN:
            total = sums.setdefault((outcome, status, latency_class(seconds)), [0.0, 0.0])
            total[0] += share
            total[1] += share * seconds
    return [Result(share, outcome, status, time / share) for (outcome, status, _), (share, time) in sums.items()]
