"""Connection pools. A Service chooses a Pod for each new connection, so a kept connection stays with its Pod.

A pool stores where its connections lead. Each request still gets its own socket and thread, on the stored route and
without a handshake. Readiness, iptables rules, NetworkPolicies and DNS apply only to new connections.
"""

from dataclasses import replace

from core.lib.kube.stops import Stop
from core.linux.kernel import sockets
from core.linux.kernel.clock import microseconds
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import TCP, Route
from core.linux.kernel.load_state import Call, KeptConnections, Pool
from core.linux.kernel.state import Listener
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

POOLS_MAX = 128  # of one container
TOO_MANY_POOLS = f"a container can keep connections to {POOLS_MAX} servers in the simulator"
RETRANSMISSION_SECONDS = 924.6  # after which Linux gives up, with the default of net.ipv4.tcp_retries2
ROUTE_FIELDS = ("pod", "builtin", "address", "port", "source", "service", "delay", "pod_name", "is_proxy")


def pooled(call: Call, pid: int, name: str, connections: int) -> Call:
    """Return the call of a process that keeps so many connections. Its calls with the same `name` share them."""
    return replace(call, connections=connections, pool=f"{pid} {connections} {name}") if connections else call


def close_all(task: Task, pid: int) -> None:
    """Close the pools of a process."""
    for name in [each for each in task.state.pools if each.startswith(f"{pid} ")]:
        del task.state.pools[name]


def pool_of(kernel: KernelTables, task: Task, call: Call) -> Pool:
    """Return a call's pool, without the connections that have ended."""
    pools = task.state.pools
    if call.pool not in pools and len(pools) >= POOLS_MAX:
        kernel.warn(task, TOO_MANY_POOLS)
        return Pool()
    pool = pools.setdefault(call.pool, Pool())
    for kept in pool.kept:
        _check(kernel, task, call, kept)
    pool.kept = [each for each in pool.kept if each.count]
    kernel.dirty[task.id] = task
    return pool


def _check(kernel: KernelTables, task: Task, call: Call, kept: KeptConnections) -> None:
    """A server that stops listening closes its connections. One that cannot be reached leaves the client waiting."""
    if not (kept.server or kept.builtin) or not _is_linked(kernel, task, kept.node):
        seconds = RETRANSMISSION_SECONDS if call.is_multiplexed else min(call.timeout, RETRANSMISSION_SECONDS)
        kept.expires = kept.expires or kernel.now + microseconds(seconds)
        if kept.expires <= kernel.now:
            kept.count = 0
        return
    kept.expires = 0
    if kept.server != _server_at(kernel, route_of(kept)):
        kept.count = 0


def _is_linked(kernel: KernelTables, task: Task, node: str) -> bool:
    return node in ("", task.pod.node) or kernel.network.is_linked(task.pod.node, node)


def route_of(kept: KeptConnections) -> Route:
    """Return the route of the next request."""
    route = Route(**{name: getattr(kept, name) for name in ROUTE_FIELDS})
    return route.stopped(Errno.ETIMEDOUT, Stop.DEAD_CONNECTION) if kept.expires else route


def kept_on(kernel: KernelTables, route: Route, count: int) -> KeptConnections:
    """Return new connections along a route."""
    kept = KeptConnections(count, **{name: getattr(route, name) for name in ROUTE_FIELDS})
    if route.error is None and (found := _listener_at(kernel, route)) is not None:
        kept.server = _server_at(kernel, route)
        kept.node = found[0].pod.node
        kept.requests_max = found[1].keepalive_requests
        kept.builtin, kept.is_proxy = "", False  # the listener passes each request on
    return kept


def add(pool: Pool, new: KeptConnections) -> None:
    """Add connections to a pool, unless their server closes each after one request."""
    pool.requests_max = new.requests_max
    if new.requests_max == 1:
        return
    for kept in pool.kept:
        if (route_of(kept), kept.server, kept.expires) == (route_of(new), new.server, new.expires):
            kept.count += new.count
            return
    pool.kept.append(new)


def in_slot(pool: Pool, slot: int) -> KeptConnections | None:
    """Return the entry that has the connection with this number, or None if that connection is not open."""
    for kept in pool.kept:
        slot -= kept.count
        if slot < 0:
            return kept
    return None


def closed_by_request(kept: KeptConnections, call: Call, *, is_answered: bool) -> float:
    """Return how many connections one request closes, on average. HTTP/1.1 can cancel a request only by closing."""
    if not (is_answered or call.is_multiplexed):
        return 1.0
    return 1 / kept.requests_max if kept.requests_max else 0.0


def close_due(kept: KeptConnections) -> None:
    """Close the whole connections of `closed`."""
    whole = min(int(kept.closed + 1e-6), kept.count)
    kept.count -= whole
    kept.closed = max(kept.closed - whole, 0.0) if kept.count else 0.0


def _server_at(kernel: KernelTables, route: Route) -> str:
    found = _listener_at(kernel, route)
    return f"{found[0].id} {found[1].pid}" if found is not None else ""


def _listener_at(kernel: KernelTables, route: Route) -> tuple[Task, Listener] | None:
    if not sockets.is_accepting(kernel, route):
        return None
    return sockets.find_listener(kernel, kernel.pods[route.pod], TCP, route.address, route.port)
