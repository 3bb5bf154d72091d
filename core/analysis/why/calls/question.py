"""Calls failing: a Pod's lookups, connections, logins or API requests keep failing."""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from functools import wraps

from core.analysis.readmodel.failure_series import FailureSeries
from core.analysis.references.calls import LOOKUP_REASONS, NO_RULE, caller_of, pods_in, recent_failures
from core.analysis.why import assumed_calls, endpoints, floods, ingress, target_port
from core.analysis.why.answer import Answer, Clause, Verdict, answer, fails, holds
from core.analysis.why.calls import connections, logins, lookups, permissions
from core.analysis.why.calls.stops import table as stops
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.containers import reported
from core.analysis.why.held_work import without_empty_promises
from core.analysis.why.request_paths import dead_endpoints, injected_faults, pods_of
from core.analysis.why.servers import question as servers
from core.analysis.why.servers.addresses import with_address_origin
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.journal.traffic import LATE_MAX
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.failed_calls import CONNECTIONS, Cause, FailedCall
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.kernel.interfaces import UDP
from core.linux.kernel.processes import OOM_KILLED
from core.linux.kernel.traces import SERVER_ERROR
from core.linux.network.dns_misses import service_key
from core.linux.programs import dns_messages

EXPLAINERS: dict[str, Callable[[View, FailedCall, Obj], Answer | None]] = {
    **dict.fromkeys(LOOKUP_REASONS, lookups.explain),
    **dict.fromkeys(CONNECTIONS, connections.explain),
    **dict.fromkeys(logins.REASONS, logins.explain),
    Cause.REJECTED: logins.explain_missing,
    Cause.FORBIDDEN: permissions.explain,
    Cause.NO_RULE: ingress.unrouted,
}
RESULTS: dict[str, str] = {
    **LOOKUP_REASONS,
    Cause.REFUSED: marked("{server} refused the connection."),
    Cause.DROPPED: marked("{server} did not respond."),
    Cause.HTTP_ERROR: marked("{server} itself responded to {path} with HTTP {status}."),
    Cause.NO_RULE: NO_RULE,
    Cause.REJECTED: marked("{server} rejected a command."),
    Cause.NO_RESPONSE: marked("{server} accepted the connection, but sent no response before it ended."),
    Cause.UNAUTHORIZED: marked("The API server rejects the token or client certificate as invalid or expired."),
    Cause.BAD_CERTIFICATE: marked("The client rejects the server's certificate. Check its issuer, names and dates."),
}
NEED_STOP = (Cause.REFUSED, Cause.DROPPED, Cause.NO_TLS)
"""Only a call from an earlier release has one of these causes and no stop."""
FORGOTTEN = marked("The cluster no longer has a record of the Pod that made the call. Repeat the call from another Pod")
SERIES_MAX = 12  # of one client that are examined
Why = Callable[[View, Subject], Answer | None]


def why(view: View, subject: Subject) -> Answer | None:
    """Explain the lasting failure of the calls from a Pod or a workload, or to a Service."""
    if subject.kind == "services":
        lasting = sorted(each.call for series in view.failure_series.values() for each in series if each.is_lasting)
        calls = (call for call in lasting if service_of(view, call) == str(subject.key))
        return _with_assumption(view, explain_fully(view, calls))
    pods = [subject.obj] if subject.kind == "pods" else pods_in(view, f"{subject.obj.get('kind')}/{subject.key}")
    calls = (call for pod in pods for call, _ in lasting_failures(view, pod))
    return _with_assumption(view, explain_fully(view, calls))


def _with_assumption(view: View, found: Answer | None) -> Answer | None:
    caller = caller_of(view, found.call) if found and found.call and not found.call.is_exec else None
    if found is None or caller is None:
        return found
    return replace(found, clauses=(*found.clauses, *assumed_calls.of_failures(view, [caller])))


def explain_call(view: View, call: FailedCall) -> Answer:
    """Return what is known about one failed call."""
    found = servers.explain(view, call, explain_call) or _as_recorded(view, call) or _by_objects(view, call)
    found = without_empty_promises(view, replace(found or _at_server(view, call), call=call))
    return ingress.with_shadowed_rule(view, call.target, found) if call.via else with_address_origin(view, found)


def explain_fully(view: View, calls: Iterable[FailedCall]) -> Answer | None:
    """Like `explain_first`, but add the server's reason or the caller's setting, which detection does not need."""
    found = explain_first(view, calls)
    served = servers.explain(view, found.call, explain_call) if found and found.call else None
    return served or (found and with_address_origin(view, found))


def explain_served(view: View, calls: Iterable[FailedCall]) -> Answer | None:
    """Explain the first of these calls for which a server gave a reason."""
    return next(filter(None, (servers.explain(view, call, explain_call) for call in calls)), None)


