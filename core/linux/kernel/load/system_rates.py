"""Reads from a solved graph how many requests the cluster's DNS and its API server get."""

from collections.abc import Iterator
from typing import NamedTuple

from core.linux.kernel.interfaces import Exchange
from core.linux.kernel.load.lookups import responses_along
from core.linux.kernel.load.model import Graph
from core.linux.kernel.system_servers import BUILTIN_API, BUILTIN_DNS, TOO_MANY_REQUESTS
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

QUERIES_COUNTED, QUERIES_HEAVY = 2_000, 30_000  # a second, in the whole cluster
CORES_HEAVY = 1.0
NO_CAPACITY = (
    "this load could overload {server}, but in the managed layout it has unlimited capacity; "
    "to see the effect, use the kubeadm layout"
)


class ApiRate(NamedTuple):
    """The requests a second with this `data` that the API server responds to with `status`."""

    client: Task
    data: str
    status: int
    rate: float


def api_rates(graph: Graph) -> Iterator[ApiRate]:
    """The API server also serves the requests whose clients have timed out."""
    for handler in graph.handlers if graph.api_costs else ():
        for step in (each for each in handler.steps if each.call.data in graph.api_costs):
            data, rate = step.call.data, handler.served * step.reach * step.attempts * step.resolved
            for share, destination, callee in step.edges:
                if destination.route.builtin == BUILTIN_API and (callee or destination.status):
                    refused = callee.server.refused if callee and callee.server else 0.0
                    yield ApiRate(handler.task, data, graph.api_costs[data].status, rate * share * (1 - refused))
                    yield ApiRate(handler.task, data, TOO_MANY_REQUESTS, rate * share * refused)


def query_rates(graph: Graph) -> Iterator[tuple[Exchange, float, float]]:
    """Yield the DNS queries with their rates and latencies, if they are many or have to wait."""
    handlers = (edge.handler for lookup in graph.lookups if lookup.results for edge in lookup.edges)
    has_queue = any(each.server.wait for each in handlers if each and each.server)
    if not has_queue and sum(each.query_rate for each in graph.lookups) < QUERIES_COUNTED:
        return
    for lookup in graph.lookups:
        responses = ((edge, each) for edge in lookup.edges for each in responses_along(edge))
        for edge, (share, outcome, _, seconds) in responses:
            route, rate = edge.destination.route, lookup.query_rate * share
            if rate and route.service and not route.builtin:
                names = lookup.client.pod.name, route.pod_name, route.service
                yield Exchange(0.0, *names, outcome, 0, 0.0, 0, policy=route.policy), rate, seconds


def warn_of_unlimited_servers(kernel: KernelTables, graph: Graph, rates: list[ApiRate]) -> None:
    """Give the busiest client an Event if the layout cannot show what its load would do."""
    if sum(each.query_rate for each in graph.lookups) >= QUERIES_HEAVY:
        lookup = max(graph.lookups, key=lambda each: each.query_rate)
        if any(edge.destination.route.builtin == BUILTIN_DNS for edge in lookup.edges):
            kernel.warn(lookup.client, NO_CAPACITY.format(server="the cluster's DNS"))
    cores = [each.rate * graph.api_costs[each.data].cpu for each in rates]
    if sum(cores) >= CORES_HEAVY and not kernel.network.api_servers():
        kernel.warn(rates[cores.index(max(cores))].client, NO_CAPACITY.format(server="the API server"))
