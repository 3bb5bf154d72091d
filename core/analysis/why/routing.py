"""Routing out of date: a Service's EndpointSlices, or its rules on a node, no longer match its Pods."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.gaps import Gap, GapKind, Reason, gaps_of
from core.analysis.gaps.endpoints import Backend, listed_backend
from core.analysis.why import old_ports, target_port
from core.analysis.why.answer import Answer, Clause, answer, fails, holds, waits
from core.analysis.why.availability import FailurePoint, Unavailability, explained_by, panel_of, unavailability_of
from core.analysis.why.formatting import short_list
from core.analysis.why.held_work import held_gaps
from core.analysis.why.manual_writes import endpoint_clauses
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.events import Outcome
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.pods import template_of
from core.lib.kube.services import selects_labels
from core.lib.language import marked, tr, trc, trn
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service

OUTDATED = Symptom(marked("Why is its routing out of date?"), marked("The routing of {subject} is out of date"))
NOT_REACHED = Symptom(marked("Why do requests not reach it?"), marked("Requests do not reach {subject}"))
CONTROLLER = "controller/endpoint-slice"
KINDS = (GapKind.ENDPOINTS, GapKind.RULES)
OLD_PORT = {
    # by the kind of the gap, and whether the port is closed
    (GapKind.ENDPOINTS, False): marked("The EndpointSlices of {service} still lead to the old port {port}"),
    (GapKind.ENDPOINTS, True): marked(
        "The EndpointSlices of {service} still lead to the old port {port}, on which no Pod listens"
    ),
    (GapKind.RULES, False): marked("The rules for {service} on {node} still lead to the old port {port}"),
    (GapKind.RULES, True): marked(
        "The rules for {service} on {node} still lead to the old port {port}, on which no Pod listens"
    ),
}


def why(view: View, subject: Subject) -> Answer | None:
    """Explain the first gap that a loop cannot close: of a Service, of a Pod, or of a workload's Services."""
    for gap, cause in held_gaps(view, *KINDS):
        if carries_calls(cause) and _concerns(view, subject, gap):
            facts = *differences(view, gap), *_coming_refusal(view, subject, gap)
            return with_cause(_symptom(view, subject, gap), gap.node, cause, *facts)
    return None


def _symptom(view: View, subject: Subject, gap: Gap) -> Symptom:
    if subject.kind == "pods":
        return NOT_REACHED
    return target_port.REFUSES if subject.kind == "services" and old_ports.closed_ports(view, gap) else OUTDATED


def _coming_refusal(view: View, subject: Subject, gap: Gap) -> list[Clause]:
    """Warn if the update that the gap waits for leads to a closed port."""
    if subject.kind != "services" or not gap.old_ports or not target_port.in_spec(view, subject):
        return []
    text = tr("After the update, connections will be refused, because no Pod listens on the new targetPort")
    return [holds(text, subject.address, "spec.ports")]


def misrouted_requests(view: View, service: Subject) -> Answer | None:
    """Explain the counted requests that reached no Pod, or one that should get none. Not each of them is a recorded call."""
    key = str(service.key)
    paths = (path for path in view.recent_traffic.paths if path.service == key and path.outcome != Outcome.SUCCESS)
    failed = {path.pod for path in paths}
    is_lost = any(not view.objects.get("pods", *pod.partition("/")[::2]) for pod in failed)
    for gap in gaps_of_service(view, key) if failed else ():
        reaches_no_pod = is_lost and (gap.stale or has_no_route(gap))
        if failed & set(gap.stale) or reaches_no_pod or old_ports.closed_ports(view, gap):
            return with_cause(OUTDATED, gap.node, gap.held_by, *differences(view, gap))
    for node, cause in idle_proxies(view) if is_lost and view.is_past else ():  # past rules are not recorded
        return with_cause(OUTDATED, node, cause)
    return None


def gaps_of_service(view: View, key: str) -> list[Gap]:
    """Return the gaps that calls to a Service can meet: that of its EndpointSlices, and then those of its rules."""
    return [gap for gap in gaps_of(view) if gap.kind in KINDS and gap.key == key and carries_calls(gap.held_by)]


def idle_proxies(view: View) -> Iterator[tuple[str, Unavailability]]:
    """Yield each running node whose kube-proxy cannot work, with the cause."""
    for part in view.parts.values():
        cause = unavailability_of(view, part.target) if part.kind == KUBE_PROXY else None
        if cause and carries_calls(cause):
            yield part.node, cause


def carries_calls(cause: Unavailability | None) -> bool:
    """No call comes from a machine that does not run, so its rules do not matter."""
    return cause is None or cause.failure_point != FailurePoint.MACHINE


def _concerns(view: View, subject: Subject, gap: Gap) -> bool:
    namespace, _, name = gap.key.partition("/")
    service = view.objects.get("services", namespace, name)
    if service is None or gap.reason is Reason.OWNER_DELETED or namespace != subject.key.namespace:
        return False
    if subject.kind == "services":
        return name == subject.key.name
    if subject.kind == "pods":
        return str(subject.key) in gap.missing
    return bool(gap.missing or gap.stale) and selects_labels(service, labels_of(template_of(subject.obj)))


