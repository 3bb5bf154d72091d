"""The Services whose requests are slow or failing, or would fail if there were any."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache

from core.analysis.incidents.deadlines import NEVER, NOW, SETTLE_SECONDS, START_SECONDS, created
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import EXEC_MIN
from core.analysis.references.calls import pods_in
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why import target_port
from core.analysis.why.calls.question import service_of
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject
from core.journal.events import EdgeCount, Outcome, PathCount
from core.journal.traffic import LATE_MAX, SLOW_MILLIS, WINDOW, is_failing, is_troubled, sum_of_edges
from core.journal.traffic_text import latency_text
from core.lib.kube.failed_calls import Cause
from core.lib.kube.objects import Key, Obj, condition, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import tr

SERVICE = "Service/"
BRIEF_SECONDS = 3  # of failures in a row, from which they are more than a rollout drops
ROLLOUT_SHARE = 0.25  # of the recent requests, likewise
RULES_SECONDS = 2  # for every kube-proxy to write the rules of a new Service
IDLE_MAX = 40  # Services without requests whose ports are examined; each can need a node's disk


def incoming(view: ClusterView, service: str) -> list[EdgeCount]:
    """Return the recent requests to the Service `namespace/name`, by caller."""
    return [edge for edge in view.recent_traffic.edges if edge.target == SERVICE + service]


def request_problems(view: ClusterView) -> Iterator[Problem]:
    """Yield the Services that users call first, and among the others those with failures."""
    troubled = [edge for edge in view.recent_traffic.edges if edge.target.startswith(SERVICE) and is_troubled(edge)]
    troubled.sort(
        key=lambda edge: (edge.source.startswith(SERVICE), not is_failing(edge), bool(edge.source), -edge.millis)
    )
    for key in dict.fromkeys(edge.target.removeprefix(SERVICE) for edge in troubled):
        if _is_callers_problem(view, key):
            continue
        pods = tuple(sorted({f"pod/{path.pod}" for path in _failed_paths(view, key) if path.pod}))
        symptom = _symptom(incoming(view, key), view.recent_traffic.failed_percent(key))
        is_passing = _is_rollout_loss(view, key) or _is_starting(view, key) or _has_awaited_rules(view, key)
        warn_at = NEVER if is_passing else NOW
        yield Problem(f"service/{key}", f"Service {key}", symptom, warn_at, Source.REQUESTS, pods)


def _is_callers_problem(view: ClusterView, service: str) -> bool:
    """Return whether the only failures are a few typed calls, or requests that RBAC or a proxy's rules reject."""
    total = sum_of_edges([edge for edge in incoming(view, service) if is_troubled(edge)])
    series = [each for own in view.failure_series.values() for each in own]
    calls = [each for each in series if service in (each.call.target, service_of(view, each.call))]
    pods = {str(key_of(pod)) for pod in pods_in(view, SERVICE + service)}  # direct calls count for their Service
    calls += [each for each in series if each.call.pod in pods and not each.call.target]
    if calls and total.failed and (total.failed == 1 or total.requests < EXEC_MIN):
        return all(each.call.is_exec and not each.is_lasting for each in calls)
    cause = Cause.FORBIDDEN if service == "default/kubernetes" else Cause.NO_RULE
    rejected = {(each.call.client, each.call.pod) for each in series if each.call.cause == cause}
    failed = _failed_paths(view, service)
    has_server = all(path.outcome == Outcome.ERROR and (path.pod or cause == Cause.FORBIDDEN) for path in failed)
    is_rejected = has_server and all((path.client, path.pod) in rejected for path in failed)
    return bool(failed) and is_rejected and total.millis < SLOW_MILLIS


def _is_starting(view: ClusterView, key: str) -> bool:
    """Return whether a new Service has only refused the clients that started before its Pods."""
    service = _new_service(view, key)
    if service is None:
        return False
    failed = _failed_paths(view, key)
    pods = pods_of(view, service)
    are_new = all(
        created(pod) <= created(service) + 2 and (not is_ready(pod) or _ready_seconds(view, pod) <= WINDOW + 2)
        for pod in pods
    )
    return bool(pods and failed) and are_new and all(path.outcome == Outcome.REFUSED for path in failed)


def _has_awaited_rules(view: ClusterView, key: str) -> bool:
    """Return whether the only failures of a new Service were calls that came before the nodes had its rules."""
    service = _new_service(view, key)
    if service is None or any(path.pod for path in _failed_paths(view, key)):
        return False
    counts = (count for entry in view.traffic(created(service)) for count in entry.counts)
    seconds = [count.second for count in counts if count.service == key and count.outcome != Outcome.SUCCESS]
    return bool(seconds) and max(seconds) <= created(service) + RULES_SECONDS


def _new_service(view: ClusterView, key: str) -> Obj | None:
    """Return a Service that may still be starting, unless a fault can explain its failures."""
    service = view.objects.get("services", *Key.parse(key))
    is_new = service is not None and view.now - created(service) <= START_SECONDS
    return service if is_new and not view.status["faults"] else None


def _failed_paths(view: ClusterView, key: str) -> list[PathCount]:
    return [path for path in view.recent_traffic.paths if path.service == key and path.outcome != Outcome.SUCCESS]


def _is_rollout_loss(view: ClusterView, service: str) -> bool:
    """Return whether a Service has only lost the few requests that reach a Pod while it starts or stops."""
    total = sum_of_edges(incoming(view, service))
    if total.failed > ROLLOUT_SHARE * total.requests or total.millis >= SLOW_MILLIS or view.status["faults"]:
        return False
    ready = filter(is_ready, view.objects.all("pods", service.partition("/")[0]))
    if all(_ready_seconds(view, pod) > 2 * WINDOW for pod in ready):
        return False
    counts = (count for entry in view.traffic(view.now - LATE_MAX) for count in entry.counts)
    seconds = {count.second for count in counts if count.service == service and count.outcome != Outcome.SUCCESS}
    return not any(seconds.issuperset(range(second, second + BRIEF_SECONDS + 1)) for second in seconds)


def _ready_seconds(view: ClusterView, pod: Obj) -> float:
    return view.age((condition(pod, "Ready") or {}).get("lastTransitionTime")) or 0.0


def _symptom(edges: list[EdgeCount], percent: int) -> str:
    total = sum_of_edges(edges)
    if any(map(is_failing, edges)):
        return tr("{percent} % of requests fail", percent=percent)
    return tr("requests take {time}", time=latency_text(total.millis))


def closed_ports(view: ClusterView) -> Iterator[Problem]:
    """Yield the Services without requests whose Pods do not listen on the target port. A new Pod may still open it."""
    busy = {edge.target for edge in view.recent_traffic.edges if edge.requests >= EXEC_MIN or not edge.failed}
    idle = [each for each in view.objects.all("services") if f"{SERVICE}{key_of(each)}" not in busy]
    idle = [each for each in idle if each["spec"].get("selector")]
    if not idle or view.is_past:
        return
    references = references_of(view, Kind.TARGET_PORT)
    view = replace(view, disk=cache(view.disk))
    for service in idle[:IDLE_MAX]:
        key = key_of(service)
        if target_port.closed_port(view, Subject(f"service/{key}", "services", obj=service), references):
            ready_for = max((_ready_seconds(view, pod) for pod in pods_of(view, service)), default=0)
            warn_at = view.now - ready_for + SETTLE_SECONDS
            yield Problem(f"service/{key}", f"Service {key}", tr("target port closed"), warn_at)