def _as_recorded(view: View, call: FailedCall) -> Answer | None:
    """Explain a call that no server in a Pod has decided, also if the cluster has changed since."""
    is_stopped = call.stop in stops.EXAMINERS
    if (caller := _caller(view, call)) is None:
        return answer(connections.UNCONNECTED, fails(tr(FORGOTTEN), "")) if is_stopped else None
    if call.cause in LOOKUP_REASONS:
        found = explain_first(view, [call])
        return found or (_at_query(view, call, caller) if is_stopped else lookups.remaining(view, call, caller))
    if call.cause == Cause.FORBIDDEN:
        denied = fails(tr("The API server denied the request, because no role allowed it"), "apiserver/")
        return explain_first(view, [call]) or answer(permissions.DENIED, denied, holds(tr(stops.CHANGED), ""))
    return stops.explain(StoppedCall(view, call, caller)) if is_stopped else None


def _at_query(view: View, call: FailedCall, caller: Obj) -> Answer:
    """Explain a lookup by what stopped its query."""
    query = call._replace(cause=Cause.DROPPED, target="", port=dns_messages.PORT, protocol=UDP)
    found = stops.explain(StoppedCall(view, query, caller))
    result = fails(tr(LOOKUP_REASONS[call.cause]).removesuffix("."), f"pod/{call.client}" if call.client else "")
    return replace(found, symptom=lookups.UNRESOLVED, clauses=(result, *found.clauses))


def _by_objects(view: View, call: FailedCall) -> Answer | None:
    """Explain a call without a stop: a server's response, or a call that an earlier release has recorded."""
    found = explain_first(view, [call])
    service = view.objects.get("services", *call.target.partition("/")[::2]) if call.cause in CONNECTIONS else None
    subject = Subject(f"service/{call.target}", "services", obj=service or {})
    if service and not found and not call.status and call.cause != Cause.NO_RESPONSE:
        return target_port.in_spec(view, subject) if call.pod else endpoints.why(view, subject)
    return found


def _at_server(view: View, call: FailedCall) -> Answer:
    """A fault can keep a call from its server, and a server can pass on the failure of its own call."""
    pods, clauses = pods_in(view, f"Pod/{call.pod}"), [*results(view, [call])]
    if pods and call.cause in (Cause.DROPPED, Cause.NO_RESPONSE):
        is_connected = call.cause == Cause.NO_RESPONSE  # it would have a stop if a delay had made it fail
        faults = injected_faults(view, call.target, pods, only_silencing=is_connected)
        clauses = [*dead_endpoints(view, call.target, pods), *faults] or clauses
    if call.cause == Cause.BAD_CERTIFICATE:
        clauses += ingress.broken_certificates(view, call.target)
    is_passed_on = call.status >= SERVER_ERROR or call.cause == Cause.NO_RESPONSE
    onward_calls = (each.call for pod in pods for each in _series_of(view, pod) if not each.call.is_incidental)
    for own in (each for each in onward_calls if is_passed_on and each.cause != Cause.NO_RESPONSE):
        onward = explain_call(view, own)
        return replace(onward, clauses=(*clauses, *onward.clauses))
    return servers.with_script(view, call, answer(connections.UNCONNECTED, *clauses))


def results(view: View, calls: Iterable[FailedCall]) -> Iterator[Clause]:
    """Report which server each call reached and what came back, for when no object explains that."""
    for call in calls:
        subject, caller = f"pod/{call.pod or call.client}" if call.pod or call.client else "", _caller(view, call)
        if caller and call.stop in stops.EXAMINERS and call.cause not in LOOKUP_REASONS:
            yield StoppedCall(view, call, caller).fact(subject)
            continue
        if caller and call.cause in RESULTS:
            address, path = (view.secrets.masked(caller, each) for each in (call.address, call.path))
            server = (call.pod or call.target).partition("/")[2] or address or tr("Ingress controller")
            text = tr(RESULTS[call.cause], server=server, path=path or "…", status=call.status)
            yield fails(text.removesuffix("."), subject)
        if not caller or (call.cause in NEED_STOP and not call.status):
            yield holds(tr("The call failed, but the current objects do not show why"), subject)


def lasting_failures(view: View, pod: Obj) -> Iterator[tuple[FailedCall, Answer]]:
    """Yield the calls of a running Pod that keep failing, with their explanations."""
    series = () if is_finished(pod) or is_deleting(pod) else _series_of(view, pod, with_exec=True)
    for call in sorted(each.call for each in series if each.is_lasting):
        if not _is_optional(view, call, pod) and (found := explain_first(view, [call])):
            yield call, found


def with_calls(why: Why) -> Why:
    """Continue the explanation of a Pod that exits or is not ready with the call that failed."""

    @wraps(why)
    def continued(view: View, pod: Subject) -> Answer | None:
        found = why(view, pod)
        if found is None or found.because:
            return found
        containers = list(reported(pod.obj))
        if any(each.last_end.get("reason") == OOM_KILLED for each in containers):
            return found
        has_exited = is_finished(pod.obj) or any(each.last_end for each in containers)
        calls = [each.call for each in _series_of(view, pod.obj) if has_exited or each.is_ongoing]
        cause = explain_fully(view, calls) or explain_served(view, _error_responses(view, pod, found))
        if not cause and any(call.cause == Cause.NO_INTERNET for call in calls):
            return _without_internet(pod, found)
        return replace(found, clauses=(*found.clauses, *cause.clauses), because=cause.because) if cause else found

    return continued


