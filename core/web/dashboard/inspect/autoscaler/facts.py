"""What an autoscaler's controller wrote last, and what can be turned up to see it act."""

from collections.abc import Iterator
from dataclasses import dataclass
from math import ceil

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.quantities import milli
from core.lib.kube.selectors import set_selector
from core.web.dashboard.inspect.events import Event, events_of
from core.web.dashboard.inspect.load import load_of


@dataclass(frozen=True, slots=True)
class Metric:
    """One metric of the spec: what is used on average and what should be, as written, and their `ratio`; None: not known."""

    name: str
    now: str
    target: str
    ratio: float | None

    def proposes(self, pods: int) -> int | None:
        """How many pods would use what they should."""
        return None if self.ratio is None else ceil(self.ratio * pods)


@dataclass(frozen=True, slots=True)
class Autoscaler:
    """
    target, subject   what it scales, by kind and name, and the subject of its panel
    current, desired  how many pods there are, and how many it asked for
    services          those that lead to its pods, each with the requests a second that are simulated for it
    """

    key: Key
    target: str
    subject: str
    least: int
    most: int
    current: int
    desired: int
    metrics: tuple[Metric, ...]
    age: float | None
    services: tuple[tuple[Key, int], ...]
    events: tuple[Event, ...]


def read(view: ClusterView, subject: str) -> Autoscaler:
    """`subject`: NAMESPACE/NAME. Raises NothingThere."""
    namespace, _, name = subject.partition("/")
    obj = view.find(AUTOSCALERS, namespace, name)
    spec, status = obj["spec"], obj.get("status") or {}
    reference, resource = spec["scaleTargetRef"], resource_of(view, obj)
    return Autoscaler(
        key=key_of(obj),
        target=f"{reference['kind']} {reference['name']}",
        subject=f"object/{resource}/{Key(namespace, reference['name'])}",
        least=spec.get("minReplicas", 1),
        most=spec["maxReplicas"],
        current=status.get("currentReplicas", 0),
        desired=status.get("desiredReplicas", 0),
        metrics=tuple(metrics(obj)),
        age=view.age(status.get("lastScaleTime")),
        services=tuple(services(view, view.objects.get(resource, namespace, reference["name"]))),
        events=events_of(view, "HorizontalPodAutoscaler", namespace, name),
    )


def resource_of(view: ClusterView, autoscaler: Obj) -> str:
    """What it scales, as the registry names it; empty for a kind that nobody knows."""
    reference = autoscaler["spec"]["scaleTargetRef"]
    row = view.registry.find_by_group_kind(reference.get("apiVersion", "").rpartition("/")[0], reference["kind"])
    return row.name if row else ""


def scalers_of(view: ClusterView, resource: str, obj: Obj) -> tuple[str, ...]:
    """The keys of the autoscalers that set the replicas of a workload."""
    key = key_of(obj)
    found = (one for one in view.objects.all(AUTOSCALERS, key.namespace) if resource_of(view, one) == resource)
    return tuple(str(key_of(one)) for one in found if one["spec"]["scaleTargetRef"]["name"] == key.name)


def metrics(obj: Obj) -> Iterator[Metric]:
    """Each of the spec, with what was measured of it last."""
    measured = (obj.get("status") or {}).get("currentMetrics") or []
    for index, entry in enumerate(obj["spec"].get("metrics") or ()):
        source = entry[entry["type"][0].lower() + entry["type"][1:]]
        told = measured[index] if index < len(measured) else {}
        known = next((part for part in told.values() if isinstance(part, dict)), {})
        current, target = known.get("current") or {}, source["target"]
        name = source.get("name") or source["metric"]["name"]
        if "averageUtilization" in target:
            wanted, now = target["averageUtilization"], current.get("averageUtilization")
            ratio = None if now is None else now / wanted
            yield Metric(name, "" if now is None else f"{now}%", f"{wanted}%", ratio)
        else:
            value = target.get("averageValue") or target["value"]
            seen = current.get("averageValue")
            yield Metric(name, seen or "", value, milli(seen) / milli(value) if seen else None)


def services(view: ClusterView, workload: Obj | None) -> Iterator[tuple[Key, int]]:
    """Those whose selector finds the pods of the workload's template."""
    template = ((workload or {}).get("spec") or {}).get("template")
    if workload is None or template is None:
        return
    for service in view.objects.all("services", key_of(workload).namespace):
        selector = (service.get("spec") or {}).get("selector")
        if selector and set_selector(selector)(labels_of(template)):
            yield key_of(service), load_of(view, key_of(service))
