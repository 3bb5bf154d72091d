"""Applies the impairments of links, Pods and Services to the connections of containers.

The walk of a new connection finds the delay and loss on its path, which decide how long its handshake takes. After
that, each piece of data that the client sends takes the whole round trip, so the server's response needs no delay.
"""

import random
import re
from collections.abc import Callable
from math import inf

from core.lib.impairments import APISERVER, Link, Links
from core.lib.impairments.kinds.isolation import ISOLATION
from core.lib.impairments.links import Active, combined
from core.linux.kernel.clock import microseconds
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import ICMP, TCP, Route, Transit
from core.linux.kernel.load.branches import Decisions
from core.linux.kernel.state import Connection
from core.linux.kernel.task import LOOPBACK, Pod
from core.linux.network.objects import Objects
from core.linux.network.retransmission import handshake_time, segment_time
from core.linux.network.servers import API
from core.linux.network.stops import impairment_detail
from core.linux.programs.http import Response
from core.simulator.engine.nodes.impaired_lookups import faults_of_queried_services, injected_responses

HTTP_REQUEST = re.compile(r"[A-Z]+ \S+ HTTP/1\.[01]\r?\n")
HTTP_ERROR = Response(503, (("Content-Type", "text/plain"),), "simulated fault: injected HTTP error\n").encode()
DNS_PORT = ":53"
JITTER_SAMPLES = (-0.75, -0.25, 0.25, 0.75)


def with_handshake(route: Route, round_trip: Link, protocol: str, draw: random.Random) -> Route:
    """Return `route` with the time that connecting takes. Without TCP, a lost packet is not sent again."""
    if protocol == ICMP and round_trip.duplicates:
        route = route._replace(is_duplicated=draw.random() < round_trip.duplicates)
    if protocol == TCP:
        seconds = handshake_time(_delay(round_trip, draw), round_trip.loss, draw)
    else:
        seconds = inf if draw.random() < round_trip.loss else _delay(round_trip, draw)
    return route._replace(error=Errno.ETIMEDOUT) if seconds == inf else route._replace(handshake=microseconds(seconds))


def transit(
    links: Links,
    client: Pod,
    server: Pod | None,
    connection: Connection,
    data: str,
    chance: Callable[[], random.Random],
    objects: Objects | None = None,
) -> Transit | None:
    """Return what happens to the data that a client sends, or None if no fault affects it."""
    is_probe = client is server and not connection.service
    if connection.remote.startswith(LOOPBACK) or (is_probe and connection.local.startswith(f"{client.address}:")):
        return None
    source = connection.local if is_probe else "" if connection.via else client.address
    client_out, client_in = ([], []) if is_probe else links.faults_with(f"pod/{client.name}", connection.remote)
    server_out, server_in = links.faults_with(f"pod/{server.name if server else ''}", source)
    shared = links.faults_at(f"service/{connection.service}") + _faults_between_nodes(links, client, server, connection)
    forward, back = client_out + shared + server_in, server_out + shared + client_in
    queried = faults_of_queried_services(links, data) if connection.remote.endswith(DNS_PORT) else None
    if not (forward or back or queried):
        return None
    draw, response = chance(), ""
    faults = forward + back + (queried or [])
    if queried is not None:
        response = injected_responses(client_out + queried, data, objects, draw)
    elif HTTP_REQUEST.match(data) and draw.random() < combined(shared + server_in).http_errors:
        response = HTTP_ERROR
    if connection.protocol != TCP:
        return Transit(0, response, _culprits(faults, response) if response else "")
    seconds = _one_way_time(combined(forward), len(data), draw) + _one_way_time(combined(back), 0, draw)
    culprits = _culprits(faults, response) if response or connection.is_exec else ""
    return Transit(None if seconds == inf else microseconds(seconds), response, culprits)


def _culprits(faults: list[Active], response: str) -> str:
    """Return the faults that can have injected a response, or else those that can delay or lose data."""
    links = ((fault, combined([fault])) for fault in faults)
    if response:
        return impairment_detail(
            fault for fault, link in links if link.http_errors or link.dns_errors or link.dns_random
        )
    return impairment_detail(fault for fault, link in links if link.delay or link.loss or link.byte_time)


def response_lag(links: Links, client: Pod, server: Pod, connection: Connection, size: int) -> int | None:
    """Return the microseconds that a server's data takes at a bandwidth limit, or None if a partition drops it."""
    if client is server:
        return 0
    server_out, _ = links.faults_with(f"pod/{server.name}", "" if connection.via else client.address)
    _, client_in = links.faults_with(f"pod/{client.name}", connection.remote)
    if any(fault.kind == ISOLATION.kind for fault in server_out + client_in):
        return None
    return microseconds(size * combined(server_out + client_in).byte_time)


def probe_route(links: Links, pod: Pod, route: Route, chance: Callable[[], random.Random]) -> Route:
    """Return the route of a probe with the time of its handshake."""
    sent, received = links.faults_with(f"pod/{pod.name}", route.source)
    link = combined(sent + received)
    return with_handshake(route, link, TCP, chance()) if link.delay or link.loss else route


def _faults_between_nodes(links: Links, client: Pod, server: Pod | None, connection: Connection) -> list[Active]:
    far_end = APISERVER if connection.builtin == API.name else f"node/{server.node}" if server else ""
    return links.faults_between(f"node/{client.node}", far_end) if client.node and far_end else []


def _one_way_time(link: Link, size: int, draw: random.Random) -> float:
    return segment_time(_delay(link, draw), link.loss, draw) + size * link.byte_time


def _delay(link: Link, draw: random.Random) -> float:
    """Jitter is uniform. Steady load follows every possible result, so it gets only a few."""
    if not link.spread:
        return link.delay
    offset = draw.choice(JITTER_SAMPLES) if isinstance(draw, Decisions) else draw.uniform(-1, 1)
    return max(link.delay + offset * link.spread, 0.0)
