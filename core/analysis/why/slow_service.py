"""Requests slow or failing: a Service is blocked, impaired or overloaded, or waits for a Service that is."""

from collections.abc import Iterable, Iterator
from math import ceil

from core.analysis.references.calls import LOOKUP_REASONS, pods_in
from core.analysis.references.model import Field
from core.analysis.why import (
    assumed_calls,
    failure_reasons,
    kept_connections,
    request_examples,
    request_paths,
    routing,
    saturation,
)
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, holds
from core.analysis.why.autoscaler import next_check
from core.analysis.why.calls import logins
from core.analysis.why.calls.lookups import with_obstacle
from core.analysis.why.calls.question import calls_from, calls_to, explain_fully, explain_served, results
from core.analysis.why.failure_reasons import NO_RUNNING_POD
from core.analysis.why.held_work import can_happen
from core.analysis.why.saturation import Server
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.events import EdgeCount
from core.journal.traffic import SLOW_MILLIS, is_failing, is_troubled, sum_of_edges
from core.journal.traffic_text import latency_text
from core.kubernetes.controllers.workloads.autoscaler.behavior import TOO_MANY
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, condition, is_deleting, key_of
from core.lib.kube.pods import is_ready, workload_of
from core.lib.language import marked, tr, trc

FAILING = Symptom(marked("Why are requests failing?"), marked("Requests to {subject} are failing"))
SLOW = Symptom(marked("Why is it slow?"), marked("{subject} is slow"))
TIME = SLOW._replace(question=marked("Where does the time go?"))
NOTABLE_MILLIS = 50
RETRY_SHARE = 0.2
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"


def why(view: View, service: Subject) -> Answer | None:
    """Look at the path to its Pods, then at their capacity, and then at the Services that they call."""
    incoming = [edge for edge in view.recent_traffic.edges if edge.target == f"Service/{service.key}"]
    if not any(map(is_troubled, incoming)):
        return None
    total, pods = sum_of_edges(incoming), request_paths.pods_of(view, service.obj)
    symptom = FAILING if any(map(is_failing, incoming)) else SLOW
    server = saturation.busiest(view, pods)
    causes = [*request_paths.obstacles(view, str(service.key), pods, total)]
    if server is not None:
        causes += saturation.queue_clauses(server)
        causes += added_load(view, service, server, total, saturation.cpu_clauses(view, server))
    connections = kept_connections.of_service(view, str(service.key))
    uneven = [*kept_connections.uneven(view, connections, pods, server)]
    lookups = [*request_examples.failed_lookup(view, service), *request_paths.dns_faults(view, pods)]
    lookups, failures = (lookups, calls_to(view, service, pods)) if total.failed else ([], [])
    own = calls_from(view, pods, LOOKUP_REASONS if lookups else logins.REASONS)
    recorded = explain_fully(view, [*(call for call in failures if not call.policy), *own])
    recorded = recorded or routing.misrouted_requests(view, service) or answer(symptom)
    causes += [*kept_connections.unreachable(connections), *uneven, *lookups]
    reasons = failure_reasons.reasons_of(view, str(service.key))
    is_mostly_lost = len(reasons) > 1 and reasons[0] == NO_RUNNING_POD
    misrouted = routing.misrouted_requests(view, service) if is_mostly_lost else None
    recorded = misrouted or recorded
    is_explained = total.policy or lookups or misrouted or (uneven and server is not None and server.lacks_cpu)
    further = [] if is_explained else _further_cause(view, service, pods, server, total)
    if not further:
        is_first = misrouted is not None and not recorded.because  # `because` continues from the last clause
        causes = [*recorded.clauses, *causes] if is_first else [*causes, *recorded.clauses]
        causes = causes or _own_behavior(view, service, pods, failures, is_failing=symptom is FAILING)
        further = [] if causes else [*_unready(pods)]
    elif NO_RUNNING_POD in reasons:
        causes += (each for each in failure_reasons.lost_clauses(view, str(service.key)) if each not in further)
    because = further[0].evidence.subject if further else recorded.because
    steps = [*causes, *further] or [*results(view, failures[:1])]
    steps += assumed_calls.of_failures(view, pods, because) if steps else ()
    found = answer(
        symptom, _figures(view, service, total), *steps, then=() if further else recorded.next, because=because
    )
    is_waiting = not further and server is not None and server.lacks_workers
    return with_obstacle(view, pods[0], found) if pods and (lookups or is_waiting) and not recorded.clauses else found


