"""Calculates an autoscaler's replica count: the ratio of usage to target, times the measured Pods, rounded up.

The CPU usage of a Pod that is not ready yet is left out. A Pod without metrics is assumed to be busy for a scale-down
and idle for a scale-up, which dampens the change. All amounts are in thousandths of a core or of a byte.

Upstream: `pkg/controller/podautoscaler/replica_calculator.go`.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from math import ceil

from core.lib.kube.checks import Path
from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import container_paths, is_finished, lasting_containers, phase_of, resources_of
from core.lib.kube.quantities import milli
from core.lib.kube.times import parse_timestamp, time_of

CPU = "cpu"
TOLERANCE = 0.1  # --horizontal-pod-autoscaler-tolerance
CPU_INITIALIZATION = 300.0  # seconds; --horizontal-pod-autoscaler-cpu-initialization-period
INITIAL_READINESS = 30.0  # seconds; --horizontal-pod-autoscaler-initial-readiness-delay

NO_PODS = "no pods returned by selector while calculating replica count"
NO_METRICS = "did not receive metrics for targeted pods (pods might be unready)"
NO_MATCH = "no metrics returned matched known pods"
NO_REQUEST = "missing request for {resource} in container {container} of Pod {pod}"
NO_POD_REQUEST = "missing pod-level request for {resource} in Pod {pod}"
NO_CONTAINER = "container {container} not found in Pod {pod}"


class CalculationError(Exception):
    """A replica count cannot be calculated, for example because metrics or resource requests are missing."""

    def __init__(self, message: str, path: Path = ()) -> None:
        super().__init__(message)
        self.path = path  # of the request that a Pod lacks


@dataclass(frozen=True, slots=True)
class PodMetric:
    """The resource usage of a Pod or container in milli-units, measured at the time `at` over `window` seconds."""

    value: int
    at: float
    window: float


@dataclass(frozen=True, slots=True)
class Target:
    """The target of a resource metric: `utilization` as a percentage of the requests, or else `average` in milli-units.

    `container` is empty for the whole Pod. `down` and `up` are the tolerances for scaling in each direction.
    """

    resource: str
    container: str = ""
    utilization: int | None = None
    average: int = 0
    down: float = TOLERANCE
    up: float = TOLERANCE

    def is_met(self, ratio: float) -> bool:
        """Return whether the ratio of usage to target is within the tolerances, so that no scaling is needed."""
        return 1 - self.down <= ratio <= 1 + self.up


@dataclass(frozen=True, slots=True)
class Usage:
    """The average usage of the measured Pods: in milli-units, as a percentage of requests, and as a ratio to the target."""

    average: int
    utilization: int | None
    ratio: float


def calculate_replicas(
    target: Target, current: int, pods: list[Obj], measured: Mapping[str, PodMetric], now: float
) -> tuple[int, Usage]:
    """Return the replica count that would meet the target, and the current usage. Raises CalculationError."""
    if not pods:
        raise CalculationError(NO_PODS)
    ready, unready, missing = _group_pods(target, pods, measured, now)
    if not ready:
        raise CalculationError(NO_METRICS)
    requests = (
        dict(calculate_requests(pods, target.resource, target.container)) if target.utilization is not None else {}
    )
    known = {name: measured[name].value for name in ready}
    usage = _usage(target, known, requests)
    counted = _with_assumed_usage(target, usage.ratio, known, unready, missing, requests)
    if len(counted) == len(known):
        return (current if target.is_met(usage.ratio) else ceil(usage.ratio * len(known))), usage
    ratio = _usage(target, counted, requests).ratio
    proposed = ceil(ratio * len(counted))
    reverses = (usage.ratio < 1 < ratio) or (ratio < 1 < usage.ratio)
    overshoots = (ratio < 1 and proposed > current) or (ratio > 1 and proposed < current)
    return (current if target.is_met(ratio) or reverses or overshoots else proposed), usage


def _with_assumed_usage(
    target: Target,
    ratio: float,
    known: dict[str, int],
    unready: list[str],
    missing: list[str],
    requests: dict[str, int],
) -> dict[str, int]:
    """Return the `known` usage by Pod, plus conservative values for the Pods that could not be measured.

    For a scale-up, unready Pods and those without metrics count as idle. For a scale-down, the latter count as busy.
    """
    if ratio == 1:
        return known
    if ratio > 1:
        return known | dict.fromkeys([*missing, *unready], 0)
    if target.utilization is None:
        return known | dict.fromkeys(missing, target.average)
    busy = max(100, target.utilization)
    return known | {name: requests[name] * busy // 100 for name in missing}


def _usage(target: Target, known: Mapping[str, int], requests: Mapping[str, int]) -> Usage:
    average = sum(known.values()) // len(known)
    if target.utilization is None:
        return Usage(average, None, average / target.average)
    requested = sum(requests[name] for name in known)
    if not requested:
        raise CalculationError(NO_MATCH)
    utilization = sum(known.values()) * 100 // requested
    return Usage(average, utilization, utilization / target.utilization)


def _group_pods(
    target: Target, pods: Iterable[Obj], measured: Mapping[str, PodMetric], now: float
) -> tuple[list[str], list[str], list[str]]:
    """Return the names of the ready Pods, the unready Pods, and those without metrics.

    Skip finished and terminating Pods.
    """
    ready: list[str] = []
    unready: list[str] = []
    missing: list[str] = []
    for pod in pods:
        name = pod["metadata"]["name"]
        if is_deleting(pod) or is_finished(pod):
            continue
        if phase_of(pod) == "Pending":
            unready.append(name)
        elif name not in measured:
            missing.append(name)
        elif target.resource == CPU and _is_warming_up(pod, measured[name], now):
            unready.append(name)
        else:
            ready.append(name)
    return ready, unready, missing


def _is_warming_up(pod: Obj, metric: PodMetric, now: float) -> bool:
    """Return whether to ignore a Pod's CPU sample because the Pod was still starting when it was taken."""
    found, started = condition(pod, "Ready"), pod["status"].get("startTime")
    if found is None or not started:
        return True
    is_unready = found["status"] == "False"
    transitioned = time_of(found)
    began = parse_timestamp(started)
    if began + CPU_INITIALIZATION > now:
        return is_unready or metric.at < transitioned + metric.window
    return is_unready and began + INITIAL_READINESS > transitioned


def calculate_requests(pods: Iterable[Obj], resource: str, only: str) -> Iterator[tuple[str, int]]:
    """Yield each Pod's name and its request, or that of the container `only`. Raises CalculationError if it has none."""
    request = "resources", "requests", resource
    for pod in pods:
        name, of_pod = pod["metadata"]["name"], (pod["spec"].get("resources") or {}).get("requests")
        if of_pod and not only:
            if resource not in of_pod:
                raise CalculationError(NO_POD_REQUEST.format(resource=resource, pod=name), ("spec", *request))
            yield name, milli(resources_of(pod["spec"])[resource])
            continue
        chosen = [each for each, _ in lasting_containers(pod) if only in ("", each["name"])]
        if not chosen:
            raise CalculationError(NO_CONTAINER.format(container=only, pod=name))
        asked = [(each["name"], ((each.get("resources") or {}).get("requests") or {}).get(resource)) for each in chosen]
        for container, amount in asked:
            if amount is None:
                path = next(path + request for path, each in container_paths(pod["spec"]) if each["name"] == container)
                raise CalculationError(NO_REQUEST.format(resource=resource, container=container, pod=name), path)
        yield name, sum(milli(amount) for _, amount in asked if amount is not None)
