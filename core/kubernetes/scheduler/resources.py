"""Computes a Pod's resource requests as integers: CPU in millicores, and memory and storage in bytes."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.pods import reserved_for, resources_of
from core.lib.kube.quantities import counts

CPU, MEMORY, EPHEMERAL, PODS = "cpu", "memory", "ephemeral-storage", "pods"

SCORED_AT_LEAST = {CPU: "100m", MEMORY: "200Mi"}
"""The requests that scoring assumes for a container without any, so that such Pods spread too."""

Amounts = dict[str, int]


@dataclass(frozen=True, slots=True)
class PodRequests:
    """A Pod's total requests by resource. `scored_cpu` and `scored_memory` include the defaults that scoring assumes."""

    amounts: Amounts = field(default_factory=dict)
    scored_cpu: int = 0
    scored_memory: int = 0


def pod_requests(spec: Obj) -> PodRequests:
    """Return the total resource requests of a Pod spec."""
    asked, scored = counts(resources_of(spec)), counts(resources_of(_with_default_requests(spec)))
    return PodRequests({name: value for name, value in asked.items() if value}, scored[CPU], scored[MEMORY])


def requests_in_resize(pod: Obj, desired: PodRequests) -> PodRequests:
    """Return the resources that a Pod occupies during an in-place resize. `desired` has the requests in its spec."""
    held = {name: value for name, value in counts(reserved_for(pod)).items() if value}
    if held == desired.amounts:
        return desired
    cpu, memory = (held.get(name, 0) - desired.amounts.get(name, 0) for name in (CPU, MEMORY))
    return PodRequests(held, desired.scored_cpu + cpu, desired.scored_memory + memory)


def _with_default_requests(spec: Obj) -> Obj:
    def filled(container: Mapping[str, Any]) -> Obj:
        requests = (container.get("resources") or {}).get("requests") or {}
        return {**container, "resources": {"requests": SCORED_AT_LEAST | requests}}

    lists = {name: [filled(each) for each in spec.get(name) or ()] for name in ("containers", "initContainers")}
    return {**spec, **lists}
