"""What an autoscaler's controller wrote last, and what can be turned up to see it act."""

from collections.abc import Iterator
from dataclasses import dataclass
from math import ceil

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Field, Kind, State
from core.analysis.references.table import references_of
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.quantities import milli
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
    (reference,) = references_of(view, Kind.SCALE_TARGET, sources=[(AUTOSCALERS, namespace, name)])
    target = reference.missing or reference.found[0]
    return Autoscaler(
        key=key_of(obj),
        target=reference.source.value,
        subject=f"object/{target.resource}/{Key(target.namespace, target.name)}",
        least=spec.get("minReplicas", 1),
        most=spec["maxReplicas"],
        current=status.get("currentReplicas", 0),
        desired=status.get("desiredReplicas", 0),
        metrics=tuple(metrics(obj)),
        age=view.age(status.get("lastScaleTime")),
        services=tuple(services(view, target)),
        events=events_of(view, "HorizontalPodAutoscaler", namespace, name),
    )


def scalers_of(view: ClusterView, resource: str, obj: Obj) -> tuple[str, ...]:
    """The keys of the autoscalers that set the replicas of a workload."""
    met = (each for each in references_of(view, Kind.SCALE_TARGET) if each.state == State.MET)
    sources = (each.source for each in met if Field.of(resource, obj) in each.found)
    return tuple(str(Key(source.namespace, source.name)) for source in sources)


def metrics(obj: Obj) -> Iterator[Metric]:
    """Each of the spec, with what was measured of it last."""
    measured = (obj.get("status") or {}).get("currentMetrics") or []
    for index, entry in enumerate(obj["spec"].get("metrics") or ()):
        source = entry[entry["type"][0].lower() + entry["type"][1:]]
        metric_status = measured[index] if index < len(measured) else {}
        known = next((part for part in metric_status.values() if isinstance(part, dict)), {})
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


def services(view: ClusterView, workload: Field) -> Iterator[tuple[Key, int]]:
    """Yield the Services that select the workload's Pods or its template, each with its load."""
    selectors = references_of(view, Kind.WORKLOAD_SELECTOR, sources=[workload.address])
    targets = {workload.address, *(pod.address for each in selectors for pod in each.found)}
    for each in references_of(view, Kind.SELECTOR):
        if each.state != State.BROKEN and any(field.address in targets for field in each.found):
            key = Key(each.source.namespace, each.source.name)
            yield key, load_of(view, key)
