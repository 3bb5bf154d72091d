"""Explains a failed probe from its prober's report, which outlasts the container's processes."""

import re
from collections.abc import Iterator

from core.analysis.references.model import Field, Kind, Path
from core.analysis.why import loopback
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.calls.question import explain_call
from core.analysis.why.containers import ContainerReport, command_text
from core.analysis.why.corrections.commands import with_action
from core.analysis.why.corrections.probes import with_handler, with_http_get, with_startup_probe
from core.analysis.why.formatting import quoted, short_list
from core.analysis.why.log_lines import EXEC_WRAPPING, last_line
from core.analysis.why.mismatches import ADVICE, broken_references, reference_clause, with_correction, with_field
from core.analysis.why.mounted_files import FILE
from core.analysis.why.servers import question as servers
from core.analysis.why.servers.model import Finding
from core.analysis.why.similarity import is_near
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import port_assumption
from core.analysis.why.unusable_probes import simulator_limit
from core.analysis.why.view import View
from core.kubernetes.kubelet import prober
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.language import marked, tr, trc
from core.linux.kernel.state import ANY_PORT
from core.linux.kernel.task import ANY_ADDRESS

FAILING = marked("The {kind} probe of container {name} ({action}) is failing: {reason}")
KILLED = marked("The kubelet killed container {name} because its {kind} probe failed ({action}): {reason}")
QUOTED_ACTION = re.compile(r'(?<=^Get ")[^"]*|(?<=^command\stimed\sout:\s").*(?=")')
TIMED_OUT = "command timed out"
HEALTH_PATH = re.compile(r"(?:health|read[iy]|live|ping|status)\w*/?$")
DELAY = re.compile(r"\bsleep \d+s?\s*(?:;|&&|\n)\s*(?!done\b)\w")
SHORT = {
    # part of a probe's message → its summary
    "connection refused": marked("connection refused"),
    "awaiting headers)": marked("timed out"),
    "i/o timeout": marked("timed out"),
    "deadline exceeded": marked("timed out"),
}


def clauses(
    view: View,
    pod: Subject,
    container: ContainerReport,
    record: Container | None,
    kind: str,
    message: str,
    sentence: str,
) -> Iterator[Clause]:
    """Yield what a probe checks, its error, and the field that decides. `sentence` is like `FAILING`."""
    probe = container.spec.get(f"{kind}Probe") or {}
    handler = next((each for each in prober.HANDLER_TYPES if each in probe), "exec")
    action, path = probe.get(handler, {}), (*container.path, f"{kind}Probe", handler)
    report = record.task.reports.get(kind, {}) if record and record.task else {}
    server_reason = next(iter(report.get("reason") or ()), "")
    status = re.search(r"statuscode: (\d+)", message)
    reason = f"HTTP {status[1]}" if status else next((tr(SHORT[part]) for part in SHORT if part in message), "")
    has_started = not EXEC_WRAPPING.search(message)
    message = view.secrets.masked_output(pod.obj, EXEC_WRAPPING.sub("", message.rpartition("\n")[2]))
    if not view.shows_commands:
        message = QUOTED_ACTION.sub("…", message)
    code = tr("exit code {code}", code=report["code"]) if report.get("code") else ""
    reason = reason or ", ".join(filter(None, (code, message and quoted(message)))) or tr("no output")
    shown = action if view.shows_commands else action | {"command": None, "path": "…", "host": ""}
    wanted = _action_text(handler, shown)
    text = tr(sentence, kind=kind, name=container.name, action=wanted, reason=reason)
    has_verdict = status or report.get("code") or (report.get("sockets") and "connection refused" in message)
    probed = path if has_verdict and sentence == FAILING else path[:-1]  # otherwise, the probe's timing matters too
    fields = _deciding_fields(pod, container, probed, action, is_killed=sentence == KILLED)
    failure = fails(text, pod.address, tr("the Event {reason}", reason="Unhealthy"), message=message, fields=fields)
    finding = _finding(view, pod, report, action)
    if handler == "exec" and message.startswith(TIMED_OUT) and not finding:
        yield _slow_command(view, pod, container, kind, failure)
    elif handler == "exec":
        command = _wrong_command(view, pod, container, kind, failure, wanted, reason)
        is_about_file = has_started and _shares_file(container, action) and report.get("code") not in (126, 127)
        file = _checked_file(view, pod, container, reason, is_killed=sentence == KILLED) if is_about_file else None
        yield from _of_command(failure, command, finding, file)
    elif "HTTP response to HTTPS client" in message:
        yield _wrong_scheme(view, pod, container, kind, failure, "HTTP")
    elif server_reason == ReasonKind.EXPECTS_TLS:
        yield _wrong_scheme(view, pod, container, kind, failure, "HTTPS")
    elif finding:
        yield _with_probe_field(view, pod, container, kind, failure, status[1] if status else "", finding, report)
        yield from finding.clauses
    elif status and status[1] in ("401", "404") and server_reason != ReasonKind.NO_INDEX:
        yield _wrong_path(view, pod, container, kind, failure, status[1], None)
    else:
        yield failure
        if not action.get("host"):
            starts_late = sentence == KILLED and kind == prober.LIVENESS and _starts_late(view, container, record)
            port = (*path, "port")
            yield from _closed_port(view, pod, container, port, action, report.get("sockets"), starts_late=starts_late)
        elif "connection refused" in message and (limit := simulator_limit(view, pod, container, kind)):
            yield limit
        if record and report.get("sockets") == []:
            yield from last_line(view, view.disk(node_of(pod.obj)), record)


