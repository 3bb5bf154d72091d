"""Why a call to a Service went to the wrong Pod or port, or to no Pod: an endpoint or a rule is out of date."""

from core.analysis.gaps import Gap, GapKind, Reason
from core.analysis.gaps.endpoints import listed_backend
from core.analysis.why import old_ports, routing
from core.analysis.why.answer import Answer, Clause, fails
from core.analysis.why.manual_writes import endpoint_clauses
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of
from core.lib.language import tr
from core.linux.network.addresses import is_within
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service


def explain(view: View, call: FailedCall, caller: Obj, service: Obj, symptom: Symptom) -> Answer | None:
    """Explain a call by the gap that it met. A call from outside the cluster can have entered at any node."""
    node = node_of(caller) or call.node
    gaps = [gap for gap in routing.gaps_of_service(view, call.target) if _is_on_path(gap, call, node)]
    ports = {port.get(name) for port in service["spec"].get("ports") or () for name in ("port", "nodePort")}
    has_destination = call.pod or is_within(call.address, view.cluster.options.cluster_cidr)
    if has_destination:
        found = _to_stale_endpoint(view, call, gaps, symptom) or _to_old_port(view, call, gaps, symptom)
    elif call.port in ports:
        found = _without_rule(view, gaps, symptom)
    else:
        return None
    return found or (_in_the_past(view, call, node, symptom) if view.is_past and not call.via else None)


def _to_stale_endpoint(view: View, call: FailedCall, gaps: list[Gap], symptom: Symptom) -> Answer | None:
    names = _names_of_destination(view, call) if gaps else set()
    for gap in gaps:
        if names & set(gap.stale):
            sent = _sent(view, call, gap.node, is_deleted=gap.reason is Reason.DELETED_POD)
            return routing.with_cause(symptom, gap.node, gap.held_by, sent, *endpoint_clauses(view, gap))
    return None


def _to_old_port(view: View, call: FailedCall, gaps: list[Gap], symptom: Symptom) -> Answer | None:
    for gap in gaps:
        if any(port.number == call.port for port in old_ports.closed_ports(view, gap)):
            return routing.with_cause(symptom, gap.node, gap.held_by, *routing.differences(view, gap))
    return None


def _without_rule(view: View, gaps: list[Gap], symptom: Symptom) -> Answer | None:
    for gap in gaps:
        if gap.kind is GapKind.RULES and (routing.has_no_route(gap) or gap.reason is Reason.SETTINGS):
            return routing.with_cause(symptom, gap.node, gap.held_by, *routing.differences(view, gap))
    return None


def _is_on_path(gap: Gap, call: FailedCall, node: str) -> bool:
    """An Ingress controller or a Gateway reads the EndpointSlices itself, so its calls meet no rules."""
    return gap.kind is GapKind.ENDPOINTS or (node in ("", gap.node) and not call.via)


def _names_of_destination(view: View, call: FailedCall) -> set[str]:
    """A call and a gap each name an endpoint by its Pod while they know it, and by its IP address after that."""
    if call.pod:
        versions = (each.obj for each in view.versions("pods", *call.pod.partition("/")[::2]) if each.obj)
        return {call.pod, *((pod.get("status") or {}).get("podIP", "") for pod in versions)}
    return {call.address, listed_pods(view, call.target).get(call.address, "")}


def listed_pods(view: View, service: str) -> dict[str, str]:
    """Return the Pods in a Service's EndpointSlices, by their addresses."""
    slices = ListedObjects(view.objects.all).find(SLICES, slices_by_service, service)
    backends = (listed_backend(each, endpoint) for each in slices for endpoint in each.get("endpoints") or ())
    return {backend.address: backend.name for backend in backends}


def _in_the_past(view: View, call: FailedCall, node: str, symptom: Symptom) -> Answer | None:
    """Past rules are not recorded. But current rules would have led the call to one of the listed Pods."""
    listed = listed_pods(view, call.target)
    if not listed or call.address in listed or call.pod in listed.values():
        return None
    for idle, cause in routing.idle_proxies(view):
        if node in ("", idle):
            return routing.with_cause(symptom, idle, cause)
    return None


def _sent(view: View, call: FailedCall, node: str, *, is_deleted: bool) -> Clause:
    destination = routing.with_pod_names(view, call.target, (call.pod or call.address,))
    pod = routing.stale_pods(destination, are_deleted=is_deleted)
    names = {"service": call.target.partition("/")[2], "pod": pod}
    if node:
        text = tr("A stale rule for {service} on {node} sent the call to {pod}", node=node, **names)
    else:
        text = tr("A stale endpoint of {service} sent the call to {pod}", **names)
    return fails(text, *routing.evidence_of(call.target, node))
