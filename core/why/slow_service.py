"""Requests slow or failing: a Service is blocked, impaired or overloaded, or waits for a Service that is."""

from collections.abc import Iterator
from math import ceil

from core.controllers.workloads.autoscaler.speed import TOO_MANY
from core.journal.events import EdgeCount, Example, RequestSampled
from core.journal.traffic import sum_of_edges
from core.journal.traffic_text import latency_text, result_text
from core.kube.objects import Obj, condition, is_deleting, key_of
from core.kube.pods import is_ready
from core.language import marked, tr, trc
from core.why import request_paths, saturation
from core.why.answer import Answer, Clause, answer, fails, holds
from core.why.saturation import Server
from core.why.subjects import Thing, address_of
from core.why.symptoms import Symptom
from core.why.view import View

FAILING = Symptom(marked("Why are requests failing?"), marked("Requests to {subject} are failing"))
SLOW = Symptom(marked("Why is it slow?"), marked("{subject} is slow"))
SLOW_MILLIS = 250
FAILING_SHARE, RETRY_SHARE = 0.01, 0.2
EXAMPLE_AGE_MAX = 300.0  # seconds
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"


def why(view: View, service: Thing) -> Answer | None:
    """Look at the path to its Pods, then at their capacity, and then at the Services that they call."""
    incoming = [edge for edge in view.recent_traffic.edges if edge.target == f"Service/{service.key}"]
    if not any(map(_is_troubled, incoming)):
        return None
    total, pods = sum_of_edges(incoming), request_paths.pods_of(view, service.obj)
    symptom = FAILING if any(map(_is_failing, incoming)) else SLOW
    server = saturation.busiest(view, pods)
    causes = [*request_paths.obstacles(view, str(service.key), pods, total), *_overload(service, server, total)]
    further = [] if total.policy else _further_cause(view, service, pods, server, is_explained=bool(causes))
    if not causes and not further:
        causes += _from_example(view, service, symptom)
    because = further[0].proof.subject if further else ""
    return answer(symptom, _figures(service, total), *causes, *further, because=because)


def _is_failing(edge: EdgeCount) -> bool:
    return edge.failed > FAILING_SHARE * edge.requests


def _is_troubled(edge: EdgeCount) -> bool:
    return _is_failing(edge) or edge.millis >= SLOW_MILLIS


def _percent(part: int, edge: EdgeCount) -> int:
    return ceil(100 * part / max(edge.requests, 1))


def _figures(service: Thing, total: EdgeCount) -> Clause:
    name, time = service.key.name, latency_text(total.millis)
    proof = service.address, trc("a proof", "its requests")
    if not total.failed:
        return holds(tr("Requests to {name} take {time} on average", name=name, time=time), *proof)
    percent = _percent(total.failed, total)
    return fails(tr("{percent} % of the recent requests to {name} failed", percent=percent, name=name), *proof)


def _overload(service: Thing, server: Server | None, total: EdgeCount) -> Iterator[Clause]:
    """Retries are the root cause if the first attempts alone would fit, so they then come last."""
    if server is None:
        return
    yield from saturation.queue_clauses(server)
    percent, proof = _percent(total.retries, total), (service.address, trc("a proof", "its requests"))
    has_retries = server.is_overloaded and percent >= 100 * RETRY_SHARE
    is_storm = has_retries and server.usage.arrivals * (1 - percent / 100) < server.usage.capacity
    if has_retries and not is_storm:
        yield fails(tr("Retries add to the load: they are {percent} % of the requests", percent=percent), *proof)
    yield from saturation.cpu_clauses(server)
    if is_storm:
        text = tr(
            "A retry storm keeps {name} overloaded: {percent} % of its requests are retries, and it could serve the rest",
            name=service.key.name,
            percent=percent,
        )
        yield fails(text, *proof)