def _of_command(failure: Clause, command: Clause, finding: Finding | None, file: Clause | None) -> tuple[Clause, ...]:
    """Choose what an exec probe's failure is due to: its command, the server that it calls, or the file that it checks."""
    if command.mismatch and command.mismatch.correction:
        return (command,)
    if finding and not finding.blames_request:
        return failure, *finding.clauses
    if file:
        return failure, file
    return command, *(finding.clauses if finding else ())


def _deciding_fields(
    pod: Subject, container: ContainerReport, probed: Path, action: Obj, *, is_killed: bool
) -> list[Field]:
    fields = [pod.field_at(*probed), pod.field_at(*container.path)]
    if is_killed:
        fields.append(pod.field_at(*container.path, "startupProbe"))
    if isinstance(action.get("port"), str):
        fields.append(pod.field_at(*container.path, "ports"))
    return fields


def _checked_file(view: View, pod: Subject, container: ContainerReport, reason: str, *, is_killed: bool) -> Clause:
    advice = tr("Look at when the container's command creates or removes the file that the probe checks.")
    if is_killed:
        advice += " " + tr("If the file appears late, raise the probe's initialDelaySeconds.")
    command = holds(container.command_sentence, pod.address, "command")
    return with_field(view, command, pod.field_at(*container.command_path), container.command, reason, advice)


def _slow_command(view: View, pod: Subject, container: ContainerReport, kind: str, failure: Clause) -> Clause:
    field = pod.field_at(*container.path, f"{kind}Probe", "timeoutSeconds")
    advice = tr(
        "If the command needs more time, raise the probe's timeoutSeconds. Otherwise, find out what it waits for."
    )
    return with_field(view, failure, field, "", "", advice)


def _wrong_command(
    view: View, pod: Subject, container: ContainerReport, kind: str, failure: Clause, wanted: str, reason: str
) -> Clause:
    path = (*container.path, f"{kind}Probe", "exec", "command")
    advice = tr("Correct the probe's command, or provide what it checks.")
    failure = with_field(view, failure, pod.field_at(*path), wanted, reason, advice)
    failure = with_action(view, failure, pod, container, path)
    return with_http_get(failure, pod, container, kind) if view.shows_commands else failure


def _starts_late(view: View, container: ContainerReport, record: Container | None) -> bool:
    """Return whether the image or the script is known to wait before it starts the server."""
    is_slow = record and container_image(record.config).application.get("start_seconds")
    return view.shows_commands and bool(is_slow or DELAY.search(" ".join(container.words)))


