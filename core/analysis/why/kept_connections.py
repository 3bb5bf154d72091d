"""The connections that a Service's clients keep: on too few of its Pods, or to a Pod that they cannot reach."""

from collections import Counter
from collections.abc import Iterator
from functools import cache

from core.analysis.why.answer import Clause, fails
from core.analysis.why.formatting import short_list
from core.analysis.why.saturation import Server
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.language import tr, trc, trn
from core.linux.kernel.load_state import KeptConnections

CLIENTS_MAX = 8  # that are examined, because each may need its node's disk
UNEVEN = 1.3  # times its even share of the connections, from which a Pod has too many

ByClient = list[tuple[str, KeptConnections]]


def of_service(view: View, service: str) -> ByClient:
    """Return the lasting connections of the busiest clients of `namespace/name`. Those of the past are not recorded."""
    if view.is_past:
        return []
    requests: Counter[str] = Counter()
    for path in view.recent_traffic.paths:
        if path.service == service and path.client:
            requests[path.client] += path.requests
    disk = cache(view.disk)
    found: ByClient = []
    for client, _ in requests.most_common(CLIENTS_MAX):
        pod = view.objects.get("pods", *client.partition("/")[::2])
        containers = disk(node_of(pod)).containers.of_pod(client) if pod and node_of(pod) else ()
        pools = [pool for each in containers if each.task for pool in each.task.pools.values()]
        lasting = [kept for pool in pools if not pool.is_short_lived for kept in pool.kept]
        found += [(client, kept) for kept in lasting if kept.service == service and kept.server and kept.count]
    return found


def unreachable(connections: ByClient) -> Iterator[Clause]:
    """Name a client that still sends its requests to a Pod whose node is down or partitioned."""
    for client, kept in [each for each in connections if each[1].expires][:1]:
        text = tr(
            "{client} keeps a connection to {pod} on {node}, which it cannot reach, until that connection times out",
            client=_name(client),
            pod=_name(kept.pod_name),
            node=kept.node,
        )
        yield fails(text, f"pod/{client}", trc("a proof", "its requests"))


def uneven(view: View, connections: ByClient, pods: list[Obj], server: Server | None) -> Iterator[Clause]:
    """Explain an overloaded Pod by the connections that stay with it, if they carry most of its requests."""
    if server is None or not server.is_overloaded:
        return
    own = [(client, kept) for client, kept in connections if kept.pod_name == server.usage.pod]
    clients = sorted({client for client, _ in own})
    count = sum(kept.count for _, kept in own)
    total = sum(kept.count for _, kept in connections)
    others = {str(key_of(pod)) for pod in pods if is_ready(pod) and not is_deleting(pod)} - {server.usage.pod}
    if count <= UNEVEN * total / (len(others) + 1) or not _send_most(view, clients, server.usage.pod):
        return
    text = trn(
        "The only long-lived connection, from {clients}, goes to {pod}",
        "{pod} has {own} of the {count} long-lived connections, from {clients}",
        total,
        own=count,
        pod=server.name,
        clients=short_list([*map(_name, clients)]),
    )
    yield fails(text, f"pod/{clients[0]}", trc("a proof", "its requests"))
    text = tr(
        "A Service balances connections, not requests, so other Pods relieve {pod} only if clients open new connections",
        pod=server.name,
    )
    yield fails(text, *server.evidence)


def _send_most(view: View, clients: list[str], pod: str) -> bool:
    paths = [path for path in view.recent_traffic.paths if path.pod == pod]
    return 2 * sum(path.requests for path in paths if path.client in clients) > sum(path.requests for path in paths)


def _name(key: str) -> str:
    return key.partition("/")[2]