def _own_behavior(
    view: View, service: Subject, pods: list[Obj], failures: list[FailedCall], *, is_failing: bool
) -> list[Clause]:
    """Continue what an example shows with the server's reason, or with its call to an address that nothing has."""
    shown = [*request_examples.own_behavior(view, service, is_failing=is_failing)]
    if not is_failing:
        return shown
    if served := explain_served(view, failures):
        first, *others = served.clauses
        return [first._replace(fields=tuple(field for each in shown for field in each.fields)), *others]
    direct = (call for call in calls_from(view, pods, (Cause.REFUSED, Cause.DROPPED)) if not call.target)
    onward = explain_fully(view, direct)
    return [*shown, *(onward.clauses if onward else ())]


def time_spent(view: View, service: Subject) -> Answer | None:
    """Report where the time goes in a Service that is not slow enough to be a problem."""
    incoming = [edge for edge in view.recent_traffic.edges if edge.target == f"Service/{service.key}"]
    if not incoming or (total := sum_of_edges(incoming)._replace(failed=0)).millis < NOTABLE_MILLIS:
        return None
    calls = request_paths.calls_of(view, request_paths.pods_of(view, service.obj))
    waits = _dependency(view, service, [edge for edge in calls if edge.millis >= total.millis / 10], total)
    own = request_examples.own_behavior(view, service, is_failing=False)
    return answer(TIME, _figures(view, service, total), *(waits or own))


def _percent(part: int, edge: EdgeCount) -> int:
    return ceil(100 * part / max(edge.requests, 1))


def _figures(view: View, service: Subject, total: EdgeCount) -> Clause:
    name, time = service.key.name, latency_text(total.millis)
    evidence = service.address, trc("a proof", "its requests")
    if not total.failed:
        return holds(tr("Requests to {name} take {time} on average", name=name, time=time), *evidence)
    percent = view.recent_traffic.failed_percent(str(service.key))
    figures = fails(tr("{percent} % of the recent requests to {name} failed", percent=percent, name=name), *evidence)
    reasons = failure_reasons.several_reasons(view, str(service.key))
    return figures._replace(text=f"{figures.text} {reasons}") if reasons else figures


def added_load(
    view: View, service: Subject, server: Server, total: EdgeCount, limits: Iterable[Clause] = ()
) -> Iterator[Clause]:
    """Yield the injected load, the retries and `limits`. Retries come last if the first attempts alone would fit."""
    if server.is_overloaded and (rate := request_paths.injected_rate(view, service.address)):
        text = tr("Injected load adds {rate} requests a second to {name}", rate=rate, name=service.key.name)
        yield holds(text, service.address, trc("a proof", "its faults"))
    percent, evidence = _percent(total.retries, total), (service.address, trc("a proof", "its requests"))
    has_retries = server.is_overloaded and percent >= 100 * RETRY_SHARE
    is_storm = has_retries and server.usage.arrivals * (1 - percent / 100) < server.usage.capacity
    if has_retries and not is_storm:
        yield fails(tr("Retries add to the load: they are {percent} % of the requests", percent=percent), *evidence)
    yield from limits
    if is_storm:
        text = tr(
            "A retry storm keeps {name} overloaded: {percent} % of its requests are retries, and it could serve the rest",
            name=service.key.name,
            percent=percent,
        )
        yield fails(text, *evidence)


