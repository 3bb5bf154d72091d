"""Assumes the calls that an image has built in, for the Services that no configuration on the users' path names.

Each such Service gets the most plausible stand-ins as callers. An init container, a shared Secret or ConfigMap and a
NetworkPolicy are evidence for one. Without any, the names and the roles of the workloads decide.
"""

import re
from collections.abc import Sequence

from core.analysis.references.inference.application import Application, Edge, Service, Workload, stored_sources
from core.analysis.references.inference.named_calls import waited_for
from core.analysis.references.inference.policies import Policies
from core.lib.kube.stand_ins import Evidence

COPY = re.compile(r"(?<![a-z])(?:replicas?|slave|follower|secondary|arbiter|sentinel)(?![a-z])")
GENERIC_WORDS = frozenset(
    {"app", "deploy", "deployment", "service", "svc", "srv", "depl", "cluster", "ip", "k8s", "my"}
)
CALLERS_MAX = 3  # of one Service, among equally plausible stand-ins


def silent_calls(application: Application, policies: Policies, named: Sequence[Edge]) -> list[Edge]:
    """Return the assumed calls. `named` has what the configuration of every workload names, also of simulated ones."""
    edges = list(named)
    for workload in application.workloads:
        for container, service in waited_for(application, workload) if workload.can_call else ():
            if not any(edge.caller is workload and _is_same(edge.service, service) for edge in edges):
                edges.append(_edge(workload, service, Evidence.INIT_CONTAINER, container))
    # Back ends come first, so that they are on the users' path when the stores get their callers.
    for callee in sorted(application.workloads, key=lambda each: (each.is_store, not each.is_back_end)):
        if _may_be_needed(callee):
            edges += _calls_to(application, policies, callee, edges)
    return edges[len(named) :]


def _may_be_needed(callee: Workload) -> bool:
    """A simulated server without a telling name is more likely another application of the same input."""
    is_part = callee.is_store or callee.is_back_end or bool(callee.stand_ins)
    is_idle = callee.is_tool or callee.is_batch or callee.obj["spec"].get("replicas") == 0
    return bool(callee.services) and is_part and not (is_idle or COPY.search(callee.name))


def _calls_to(application: Application, policies: Policies, callee: Workload, edges: Sequence[Edge]) -> list[Edge]:
    clients = [edge.caller for edge in edges if edge.service in callee.services and _is_client(edge.caller, callee)]
    if any(each.services for each in clients):
        return []
    candidates = [each for each in application.workloads if _may_call(each, callee)]
    if clients:  # only a worker names it, so a server whose configuration names other Services does not need it
        candidates = [each for each in candidates if not any(edge.caller is each for edge in edges)]
    service = min(callee.services, key=lambda each: (each.obj["spec"].get("clusterIP") == "None", each.key))
    candidates = [each for each in candidates if policies.allow(each, service)]
    evident = [edge for each in candidates if (edge := _evident_call(policies, each, callee, service))]
    if evident:
        return evident
    plausible = _plausible_callers(application, candidates, callee, edges)
    plausible.sort(key=lambda each: sum(edge.caller is each for edge in edges))
    return [_edge(each, service, Evidence.UNCALLED) for each in plausible[:CALLERS_MAX]]


def _is_client(caller: Workload, callee: Workload) -> bool:
    """A tool, a Job and another member of the same store do not show that the application needs a Service."""
    return not (caller.is_tool or caller.is_batch or (caller.is_store and caller.images[0] == callee.images[0]))


def _may_call(caller: Workload, callee: Workload) -> bool:
    """Two versions behind one Service do not call each other."""
    is_server = caller.can_call and bool(caller.services) and not caller.is_tool
    return is_server and caller.namespace == callee.namespace and set(caller.services).isdisjoint(callee.services)


def _evident_call(policies: Policies, caller: Workload, callee: Workload, service: Service) -> Edge | None:
    """A front end often shares the Secret of the whole application, so that counts only for other workloads."""
    if policy := next(policies.naming(caller, callee), ""):
        return _edge(caller, service, Evidence.NETWORK_POLICY, policy)
    shared = stored_sources(caller.stand_ins[0]) & stored_sources(callee.spec["containers"][0])
    if shared and callee.is_store and not caller.is_front_end:
        return _edge(caller, service, Evidence.SHARED_CONFIGURATION, min(shared)[1])
    return None


def _plausible_callers(
    application: Application, candidates: list[Workload], callee: Workload, edges: Sequence[Edge]
) -> list[Workload]:
    """Return the candidates on the users' path that fit best."""
    reached = _users_path(application, edges)
    candidates = [each for each in candidates if each in reached]
    scores: dict[Workload, tuple[int, int, int]]
    if callee.is_store:
        scores = {each: (_shared_words(each, callee), each.is_back_end, not each.is_front_end) for each in candidates}
    elif callee.is_front_end:
        return []
    else:
        is_exposed = not application.exposed.isdisjoint(callee.services)
        is_back_end = callee.is_back_end or any(edge.caller is callee for edge in edges)
        if is_exposed:  # users reach it directly, so only a page needs it
            candidates = [each for each in candidates if each.is_front_end and is_back_end]
        entries = _entries(application)
        scores = {each: (each.is_front_end, each in entries, _shared_words(each, callee)) for each in candidates}
    best = max(scores.values(), default=None)
    return [each for each, score in scores.items() if score == best]


def _entries(application: Application) -> list[Workload]:
    """Return the workloads that users reach. If no Service is exposed, they reach the front ends, or else any server."""
    servers = [each for each in application.workloads if each.services and not (each.is_store or each.is_tool)]
    exposed = [each for each in servers if not application.exposed.isdisjoint(each.services)]
    return exposed or [each for each in servers if each.is_front_end] or servers


def _users_path(application: Application, edges: Sequence[Edge]) -> set[Workload]:
    """Return the entries and what they call. A back end also counts, because a browser may call it directly."""
    reached: set[Workload] = set()
    pending = [*_entries(application), *(each for each in application.workloads if each.is_back_end)]
    while pending:
        if (workload := pending.pop()) not in reached:
            reached.add(workload)
            services = (edge.service for edge in edges if edge.caller is workload and edge.service)
            pending += [each for service in services for each in service.workloads]
    return reached


def _shared_words(one: Workload, other: Workload) -> int:
    return len(set(one.name.split("-")) & set(other.name.split("-")) - GENERIC_WORDS)


def _is_same(one: Service | None, other: Service) -> bool:
    return one is other or (one is not None and not set(one.workloads).isdisjoint(other.workloads))


def _edge(caller: Workload, service: Service, evidence: Evidence, source: str = "") -> Edge:
    return Edge(caller, caller.stand_ins[0]["name"], service.call_from(caller, evidence, source), service)
