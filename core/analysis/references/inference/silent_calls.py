"""Assumes the calls that an image has built in, for the Services that no configuration on the users' path names.

Each such Service gets the most plausible stand-ins as callers. An init container, a shared Secret or ConfigMap and a
NetworkPolicy are evidence for one. Without any, the names and the roles of the workloads decide.
"""

import re
from collections.abc import Iterator, Sequence

from core.analysis.references.inference.application import Application, Edge, Service, Workload, stored_sources
from core.analysis.references.inference.named_calls import waited_for
from core.lib.kube.selectors import matches
from core.lib.kube.stand_ins import Evidence

FRONT_END = re.compile(r"front|client|react|angular|vue|nginx|(?<![a-z])(?:ui|fe|web|www|site|website|webapp)(?![a-z])")
BACK_END = re.compile(r"back|(?<![a-z])(?:api|be|server|rest)(?![a-z])")
COPY = re.compile(r"(?<![a-z])(?:replicas?|slave|follower|secondary|arbiter|sentinel)(?![a-z])")
GENERIC_WORDS = frozenset(
    {"app", "deploy", "deployment", "service", "svc", "srv", "depl", "cluster", "ip", "k8s", "my"}
)
CALLERS_MAX = 3  # of one Service, among equally plausible stand-ins


def silent_calls(application: Application, named: Sequence[Edge]) -> list[Edge]:
    """Return the assumed calls. `named` has what the configuration of every workload names, also of simulated ones."""
    edges = list(named)
    for workload in application.workloads:
        for container, service in waited_for(application, workload) if workload.can_call else ():
            if not any(edge.caller is workload and _is_same(edge.service, service) for edge in edges):
                edges.append(_edge(workload, service, Evidence.INIT_CONTAINER, container))
    # Back ends come first, so that they are on the users' path when the stores get their callers.
    for callee in sorted(application.workloads, key=lambda each: (each.is_store, not _is_back_end(each))):
        if _may_be_needed(callee):
            edges += _calls_to(application, callee, edges)
    return edges[len(named) :]


def _may_be_needed(callee: Workload) -> bool:
    return bool(callee.services) and not (callee.is_tool or callee.is_batch or COPY.search(callee.name))


def _calls_to(application: Application, callee: Workload, edges: Sequence[Edge]) -> list[Edge]:
    clients = [edge.caller for edge in edges if edge.service in callee.services and _is_client(edge.caller, callee)]
    if any(each.services for each in clients):
        return []
    candidates = [each for each in application.workloads if _may_call(each, callee)]
    if clients:  # only a worker names it, so a server whose configuration names other Services does not need it
        candidates = [each for each in candidates if not any(edge.caller is each for edge in edges)]
    service = min(callee.services, key=lambda each: (each.obj["spec"].get("clusterIP") == "None", each.key))
    evident = [edge for each in candidates if (edge := _evident_call(application, each, callee, service))]
    if evident:
        return evident
    plausible = _plausible_callers(application, candidates, callee, edges)
    return [_edge(each, service, Evidence.UNCALLED) for each in plausible[:CALLERS_MAX]]


def _is_client(caller: Workload, callee: Workload) -> bool:
    """A tool, a Job and another member of the same store do not show that the application needs a Service."""
    return not (caller.is_tool or caller.is_batch or (caller.is_store and caller.images[0] == callee.images[0]))


def _may_call(caller: Workload, callee: Workload) -> bool:
    """Two versions behind one Service do not call each other."""
    is_server = caller.can_call and bool(caller.services) and not caller.is_tool
    return is_server and caller.namespace == callee.namespace and set(caller.services).isdisjoint(callee.services)


def _evident_call(application: Application, caller: Workload, callee: Workload, service: Service) -> Edge | None:
    """A front end often shares the Secret of the whole application, so that counts only for other workloads."""
    if policy := next(_allowing_policies(application, caller, callee), ""):
        return _edge(caller, service, Evidence.NETWORK_POLICY, policy)
    shared = stored_sources(caller.stand_ins[0]) & stored_sources(callee.spec["containers"][0])
    if shared and callee.is_store and not _is_front_end(caller):
        return _edge(caller, service, Evidence.SHARED_CONFIGURATION, min(shared)[1])
    return None


def _allowing_policies(application: Application, caller: Workload, callee: Workload) -> Iterator[str]:
    """Yield the NetworkPolicies that name both workloads by their labels."""
    for key, policy in application.by_kind["NetworkPolicy"].items():
        spec = policy.get("spec") or {}
        for direction, side, subject, peer in (("ingress", "from", callee, caller), ("egress", "to", caller, callee)):
            selectors = [each.get("podSelector") for rule in spec.get(direction) or () for each in rule.get(side) or ()]
            applies = key.namespace == subject.namespace and _selects(spec.get("podSelector"), subject)
            if applies and any(_selects(selector, peer) for selector in selectors):
                yield key.name


def _selects(selector: dict[str, object] | None, workload: Workload) -> bool:
    return bool(selector) and matches(selector, workload.labels)


def _plausible_callers(
    application: Application, candidates: list[Workload], callee: Workload, edges: Sequence[Edge]
) -> list[Workload]:
    """Return the candidates on the users' path that fit best."""
    reached = _users_path(application, edges)
    candidates = [each for each in candidates if each in reached]
    if callee.is_store:
        scores = {
            each: (_shared_words(each, callee), _is_back_end(each), not _is_front_end(each)) for each in candidates
        }
    elif _is_front_end(callee):
        return []
    else:
        is_exposed = not application.exposed.isdisjoint(callee.services)
        is_back_end = _is_back_end(callee) or any(edge.caller is callee for edge in edges)
        if is_exposed:  # users reach it directly, so only a page needs it
            candidates = [each for each in candidates if _is_front_end(each) and is_back_end]
        entries = _entries(application)
        scores = {each: (_is_front_end(each), each in entries, _shared_words(each, callee)) for each in candidates}
    best = max(scores.values(), default=None)
    return [each for each, score in scores.items() if score == best]


def _entries(application: Application) -> list[Workload]:
    """Return the workloads that users reach. If no Service is exposed, they reach the front ends, or else any server."""
    servers = [each for each in application.workloads if each.services and not (each.is_store or each.is_tool)]
    exposed = [each for each in servers if not application.exposed.isdisjoint(each.services)]
    return exposed or [each for each in servers if _is_front_end(each)] or servers


def _users_path(application: Application, edges: Sequence[Edge]) -> set[Workload]:
    """Return the entries and what they call. A back end also counts, because a browser may call it directly."""
    reached: set[Workload] = set()
    pending = [*_entries(application), *filter(_is_back_end, application.workloads)]
    while pending:
        if (workload := pending.pop()) not in reached:
            reached.add(workload)
            services = (edge.service for edge in edges if edge.caller is workload and edge.service)
            pending += [each for service in services for each in service.workloads]
    return reached


def _is_front_end(workload: Workload) -> bool:
    return FRONT_END.search(workload.name) is not None and not _is_back_end(workload)


def _is_back_end(workload: Workload) -> bool:
    return BACK_END.search(workload.name) is not None


def _shared_words(one: Workload, other: Workload) -> int:
    return len(set(one.name.split("-")) & set(other.name.split("-")) - GENERIC_WORDS)


def _is_same(one: Service | None, other: Service) -> bool:
    return one is other or (one is not None and not set(one.workloads).isdisjoint(other.workloads))


def _edge(caller: Workload, service: Service, evidence: Evidence, source: str = "") -> Edge:
    return Edge(caller, caller.stand_ins[0]["name"], service.call_from(caller, evidence, source), service)