def _further_cause(
    view: View, service: Subject, pods: list[Obj], server: Server | None, total: EdgeCount
) -> list[Clause]:
    """Return clauses of which the first is about the object to examine next."""
    if found := list(request_paths.dead_endpoints(view, str(service.key), pods)):
        return found[:1]
    calls = [edge for edge in request_paths.calls_of(view, pods) if edge.target != f"Service/{service.key}"]
    suspects = list(filter(is_troubled, calls))
    if server is None or not server.is_overloaded:
        return _dependency(view, service, suspects, total)
    if server.lacks_workers:
        suspects = suspects or [edge for edge in calls if edge.millis >= SLOW_MILLIS / 10]
    else:  # its own CPU explains it, unless more CPU would only move the queue to a dependency
        suspects = [edge for edge in suspects if _is_overloaded(view, edge.target)]
    return _dependency(view, service, suspects, total) or [*autoscaler_at_maximum(view, server)] or [*_unready(pods)]


def _is_overloaded(view: View, target: str) -> bool:
    server = saturation.busiest(view, pods_in(view, target))
    return server is not None and server.is_overloaded


def _dependency(view: View, service: Subject, suspects: list[EdgeCount], total: EdgeCount) -> list[Clause]:
    """A call can be optional, so choose the one that fails about as often as the Service, and then the slowest."""
    suspects = [each for each in suspects if not _is_tolerated(each, total)]
    if not suspects:
        return []
    edge = min(suspects, key=lambda each: (_mismatch(each, total), -each.requests * each.millis))
    key = edge.target.partition("/")[2]
    names = {"name": service.key.name, "other": key.partition("/")[2]}
    evidence = f"service/{key}", trc("a proof", "its requests")
    programs = request_paths.programs_of(view, service.obj)  # they choose the calls, timeouts and retries
    if is_failing(edge):
        return [fails(tr("{name} depends on {other}, and its calls are failing", **names), *evidence, fields=programs)]
    text = tr("{name} waits {time} for each call to {other}", time=latency_text(edge.millis), **names)
    faults = () if is_troubled(edge) else request_paths.obstacles(view, key, [], edge)
    return [(fails if total.failed else holds)(text, *evidence, fields=programs), *faults]


def _is_tolerated(call: EdgeCount, total: EdgeCount) -> bool:
    """Return whether a call fails quickly, and too often to have failed its caller's requests."""
    return call.millis < SLOW_MILLIS / 10 and call.failed - call.retries > 1.5 * total.failed


def _mismatch(call: EdgeCount, total: EdgeCount) -> float:
    affected = (call.failed or call.requests) * (1 - call.retries / max(call.requests, 1))
    return abs(affected - total.failed) if total.failed else 0.0


def _unready(pods: list[Obj]) -> Iterator[Clause]:
    if pod := next((pod for pod in pods if not is_ready(pod) and not is_deleting(pod)), None):
        text = tr("{pod} is not ready, so the other Pods get its share of the requests", pod=key_of(pod).name)
        yield fails(text, address_of("pods", key_of(pod)), "status.conditions[Ready]")


def autoscaler_at_maximum(view: View, server: Server) -> Iterator[Clause]:
    """Yield a clause if the autoscaler of a server's workload has reached `maxReplicas`."""
    for scaler in _autoscalers(view, server.usage.workload):
        if (condition(scaler, "ScalingLimited") or {}).get("reason") == TOO_MANY[0]:
            text = tr("The autoscaler {name} cannot add any more Pods", name=key_of(scaler).name)
            proof = address_of(AUTOSCALERS, key_of(scaler)), "status.conditions[ScalingLimited]"
            yield fails(text, *proof, fields=[Field.of(AUTOSCALERS, scaler, ("spec", "maxReplicas"))])


def autoscaler_check(view: View, service: Subject) -> Iterator[Next]:
    """Yield the next decision of the autoscaler behind a Service, if it has one."""
    if any(_autoscalers(view, workload_of(pod)) for pod in request_paths.pods_of(view, service.obj)[:1]):
        yield from (step for step in [next_check(view)] if can_happen(view, step))


def _autoscalers(view: View, workload: str) -> list[Obj]:
    kind, namespace, name = workload.split("/", 2)
    scalers = view.objects.all(AUTOSCALERS, namespace)
    return [each for each in scalers if each["spec"]["scaleTargetRef"].items() >= {("kind", kind), ("name", name)}]