def _finding(view: View, pod: Subject, report: Obj, action: Obj) -> Finding | None:
    """Return the explanation of the reason that the server gave to the last failed check."""
    if not report.get("reason"):
        return None
    path = "" if "command" in action else "/" + (action.get("path") or "").partition("?")[0].removeprefix("/")
    return servers.of_probe(view, pod, ServerReason(*report["reason"]), path, explain_call)


def _with_probe_field(
    view: View,
    pod: Subject,
    container: ContainerReport,
    kind: str,
    failure: Clause,
    status: str,
    finding: Finding,
    report: Obj,
) -> Clause:
    """Add the field of the probe that is wrong, unless the server's reason shows that none is."""
    reason, probe = ServerReason(*report["reason"]), (*container.path, f"{kind}Probe")
    if finding.blames_request and _reaches_other(view, pod, container, kind):
        advice = tr(
            "The probe reaches the server of another container. Use a port of container {name}.", name=container.name
        )
        return with_field(view, failure, pod.field_at(*probe, "httpGet", "port"), "", "", advice)
    if finding.blames_request and status:
        return _wrong_path(view, pod, container, kind, failure, status, finding)
    if reason.kind == ReasonKind.OTHER_PROTOCOL and (action := container.spec[f"{kind}Probe"].get("httpGet")):
        advice = tr("Use a tcpSocket probe, or an exec probe with the server's own client.")
        failure = with_field(view, failure, pod.field_at(*probe, "httpGet"), "", "", advice)
        return with_handler(failure, pod, container, kind, {"tcpSocket": {"port": action["port"]}})
    if reason.kind == ReasonKind.DELAYED:
        advice = tr("Raise the probe's timeoutSeconds.")
        return with_field(view, failure, pod.field_at(*probe, "timeoutSeconds"), "", "", advice)
    return failure


def _reaches_other(view: View, pod: Subject, container: ContainerReport, kind: str) -> bool:
    """Return whether another container of the Pod listens on the port of an HTTP probe."""
    port = prober.port_of(container.spec, container.spec[f"{kind}Probe"]["httpGet"])
    records = view.disk(node_of(pod.obj)).containers.of_pod(str(pod.key))
    others = (each.task for each in records if each.name != container.name and each.task)
    return any(listener.port == port for task in others for listener in task.listeners)


def _equal_probes(container: ContainerReport, kind: str) -> list[str]:
    """Return the fields of the probes that send the same request as this one."""
    action = container.spec[f"{kind}Probe"]["httpGet"]
    return [key for key, probe in container.spec.items() if key.endswith("Probe") and probe.get("httpGet") == action]


def _wrong_scheme(
    view: View, pod: Subject, container: ContainerReport, kind: str, failure: Clause, needed: str
) -> Clause:
    field = pod.field_at(*container.path, f"{kind}Probe", "httpGet", "scheme")
    written = container.spec[f"{kind}Probe"]["httpGet"].get("scheme", "")
    clause = with_field(view, failure, field, written, needed, tr("Set the probe's scheme to {scheme}.", scheme=needed))
    others = (key for key in _equal_probes(container, kind) if key != f"{kind}Probe")
    return with_correction(
        clause, field, needed, *(((*container.path, key, "httpGet", "scheme"), needed) for key in others)
    )


def _wrong_path(
    view: View,
    pod: Subject,
    container: ContainerReport,
    kind: str,
    failure: Clause,
    status: str,
    finding: Finding | None,
) -> Clause:
    """Name the probe's path. The correction covers each probe that sends this request, and what that path needs."""
    action, equal = container.spec[f"{kind}Probe"]["httpGet"], _equal_probes(container, kind)
    if status == "401":
        advice = tr("This path requires a login. Point the probe at one that does not.")
    else:
        advice = tr("Point the probe at a path that the container serves, or provide that page.")
    if len(equal) > 1:
        advice += " " + tr("Change each probe that sends this request: {probes}.", probes=short_list(sorted(equal)))
    field = pod.field_at(*container.path, f"{kind}Probe", "httpGet", "path")
    wanted = _action_text("httpGet", action if view.shows_commands else action | {"path": "…", "host": ""})
    clause = with_field(view, failure, field, wanted, f"HTTP {status}", advice)
    paths = {key: _meant_path(action.get("path", "/"), key, finding.paths if finding else ()) for key in equal}
    if finding is None or not all(paths.values()):
        return clause
    edits = [((*container.path, key, "httpGet", "path"), path) for key, path in paths.items()]
    needed = [each.mismatch for each in finding.clauses if each.mismatch]
    for correction in (each.correction for each in needed):
        if correction is None or correction.address != field.address:
            return clause
        edits += correction.values
    return with_correction(clause, field._replace(path=edits[0][0]), edits[0][1], *edits[1:])


