"""Asks the network where a call can lead: through iptables, policies, a proxy and the injected faults."""

import random
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from functools import partial

from core.linux.kernel import sockets
from core.linux.kernel.clock import SECOND
from core.linux.kernel.interfaces import ANSWERED, CLOSED, TCP, TIMED_OUT, UDP, UNREACHABLE, Forward, Route, outcome_of
from core.linux.kernel.limits import ENDPOINTS_MAX
from core.linux.kernel.load.branches import branches
from core.linux.kernel.load.model import NOWHERE, Destination, PinnedCall
from core.linux.kernel.load.outcomes import latency_class
from core.linux.kernel.load_state import Call
from core.linux.kernel.state import Connection
from core.linux.kernel.system_servers import BUILTIN_API
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Pod
from core.linux.kernel.traces import status_of

TRANSITS_MAX = 32

Destinations = dict[Destination, float]


def destinations_of(kernel: KernelTables, origin: Pod, call: Call, protocol: str = TCP) -> Destinations:
    """Return the share of each destination."""
    if not call.address:
        return {Destination(NOWHERE, outcome=UNREACHABLE): 1.0}
    return _merged(_arrivals(kernel, origin, call, protocol), call.timeout)


def _merged(found: Iterable[tuple[Destination, float]], timeout: float) -> Destinations:
    """Join the ways to one endpoint that take about as long. Retransmissions make a hundred of them."""
    groups: dict[Hashable, list[tuple[Destination, float]]] = defaultdict(list)
    for each, share in found:
        timeless = each._replace(route=each.route._replace(handshake=0), seconds=0.0)
        if share:
            groups[timeless, latency_class(each.seconds) // 2 if each.seconds < timeout else None].append((each, share))
    merged: Destinations = {}
    for group in groups.values():
        total = sum(share for _, share in group)
        merged[group[0][0]._replace(seconds=sum(share / total * each.seconds for each, share in group))] = total
    return merged


def _arrivals(kernel: KernelTables, origin: Pod, call: Call, protocol: str) -> Iterator[tuple[Destination, float]]:
    for routed, share in branches(partial(_route, kernel, origin, call, protocol), ENDPOINTS_MAX).items():
        arrivals = branches(partial(_transit, kernel, origin, call, protocol, routed), TRANSITS_MAX)
        total = sum(arrivals.values())
        for each, part in arrivals.items():
            yield each, share * part / total


def _route(kernel: KernelTables, origin: Pod, call: Call, protocol: str, draw: random.Random) -> Destination:
    route = (
        call.route
        if isinstance(call, PinnedCall)
        else sockets.direct_route(kernel, origin, protocol, call.address, call.port)
    )
    route = route or kernel.network.route(origin, protocol, call.address, call.port, draw)
    seconds = (route.delay + route.handshake) / SECOND
    outcome = outcome_of(route.error) if route.error is not None else ""
    if outcome == TIMED_OUT or route.handshake / SECOND > call.connect_timeout:
        return Destination(route, call.connect_timeout, TIMED_OUT)
    connection = _connection(origin, call, protocol, route)
    if not outcome and sockets.pass_to_builtin(kernel, connection, route):
        route = route._replace(builtin=connection.builtin, is_proxy=True)
    has_estimate = protocol == UDP or (route.builtin == BUILTIN_API and call.tls is not None)
    if outcome or has_estimate or not (route.builtin and call.data):
        return Destination(route, seconds, outcome, data=call.data)
    reply = kernel.network.respond(origin, connection, draw)
    if not isinstance(reply, Forward):
        route = reply.backend if reply and reply.backend else route
        return Destination(route, seconds, ANSWERED, status_of(reply.data) if reply else 0)
    seconds += (reply.route.delay + reply.route.handshake) / SECOND
    outcome = "" if reply.route.error is None else ANSWERED
    return Destination(reply.route, seconds, outcome, status_of(reply.fallback), reply.data)


def _transit(
    kernel: KernelTables, origin: Pod, call: Call, protocol: str, routed: Destination, draw: random.Random
) -> Destination:
    if routed.outcome:
        return routed
    server, connection = kernel.pods.get(routed.route.pod), _connection(origin, call, protocol, routed.route)
    transit = kernel.network.transit(origin, server, connection, routed.data, lambda: draw) if routed.data else None
    arrived = routed._replace(outcome=ANSWERED) if routed.route.builtin else routed
    if transit is None:
        return arrived
    if transit.lag is None:
        return routed._replace(seconds=call.timeout, outcome=TIMED_OUT, status=0)
    arrived = arrived._replace(seconds=routed.seconds + transit.lag / SECOND)
    if not transit.response:
        return arrived
    status = status_of(transit.response)
    return arrived._replace(outcome=ANSWERED if status else CLOSED, status=status)


def _connection(origin: Pod, call: Call, protocol: str, route: Route) -> Connection:
    local, remote = f"{origin.address or route.source}:0", f"{call.address}:{call.port}"
    connection = Connection(protocol, local, remote, 0, True, tls=call.tls, sent=call.data)
    connection.service, connection.builtin = route.service, route.builtin
    connection.via = route.via
    return connection
