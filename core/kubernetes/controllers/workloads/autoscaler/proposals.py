"""Computes the replica count that each metric of a HorizontalPodAutoscaler (HPA) proposes.

Resource and ContainerResource metrics come from `metrics.k8s.io`. Custom and external metrics fail with the errors of a
cluster that has no metrics adapter.

Upstream: `computeReplicasForMetric` in `pkg/controller/podautoscaler/horizontal.go`.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal

from core.kubernetes.controllers.workloads.autoscaler.calculator import (
    TOLERANCE,
    CalculationError,
    PodMetric,
    Target,
    calculate_replicas,
)
from core.lib.kube.errors import ApiError
from core.lib.kube.go.selectors import format_selector
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import milli, parse, write, write_size
from core.lib.kube.times import parse_timestamp

MEMORY = "memory"
BY_UTILIZATION = "{resource} resource utilization (percentage of request)"
BY_CONTAINER = "{resource} container resource utilization (percentage of request)"
BY_VALUE = "{resource} resource"

NOT_FETCHED = "unable to get metrics for resource {resource}: unable to fetch metrics from resource metrics API: {why}"
NONE_RETURNED = "unable to get metrics for resource {resource}: no metrics returned from resource metrics API"
NO_UTILIZATION, NO_USAGE = "failed to get {resource} utilization: {why}", "failed to get {resource} usage: {why}"

NO_CUSTOM = "unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered"
NO_EXTERNAL = (
    "unable to fetch metrics from external metrics API: the server could not find the requested resource"
    " (get {name}.external.metrics.k8s.io)"
)


@dataclass(frozen=True, slots=True)
class MetricsResponse:
    """The Pods of a scale target, with their metrics from `metrics.k8s.io` or the error that the request returned."""

    pods: list[Obj]
    metrics: list[Obj] | ApiError


@dataclass(frozen=True, slots=True)
class Proposal:
    """The replica count that one metric proposes, with the metric's display name and its entry for `currentMetrics`."""

    replicas: int
    name: str
    status: Obj


class MetricError(Exception):
    """One metric of an HPA could not be evaluated.

    `reason` and the message go into a condition and an Event. `inside` is the text for the summary of all invalid
    metrics.
    """

    def __init__(self, reason: str, why: str, inside: str) -> None:
        super().__init__(why)
        self.reason = reason
        self.inside = inside


def proposal_for(
    metric: Obj, spec: Obj, current: int, response: MetricsResponse, namespace: str, now: float
) -> Proposal:
    """Return the replica proposal for one entry of the HPA's `spec.metrics`. Raises MetricError."""
    kind = metric["type"]
    if kind == "Resource":
        source, container = metric["resource"], ""
        reason, inside = "FailedGetResourceMetric", f"failed to get {source['name']} resource metric value"
    elif kind == "ContainerResource":
        source, container = metric["containerResource"], metric["containerResource"]["container"]
        reason, inside = "FailedGetContainerResourceMetric", f"failed to get {container} container metric value"
    else:
        raise _no_adapter_error(metric, namespace)
    try:
        target = _target(source, container, spec.get("behavior") or {})
        replicas, usage = calculate_replicas(target, current, response.pods, _metrics_by_pod(target, response), now)
    except CalculationError as error:
        template = NO_USAGE if "averageValue" in source["target"] else NO_UTILIZATION
        why = template.format(resource=source["name"], why=error)
        raise MetricError(reason, why, f"{inside}: {why}") from None
    shown: Obj = {"averageValue": _format_quantity(source["name"], usage.average)}
    name = BY_VALUE
    if usage.utilization is not None:
        name = BY_CONTAINER if container else BY_UTILIZATION
        shown["averageUtilization"] = usage.utilization
    entry = {"name": source["name"], "current": shown} | ({"container": container} if container else {})
    status = {"type": kind, "containerResource" if container else "resource": entry}
    return Proposal(replicas, name.format(resource=source["name"]), status)


def _target(source: Obj, container: str, behavior: Obj) -> Target:
    target = source["target"]
    down, up = (float(parse((behavior.get(way) or {}).get("tolerance", TOLERANCE))) for way in ("scaleDown", "scaleUp"))
    if "averageValue" in target:
        return Target(source["name"], container, None, milli(target["averageValue"]), down, up)
    return Target(source["name"], container, target["averageUtilization"], 0, down, up)


def _metrics_by_pod(target: Target, response: MetricsResponse) -> Mapping[str, PodMetric]:
    """Return the usage of the target's resource by Pod name. Raises CalculationError if there are no metrics."""
    resource, metrics = target.resource, response.metrics
    if isinstance(metrics, ApiError):
        raise CalculationError(NOT_FETCHED.format(resource=resource, why=metrics.message))
    if not metrics:
        raise CalculationError(NONE_RETURNED.format(resource=resource))
    return dict(_parse_metrics(target, metrics))


def _parse_metrics(target: Target, metrics: Iterable[Obj]) -> Iterator[tuple[str, PodMetric]]:
    for entry in metrics:
        used = [
            each["usage"].get(target.resource) for each in entry["containers"] if target.container in ("", each["name"])
        ]
        if used and None not in used:
            at, window = parse_timestamp(entry["timestamp"]), float(entry["window"].removesuffix("s"))
            yield entry["metadata"]["name"], PodMetric(sum(map(milli, used)), at, window)


def _format_quantity(resource: str, thousandths: int) -> str:
    value = Decimal(thousandths) / 1000
    return write_size(value) if resource == MEMORY else write(value)


def _no_adapter_error(metric: Obj, namespace: str) -> MetricError:
    """Return the error for a Pods, Object or External metric in a cluster without a metrics adapter."""
    kind = metric["type"]
    source = metric[kind.lower()]
    name = source["metric"]["name"]
    if kind == "Pods":
        why = f"unable to get metric {name}: {NO_CUSTOM}"
        return MetricError("FailedGetPodsMetric", why, f"failed to get pods metric value: {why}")
    if kind == "Object":
        described = source["describedObject"]
        why = f"unable to get metric {name} on {described['kind']} {namespace}/{described['name']}: {NO_CUSTOM}"
        if "value" not in source["target"]:
            why = f"failed to get {name} object metric: {why}"
        return MetricError("FailedGetObjectMetric", why, f"failed to get object metric value: {why}")
    selector = format_selector(source["metric"].get("selector"))
    why = f"unable to get external metric {namespace}/{name}/{selector}: {NO_EXTERNAL.format(name=name)}"
    each = f"{name} external metric" if "averageValue" in source["target"] else f"external metric {name}"
    return MetricError(
        "FailedGetExternalMetric", f"failed to get {each}: {why}", f"failed to get {name} external metric value: {why}"
    )