def _meant_path(written: str, probe: str, paths: tuple[str, ...]) -> str:
    """Return the only served path with a near name, or else the only health check, or else the root."""
    checks = [each for each in paths if HEALTH_PATH.search(each)]
    for_kind = [each for each in checks if ("read" in each) == (probe == "readinessProbe")]
    near = [each for each in paths if is_near(written, each) and each != "/"]
    candidates = near or for_kind or checks or [each for each in paths if each == "/"]
    return candidates[0] if len(candidates) == 1 and "*" not in candidates[0] else ""


def _shares_file(container: ContainerReport, action: Obj) -> bool:
    """Return whether a probe's arguments and the container's command name the same file."""
    own = FILE.findall(" ".join([*(container.spec.get("command") or ()), *(container.spec.get("args") or ())]))
    return not (set(own) - {"/dev/null"}).isdisjoint(FILE.findall(" ".join((action.get("command") or ())[1:])))


def _action_text(handler: str, action: Obj) -> str:
    if handler == "exec":
        return tr("command “{command}”", command=command_text(action.get("command") or ()) or "…")
    request = {"tcpSocket": "TCP", "grpc": "gRPC"}.get(handler, f"GET {action.get('path', '/')}")
    port = f"{action['host']}:{action['port']}" if action.get("host") else action["port"]
    return tr("{request} on port {port}", request=request, port=port)


def _closed_port(
    view: View,
    pod: Subject,
    container: ContainerReport,
    path: Path,
    action: Obj,
    sockets: list[tuple[str, int]] | None,
    *,
    starts_late: bool,
) -> Iterator[Clause]:
    port, addresses = prober.port_of(container.spec, action), (ANY_ADDRESS, pod.obj["status"].get("podIP"))
    if isinstance(port, str):
        references = broken_references(view, pod.source, Kind.PROBE)
        yield from (reference_clause(view, each) for each in references if each.source.path == path)
        return
    if sockets is None or any(address in addresses and each in (port, ANY_PORT) for address, each in sockets):
        return
    shown = f"container/{pod.key}/{container.name}", trc("a proof", "its process")
    if any(each == port for _, each in sockets):
        text = tr(
            "The server listens on port {port} only at 127.0.0.1, but the kubelet calls the Pod's IP address", port=port
        )
        yield loopback.with_setting(view, fails(text, *shown), pod, container, tr("Make the server listen on 0.0.0.0."))
        return
    places = sorted({str(each) if address in addresses else f"{address}:{each}" for address, each in sockets})
    if ports := view.secrets.masked(pod.obj, short_list(places)):
        text = tr("Nothing is listening on port {port}; the container listens on {ports}", port=port, ports=ports)
        advice = tr(ADVICE[Kind.PROBE])
    else:
        text = tr("Nothing is listening on port {port}; the container has no open ports", port=port)
        advice = tr("If the server is still starting, give it more time. Otherwise, correct the command or the probe.")
        path = path[:-2]  # no other port would work either
        if path[-1] != "readinessProbe":
            advice += " " + tr("For a slow start, use a startupProbe whose failureThreshold × periodSeconds covers it.")
    closed = with_field(view, fails(text, *shown), pod.field_at(*path), str(port), ports, advice)
    yield with_startup_probe(closed, pod, container) if starts_late and not ports else closed
    if ports:
        yield from port_assumption(view, pod.obj)
    elif container.command:
        yield holds(container.command_sentence, pod.address, "command")
