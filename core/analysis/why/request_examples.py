"""What an example request shows about a Service that the counts do not."""

import re
from collections.abc import Iterator

from core.analysis.references.calls import pods_in
from core.analysis.references.hosts import named_services
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.request_paths import pods_of, programs_of
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.journal.events import Example, Outcome, RequestSampled, Span
from core.journal.traffic import SLOW_MILLIS
from core.journal.traffic_text import latency_text, result_text
from core.lib.language import marked, tr, trc

SHORT_TIMEOUT = 100_000  # microseconds; a server that needs longer is not yet slow
NO_UPSTREAM = (0, 502, 504)  # no response, or that of a proxy which got none
HOSTS_MAX = 50  # words of a Pod's configuration that are looked up
DELETED = marked("The configuration of {name} names the Service {other}, which was deleted after its Pods had started")
AGE_MAX = 45.0  # seconds
WALL_AGE_MAX = 6.0  # seconds of wall time, because a fast clock keeps fewer examples


def failed_lookup(view: View, service: Subject) -> Iterator[Clause]:
    """Name a host that the Service could not resolve. Such a call makes no connection, so it is not counted."""
    request = _newest(view, service, Example.FAILED)
    call = _failed_call(request) if request else None
    if request and call and call.outcome == "unresolved" and not _was_created_since(view, request, call):
        yield _call_clause(view, service, request, call)


def _was_created_since(view: View, request: RequestSampled, call: Span) -> bool:
    """Return whether a Service with the unresolved name is newer than the example, which is then out of date."""
    names, age = set(re.findall(r"[\w-]+", call.request)), view.now - request.ended / 1000
    services = (each["metadata"] for each in view.objects.all("services") if each["metadata"]["name"] in names)
    return any((view.age(each.get("creationTimestamp")) or 0.0) < age for each in services)


def own_behavior(view: View, service: Subject, *, is_failing: bool) -> Iterator[Clause]:
    """Report what the application did, for when nothing in the cluster explains it."""
    request = _newest(view, service, Example.FAILED) if is_failing else _slow_example(view, service)
    if is_failing and (request is None or request.spans[0].status in NO_UPSTREAM):
        yield from _deleted_services(view, service)
    if request is None:
        return
    whole, name = request.spans[0], service.key.name
    own = sum(span.duration for span in request.spans if span.depth == 1 and span.kind in ("cpu", "delay"))
    programs = programs_of(view, service.obj)
    if call := _failed_call(request):
        yield _call_clause(view, service, request, call)
    elif is_failing and whole.status:
        text = tr("{name} itself responds with HTTP {status}; check its logs", name=name, status=whole.status)
        yield fails(text, *_proof(request), fields=[*programs, service.field_at("spec", "selector")])
    elif whole.outcome == Outcome.TIMEOUT and whole.duration < SHORT_TIMEOUT:
        time = latency_text(whole.duration / 1000)
        text = tr("The caller's timeout ended a request to {name} after {time}", name=name, time=time)
        edges = (each for each in view.recent_traffic.edges if each.failed and each.target == f"Service/{service.key}")
        callers = (pod for each in edges for pod in pods_in(view, each.source)[:1])
        yield fails(text, *_proof(request), fields=(Field.of("pods", pod, ("spec", "containers")) for pod in callers))
    elif 2 * own > whole.duration:
        time = latency_text(own / 1000)
        text = tr("{name} itself needs {time} for a request, even without a queue", name=name, time=time)
        yield (fails if is_failing else holds)(text, *_proof(request), fields=programs)


def masked_spans(view: View, request: RequestSampled, spans: tuple[Span, ...]) -> tuple[Span, ...]:
    """Hide what any Pod on the request's path has taken from a Secret, even if that Pod no longer exists."""
    if view.secret_filter:  # it has replaced them with a notice
        return spans
    for key in {request.client, *(span.pod for span in request.spans)} - {""}:
        namespace, _, name = key.rpartition("/")
        versions = view.versions("pods", namespace or request.service.partition("/")[0], name)
        if pod := next(filter(None, (each.obj for each in versions)), None):
            spans = tuple(span._replace(request=view.secrets.masked(pod, span.request)) for span in spans)
    return spans


def _slow_example(view: View, service: Subject) -> RequestSampled | None:
    """The typical example can be older than the slowdown."""
    examples = (_newest(view, service, example) for example in (Example.TYPICAL, Example.SLOWEST))
    return next((each for each in examples if each and each.spans[0].duration / 1000 >= SLOW_MILLIS / 2), None)


def _newest(view: View, service: Subject, example: Example) -> RequestSampled | None:
    found = view.journal(RequestSampled, most=1, service=str(service.key), example=example.value)
    age_max = max(AGE_MAX, WALL_AGE_MAX * view.status["clock"]["speed"])
    return next((past.event for past in found if past.age <= age_max and past.event.spans), None)


def _failed_call(request: RequestSampled) -> Span | None:
    return next((span for span in reversed(request.spans) if span.depth == 1 and span.has_failed), None)


def _call_clause(view: View, service: Subject, request: RequestSampled, call: Span) -> Clause:
    target = call.target or masked_spans(view, request, (call,))[0].request
    name, result = service.key.name, result_text(call)
    text = tr("A call from {name} to {target} failed: {result}", name=name, target=target, result=result)
    return fails(text, *_proof(request), message=target, fields=programs_of(view, service.obj))


def _deleted_services(view: View, service: Subject) -> Iterator[Clause]:
    """A proxy such as nginx resolves a name only when it starts, and then keeps calling that cluster IP."""
    for pod in pods_of(view, service.obj)[:1]:
        age = view.age(pod["metadata"].get("creationTimestamp")) or 0.0
        for key in sorted(named_services(view, pod))[:HOSTS_MAX]:
            if any(each.obj is None and each.age < age for each in view.versions("services", *key)):
                text = tr(DELETED, name=service.key.name, other=key.name)
                yield fails(text, service.address, fields=[Field("services", *key, ("spec", "clusterIP"))])


def _proof(request: RequestSampled) -> tuple[str, str]:
    return f"waterfall/{request.service}/{request.ended}/{request.example}", trc("a proof", "an example request")
