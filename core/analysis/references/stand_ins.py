"""Infers the settings of stand-ins from manifests alone: their calls, their ports, and the images to assume. Pure.

A mistake stays a mistake: a call keeps a misspelled host or a wrong port, and a port that contradicts the container is
not opened. The steps are in `inference/`.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import partial
from typing import NamedTuple

from core.analysis.references.inference.application import Application, Edge, Workload
from core.analysis.references.inference.images import needs_assumption
from core.analysis.references.inference.named_calls import named_calls
from core.analysis.references.inference.policies import Policies
from core.analysis.references.inference.ports import inferred_ports
from core.analysis.references.inference.silent_calls import silent_calls
from core.lib.kube import unreadable
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.kube.stand_ins import CALLS_MAX, Call, Settings, StandIn, is_call
from core.linux.network.objects import POLICIES

RESOURCES = {
    **{name: REGISTRY[name].kind for name in (*WORKLOADS, "pods", "services", "configmaps", "secrets", INGRESSES)},
    POLICIES: "NetworkPolicy",
    HTTP_ROUTES: "HTTPRoute",
    "namespaces": "Namespace",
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
    policies = Policies(application)
    named = _without_unlikely(application, policies, [edge for edges in found for edge in edges])
    calls = _without_cycles(application, [*named, *silent_calls(application, policies, named)])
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


def _priority(application: Application, edge: Edge) -> tuple[bool, bool, bool]:
    """A simulated proxy makes its calls in any case, so they come first. Those that are closest to the users follow."""
    return edge.caller.can_call, application.exposed.isdisjoint(edge.caller.services), not edge.caller.is_front_end


def _without_unlikely(application: Application, policies: Policies, edges: Sequence[Edge]) -> list[Edge]:
    """Leave out the doubtful calls that would fail or multiply only because one ConfigMap serves many workloads."""
    allowed = {edge for edge in edges if edge.service is None or policies.allow(edge.caller, edge.service)}
    reachable = {edge.service for edge in allowed if edge.caller.can_call}
    called = {edge.service for edge in edges if edge.caller.services and not edge.is_doubtful}
    kept = []
    for edge in sorted(edges, key=partial(_priority, application)):
        is_blocked = edge not in allowed and (edge.service in reachable or edge.caller.is_front_end)
        is_repeated = edge.call.url.startswith("http") and edge.service in called and not edge.caller.is_front_end
        if not (edge.is_doubtful and (is_blocked or is_repeated)):
            kept.append(edge)
            called.update([edge.service] if edge.caller.can_call and edge.caller.services else ())
    return kept


def _without_cycles(application: Application, edges: Iterable[Edge]) -> dict[tuple[Workload, str], list[Call]]:
    """Return the calls by container, without those that close a cycle."""
    callees: dict[Workload, set[Workload]] = defaultdict(set)
    calls: dict[tuple[Workload, str], list[Call]] = defaultdict(list)
    for edge in sorted(edges, key=partial(_priority, application)):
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
