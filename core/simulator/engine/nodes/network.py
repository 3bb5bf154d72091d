"""The network that the containers of a cluster use. Each new connection takes the walk that *Send a packet* shows.

Nothing is computed until something connects. The API objects come from the informers, which keep their last state
while the API server is down.
"""

import random
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from functools import partial
from math import ceil
from operator import is_

from core.kubernetes.apiserver.overload import WAIT_MIN
from core.kubernetes.client import Informers
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Balancing, Rules
from core.lib.impairments import APISERVER, Links
from core.lib.impairments.links import combined
from core.lib.kube import gateways
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.services import has_virtual_ip, routed_endpoints
from core.lib.kube.stops import Stop
from core.lib.kube.wellknown import API_SERVER_ADDRESS
from core.linux.kernel.clock import microseconds
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import NO_INTERNET, TCP, Certificate, Cost, Exchange, Forward, Reply, Route, Transit
from core.linux.kernel.limits import EDGES_MAX, ENDPOINTS_MAX
from core.linux.kernel.load.branches import Decisions
from core.linux.kernel.load_state import PREVIEW, PROFILE
from core.linux.kernel.previews import PreviewRandom
from core.linux.kernel.state import OUTSIDE, Connection, Process
from core.linux.kernel.task import Pod, Task
from core.linux.network import dns
from core.linux.network.addresses import CLUSTER_DNS, OUTSIDE_CLIENT, is_in_cluster, is_loopback
from core.linux.network.ingress import Proxy
from core.linux.network.objects import POLICIES, SLICES, Index, services_by_address, slices_by_service
from core.linux.network.packet import send
from core.linux.network.rules import Packet
from core.linux.network.servers import API, SERVERS
from core.linux.network.stops import impairment_detail, ports_detail
from core.linux.network.topology import Node, Walk, WalkResult
from core.linux.programs.coredns.costs import lookup_cost
from core.models import State, api_state, wire_of
from core.simulator.engine.nodes import impaired_traffic
from core.simulator.engine.nodes.api_costs import ApiCosts
from core.simulator.engine.nodes.late_endpoints import LateEndpoints
from core.simulator.engine.nodes.network_changes import NetworkChanges
from core.simulator.engine.nodes.network_servers import BuiltinServers
from core.simulator.engine.nodes.rejected_calls import PROXIES, rejected_call
from core.simulator.engine.nodes.route_cache import RouteCache, Walked
from core.simulator.engine.nodes.topology import DAEMONS, KUBELET_HEALTH_PORT, ClusterTopology, Sources

RESOURCES = (
    "pods",
    "nodes",
    "namespaces",
    "services",
    "secrets",
    "configmaps",
    SLICES,
    POLICIES,
    INGRESSES,
    INGRESS_CLASSES,
    *gateways.RESOURCES,
)
ENTRY_NODES_MAX = 8
PREVIEW_FAILURES_MAX = 32
LOCAL_DELAY, LINK_DELAY = 100, 400  # microseconds of a round trip on one node, and for each link between nodes
ERRORS = {
    WalkResult.REFUSED: Errno.ECONNREFUSED,
    WalkResult.UNREACHABLE: Errno.EHOSTUNREACH,
    WalkResult.TIMEOUT: Errno.ETIMEDOUT,
    WalkResult.CLOSED: Errno.ECONNREFUSED,
}


