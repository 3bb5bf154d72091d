"""The facts of an object, without knowing its kind; of a workload also its numbers."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, resource_named
from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.resources import WORKLOADS, Resource
from core.web.dashboard.inspect.autoscaler.facts import scalers_of
from core.web.dashboard.inspect.events import Event, events_of
from core.web.dashboard.inspect.kin import Owner, children, owners
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.silence import unreachable_nodes
from core.web.dashboard.inspect.workload import facts as workloads
from core.web.dashboard.inspect.workload.facts import Workload

PODS = "pods"


@dataclass(frozen=True, slots=True)
class Thing:
    """
    age        seconds since it was made
    workload   its numbers, if it is one
    made       what it had made: workloads, then pods
    scalers    the autoscalers that set its replicas, by their keys
    """

    resource: Resource
    namespace: str
    name: str
    obj: Obj
    revision: int
    age: float | None
    workload: Workload | None
    made: tuple[Workload | Brief, ...]
    owners: tuple[Owner, ...]
    scalers: tuple[str, ...]
    events: tuple[Event, ...]


def read(view: ClusterView, subject: str) -> Thing:
    """`subject`: RESOURCE/NAMESPACE/NAME or RESOURCE/NAME. Raises NothingThere."""
    name, _, rest = subject.partition("/")
    resource = resource_named(name, view.registry)
    namespace, _, name = rest.rpartition("/") if resource.namespaced else ("", "", rest)
    obj, unheard = view.find(resource.name, namespace, name), unreachable_nodes(view)
    return Thing(
        resource=resource,
        namespace=namespace,
        name=name,
        obj=obj,
        revision=revision_of(obj),
        age=view.age(obj["metadata"].get("creationTimestamp")),
        workload=workloads.read(view, resource.name, obj) if resource.name in WORKLOADS else None,
        made=tuple(
            brief(child, unheard) if kind == PODS else workloads.read(view, kind, child)
            for kind, child in children(view, obj)
        ),
        owners=owners(view, obj),
        scalers=scalers_of(view, resource.name, obj),
        events=events_of(view, resource.kind, namespace, name),
    )