def has_no_route(gap: Gap) -> bool:
    """Return whether a node's rules lead to none of the Service's endpoints."""
    return gap.kind is GapKind.RULES and bool(gap.missing) and not gap.actual


def with_cause(symptom: Symptom, node: str, cause: Unavailability | None, *facts: Clause) -> Answer:
    """Continue with the loop that must update the rules on `node`, or the EndpointSlices if `node` is empty."""
    if cause and node:
        text = marked("The rules on {node} are not being updated: {silence}")
        return explained_by(cause, symptom, text, *facts, node=node)
    if cause:
        return explained_by(cause, symptom, marked("The EndpointSlices are not being updated: {silence}"), *facts)
    if node:
        text = tr("The kube-proxy on {node} has not updated its rules yet", node=node)
        return answer(symptom, *facts, waits(text, panel_of(f"kube-proxy/{node}")))
    text = tr("The EndpointSlice controller has not updated the endpoints yet")
    return answer(symptom, *facts, waits(text, CONTROLLER, trc("a proof", "its recent activity")))


def differences(view: View, gap: Gap) -> list[Clause]:
    """Return a clause for each way in which the endpoints or the rules are wrong."""
    gap = replace(gap, stale=with_pod_names(view, gap.key, gap.stale))
    others = _wrong_rules(gap) if gap.kind is GapKind.RULES else _wrong_endpoints(gap)
    texts = *_wrong_ports(view, gap), *others
    return [*(fails(text, *evidence_of(gap.key, gap.node)) for text in texts), *endpoint_clauses(view, gap)]


def with_pod_names(view: View, service: str, endpoints: tuple[str, ...]) -> tuple[str, ...]:
    """Replace each IP address among `endpoints` with the last Pod that the Service's EndpointSlices had at it."""
    unknown, names = {each for each in endpoints if "/" not in each}, dict[str, str]()
    backends = _earlier_backends(view, service)
    while unknown and (backend := next(backends, None)):
        if backend.address in unknown:
            unknown.remove(backend.address)
            names[backend.address] = backend.name
    return tuple(names.get(each, each) for each in endpoints)


def _earlier_backends(view: View, service: str) -> Iterator[Backend]:
    """Yield the endpoints in the recent versions of each of a Service's EndpointSlices, newest first."""
    for current in ListedObjects(view.objects.all).find(SLICES, slices_by_service, service):
        for entry in filter(None, (version.obj for version in view.versions(SLICES, *key_of(current)))):
            yield from (listed_backend(entry, endpoint) for endpoint in entry.get("endpoints") or ())


def evidence_of(service: str, node: str) -> tuple[str, str]:
    """Return where to see the rules on `node`, or the Service's endpoints if `node` is empty."""
    if node:
        return f"node/{node}", trc("a proof", "its rules")
    return f"service/{service}", trc("a proof", "its endpoints")


def _wrong_ports(view: View, gap: Gap) -> Iterator[str]:
    closed = old_ports.closed_ports(view, gap)
    if ports := closed or gap.old_ports:
        numbers = short_list([str(number) for number in sorted({port.number for port in ports})])
        text = OLD_PORT[gap.kind, bool(closed)]
        yield tr(text, service=gap.key.partition("/")[2], node=gap.node, port=numbers)


def _wrong_endpoints(gap: Gap) -> Iterator[str]:
    service = gap.key.partition("/")[2]
    if gap.stale:
        yield tr("The EndpointSlices of {service} still point to {pods}", service=service, pods=_stale_pods(gap))
    if gap.missing:
        yield trn(
            "{pods} is ready, but has no endpoint in the EndpointSlices of {service}",
            "{pods} are ready, but have no endpoints in the EndpointSlices of {service}",
            len(gap.missing),
            pods=_names(gap.missing),
            service=service,
        )
    if not gap.stale and not gap.missing and not gap.old_ports:
        yield tr("The EndpointSlices of {service} do not match the Service's spec", service=service)


def _wrong_rules(gap: Gap) -> Iterator[str]:
    names = {"service": gap.key.partition("/")[2], "node": gap.node}
    if gap.stale:
        yield tr("The rules for {service} on {node} still point to {pods}", pods=_stale_pods(gap), **names)
    if has_no_route(gap):
        yield tr("No rule on {node} leads from {service} to a Pod, so calls from that node fail", **names)
    elif gap.missing:
        yield tr("The rules for {service} on {node} send no requests to {pods}", pods=_names(gap.missing), **names)
    elif not gap.stale and not gap.old_ports:
        yield tr("The rules for {service} on {node} do not match the Service's spec", **names)


def _stale_pods(gap: Gap) -> str:
    return stale_pods(gap.stale, are_deleted=gap.reason is Reason.DELETED_POD)


def stale_pods(pods: tuple[str, ...], *, are_deleted: bool) -> str:
    """Return the end of a sentence that names stale endpoints, given as Pod keys or IP addresses."""
    if are_deleted:
        return trn("a deleted Pod ({pods})", "deleted Pods ({pods})", len(pods), pods=_names(pods))
    return trn(
        "{pods}, which should no longer get requests",
        "{pods}, which should no longer get requests",
        len(pods),
        pods=_names(pods),
    )


def _names(pods: tuple[str, ...]) -> str:
    return short_list([each.rpartition("/")[2] for each in pods])
