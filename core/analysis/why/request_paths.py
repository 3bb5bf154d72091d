"""Where the recent requests of a Service went, and what stopped them before they reached a server."""

from collections.abc import Iterator
from itertools import islice

from core.analysis.readmodel.network_state import network
from core.analysis.references.calls import caller_of
from core.analysis.references.model import Field
from core.analysis.why import impairments, packet
from core.analysis.why.answer import Clause, fails
from core.analysis.why.policies import blocked, peer_of
from core.analysis.why.view import View
from core.journal.events import EdgeCount, Outcome
from core.lib.confidential import MASK
from core.lib.impairments import Links
from core.lib.impairments.links import combined
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready, node_of
from core.lib.kube.rates import parse_rate, rate_at
from core.lib.kube.services import selects, selects_labels
from core.lib.language import tr, trc
from core.models import LOAD


def pods_of(view: View, service: Obj) -> list[Obj]:
    """Return the Pods that a Service selects, ready or not."""
    pods = view.objects.all("pods", key_of(service).namespace)
    return [pod for pod in pods if selects_labels(service, labels_of(pod)) and not is_finished(pod)]


def programs_of(view: View, service: Obj) -> list[Field]:
    """Return the containers of one Pod for each template that a Service selects."""
    pods = {pod["metadata"].get("generateName", key_of(pod)): pod for pod in pods_of(view, service)}
    return [Field.of("pods", pod, ("spec", "containers")) for pod in pods.values()]


def calls_of(view: View, pods: list[Obj]) -> list[EdgeCount]:
    """Return the calls of these Pods to Services. They can be counted under any Service that selects the Pods."""
    services = view.objects.all("services", key_of(pods[0]).namespace) if pods else []
    sources = {f"Service/{key_of(service)}" for service in services if selects(service, pods[0])}
    return [edge for edge in view.recent_traffic.edges if edge.source in sources and edge.target.startswith("Service/")]


def obstacles(view: View, service: str, pods: list[Obj], total: EdgeCount) -> Iterator[Clause]:
    """Yield the injected faults and the NetworkPolicies on the way to the Service `namespace/name`."""
    yield from injected_faults(view, service, pods, has_failed=total.failed > 0)
    if total.policy:
        yield from dropping_policy(view, service, pods) or packet.blocking(total.policy.split(","))


def injected_faults(
    view: View, service: str, pods: list[Obj], *, has_failed: bool = True, only_silencing: bool = False
) -> Iterator[Clause]:
    """Yield the faults between a Service's recent callers and these Pods."""
    if links := Links.of_status(view.status["faults"]):
        clients = sorted({path.client for path in view.recent_traffic.paths if path.service == service})
        callers = [pod for key in clients if (pod := view.objects.get("pods", *key.partition("/")[::2]))]
        targets = [f"service/{service}", *(f"pod/{key_of(pod)}" for pod in (*pods, *callers))]
        faults = [fault for target in targets for fault in links.faults_at(target)]
        entries = _nodes(callers) if "" not in clients else [name for name in view.parts if name.startswith("node/")]
        for ends in ((one, other) for one in entries for other in _nodes(pods)):
            faults += links.faults_between(*ends) + links.faults_between(*reversed(ends))
        if only_silencing:
            faults = list(filter(impairments.can_silence, faults))
        yield from impairments.clauses(faults)
        affected = [frozenset((fault.target, fault.peer)) for fault in faults]
        yield from packet.partitioned(view, affected if has_failed else ())


def dropping_policy(view: View, service: str, pods: list[Obj], port: int = 0) -> list[Clause]:
    """Return the clause for the first NetworkPolicy that is dropping calls to a Service or its Pods, if any.

    With `port`, it must also drop these calls if they went to that port.
    """
    calls = sorted(each.call for series in view.failure_series.values() for each in series if each.is_ongoing)
    calls = [call._replace(port=port or call.port) for call in calls]
    servers = {service, *(str(key_of(pod)) for pod in pods)}
    clauses = (policy_clause(view, call) for call in calls if call.policy and (call.target or call.pod) in servers)
    return list(islice(filter(None, clauses), 1))


def policy_clause(view: View, call: FailedCall) -> Clause | None:
    """Return the clause for the NetworkPolicy that would drop a call again."""
    client, server = caller_of(view, call), view.objects.get("pods", *call.pod.partition("/")[::2])
    if call.pod and not server:
        return None
    is_direct = client is not None and not call.via and call.source in ("", peer_of(client).address or call.source)
    source = peer_of(client) if client and is_direct else network(view).peer(call.source)
    is_secret = client and MASK in view.secrets.masked(client, call.address)
    target = peer_of(server) if server else network(view).peer(call.address)
    return None if is_secret else blocked(view, source, target, call.protocol, call.port)


def injected_rate(view: View, target: str) -> int:
    """Return the requests a second that the `load` fault now sends to `service/NAMESPACE/NAME`."""
    rows = (row for row in view.status["faults"] if (row["kind"], row["target"]) == (LOAD, target))
    return sum(round(rate_at(parse_rate(row["peer"]), view.now - row["since"])) for row in rows)


def dns_faults(view: View, pods: list[Obj]) -> Iterator[Clause]:
    """Yield the injected faults that fail lookups of the Services that these Pods call."""
    links = Links.of_status(view.status["faults"])
    for edge in calls_of(view, pods) if links else ():
        faults = links.faults_at(f"service/{edge.target.partition('/')[2]}")
        yield from impairments.clauses(fault for fault in faults if combined([fault]).dns_errors)


def dead_endpoints(view: View, service: str, pods: list[Obj]) -> Iterator[Clause]:
    """Yield a clause for each Pod that gets requests although its node is down."""
    failed = {
        path.pod for path in view.recent_traffic.paths if path.service == service and path.outcome != Outcome.SUCCESS
    }
    for pod in pods:
        node = view.parts.get(f"node/{node_of(pod)}")
        if node is not None and node.state == "stopped" and (is_ready(pod) or str(key_of(pod)) in failed):
            text = tr(
                "Requests still went to {pod}, although its node {node} is down", pod=key_of(pod).name, node=node.node
            )
            yield fails(text, node.target, trc("a proof", "its machine"))


def _nodes(pods: list[Obj]) -> list[str]:
    return sorted({f"node/{node_of(pod)}" for pod in pods if node_of(pod)})
