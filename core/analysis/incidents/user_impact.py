"""Reports how an incident affects users, and what still works. Each sentence needs evidence, or it would mislead."""

from collections.abc import Iterable, Iterator

from core.analysis.gaps import Gap, GapKind, Reason
from core.analysis.gaps.availability import FailurePoint
from core.analysis.incidents.calls import call_problems
from core.analysis.incidents.detection import failing
from core.analysis.incidents.grouping import Incident, Origin
from core.analysis.incidents.held_gaps import OF_SERVICES, is_unused_rule, stale_pods_run
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.incidents.undone_work import effect_kind, short_name, unavailability_behind
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import pods_in
from core.analysis.references.model import Field
from core.analysis.references.stand_in_calls import failing_calls
from core.analysis.why import failure_reasons, old_ports
from core.analysis.why.containers import reported
from core.analysis.why.endpoints import served_services
from core.analysis.why.formatting import short_list
from core.analysis.why.request_paths import pods_of
from core.journal.traffic import is_failing, is_troubled
from core.kubernetes.proxy.services import service_ports
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr, trn
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service

CONTROL_PLANE = {Source.CONTROL_PLANE, Source.MEMBER}
WITH_STALE_RULES = (KUBE_PROXY, FailurePoint.WIRE)


def requests_text(view: ClusterView, service: str) -> str:
    """Report that the requests to the Service `namespace/name` fail or are slow, if they do. It has no final period."""
    requests, name = incoming(view, service), service.removeprefix("default/")
    if not any(map(is_failing, requests)):
        return tr("Requests to {name} are slow", name=name) if any(map(is_troubled, requests)) else ""
    percent = view.recent_traffic.failed_percent(service)
    if percent == 100:
        return tr("All requests to {name} fail", name=name)
    return tr("{percent} % of the requests to {name} fail", percent=percent, name=name)


def recovery_text(incident: Incident) -> str:
    """Report that an incident's requests are recovering, if they are. It has no final period."""
    name = incident.problems[0].subject.removeprefix("service/").removeprefix("default/")
    return tr("Requests to {name} are recovering", name=name) if incident.is_recovering else ""


def harm_to_users(view: ClusterView, incident: Incident) -> str:
    """Report how a part that does no work affects users. Empty if it does not, and for other incidents."""
    if not any(unavailability_behind(view, problem) for problem in incident.problems):
        return ""
    services = [each.subject.removeprefix("service/") for each in incident.problems if _is_about_service(each)]
    for service in services:
        if text := requests_text(view, service):
            return " ".join([f"{text}.", *_lost_dependency(view, services)])
    served = served_services(view.objects, view.objects.all(SLICES))
    if unserved := [short_name(key) for key in map(Key.parse, services) if key not in served]:
        return tr("Requests to {services} would fail, because no endpoint is ready.", services=short_list(unserved))
    if refusing := _refusing_services(view, incident.problems):
        return tr(
            "Requests to {services} can fail, because they still go to a closed port.", services=short_list(refusing)
        )
    if exposed := _exposed_services(view, incident.problems):
        return tr(
            "Requests to {services} can fail, because some do not reach a running Pod.", services=short_list(exposed)
        )
    return ""


def _lost_dependency(view: ClusterView, services: Iterable[str]) -> list[str]:
    """Name the failing call of a stand-in at which the failures of these Services begin."""
    pods = {key: pods_in(view, f"Service/{key}") for key in services}
    calls = {key: call for key in pods for pod in pods[key] for call in failing_calls(view, pod)}
    last = (key for key, call in calls.items() if str(call.service) not in calls and str(call.service) in pods)
    text = marked("{name} cannot reach {other}, which it is assumed to need.")
    return [tr(text, name=Key.parse(key).name, other=calls[key].service.name) for key in last][:1]


def reasons_text(view: ClusterView, incident: Incident) -> str:
    """Name the reasons for which the requests to a Service of the incident fail, if there are several."""
    services = (each.subject.removeprefix("service/") for each in incident.problems if _is_about_service(each))
    return next(filter(None, (failure_reasons.several_reasons(view, key) for key in services)), "")


def _is_about_service(problem: Problem) -> bool:
    return problem.subject.startswith("service/") and not problem.fault


def _refusing_services(view: ClusterView, problems: Iterable[Problem]) -> list[str]:
    """Return the Services whose endpoints or rules still have a target port that is closed."""
    gaps = (gap for problem in problems for gap in problem.gaps if not is_unused_rule(gap))
    keys = {Key.parse(gap.key) for gap in gaps if old_ports.closed_ports(view, gap)}
    return [short_name(key) for key in sorted(keys)]


def _exposed_services(view: ClusterView, problems: Iterable[Problem]) -> list[str]:
    """Return the Services that misroute requests, although none has been counted as failed yet."""
    keys: set[Key] = set()
    for problem in problems:
        keys |= {Key.parse(gap.key) for gap in problem.gaps if _misroutes(view, gap)}
        if is_machine_down(view, problem):
            keys |= _services_on(view, problem.target.removeprefix("node/"))
    return [short_name(key) for key in sorted(keys, key=lambda key: (key.namespace.startswith("kube-"), key))]


def is_machine_down(view: ClusterView, problem: Problem) -> bool:
    """Return whether a node is silent because its machine is off or paused."""
    machine = view.parts.get(problem.target) if problem.source == Source.SILENT_NODE else None
    return machine is not None and not machine.runs


