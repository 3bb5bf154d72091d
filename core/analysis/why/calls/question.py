"""Calls failing: a Pod's lookups, connections, logins or API requests keep failing."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import wraps

from core.analysis.readmodel.failure_series import FailureSeries
from core.analysis.references.calls import LOOKUP_REASONS
from core.analysis.why import dns, ingress
from core.analysis.why.answer import Answer, Clause, Verdict, holds
from core.analysis.why.calls import connections, logins, lookups, permissions
from core.analysis.why.containers import reported
from core.analysis.why.request_paths import pods_named, pods_of
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import tr
from core.linux.kernel.processes import OOM_KILLED

CONNECTIONS = (Cause.REFUSED, Cause.DROPPED)
EXPLAINERS: dict[str, Callable[[View, FailedCall, Obj], Answer | None]] = {
    **dict.fromkeys(LOOKUP_REASONS, lookups.explain),
    **dict.fromkeys(CONNECTIONS, connections.explain),
    **dict.fromkeys(logins.REASONS, logins.explain),
    Cause.FORBIDDEN: permissions.explain,
    Cause.NO_RULE: ingress.unrouted,
}
NSLOOKUP_ERROR = re.compile(r"can't (?:find|resolve) '?([a-z0-9-]+)")
SERIES_MAX = 12  # of one client that are examined


def why(view: View, subject: Subject) -> Answer | None:
    """Explain the lasting failure of the calls from a Pod or a workload, or to a Service."""
    if subject.kind == "services":
        return _first(view, (each.call for each in _series_to(view, subject) if each.is_lasting))
    pods = [subject.obj] if subject.kind == "pods" else pods_named(view, f"{subject.obj.get('kind')}/{subject.key}")
    return next((found for pod in pods for _, found in lasting_failures(view, pod)), None)


def explain_call(view: View, call: FailedCall) -> Answer:
    """Return what is known about one failed call."""
    unknown = holds(tr("The call failed, but the current objects do not show why"), f"pod/{call.client}")
    return _first(view, [call]) or Answer(connections.UNCONNECTED, (unknown,), call=call)


def lasting_failures(view: View, pod: Obj) -> Iterator[tuple[FailedCall, Answer]]:
    """Yield the calls of a running Pod that keep failing, with their explanations."""
    series = () if is_finished(pod) or is_deleting(pod) else _series_of(view, pod, with_exec=True)
    for call in sorted(each.call for each in series if each.is_lasting):
        if not _is_optional(view, call, pod) and (found := _first(view, [call])):
            yield call, found


def with_calls(why: dns.Why) -> dns.Why:
    """Continue the explanation of a Pod that exits or is not ready with the call that failed."""

    @wraps(why)
    def continued(view: View, pod: Subject) -> Answer | None:
        found = why(view, pod)
        if found is None or found.because or any(each.evidence.what == dns.PROOF for each in found.clauses):
            return found
        containers = list(reported(pod.obj))
        if any(each.last_end.get("reason") == OOM_KILLED for each in containers):
            return found
        has_exited = is_finished(pod.obj) or any(each.last_end for each in containers)
        calls = [each.call for each in _series_of(view, pod.obj) if has_exited or each.is_ongoing]
        cause = _first(view, [*calls, *_direct_queries(view, pod, found)])
        if not cause and any(call.cause == Cause.NO_INTERNET for call in calls):
            return _without_internet(pod, found)
        return replace(found, clauses=(*found.clauses, *cause.clauses), because=cause.because) if cause else found

    return continued


def _without_internet(pod: Subject, found: Answer) -> Answer:
    """The command may be right, so withdraw the advice to correct it."""
    text = tr("It looks up a name outside the cluster, but the simulated cluster has no internet access")
    clauses = (
        each._replace(mismatch=None) if each.evidence.what == "command" and each.verdict == Verdict.HOLDS else each
        for each in found.clauses
    )
    return replace(found, clauses=(*clauses, holds(text, pod.address, "spec")))


def at_service(view: View, service: Subject, pods: list[Obj]) -> tuple[Clause, ...]:
    """Return why calls to a Service fail, or else the logins of its Pods."""
    own = (each for pod in pods for each in _series_of(view, pod) if each.call.cause in logins.REASONS)
    found = _first(view, (each.call for each in (*_series_to(view, service), *own) if each.is_ongoing))
    return found.clauses if found else ()


def unknown_host(view: View, pods: list[Obj]) -> tuple[Clause, ...]:
    """Return why DNS does not know a name that these Pods look up."""
    calls = (each.call for pod in pods for each in _series_of(view, pod) if each.is_ongoing)
    found = _first(view, (call for call in calls if call.cause in lookups.UNKNOWN_NAME))
    return found.clauses if found and not found.because else ()


def service_of(view: View, call: FailedCall) -> str:
    """Return the Service that a connection or a login was for, as `namespace/name`. A DNS query counts for its client."""
    if call.cause in logins.REASONS:
        return str(lookups.service_key(call.target, call.client.partition("/")[0]))
    if call.cause not in CONNECTIONS or call.port == dns.PORT:
        return ""
    server = None if call.target else view.objects.get("pods", *call.pod.partition("/")[::2])
    if server is None:
        return call.target
    headless = filter(is_headless, view.objects.all("services", key_of(server).namespace))
    return next((str(key_of(each)) for each in headless if server in pods_of(view, each)), "")


def _series_of(view: View, pod: Obj, *, with_exec: bool = False) -> list[FailureSeries]:
    series = view.failure_series.get(str(key_of(pod)), ())
    return [each for each in series if with_exec or not each.call.is_exec][:SERIES_MAX]


def _series_to(view: View, service: Subject) -> list[FailureSeries]:
    key = str(service.key)
    return sorted(
        each for series in view.failure_series.values() for each in series if service_of(view, each.call) == key
    )


def _first(view: View, calls: Iterable[FailedCall]) -> Answer | None:
    for call in calls:
        caller = view.objects.get("pods", *call.client.partition("/")[::2])
        if caller and call.cause in EXPLAINERS and (found := EXPLAINERS[call.cause](view, call, caller)):
            return replace(found, call=call)
    return None


def _is_optional(view: View, call: FailedCall, pod: Obj) -> bool:
    """A server is judged by its responses and its health check, because it may work without a name that it looks up."""
    if call.cause not in lookups.UNKNOWN_NAME:
        return False
    is_checked = all({"httpGet", "grpc"} & set(each.get("readinessProbe") or ()) for each in pod["spec"]["containers"])
    return (is_checked and is_ready(pod)) or any(path.pod == call.client for path in view.recent_traffic.paths)


def _direct_queries(view: View, pod: Subject, found: Answer) -> Iterator[FailedCall]:
    """The journal does not count the queries of nslookup, so take the name from the log and the command."""
    labels = NSLOOKUP_ERROR.findall(" ".join(each.message for each in found.clauses))
    for label in () if view.hidden else labels[:1]:
        if written := re.search(rf"(?<![\w.-])(?:nslookup\W+)({label}(?:\.[\w-]+)*)", str(pod.obj["spec"])):
            yield FailedCall(str(pod.key), Cause.NO_SUCH_NAME, written[1])
