"""Explains a failed probe from its prober's report, which outlasts the container's processes."""

import re
from collections.abc import Iterator

from core.analysis.references.model import Kind, Path
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.containers import ContainerReport, command_text
from core.analysis.why.corrections.commands import with_program
from core.analysis.why.exits import FILE
from core.analysis.why.formatting import quoted, short_list
from core.analysis.why.log_lines import last_line
from core.analysis.why.mismatches import ADVICE, broken_references, reference_clause, with_correction, with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import port_assumption
from core.analysis.why.view import View
from core.kubernetes.kubelet import prober
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr, trc
from core.linux.kernel.state import ANY_PORT
from core.linux.kernel.task import ANY_ADDRESS
from core.linux.programs.servers.web import GRPC_HEALTH

FAILING = marked("The {kind} probe of container {name} ({action}) is failing: {reason}")
KILLED = marked("The kubelet killed container {name} because its {kind} probe failed ({action}): {reason}")
QUOTED_ACTION = re.compile(r'(?<=^Get ")[^"]*|(?<=^command\stimed\sout:\s").*(?=")')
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
    """Yield what a probe checks, its error, and the field that decides. `sentence` is `FAILING` or `KILLED`."""
    probe = container.spec.get(f"{kind}Probe") or {}
    handler = next((each for each in prober.HANDLER_TYPES if each in probe), "exec")
    action, path = probe.get(handler, {}), (*container.path, f"{kind}Probe", handler)
    report = record.task.reports.get(kind, {}) if record and record.task else {}
    status = re.search(r"statuscode: (\d+)", message)
    reason = f"HTTP {status[1]}" if status else next((tr(SHORT[part]) for part in SHORT if part in message), "")
    message = view.secrets.masked_output(pod.obj, message.rpartition("\n")[2])
    if not view.shows_commands:
        message = QUOTED_ACTION.sub("…", message)
    code = tr("exit code {code}", code=report["code"]) if report.get("code") else ""
    reason = reason or ", ".join(filter(None, (code, message and quoted(message)))) or tr("no output")
    wanted = _action_text(
        handler, action if view.shows_commands else action | {"command": None, "path": "…", "host": ""}
    )
    text = tr(sentence, kind=kind, name=container.name, action=wanted, reason=reason)
    has_verdict = status or report.get("code") or (report.get("sockets") and "connection refused" in message)
    probed = path if has_verdict and sentence == FAILING else path[:-1]  # otherwise, the probe's timing matters too
    fields = [pod.field_at(*probed), pod.field_at(*container.path)]
    if sentence == KILLED:
        fields.append(pod.field_at(*container.path, "startupProbe"))
    if isinstance(action.get("port"), str):
        fields.append(pod.field_at(*container.path, "ports"))
    failure = fails(text, pod.address, tr("the Event {reason}", reason="Unhealthy"), message=message, fields=fields)
    if handler == "exec" and _shares_file(container, action) and report.get("code") not in (126, 127):
        advice = tr("Look at when the container's command creates or removes the file that the probe checks.")
        if sentence == KILLED:
            advice += " " + tr("If the file appears late, raise the probe's initialDelaySeconds.")
        yield failure
        command = holds(container.command_sentence, pod.address, "command")
        yield with_field(view, command, pod.field_at(*container.command_path), container.command, reason, advice)
    elif handler == "exec":
        advice = tr("Correct the probe's command, or provide what it checks.")
        failure = with_field(view, failure, pod.field_at(*path, "command"), wanted, reason, advice)
        yield with_program(view, failure, pod, (*path, "command"))
    elif status and status[1].startswith("4"):
        advice = " ".join(_path_advice(container, record if view.shows_commands else None, action, status[1]))
        yield with_field(view, failure, pod.field_at(*path, "path"), wanted, reason, advice)
    elif "HTTP response to HTTPS client" in message:
        advice = tr("Set the probe's scheme to HTTP.")
        scheme = pod.field_at(*path, "scheme")
        yield with_correction(with_field(view, failure, scheme, "HTTPS", "HTTP", advice), scheme, "HTTP")
    else:
        yield failure
        if not action.get("host"):
            yield from _closed_port(view, pod, container, (*path, "port"), action, report.get("sockets"))
        if record and report.get("sockets") == []:
            yield from last_line(view, view.disk(node_of(pod.obj)), record)


def _path_advice(container: ContainerReport, record: Container | None, action: Obj, status: str) -> Iterator[str]:
    if status == "401":
        yield tr("This path requires a login. Point the probe at one that does not.")
    else:
        yield tr("Point the probe at a path that the container serves, or provide that page.")
    responses = container_image(record.config).application.get("responses", ()) if record else ()
    served = {each.get("path", "*") for each in responses if each.get("status", 200) == 200}
    if paths := sorted(served - {"*", GRPC_HEALTH, action.get("path")}):
        yield tr("The image has responses for {paths}.", paths=short_list(paths))
    equal = [key for key, probe in container.spec.items() if key.endswith("Probe") and probe.get("httpGet") == action]
    if len(equal) > 1:
        yield tr("Change each probe that sends this request: {probes}.", probes=short_list(sorted(equal)))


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
    view: View, pod: Subject, container: ContainerReport, path: Path, action: Obj, sockets: list[tuple[str, int]] | None
) -> Iterator[Clause]:
    port, addresses = prober.port_of(container.spec, action), (ANY_ADDRESS, pod.obj["status"].get("podIP"))
    if isinstance(port, str):
        references = broken_references(view, pod.source, Kind.PROBE)
        yield from (reference_clause(view, each) for each in references if each.source.path == path)
        return
    if sockets is None or any(address in addresses and each in (port, ANY_PORT) for address, each in sockets):
        return
    places = sorted({str(each) if address in addresses else f"{address}:{each}" for address, each in sockets})
    if ports := view.secrets.masked(pod.obj, short_list(places)):
        text = tr("Nothing is listening on port {port}; the container listens on {ports}", port=port, ports=ports)
        is_local = any(each == port for _, each in sockets)
        advice = tr("Make the server listen on 0.0.0.0.") if is_local else tr(ADVICE[Kind.PROBE])
    else:
        text = tr("Nothing is listening on port {port}; the container has no open ports", port=port)
        advice = tr("If the server is still starting, give it more time. Otherwise, correct the command or the probe.")
        path = path[:-2]  # no other port would work either
        if path[-1] != "readinessProbe":
            advice += " " + tr("For a slow start, use a startupProbe whose failureThreshold × periodSeconds covers it.")
    closed = fails(text, f"container/{pod.key}/{container.name}", trc("a proof", "its process"))
    yield with_field(view, closed, pod.field_at(*path), str(port), ports, advice)
    if ports:
        yield from port_assumption(view, pod.obj)
    elif container.command:
        yield holds(container.command_sentence, pod.address, "command")
