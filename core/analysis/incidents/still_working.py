"""Says what still works during an incident. Each sentence needs evidence, because a false one would mislead."""

from collections.abc import Iterable, Iterator

from core.analysis.incidents.detection import failing
from core.analysis.incidents.grouping import Incident, Origin
from core.analysis.incidents.problem import Source
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import pods_in
from core.analysis.references.model import Field
from core.analysis.why.containers import reported
from core.analysis.why.formatting import short_list
from core.analysis.why.request_paths import pods_of
from core.journal.traffic import is_troubled
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_ready
from core.lib.language import tr, trn

CONTROL_PLANE = {Source.CONTROL_PLANE, Source.MEMBER}


def still_working(view: ClusterView, incident: Incident, fields: Iterable[Field]) -> Iterator[str]:
    """Yield full sentences about etcd, the application and the failing workload. `fields` are the wrong ones."""
    sources, etcd = {problem.source for problem in incident.problems}, view.status["etcd"]
    if Source.MEMBER in sources and etcd["quorum"] and etcd["leader"] and not etcd.get("held"):
        yield tr("etcd still has a quorum, and accepts writes.")
    if sources & CONTROL_PLANE and _is_application_healthy(view):
        yield tr("The application still serves requests, because running Pods do not need the control plane.")
    elif Source.SILENT_NODE in sources and Source.OBJECT not in sources:
        return  # its Pods still get requests, which count as failed only when they time out
    elif any(_is_port_of_ready_pods(view, field) for field in fields):
        yield tr("Kubernetes does not check this field, so the Pods are still ready.")
    elif incident.origin != Origin.NEW and (names := _healthy_services(view, incident)):
        yield tr("Requests to {services} still succeed.", services=short_list(names))
    elif incident.origin != Origin.FAULT and (count := _ready_pods(view, incident)):
        yield trn("{count} of its Pods is still ready.", "{count} of its Pods are still ready.", count)


def _is_port_of_ready_pods(view: ClusterView, field: Field) -> bool:
    pods = pods_in(view, f"{SERVICE}{field.namespace}/{field.name}") if "targetPort" in field.path else []
    return bool(pods) and all(map(is_ready, pods))


def _is_application_healthy(view: ClusterView) -> bool:
    services = (each for each in view.objects.all("services") if not key_of(each).namespace.startswith("kube-"))
    is_served = any(is_ready(pod) for service in services for pod in pods_of(view, service))
    return is_served and all(each.source in CONTROL_PLANE or each.target.startswith("etcd") for each in failing(view))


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
