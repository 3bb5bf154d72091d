"""What an application requests, and whether that fits its resource budget. Pure."""

from collections.abc import Iterator
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import Objects
from core.analysis.resilience.measuring.application import label_of
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, requests_of, serving_containers, workload_of
from core.lib.kube.quantities import counts, write_size
from core.lib.language import noted

SYSTEM = "kube-system"

NO_REQUEST = noted("Set resources.requests.{resource} for the container {container} of {workload}.")
TOO_SMALL = noted("Each Pod of {workload} must request at least {millis}m of CPU.")
OVER_CPU = noted("The application requests {requested}m of CPU, but the resource budget is {budget}m.")
OVER_MEMORY = noted("The application requests {requested} of memory, but the resource budget is {budget}.")


@dataclass(frozen=True, slots=True)
class ResourceBudget:
    """In millicores and bytes. A `memory` of 0 sets no limit. Without `min_pod_cpu`, replicas would cost nothing."""

    cpu: int
    memory: int
    min_pod_cpu: int

    def problems(self, objects: Objects) -> Iterator[str]:
        """Yield why the application does not fit."""
        for pod in application_pods(objects):
            yield from self._pod_problems(pod)
        if (cpu := requested(objects, "cpu")) > self.cpu:
            yield OVER_CPU.format(requested=cpu, budget=self.cpu)
        if self.memory and (memory := requested(objects, "memory")) > self.memory:
            yield OVER_MEMORY.format(requested=write_size(memory), budget=write_size(self.memory))

    def _pod_problems(self, pod: Obj) -> Iterator[str]:
        workload = label_of(workload_of(pod))
        for container in serving_containers(pod["spec"]):
            requests = _own_requests(container) | _own_requests(pod["spec"])
            for resource in ("cpu", "memory") if self.memory else ("cpu",):
                if not requests.get(resource):
                    yield NO_REQUEST.format(resource=resource, container=container["name"], workload=workload)
        if 0 < requests_of(pod).get("cpu", 0) < self.min_pod_cpu:
            yield TOO_SMALL.format(workload=workload, millis=self.min_pod_cpu)


def active_pods(objects: Objects) -> list[Obj]:
    """Return the Pods that run or are meant to."""
    return [pod for pod in objects.all("pods") if not is_finished(pod) and not is_deleting(pod)]


def application_pods(objects: Objects) -> list[Obj]:
    """Return the active Pods outside `kube-system`."""
    return [pod for pod in active_pods(objects) if key_of(pod).namespace != SYSTEM]


def requested(objects: Objects, resource: str) -> int:
    """Return what the application's Pods request when each autoscaler is at its maximum."""
    by_workload: dict[str, list[int]] = {}
    for pod in application_pods(objects):
        by_workload.setdefault(workload_of(pod), []).append(requests_of(pod).get(resource, 0))
    totals = {name: sum(amounts) for name, amounts in by_workload.items()}
    for autoscaler in objects.all("horizontalpodautoscalers.autoscaling"):
        target = autoscaler["spec"]["scaleTargetRef"]
        name = f"{target['kind']}/{key_of(autoscaler).namespace}/{target['name']}"
        if name in totals:
            totals[name] = max(totals[name], autoscaler["spec"]["maxReplicas"] * max(by_workload[name]))
    return sum(totals.values())


def _own_requests(spec: Obj) -> dict[str, int]:
    return counts((spec.get("resources") or {}).get("requests"))
