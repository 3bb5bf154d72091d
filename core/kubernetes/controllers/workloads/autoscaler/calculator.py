"""The sum of the autoscaler: use, divided by what it should be, times the pods that it was measured of, rounded up.

Most of it is about pods that cannot be counted. One that is not ready yet would pull the average down just when more
pods are needed, so its processor time is left out; one without metrics is taken to be as the more careful answer wants
it: busy when there would be fewer pods, idle when there would be more. All amounts are thousandths, as Kubernetes
counts: of a core, of a byte. Reference: `pkg/controller/podautoscaler/replica_calculator.go`.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from math import ceil

from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import is_finished, lasting_containers, phase_of, resources_of
from core.lib.kube.quantities import milli
from core.lib.kube.times import parse_timestamp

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
    """No number can be proposed; the message says why, in the words of the real one."""


@dataclass(frozen=True, slots=True)
class PodMetric:
    """What a pod, or one container of it, uses: thousandths, measured at `at` over `window` seconds."""

    value: int
    at: float
    window: float


@dataclass(frozen=True, slots=True)
class Target:
    """What pods should use on average of `resource`: `utilization` percent of their requests, or `average` thousandths.

    container    '' for the pod as a whole;  down, up  how far off it may be before anything is done
    """

    resource: str
    container: str = ""
    utilization: int | None = None
    average: int = 0
    down: float = TOLERANCE
    up: float = TOLERANCE

    def is_met(self, ratio: float) -> bool:
        """Whether the use is near enough to what it should be."""
        return 1 - self.down <= ratio <= 1 + self.up


@dataclass(frozen=True, slots=True)
class Usage:
    """Of the pods that count: their average, in percent of their requests if that is the target, and its `ratio` to it."""

    average: int
    utilization: int | None
    ratio: float


def calculate_replicas(
    target: Target, current: int, pods: list[Obj], measured: Mapping[str, PodMetric], now: float
) -> tuple[int, Usage]:
    """How many pods there should be for the target to be met, and what they use now. Raises Unknowable."""
    if not pods:
        raise CalculationError(NO_PODS)
    ready, unready, missing = _group_pods(target, pods, measured, now)
    if not ready:
        raise CalculationError(NO_METRICS)
    requests = dict(_calculate_requests(target, pods)) if target.utilization is not None else {}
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
    """`known`, and what pods that could not be measured are taken to use."""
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
    """The names of the pods that count, of those that are not ready for it, and of those without metrics. Pods that have
    ended or are about to are none of them."""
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
    """Whether its processor time tells nothing yet: a program that starts is busier than one that works."""
    found, started = condition(pod, "Ready"), pod["status"].get("startTime")
    if found is None or not started:
        return True
    is_unready, transitioned, began = (
        found["status"] == "False",
        parse_timestamp(found["lastTransitionTime"]),
        parse_timestamp(started),
    )
    if began + CPU_INITIALIZATION > now:
        return is_unready or metric.at < transitioned + metric.window
    return is_unready and began + INITIAL_READINESS > transitioned


def _calculate_requests(target: Target, pods: Iterable[Obj]) -> Iterator[tuple[str, int]]:
    """What each pod, or its container, requests. Raises Unknowable where one says nothing."""
    resource = target.resource
    for pod in pods:
        name, of_pod = pod["metadata"]["name"], (pod["spec"].get("resources") or {}).get("requests")
        if of_pod and not target.container:
            if resource not in of_pod:
                raise CalculationError(NO_POD_REQUEST.format(resource=resource, pod=name))
            yield name, milli(resources_of(pod["spec"])[resource])
            continue
        chosen = [each for each, _ in lasting_containers(pod) if target.container in ("", each["name"])]
        if not chosen:
            raise CalculationError(NO_CONTAINER.format(container=target.container, pod=name))
        asked = [(each["name"], ((each.get("resources") or {}).get("requests") or {}).get(resource)) for each in chosen]
        for container, amount in asked:
            if amount is None:
                raise CalculationError(NO_REQUEST.format(resource=resource, container=container, pod=name))
        yield name, sum(milli(amount) for _, amount in asked if amount is not None)