def _further_cause(
    view: View, service: Thing, pods: list[Obj], server: Server | None, *, is_explained: bool
) -> list[Clause]:
    """Return clauses of which the first is about the object to examine next."""
    if found := list(request_paths.dead_endpoints(view, str(service.key), pods)):
        return found[:1]
    if found := _dependency(view, service, pods, holds_workers=server is not None and server.lacks_workers):
        return found
    if server is not None and server.is_overloaded:
        return [*_unready(pods), *_autoscaler_at_maximum(view, server)]
    return [] if is_explained else list(_unready(pods))


def _dependency(view: View, service: Thing, pods: list[Obj], *, holds_workers: bool) -> list[Clause]:
    calls = [edge for edge in request_paths.calls_of(view, pods) if edge.target != f"Service/{service.key}"]
    suspects = [edge for edge in calls if _is_troubled(edge) or (holds_workers and edge.millis >= SLOW_MILLIS / 10)]
    if not suspects:
        return []
    edge = max(suspects, key=lambda each: (each.failed * _is_failing(each), each.requests * each.millis))
    key = edge.target.partition("/")[2]
    names = {"name": service.key.name, "other": key.partition("/")[2]}
    proof = f"service/{key}", trc("a proof", "its requests")
    if _is_failing(edge):
        return [fails(tr("{name} depends on {other}, and its calls are failing", **names), *proof)]
    text = tr("{name} waits {time} for each call to {other}", time=latency_text(edge.millis), **names)
    faults = () if _is_troubled(edge) else request_paths.obstacles(view, key, [], edge)
    return [(fails if holds_workers else holds)(text, *proof), *faults]


def _unready(pods: list[Obj]) -> Iterator[Clause]:
    if pod := next((pod for pod in pods if not is_ready(pod) and not is_deleting(pod)), None):
        text = tr("{pod} is not ready, so the other Pods get its share of the requests", pod=key_of(pod).name)
        yield fails(text, address_of("pods", key_of(pod)), "status.conditions[Ready]")


def _autoscaler_at_maximum(view: View, server: Server) -> Iterator[Clause]:
    namespace = server.usage.pod.partition("/")[0]
    for scaler in view.objects.all(AUTOSCALERS, namespace):
        target, limited = scaler["spec"]["scaleTargetRef"], condition(scaler, "ScalingLimited") or {}
        if (
            f"{target['kind']}/{namespace}/{target['name']}" == server.usage.workload
            and limited.get("reason") == TOO_MANY[0]
        ):
            text = tr("The autoscaler {name} cannot add any more Pods", name=key_of(scaler).name)
            yield fails(text, address_of(AUTOSCALERS, key_of(scaler)), "status.conditions[ScalingLimited]")


def _from_example(view: View, service: Thing, symptom: Symptom) -> Iterator[Clause]:
    """Nothing in the cluster explains it, so show what the application did with one request."""
    example, name = Example.FAILED if symptom is FAILING else Example.TYPICAL, service.key.name
    found = view.journal(RequestSampled, most=1, service=str(service.key), example=example.value)
    if not found or found[0].age > EXAMPLE_AGE_MAX or not (spans := found[0].event.spans):
        return
    proof = f"waterfall/{service.key}/{found[0].event.ended}/{example}", trc("a proof", "an example request")
    own_millis = sum(span.duration for span in spans if span.depth == 1 and span.kind in ("cpu", "delay")) / 1000
    if call := next((span for span in reversed(spans) if span.depth == 1 and span.has_failed), None):
        target = call.target or call.request
        yield fails(
            tr("A call from {name} to {target} failed: {result}", name=name, target=target, result=result_text(call)),
            *proof,
        )
    elif spans[0].status and symptom is FAILING:
        yield fails(
            tr("{name} itself responds with HTTP {status}; check its logs", name=name, status=spans[0].status), *proof
        )
    elif 2 * own_millis > spans[0].duration / 1000:
        text = tr(
            "{name} itself needs {time} for a request, even without a queue", name=name, time=latency_text(own_millis)
        )
        yield (fails if symptom is FAILING else holds)(text, *proof)
