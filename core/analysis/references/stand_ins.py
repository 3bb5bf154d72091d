"""Infers the settings of stand-ins from manifests alone: their calls, their ports, and the images to assume. Pure.

A mistake stays a mistake: a call keeps a misspelled host or a wrong port, and a port that contradicts the container is
not opened. The steps are in `inference/`.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from core.analysis.references.inference.application import Application, Edge, Workload
from core.analysis.references.inference.images import needs_assumption
from core.analysis.references.inference.named_calls import named_calls
from core.analysis.references.inference.ports import inferred_ports
from core.analysis.references.inference.silent_calls import silent_calls
from core.lib.kube import unreadable
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.kube.stand_ins import CALLS_MAX, Call, Settings, StandIn, is_call

RESOURCES = {
    **{name: REGISTRY[name].kind for name in (*WORKLOADS, "pods", "services", "configmaps", "secrets", INGRESSES)},
    "networkpolicies.networking.k8s.io": "NetworkPolicy",
    HTTP_ROUTES: "HTTPRoute",
}
"""What `infer` reads of a cluster, each with its kind."""


class Inferred(NamedTuple):
    """`settings` has every stand-in of a workload that serves, even with the defaults. Each call names its source."""

    settings: Settings
    images: frozenset[str]


def infer(objects: Sequence[Obj]) -> Inferred:
    """Return the settings for the workloads among `objects`, and the images that need to be assumed."""
    application = Application(objects)
    by_object = {id(each.obj): each for each in application.workloads}

    def named_by(obj: Obj) -> list[Edge]:
        workload = by_object[id(obj)]
        return [edge for each in workload.spec["containers"] for edge in named_calls(application, workload, each)]

    found = unreadable.read_each(named_by, [each.obj for each in application.workloads])
    named = [edge for edges in found for edge in edges]
    calls = _without_cycles(application, [*named, *silent_calls(application, named)])
    settings = {
        workload.key: {
            container["name"]: StandIn(
                inferred_ports(application, workload, container),
                tuple(calls[workload, container["name"]][:CALLS_MAX]) if workload.can_call else (),
            )
            for container in workload.stand_ins
        }
        for workload in application.workloads
        if workload.stand_ins and not workload.is_batch
    }
    containers = (each for workload in application.workloads for each in containers_of(workload.spec))
    return Inferred(settings, frozenset(each["image"] for each in containers if needs_assumption(each)))


def _without_cycles(application: Application, edges: Iterable[Edge]) -> dict[tuple[Workload, str], list[Call]]:
    """Return the calls by container, without those that close a cycle.

    A simulated proxy makes its calls in any case, so they come first. Those of exposed workloads follow.
    """

    def priority(edge: Edge) -> tuple[bool, bool]:
        return edge.caller.can_call, application.exposed.isdisjoint(edge.caller.services)

    callees: dict[Workload, set[Workload]] = defaultdict(set)
    calls: dict[tuple[Workload, str], list[Call]] = defaultdict(list)
    for edge in sorted(edges, key=priority):
        targets = edge.service.workloads if edge.service else []
        if is_call(edge.call.url) and edge.caller not in _reached(targets, callees):
            callees[edge.caller].update(() if edge.caller.is_store or edge.caller.is_monitoring else targets)
            calls[edge.caller, edge.container].append(edge.call)
    return calls


def _reached(first: Iterable[Workload], callees: dict[Workload, set[Workload]]) -> set[Workload]:
    reached: set[Workload] = set()
    pending = list(first)
    while pending:
        if (workload := pending.pop()) not in reached:
            reached.add(workload)
            pending += callees[workload]
    return reached
