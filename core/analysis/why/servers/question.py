"""Explains a call or a probe that reached a server and was not served, from the reason that the server gave."""

import re
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from core.analysis.references.calls import caller_of
from core.analysis.why import assumed_calls
from core.analysis.why.answer import Answer, Clause, answer, fails, holds
from core.analysis.why.calls.connections import UNCONNECTED
from core.analysis.why.calls.logins import SEND_LOGIN
from core.analysis.why.containers import reported
from core.analysis.why.servers import files, outgoing, responses, rewrites
from core.analysis.why.servers.model import Finding, Unserved
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import assumptions
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.secret_uses import secret_names
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.language import marked, tr

ExplainCall = Callable[[View, FailedCall], Answer]
"""Explains any failed call. A server's own call can fail anywhere in the network."""

EXPLAINERS: dict[str, Callable[[Unserved], Finding]] = {
    **dict.fromkeys(files.MISSING, files.missing),
    ReasonKind.UNREADABLE: files.unreadable,
    ReasonKind.NO_ROUTE: responses.no_route,
    ReasonKind.WRONG_METHOD: responses.wrong_method,
    ReasonKind.NO_LOGIN: responses.no_login,
    ReasonKind.WRONG_LOGIN: responses.wrong_login,
    ReasonKind.UNUSED_LOGIN: responses.unused_login,
    ReasonKind.DIRECTIVE: responses.directive,
    ReasonKind.OPTION: responses.option,
    ReasonKind.UNSET_VARIABLE: responses.unset_variable,
    ReasonKind.CALL_FAILED: outgoing.explain,
    ReasonKind.CALL_PENDING: outgoing.explain,
    ReasonKind.DELAYED: responses.delayed,
    ReasonKind.SCRIPT_FAILED: responses.script_failed,
    ReasonKind.CHECK_FAILED: responses.check_failed,
    ReasonKind.STOPPING: responses.stopping,
    ReasonKind.SWITCHED_OFF: responses.switched_off,
    ReasonKind.REQUESTED: responses.requested,
    ReasonKind.BUILT_IN: responses.built_in,
    ReasonKind.BAD_REQUEST: responses.bad_request,
    ReasonKind.EXPECTS_TLS: responses.expects_tls,
    ReasonKind.OTHER_PROTOCOL: responses.other_protocol,
    ReasonKind.NOT_SIMULATED: responses.not_simulated,
    ReasonKind.STAND_IN: responses.stand_in,
}
RESULTS: dict[str, str] = {
    Cause.HTTP_ERROR: marked("{server} responded to {path} with HTTP {status}"),
    Cause.NO_RESPONSE: marked("{server} accepted the connection, but sent no response"),
    Cause.REJECTED: marked("{server} rejected a command"),
}
OTHER_PATH = marked("Request a path that the server has, or provide that page.")
ADVICE: dict[str, str] = {
    # for a request that is itself the mistake
    ReasonKind.WRONG_METHOD: marked("Send the request with a method that the server accepts."),
    **dict.fromkeys((ReasonKind.NO_LOGIN, ReasonKind.WRONG_LOGIN), SEND_LOGIN),
    ReasonKind.REQUESTED: marked("Request another path."),
}
DEPTH_MAX = 5  # servers that one explanation leads through


def explain(view: View, call: FailedCall, explain_call: ExplainCall) -> Answer | None:
    """Return None if the server gave no reason, or if the reader may not see it."""
    found = _examine(view, explain_call, (), call)
    return found and found[0]


def of_probe(view: View, pod: Subject, reason: ServerReason, path: str, explain_call: ExplainCall) -> Finding | None:
    """Explain the reason that a probe of `path` got."""
    request = _unserved(view, pod, reason, path, (), partial(_follow, view, explain_call, ()))
    if request is None:
        return None
    finding = EXPLAINERS[reason.kind](request)
    public = (each for each in finding.paths if request.shown(each) == each)  # a correction can name one
    return finding._replace(paths=tuple(public))