class InformedObjects:
    """API objects from the informers. An index is added when it is first used."""

    def __init__(self, informers: Informers) -> None:
        self.informers = informers

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return one object."""
        return self.informers(resource).get(namespace, name)

    def find(self, resource: str, index: Index, value: str) -> Sequence[Obj]:
        """Return the objects for which `index` gives `value`, ordered by key."""
        informer, name = self.informers(resource), f"network: {index.__name__}"
        informer.add_index(name, index)
        found = informer.by_index(name, value)
        return sorted(found, key=key_of) if len(found) > 1 else found


class ClusterNetwork:
    """Implements `core.linux.kernel.interfaces.Network`.

    now          returns the virtual time of the connection that is being opened
    call_api     responds to a request that a Pod sends to the API server;  count  receives each finished connection

    The host sets `api_costs` and `api_tasks`, which return the estimates for the API server and its containers.
    It also sets `on_failure`, which receives failed calls, their number, and the start and end of their period.
    `previews` has the connection of each open preview, with the calls that have failed since it began.
    """

    api_costs: Callable[[], ApiCosts]

    def __init__(
        self,
        informers: Informers,
        disks: Mapping[str, Disk],
        now: Callable[[], float],
        call_api: Callable[[str, float], Reply | None],
        count: Callable[[Exchange], None],
    ) -> None:
        self.informers = informers
        self.objects = InformedObjects(informers)
        self.sources = Sources(self.objects, disks.__getitem__, {}, frozenset())
        self.servers = BuiltinServers(self.objects, self._enter, lambda data: call_api(data, now()))
        self.late_endpoints = LateEndpoints(informers, self.objects, now)
        self.servers.late_proxy = Proxy(self.late_endpoints)
        self._changes = NetworkChanges(informers, disks)
        self.now = now
        self.on_exchange = count
        self.on_failure: Callable[[FailedCall, float, float, float], None] = lambda call, calls, start, end: None
        self.previews: dict[Connection, list[FailedCall]] = {}
        self.api_tasks: Callable[[], list[Task]] = list
        self._dns_costs: dict[tuple[str, bool], tuple[object, Cost]] = {}
        self._running: list[str] = []
        self.pool_machines: Collection[str] = ()
        self._routes, self._follows = RouteCache(), 0

    def follow(self, states: Mapping[str, str], cuts: Collection[frozenset[str]], links: Links) -> None:
        """Take in the states of the components, by target, and the partitioned and the impaired links."""
        for resource in RESOURCES:  # a first list could deliver events in the middle of a connection
            self.informers(resource)
        self.sources.states, self.sources.cuts, self.sources.links = states, cuts, links
        self._follows += 1
        nodes = (target.removeprefix("node/") for target in states if target.startswith("node/"))
        self._running = sorted(filter(self.sources.is_up, nodes))

    def route(self, origin: Pod, protocol: str, address: str, port: int, draw: random.Random) -> Route:
        """Decide where a new connection from a Pod leads. From outside, `address` can be a Service's `namespace/name`."""
        if origin.id == OUTSIDE:
            namespace, _, name = address.partition("/")
            if name:
                return self.route_to_service(namespace, name, port, draw)
            return self.route_from_outside(address, port, draw)
        return self._route(origin.node, Packet(origin.address, address, protocol, 0, port), draw)

    def route_from_outside(self, address: str, port: int, draw: random.Random, protocol: str = TCP) -> Route:
        """Decide where a connection from outside leads: to a node or host port, a load balancer, an Ingress or a Gateway."""
        topology, packet = self._topology(), Packet(OUTSIDE_CLIENT, address, protocol, 0, port)
        if (server := topology.server(address)) is not None and server.name in (*PROXIES, API.name):
            is_proxy = server.name in PROXIES
            route = Route(None, "", server.name, address, port, OUTSIDE_CLIENT, delay=LINK_DELAY, is_proxy=is_proxy)
            if (protocol, port) not in server.ports:
                return route.stopped(Errno.ECONNREFUSED, Stop.CLOSED_BUILTIN_PORT, ports_detail(server))
            if is_proxy or (state := api_state(self.sources.states)) == State.RUNNING:
                return route
            return route.stopped(Errno.ETIMEDOUT if state == State.PAUSED else Errno.ECONNREFUSED, Stop.API_SERVER_DOWN)
        if (node := topology.node_of(address)) is not None and node.address == address:
            return self._route(node.name, packet, draw)
        service = self._service(address)
        if service is None or service["spec"].get("clusterIP") == address:
            return Route(address=address, port=port).stopped(Errno.ETIMEDOUT, *_unrouted(topology, address, service))
        return self._route(self._entry_node(service, draw), packet, draw)

    def route_to_service(self, namespace: str, name: str, port: int, draw: random.Random) -> Route:
        """Decide where a connection to a cluster IP leads that enters at a running node. Port 0 is the Service's first."""
        service = self.objects.get("services", namespace, name)
        ports = [each["port"] for each in service["spec"].get("ports") or ()] if service is not None else []
        if service is None or not ports or not has_virtual_ip(service) or not self._running:
            route = Route(service=f"{namespace}/{name}")
            if self._running:
                return route.stopped(Errno.ETIMEDOUT, Stop.NO_SERVICE_RULE, route.service)
            return route.stopped(Errno.ETIMEDOUT, Stop.NODE_DOWN)
        packet = Packet(OUTSIDE_CLIENT, service["spec"]["clusterIP"], TCP, 0, port or ports[0])
        return self._route(draw.choice(self._entry_nodes(service)), packet, draw)

    def route_from_api_server(self, address: str, port: int, draw: random.Random) -> Route:
        """Decide where the API server's connection to the address of a Pod or node leads."""
        return self._enter(API_SERVER_ADDRESS, address, port, draw)

    def route_from_node(self, node: str, address: str, port: int, draw: random.Random) -> Route:
        """Decide where the connection of a process in a node's network namespace leads."""
        found = self._topology().node(node)
        if found is None:
            return Route().stopped(Errno.ETIMEDOUT, Stop.NODE_DOWN, node)
        return self._route(node, Packet(found.address, address, TCP, 0, port), draw)

    @property
    def running_nodes(self) -> Sequence[str]:
        """The nodes whose machines run, by name."""
        return self._running

    def is_linked(self, node: str, other: str) -> bool:
        """Return whether the packets of an open connection get from one node to the other."""
        sources, ends = self.sources, (f"node/{node}", f"node/{other}")
        return sources.is_up(node) and sources.is_up(other) and not sources.links.between(*ends).is_cut

    def transit(
        self, client: Pod, server: Pod | None, connection: Connection, data: str, chance: Callable[[], random.Random]
    ) -> Transit | None:
        """Return what happens to the data that a client sends, or None if no injected fault affects it."""
        links = self.sources.links
        return (
            impaired_traffic.transit(links, client, server, connection, data, chance, self.objects) if links else None
        )

    def response_lag(self, client: Pod, server: Pod, connection: Connection, size: int) -> int | None:
        """Return the microseconds that injected faults add to a server's data, or None if they drop it."""
        links = self.sources.links
        return impaired_traffic.response_lag(links, client, server, connection, size) if links.on_pods else 0

    def probe_route(self, pod: Pod, route: Route, chance: Callable[[], random.Random]) -> Route:
        """Return the route of a probe, with the injected faults of its Pod applied."""
        links = self.sources.links
        return impaired_traffic.probe_route(links, pod, route, chance) if links.on_pods else route

    def respond(self, origin: Pod | None, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        """Act as a built-in server."""
        if connection.builtin == API.name and connection.mode != PROFILE and (wait := self.api_wait(self.now())):
            connection.arrives = max(connection.arrives, microseconds(self.now())) + microseconds(wait)
        reply = self.servers.respond(connection, draw)
        is_sent = connection.mode != PROFILE and not isinstance(draw, Decisions)
        if is_sent and isinstance(reply, Reply) and (call := rejected_call(origin, connection, reply)):
            node = origin.node if origin else ""
            call = call._replace(is_exec=connection.is_exec, node=node, request=connection.typed)
            if connection.mode == PREVIEW:
                self.preview_failed(connection, call)
            else:
                self.count_failure(call, connection.weight)
        return reply

    def certificate(self, connection: Connection) -> Certificate | None:
        """Return the certificate of a built-in server, or None if it does not speak TLS on that port."""
        return self.servers.certificate(connection)

    def count(self, exchange: Exchange) -> None:
        """Record a finished connection."""
        self.on_exchange(exchange)

    def count_failure(self, call: FailedCall, calls: float, seconds: float = 0.0) -> None:
        """Record calls that have failed in the last `seconds`."""
        self.on_failure(call, calls, self.now() - seconds, self.now())

    def preview_failed(self, client: Connection, call: FailedCall) -> None:
        """Keep a failure for its preview. Every open preview gets that of a Pod's call, which any can have caused."""
        for connection, failures in self.previews.items():
            if call.cause and (call.client or connection is client):
                failures[:] = [*failures, call][-PREVIEW_FAILURES_MAX:]

    def version(self) -> tuple[Hashable, int]:
        """Return a value that changes when the routes of steady load may, and one that changes when names may."""
        routes, names = self._changes.version()
        return (routes, self.late_endpoints.version()), names + self._follows

    def dns_cost(self, server: Process | None, question: str) -> Cost:
        """Estimate a lookup of steady load. `server` is the process of CoreDNS that gets it, if any."""
        blocks = server.state.get("config", {}).get("servers", ()) if server is not None else ()
        key, inputs = (question, server is None), (self._changes.names, blocks)
        if key not in self._dns_costs or self._dns_costs[key][0] != inputs:
            if len(self._dns_costs) >= EDGES_MAX:
                self._dns_costs.clear()
            self._dns_costs[key] = inputs, lookup_cost(blocks, question, self._has_address)
        return self._dns_costs[key][1]

    def api_cost(self, data: str) -> Cost:
        """Estimate an API request of steady load."""
        return self.api_costs().cost_of(data, self.now())

    def api_servers(self) -> list[Task]:
        """Return the containers that serve the API."""
        return self.api_tasks()

    def count_api(self, data: str, status: int, requests: float) -> None:
        """Add requests of steady load to the API server's metrics."""
        self.api_costs().count(data, status, requests)

    def api_wait(self, now: float) -> float:
        """Return the seconds that a request waits in the API server's queue."""
        load = next((task.state.load for task in self.api_tasks()), None)
        seconds = load.wait_at(microseconds(now)) if load is not None else 0.0
        return seconds if seconds >= WAIT_MIN else 0.0

    def _has_address(self, name: str) -> bool:
        return bool(dns.answer(self.objects, "A", name, self.servers.kit.has_host).data("A"))

    def _entry_nodes(self, service: Obj) -> Sequence[str]:
        """Steady load takes a route from each of these nodes to each endpoint, so a large Service gets fewer."""
        pieces = self.objects.find(SLICES, slices_by_service, str(key_of(service)))
        endpoints = sum(len(routed_endpoints(piece)) for piece in pieces)
        most = min(max(ENDPOINTS_MAX // 4 // max(endpoints, 1), 1), ENTRY_NODES_MAX)
        nodes = self._joined_nodes()
        return nodes[:: ceil(len(nodes) / most)]

    def _joined_nodes(self) -> list[str]:
        """A load balancer sends nothing to a pool's machine that has no Node."""
        waiting = {name for name in self.pool_machines if not self.objects.get("nodes", "", name)}
        joined = [name for name in self._running if name not in waiting] if waiting else []
        return joined or self._running

    def _topology(self) -> ClusterTopology:
        return ClusterTopology(self.sources, self.now())

    def _enter(self, source: str, address: str, port: int, draw: random.Random, start: str = "") -> Route:
        """Route from a built-in server. It reaches each node directly, unless it runs on the node `start`."""
        if start:
            return self._route(start, Packet(source, address, TCP, 0, port), draw)
        topology = self._topology()
        node = topology.node_of(address)
        if node is None:
            stop = Stop.UNKNOWN_ADDRESS if is_in_cluster(address) else Stop.NO_INTERNET
            return Route(address=address, port=port).stopped(Errno.ETIMEDOUT, stop)
        if source == API_SERVER_ADDRESS and wire_of(node.name) in self.sources.cuts:
            ends = f"node/{node.name} {APISERVER}"
            return Route(address=address, port=port).stopped(Errno.ETIMEDOUT, Stop.PARTITION, ends)
        return self._route(node.name, Packet(source, address, TCP, 0, port), draw)

    def _entry_node(self, service: Obj, draw: random.Random) -> str:
        """A load balancer uses the nodes that pass its health check."""
        nodes = self._joined_nodes()
        if service["spec"].get("externalTrafficPolicy") == "Local":
            pieces = self.objects.find(SLICES, slices_by_service, str(key_of(service)))
            endpoints = (each for piece in pieces for each in routed_endpoints(piece))
            ready = {each.get("nodeName", "") for each in endpoints if (each.get("conditions") or {}).get("ready")}
            nodes = sorted(filter(self.sources.is_up, ready)) or nodes
        return draw.choice(nodes) if nodes else ""

    def _service(self, address: str) -> Obj | None:
        return next(iter(self.objects.find("services", services_by_address, address)), None)

    def _route(self, start: str, packet: Packet, draw: random.Random) -> Route:
        if isinstance(draw, PreviewRandom):  # the cache would hide the type of its generator from the walk
            return self._walk(start, packet, draw).route
        version = self.informers.revision, self._follows
        if isinstance(draw, Decisions):  # its runs must all make the same choices
            self._routes.discard_outdated((start, packet))
        route = self._routes.route(version, (start, packet), draw, partial(self._walk, start, packet))
        if isinstance(draw, Decisions):
            self._changes.watch(start, packet.source, route.address)
        return route

    def _walk(self, start: str, packet: Packet, draw: random.Random) -> Walked:
        is_preview = isinstance(draw, PreviewRandom)
        topology = ClusterTopology(self.sources, self.now(), copies_affinity=is_preview)
        takes_no_turn = is_preview or isinstance(draw, Decisions)
        has_one_endpoint = takes_no_turn and self._has_affinity(topology.service_of(packet))
        balancing = random.Random(f"{start} {packet}") if has_one_endpoint else draw
        walk = send(topology, packet, balancing, start=start, is_traced=False)
        if walk.portal is not None and takes_no_turn:  # in userspace mode, each endpoint's turn is equally likely
            turn = draw.choice(range(len(walk.portal[0].portals[walk.portal[1]].endpoints) or 1))
            walk = send(topology, packet, draw, start=start, turn=turn, is_traced=False)
        route = _route_of(topology, walk, walk.seen or walk.aimed or packet, topology.service_of(packet))
        if walk.faults and route.error != Errno.ETIMEDOUT:
            route = impaired_traffic.with_handshake(route, combined(walk.faults), packet.protocol, draw)
            if route.error == Errno.ETIMEDOUT or not route.stop:
                route = route._replace(stop=Stop.IMPAIRMENT, stop_detail=impairment_detail(walk.faults))
        if is_preview:
            return Walked(route, walk.dice, None)
        if walk.portal is not None and not takes_no_turn:
            turns, port = walk.portal[0].turns, str(walk.portal[1])
            turns[port] = turns.get(port, 0) + 1
        if walk.portal is not None or walk.is_sticky:
            self._remember(topology.visited())
            return Walked(route, walk.dice, None)
        is_settled = route.error is None and (topology.pod(route.address) is not None or route.address in SERVERS)
        return Walked(route, walk.dice, self._unchanged(topology, route) if is_settled and not walk.faults else None)

    def _has_affinity(self, service: str) -> bool:
        namespace, _, name = service.partition("/")
        found = self.objects.get("services", namespace, name)
        return found is not None and found["spec"].get("sessionAffinity") == "ClientIP"

    def _unchanged(self, topology: ClusterTopology, route: Route) -> Callable[[], bool]:
        """Return a check that the nodes on a route have the same rules, and that its Pod has the same sandbox."""
        disks = [self.sources.disk(node.name) for node in topology.visited() if node.is_up]

        def read() -> list[object]:
            return [each for disk in disks for each in (disk.notes.get(Rules.key), disk.sandboxes.get(route.pod))]

        before = read()
        return lambda: all(map(is_, read(), before, strict=False))

    def _remember(self, nodes: Sequence[Node]) -> None:
        """Store what decides about later connections, so that it survives this process."""
        for node in nodes:
            if node.turns or node.recent:
                chains = node.tables["nat"].chains if "nat" in node.tables else {}
                recent = {chain: seen for chain, seen in node.recent.items() if chain in chains}
                turns = {port: turn for port, turn in node.turns.items() if int(port) in node.portals}
                disk = self.sources.disk(node.name)
                disk.notes.put(Balancing(recent, turns, disk.boot))


def _unrouted(topology: ClusterTopology, address: str, service: Obj | None) -> tuple[Stop, str]:
    """Return why an address does not lead into the cluster. `service` has it as its cluster IP."""
    if service is not None:
        return Stop.CLUSTER_IP_FROM_OUTSIDE, str(key_of(service))
    if address == CLUSTER_DNS:
        return Stop.CLUSTER_IP_FROM_OUTSIDE, "kube-system/kube-dns"
    if (pod := topology.pod(address)) is not None:
        return Stop.POD_FROM_OUTSIDE, pod.name
    return Stop.UNKNOWN_ADDRESS if is_in_cluster(address) else Stop.NO_INTERNET, ""


def _route_of(topology: ClusterTopology, walk: Walk, last: Packet, service: str) -> Route:
    error, address = ERRORS.get(walk.verdict), last.destination
    if walk.verdict is WalkResult.UNREACHABLE and not is_in_cluster(address):
        route = Route(address=address, port=last.port, service=service, notice=NO_INTERNET)
        return route.stopped(Errno.ENETUNREACH, Stop(walk.stop), walk.stop_detail)
    is_daemon = last.port in (*DAEMONS.values(), KUBELET_HEALTH_PORT)
    if is_loopback(address) and not is_daemon:  # the kernel has found no listener
        route = Route(address=address, port=last.port, service=service)
        return route.stopped(Errno.ECONNREFUSED, Stop(walk.stop or Stop.CLOSED_LOCALHOST), walk.stop_detail)
    sandbox = topology.sandbox_at(address, last.protocol, last.port)
    if sandbox is not None and walk.verdict is WalkResult.REFUSED and walk.receiver == sandbox.pod:
        error = None  # the kernel looks for the listener itself
    server = SERVERS.get(address) or topology.server(address)
    builtin = "" if sandbox is not None or error else server.name if server else "node"
    delay = LOCAL_DELAY + LINK_DELAY * len(set(walk.wires))
    pod, name = (sandbox.id, sandbox.pod) if sandbox else ("", "")
    policy = ",".join(walk.policies)
    return Route(
        error,
        pod,
        builtin,
        address,
        last.port,
        last.source,
        service,
        delay,
        pod_name=name,
        is_proxy=builtin in PROXIES,
        policy=policy,
        stop=walk.stop if error else "",
        stop_detail=walk.stop_detail if error else "",
    )
