"""Turns the rates of a solved graph into whole numbers of requests for each second."""

from collections import defaultdict
from collections.abc import Iterator
from http import HTTPStatus
from math import floor

from core.lib.kube.failed_calls import Cause, FailedCall, request_path, unrouted_call
from core.lib.kube.stops import Stop
from core.linux.kernel.interfaces import CLOSED, REFUSED, TCP, Exchange, failed_connection, outcome_of
from core.linux.kernel.load.model import Destination, Graph
from core.linux.kernel.load.outcomes import latency_class
from core.linux.kernel.load.system_rates import query_rates
from core.linux.kernel.sockets import is_accepting, unaccepted
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Pod
from core.linux.kernel.traces import is_failure

ROUNDING = 0.503  # round rates often give exactly half a request, which a microsecond must not decide
MICROSECOND = 1e-6

Group = tuple[str, bool]
"""A Service, and whether the requests fail."""
Path = tuple[Exchange, int]
"""An exchange without its times and weight, and its latency class."""


class Counts:
    """Fractions carry over. They are added up by Service, so its curve is smooth even if each path's rate is below 1."""

    def __init__(self) -> None:
        self._rates: dict[Group, dict[Path, list[float]]] = {}
        self._group_fractions: dict[Group, float] = {}
        self._fractions: dict[Path, float] = {}

    def set_rates(self, graph: Graph) -> None:
        """Take the rates that apply from now on."""
        self._rates = defaultdict(dict)
        for exchange, rate, seconds in (*_rates_of(graph), *query_rates(graph)):
            paths = self._rates[exchange.service, is_failure(exchange.outcome, exchange.status)]
            sums = paths.setdefault((exchange, latency_class(seconds)), [0.0, 0.0])
            sums[0] += rate
            sums[1] += rate * seconds
        self._group_fractions = {group: self._group_fractions.get(group, ROUNDING) for group in self._rates}
        self._fractions = {path: self._fractions.get(path, 0.0) for paths in self._rates.values() for path in paths}

    def during(self, time: float, seconds: float) -> Iterator[Exchange]:
        """Yield the requests of a period that starts at `time`."""
        period = seconds - MICROSECOND  # its end belongs to the next period
        for group, paths in self._rates.items():
            for path, weight in self._share_out(group, seconds).items():
                rate, total = paths[path]
                yield path[0]._replace(time=time, seconds=total / rate, weight=weight, period=period)

    def _share_out(self, group: Group, seconds: float) -> dict[Path, int]:
        """Give each path its whole requests, and the rest to those with the largest fractions."""
        paths, fractions = self._rates[group], self._fractions
        exact = self._group_fractions[group] + sum(rate for rate, _ in paths.values()) * seconds
        left = floor(exact)
        self._group_fractions[group] = exact - left
        weights = {}
        for path, (rate, _) in paths.items():
            weights[path] = floor(rate * seconds)
            fractions[path] += rate * seconds - weights[path]
        left -= sum(weights.values())
        for path in sorted(paths, key=fractions.__getitem__, reverse=True)[:left] if left > 0 else ():
            weights[path] += 1
            fractions[path] -= 1
        return {path: weight for path, weight in weights.items() if weight}


def _rates_of(graph: Graph) -> Iterator[tuple[Exchange, float, float]]:
    """Yield each kind of request that leaves a Pod, with its rate and latency. All retries count as attempt 1."""
    for handler in graph.handlers:
        for step in handler.steps:
            first = handler.served * step.reach
            page = "" if handler.task.pod.name else request_path(step.call.data)
            for attempt, rate in enumerate((first, first * (step.attempts - 1))):
                for route, (share, outcome, status, seconds) in step.results if rate else ():
                    if rate * share and (route.service or route.pod_name):
                        names = handler.task.pod.name, route.pod_name, route.service
                        exchange = Exchange(
                            0.0, *names, outcome, status, 0.0, 0, route.via, route.policy, attempt=attempt, page=page
                        )
                        yield exchange, rate * share, seconds


def failure_rates(kernel: KernelTables, graph: Graph) -> Iterator[tuple[FailedCall, float]]:
    """Yield the calls that are refused or dropped, or that match no rule of a proxy, each with its rate."""
    for handler in graph.handlers:
        for step in handler.steps:
            rate = handler.served * step.reach * step.attempts * step.resolved
            for share, destination, callee in step.edges if rate else ():
                if callee is None and (call := _failure_at(kernel, destination, handler.task.pod, step.call.data)):
                    yield call, rate * share


def _failure_at(kernel: KernelTables, destination: Destination, pod: Pod, request: str) -> FailedCall | None:
    route, client = destination.route, pod.name
    if route.is_proxy and destination.status == HTTPStatus.NOT_FOUND:
        return unrouted_call(client, request)._replace(stop=Stop.NO_ROUTE)
    if route.error is not None:
        return failed_connection(client, route, outcome_of(route.error))
    if destination.outcome == CLOSED and not request:
        return FailedCall(client, Cause.NO_TLS, route.service, route.pod_name, route.port, stop=Stop.PLAIN_PORT)
    is_refused = not is_accepting(kernel, route) if route.via else destination.outcome == REFUSED
    return failed_connection(client, unaccepted(kernel, pod, route, TCP), REFUSED) if is_refused else None
