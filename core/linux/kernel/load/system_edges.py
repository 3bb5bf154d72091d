"""Adds CoreDNS and the API server to the graph. The network estimates what a request costs them, so they need no profile."""

from collections.abc import Callable
from functools import cached_property

from core.linux.kernel import sockets
from core.linux.kernel.interfaces import ANSWERED, REFUSED, UDP, Cost
from core.linux.kernel.load.destinations import Destinations
from core.linux.kernel.load.model import Destination, Edge, Graph, Handler, Lookup, Server
from core.linux.kernel.load_state import Call
from core.linux.kernel.system_servers import DNS_HANDLER
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

API_SERVICE = "default/kubernetes"
NOT_STORED = "the API server checks the writes of steady load as a dry run, and does not store them"


class SystemEdges:
    """`server` returns a container's server. `pods` collects the Pods that the graph depends on."""

    def __init__(self, kernel: KernelTables, graph: Graph, server: Callable[[Task], Server], pods: set[str]) -> None:
        self._kernel, self._graph, self._server, self._pods = kernel, graph, server, pods
        self._handlers: dict[tuple[str, Cost], Handler] = {}
        self._name_servers: dict[tuple[str, int, str], tuple[Handler | None, int] | None] = {}

    def lookup(self, client: Task, question: str, destinations: Destinations) -> Lookup:
        """Add the lookup of one name by one container."""
        lookup = Lookup(client, self._kernel.network.dns_cost(None, question).requests)
        total = sum(destinations.values())
        lookup.edges = [self._to_name_server(lookup, each, share / total) for each, share in destinations.items()]
        self._graph.lookups.append(lookup)
        return lookup

    def to_api(self, client: Task, call: Call, destination: Destination, share: float) -> list[Edge]:
        """Return an edge to each API server. In the `managed` layout, there is one without a handler."""
        cost = self._graph.api_costs[call.data] = self._kernel.network.api_cost(call.data)
        if not call.data.startswith(("GET ", "HEAD ")):
            self._kernel.warn(client, NOT_STORED)
        route = destination.route._replace(service=destination.route.service or API_SERVICE)
        if not self._api_servers:
            return [Edge(share, Destination(route, destination.seconds + cost.cpu, ANSWERED, cost.status))]
        arrival = Destination(route, destination.seconds, data=call.data)
        return [Edge(share / len(self._api_servers), arrival, self._handler(task, cost)) for task in self._api_servers]

    @cached_property
    def _api_servers(self) -> list[Task]:
        return self._kernel.network.api_servers()

    def _to_name_server(self, lookup: Lookup, destination: Destination, share: float) -> Edge:
        if destination.outcome:
            return Edge(share, destination)
        key = destination.route.pod, destination.route.port, destination.data
        if key not in self._name_servers:
            self._name_servers[key] = self._name_server(destination, lookup.queries)
        if (found := self._name_servers[key]) is None:
            return Edge(share, destination._replace(outcome=REFUSED))
        handler, lookup.queries = found
        return Edge(share, destination, handler)

    def _name_server(self, destination: Destination, queries: int) -> tuple[Handler | None, int] | None:
        """Return CoreDNS's handler and the queries of a lookup, or None if no server listens."""
        route = destination.route
        self._pods.add(route.pod)
        pod = self._kernel.pods.get(route.pod)
        found = sockets.find_listener(self._kernel, pod, UDP, route.address, route.port) if pod is not None else None
        if found is None:
            return None
        task, listener = found
        if listener.handler != DNS_HANDLER:
            return None, queries
        cost = self._kernel.network.dns_cost(task.processes[listener.pid], destination.data)
        return self._handler(task, cost), cost.requests

    def _handler(self, task: Task, cost: Cost) -> Handler:
        if (task.id, cost) not in self._handlers:
            server = self._server(task)
            handler = self._handlers[task.id, cost] = Handler(task, server, ANSWERED, cost.status, cpu=cost.cpu)
            server.handlers.append(handler)
            self._graph.handlers.append(handler)
            self._pods.add(task.pod.id)
        return self._handlers[task.id, cost]