def _misroutes(view: ClusterView, gap: Gap) -> bool:
    """A stale endpoint does no harm while its Pod runs, and a missing one does none while others serve."""
    if gap.kind not in OF_SERVICES or gap.reason is Reason.OWNER_DELETED or is_unused_rule(gap):
        return False
    if old_ports.closed_ports(view, gap):
        return True
    if gap.stale:
        return not stale_pods_run(view, gap)
    if gap.reason is Reason.SETTINGS:
        return gap.lacks_port if gap.kind is GapKind.RULES else _has_unserved_port(view, gap.key)
    return gap.desired > 0 and gap.actual == 0


def _has_unserved_port(view: ClusterView, key: str) -> bool:
    """Return whether the EndpointSlices of the Service `namespace/name` have no endpoint for one of its ports."""
    service = view.objects.get("services", *Key.parse(key))
    slices = ListedObjects(view.objects.all).find(SLICES, slices_by_service, key)
    return service is not None and not all(port.usable() for port in service_ports(service, slices))


def _services_on(view: ClusterView, node: str) -> set[Key]:
    """Return the Services that have a ready endpoint on a node."""
    slices = (
        entry | {"endpoints": [each for each in entry.get("endpoints") or () if each.get("nodeName") == node]}
        for entry in view.objects.all(SLICES)
    )
    return served_services(view.objects, slices)


def is_harmless(view: ClusterView, incident: Incident) -> bool:
    """Return whether the application serves all requests, although a part of the cluster is down."""
    parts = [problem for problem in incident.problems if problem.is_about_part]
    if not any(each.source in CONTROL_PLANE or unavailability_behind(view, each) for each in parts):
        return False
    problems, own = failing(view), {problem.subject for problem in incident.problems}
    others = (each for each in problems if each.subject not in own and not each.target.startswith("etcd"))
    if any(map(_is_about_service, problems)) or not all(each.is_about_part for each in others):
        return False
    has_troubled_requests = any(map(is_troubled, view.recent_traffic.edges))
    if has_troubled_requests or _exposed_services(view, problems) or any(call_problems(view)):
        return False
    has_unknown_ports = view.is_past and any(gap.old_ports for problem in problems for gap in problem.gaps)
    if has_unknown_ports or any(has_unknown_rules(view, problem) for problem in problems):
        return False
    services = (each for each in view.objects.all("services") if not key_of(each).namespace.startswith("kube-"))
    return any(is_ready(pod) for service in services for pod in pods_of(view, service))


def has_unknown_rules(view: ClusterView, problem: Problem) -> bool:
    """Return whether a part keeps a node's rules from changing in the past, for which no rules are recorded."""
    found = unavailability_behind(view, problem) if view.is_past else None
    return found is not None and effect_kind(found) in WITH_STALE_RULES


def still_working(view: ClusterView, incident: Incident, fields: Iterable[Field]) -> Iterator[str]:
    """Yield full sentences about etcd, the application and the failing workload. `fields` are the wrong ones."""
    sources, etcd = {problem.source for problem in incident.problems}, view.status["etcd"]
    if Source.MEMBER in sources and etcd["quorum"] and etcd["leader"] and not etcd.get("held"):
        yield tr("etcd still has a quorum, and accepts writes.")
    if is_harmless(view, incident):
        if sources & CONTROL_PLANE:
            yield tr("The application still serves requests, because running Pods do not need the control plane.")
        else:
            yield tr("The application still serves requests: each one reaches a running Pod.")
    elif _exposed_services(view, incident.problems):
        return  # requests that get no response count as failed only when they time out
    elif any(_is_port_of_ready_pods(view, field) for field in fields):
        yield tr("Kubernetes does not check this field, so the Pods are still ready.")
    elif incident.origin != Origin.NEW and (names := _healthy_services(view, incident)):
        yield tr("Requests to {services} still succeed.", services=short_list(names))
    elif incident.origin != Origin.FAULT and (count := _ready_pods(view, incident)):
        yield trn("{count} of its Pods is still ready.", "{count} of its Pods are still ready.", count)


def _is_port_of_ready_pods(view: ClusterView, field: Field) -> bool:
    pods = pods_in(view, f"{SERVICE}{field.namespace}/{field.name}") if "targetPort" in field.path else []
    return bool(pods) and all(map(is_ready, pods))


def _healthy_services(view: ClusterView, incident: Incident) -> list[str]:
    """Return the Services that users call without trouble, in the namespaces of the incident."""
    words = {word for problem in incident.problems for word in problem.subject.split("/")[1:-1]}
    subjects = {problem.subject for problem in incident.problems}
    called = {edge.target for edge in view.recent_traffic.edges if not edge.source.startswith(SERVICE)}
    keys = sorted(
        target.removeprefix(SERVICE) for target in called if target.startswith(SERVICE) and pods_in(view, target)
    )
    nearby = (key for key in keys if key.partition("/")[0] in words and f"service/{key}" not in subjects)
    return [key.partition("/")[2] for key in nearby if not any(map(is_troubled, incoming(view, key)))]


def _ready_pods(view: ClusterView, incident: Incident) -> int:
    """Count the Pods of the first workload that have never failed, if others of its Pods fail."""
    first = incident.problems[0]
    pods = pods_in(view, first.name.replace(" ", "/")) if first.source == Source.OBJECT and first.affected else []
    ready = (pod for pod in pods if is_ready(pod) and f"pod/{key_of(pod)}" not in first.affected)
    return sum(not any(each.restarts for each in reported(pod)) for pod in ready)