def _unserved(
    view: View,
    pod: Subject,
    reason: ServerReason,
    path: str,
    callers: tuple[Obj, ...],
    follow: Callable[[FailedCall], tuple[Answer, Finding | None]],
) -> Unserved | None:
    """A reason quotes paths and settings, so it follows the rule for commands."""
    container = next((each for each in reported(pod.obj) if each.name == reason.container), None)
    if container is None or reason.kind not in EXPLAINERS or not view.shows_commands:
        return None
    return Unserved(view, pod, container, reason, path, callers, follow)


def _examine(
    view: View, explain_call: ExplainCall, before: tuple[FailedCall, ...], call: FailedCall
) -> tuple[Answer, Finding] | None:
    reason, key = call.server_reason, call.pod.partition("/")[::2]
    if reason is None or call.cause not in RESULTS or (callers := _callers(view, call, before)) is None:
        return None
    current = view.objects.get("pods", *key)
    obj = current or next((each.obj for each in view.versions("pods", *key) if each.obj), None)
    follow = partial(_follow, view, explain_call, (*before, call))
    request = obj and _unserved(view, Subject(f"pod/{call.pod}", "pods", obj=obj), reason, call.path, callers, follow)
    if not request:
        return None
    finding = EXPLAINERS[reason.kind](request)
    text = tr(RESULTS[call.cause], server=key[1], path=request.shown(call.path) or tr("a request"), status=call.status)
    result = fails(text, request.pod.address)
    if current is None:  # its successor can have other settings
        gone = holds(tr("That Pod no longer exists. Repeat the call to see what happens now"), request.pod.address)
        return answer(UNCONNECTED, result, finding.clauses[0]._replace(mismatch=None), gone), Finding(())
    rule = rewrites.at_ingress(request, call, finding) if call.via and finding.blames_request else None
    if finding.blames_request and not (rule or before):
        result = result._replace(advice=tr(ADVICE.get(reason.kind, OTHER_PATH)))
    assumed = _assumptions(request)
    clauses = (result, *finding.clauses, *filter(None, [rule]), *assumed)
    return replace(answer(UNCONNECTED, *clauses, because=finding.because), call=call), finding


def _assumptions(request: Unserved) -> list[Clause]:
    """The reason of a stand-in's own response already says that it is one."""
    reason, pod = request.reason, request.pod.obj
    if reason.kind == ReasonKind.STAND_IN:
        return []
    is_call = reason.kind in (ReasonKind.CALL_FAILED, ReasonKind.CALL_PENDING)
    of_call = list(assumed_calls.of_host(request.view, pod, reason.about.partition(":")[0])) if is_call else []
    return of_call or list(assumptions(pod))


def _callers(view: View, call: FailedCall, before: tuple[FailedCall, ...]) -> tuple[Obj, ...] | None:
    """Return the Pods whose Secrets can be in the path, or None if one is unknown. A proxy passes its caller's path on."""
    callers = [caller_of(view, each) for each in (*before, call) if each.client]
    if not call.path:  # an example of steady load does not name its caller
        callers += (each for each in view.objects.all("pods") if secret_names(each))
    return None if None in callers else tuple(filter(None, callers))


def _follow(
    view: View, explain_call: ExplainCall, before: tuple[FailedCall, ...], call: FailedCall
) -> tuple[Answer, Finding | None]:
    """Explain a server's own call. Servers can call each other in a circle."""
    if any((each.client, each.pod, each.about) == (call.client, call.pod, call.about) for each in before):
        return answer(UNCONNECTED, fails(tr(outgoing.CIRCLE), f"pod/{call.pod}")), None
    if len(before) >= DEPTH_MAX:
        return answer(UNCONNECTED), None
    found = _examine(view, explain_call, before, call)
    return found or (explain_call(view, call._replace(reason="")), None)


def with_script(view: View, call: FailedCall, found: Answer) -> Answer:
    """A response without a reason comes from a command that the user wrote, such as `nc -l`."""
    pod = view.objects.get("pods", *call.pod.partition("/")[::2])
    if pod is None or call.reason or call.cause not in RESULTS or not view.shows_commands:
        return found
    scripts = [each for each in reported(pod) if re.search(r"\b(nc|ncat|netcat|socat)\b", each.command)]
    clauses = [holds(each.command_sentence, f"pod/{call.pod}", "command") for each in scripts[:1]]
    return replace(found, clauses=(*found.clauses, *clauses, *assumptions(pod)))