def _error_responses(view: View, pod: Subject, found: Answer) -> Iterator[FailedCall]:
    """Yield the error responses that a script quotes before it exits, and those for which an init container waits."""
    quoted = " ".join(each.message for each in found.clauses)
    is_waiting = any(
        each.started_at and not each.is_ready for each in reported(pod.obj) if "initContainers" in each.path
    )
    for each in view.failure_series.get(str(pod.key), ()):
        is_quoted = each.call.status and re.search(rf"(?:error:|HTTP/1\.\d) {each.call.status}\b", quoted)
        if not each.call.is_exec and (is_quoted or (is_waiting and each.is_ongoing)):
            yield each.call


def _without_internet(pod: Subject, found: Answer) -> Answer:
    """The command may be right, so withdraw the advice to correct it."""
    text = tr("It looks up a name outside the cluster, but the simulated cluster has no internet access")
    clauses = (
        each._replace(mismatch=None) if each.evidence.what == "command" and each.verdict == Verdict.HOLDS else each
        for each in found.clauses
    )
    return replace(found, clauses=(*clauses, holds(text, pod.address, "spec")))


def calls_to(view: View, service: Subject, pods: list[Obj]) -> list[FailedCall]:
    """Return the recent failures at a Service or its Pods, the most frequent first."""
    servers, is_api = {str(key_of(pod)) for pod in pods}, service.address == floods.API
    return [
        call
        for call in ([] if view.hidden else recent_failures(view, LATE_MAX))
        if service_of(view, call) == str(service.key)
        or (call.cause == Cause.NO_RULE and call.pod in servers)
        or (call.cause == Cause.FORBIDDEN and is_api)
    ][:SERIES_MAX]


def calls_from(view: View, pods: list[Obj], causes: Collection[str]) -> Iterator[FailedCall]:
    """Yield the calls of these Pods that keep failing in one of these ways."""
    return (
        each.call for pod in pods for each in _series_of(view, pod) if each.is_ongoing and each.call.cause in causes
    )


def service_of(view: View, call: FailedCall) -> str:
    """Return the Service that a connection or a login was for, as `namespace/name`. A DNS query counts for its client."""
    if call.cause in logins.REASONS:
        return str(service_key(call.target, call.client.partition("/")[0]))
    if call.cause not in (*CONNECTIONS, Cause.REJECTED) or call.port == dns_messages.PORT:
        return ""
    server = None if call.target else view.objects.get("pods", *call.pod.partition("/")[::2])
    if server is None:
        return call.target
    headless = filter(is_headless, view.objects.all("services", key_of(server).namespace))
    return next((str(key_of(each)) for each in headless if server in pods_of(view, each)), "")


def _series_of(view: View, pod: Obj, *, with_exec: bool = False) -> list[FailureSeries]:
    series = (each for each in view.failure_series.get(str(key_of(pod)), ()) if not each.call.status)
    with_exec |= any(each.get("stdin") for each in pod["spec"]["containers"])  # its own command was typed
    examined = (each for each in series if with_exec or not each.call.is_exec)
    return sorted(examined, key=lambda each: each.call.is_incidental)[:SERIES_MAX]


def explain_first(view: View, calls: Iterable[FailedCall]) -> Answer | None:
    """Explain the first of these calls whose reason still holds."""
    for call in calls:
        caller = _caller(view, call)
        if caller and (found := _current_reason(view, call, caller)):
            return replace(found, call=call) if view.objects.get("pods", *key_of(caller)) else found
    return None


def _current_reason(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    if (call.led_nowhere and call.port != dns_messages.PORT) or (call.cause == Cause.BAD_CERTIFICATE and call.stop):
        return stops.own_mistake(StoppedCall(view, call, caller))
    return EXPLAINERS[call.cause](view, call, caller) if call.cause in EXPLAINERS else None


def _caller(view: View, call: FailedCall) -> Obj | None:
    """A client that is no Pod has no settings."""
    name = call.node or tr("Client")
    return caller_of(view, call) if call.client else {"metadata": {"name": name}, "spec": {"containers": []}}


def _is_optional(view: View, call: FailedCall, pod: Obj) -> bool:
    """A server is judged by its responses and its health check, because it may work without a host that it calls."""
    if call.is_incidental and call.stop != Stop.CLOSED_LOCALHOST:  # a program can mean a Service by localhost
        return True
    if call.cause not in lookups.UNKNOWN_NAME and not (call.led_nowhere and not call.is_exec):
        return False
    is_checked = all({"httpGet", "grpc"} & set(each.get("readinessProbe") or ()) for each in pod["spec"]["containers"])
    return (is_checked and is_ready(pod)) or any(path.pod == call.client for path in view.recent_traffic.paths)
