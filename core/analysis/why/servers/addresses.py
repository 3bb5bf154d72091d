"""Names the setting from which a container's own program has an address that does not work."""

import re
from dataclasses import replace
from ipaddress import ip_address

from core.analysis.references.hosts import settings_of
from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Field
from core.analysis.why import service_links
from core.analysis.why.answer import Answer, Clause, fails, holds
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.mismatches import field_text, with_advice, with_correction
from core.analysis.why.request_paths import pods_of
from core.analysis.why.servers import settings
from core.analysis.why.servers.settings import Origin
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.journal.events import Outcome
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.services import selects
from core.lib.language import marked, tr
from core.linux.network.addresses import is_loopback
from core.linux.network.objects import ListedObjects, nodes_by_address, services_by_address

USE_PORT = marked("Use port {port}, which the Service has, or else change the Service's port.")
COMES_FROM = marked("The address {address} comes from {origin}")
LOCALHOST = re.compile(r"(?<![\w.-])(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?![\w-]|\.\w)")


def with_address_origin(view: View, found: Answer) -> Answer:
    """Continue the explanation of a container's own connection with the setting that has the wrong address or port."""
    call = found.call
    if call is None or call.is_exec or call.via or call.policy or call.cause not in (Cause.REFUSED, Cause.DROPPED):
        return found
    caller = view.objects.get("pods", *call.client.partition("/")[::2])
    if caller is None or not view.shows_commands:
        return found
    pod = Subject(f"pod/{call.client}", "pods", obj=caller)
    links = (each for one in reported(caller) for each in service_links.causes(view, pod, one))
    if not call.port and (link := next(links, None)):  # some programs read a URL as the number 0
        return replace(found, clauses=(*(_as_consequence(each) for each in found.clauses), link))
    if service := view.objects.get("services", *call.target.partition("/")[::2]):
        is_wrong_port = all(each["port"] != call.port for each in service["spec"].get("ports") or ())
        return _with_port(view, pod, call, service, found) if is_wrong_port and not call.pod else found
    if call.pod == call.client and not call.address:
        call = call._replace(address="127.0.0.1")
    clause = _of_address(view, pod, call) if call.address else None
    if clause is None:
        return found
    earlier = (_without_advice(each, clause) for each in found.clauses)
    return replace(found, clauses=(*earlier, clause))


def _as_consequence(clause: Clause) -> Clause:
    return clause._replace(mismatch=None, advice="", fields=())


def _without_advice(general: Clause, specific: Clause) -> Clause:
    """Advice that names the setting replaces advice about any such call, unless only that has a correction."""
    has_correction = general.mismatch and general.mismatch.correction
    is_replaced = specific.mismatch and (specific.mismatch.correction or not has_correction)
    return general._replace(mismatch=None, advice="") if is_replaced else general


def source_clause(view: View, pod: Subject, origin: Origin, address: str) -> Clause:
    """Report where an address comes from. The path of a mounted file does not tell you which object to edit."""
    clause = holds(tr(COMES_FROM, address=address, origin=origin.label), pod.address, "spec.containers")
    if not origin.is_stored:
        return clause
    return clause._replace(text=f"{clause.text} {tr('See {field}.', field=field_text(view, origin.field))}")


def is_in_use(view: View, address: str) -> bool:
    """Return whether a Service, a node or a Pod has an IP address."""
    objects = ListedObjects(view.objects.all)
    if objects.find("services", services_by_address, address) or objects.find("nodes", nodes_by_address, address):
        return True
    return any(pod.get("status", {}).get("podIP") == address for pod in view.objects.all("pods"))


def _origins(view: View, pod: Subject, pattern: re.Pattern[str]) -> list[Origin]:
    found = (each for one in reported(pod.obj) for each in settings.containing(view, pod, one, pattern))
    return list({each.field: each for each in found}.values())


def _of_address(view: View, pod: Subject, call: FailedCall) -> Clause | None:
    is_local = is_loopback(call.address)
    if not is_local and is_in_use(view, call.address):
        return None
    pattern = _local_pattern(view, pod, call.port) if is_local else settings.word_pattern(call.address)
    origins = _origins(view, pod, pattern) or _as_started(view, pod, pattern)
    if not origins:
        return None
    origin, address = origins[0], view.secrets.masked(pod.obj, "localhost" if is_local else call.address)
    clause = fails(tr(COMES_FROM, address=address, origin=origin.label), pod.address, "spec.containers")
    if origin.text is not None and not pattern.search(origin.text):
        return outdated(view, clause, origin)
    is_only = len(origins) == 1
    if is_local and len(pod.obj["spec"]["containers"]) > 1:
        return _of_sidecar(view, pod, call, clause, origin, is_only=is_only)
    names = services_on(view, pod, call.port) if ip_address(call.address).is_private else []
    if len(names) != 1:
        advice = tr("To reach a server in the cluster, use the name of its Service instead of this address.")
        return settings.with_origin(view, clause, origin, advice, address)
    advice = tr("Use {name} instead, the name of the only Service that has this port.", name=names[0])
    clause = settings.with_origin(view, clause, origin, advice, address, names[0])
    return settings.with_replacement(clause, origin, pattern, names[0]) if is_only else clause


def _local_pattern(view: View, pod: Subject, port: int) -> re.Pattern[str]:
    """A file can also name localhost for its own sockets, so prefer the places that have the port."""
    with_port = re.compile(rf"{LOCALHOST.pattern}(?=:{port}\b)")
    without_port = re.compile(rf"(?<!server_name\s)(?<!listen\s)(?<!allow\s)(?<!bind\s){LOCALHOST.pattern}(?!:\d)")
    return with_port if _origins(view, pod, with_port) else without_port


def _as_started(view: View, pod: Subject, pattern: re.Pattern[str]) -> list[Origin]:
    """Return the variables from Secrets, or from ConfigMaps that have changed, that had the pattern at the start."""
    records = () if view.is_past else view.disk(node_of(pod.obj)).containers.of_pod(str(pod.key))
    containers: dict[str, ContainerReport] = {each.name: each for each in reported(pod.obj)}
    return [
        origin
        for record in records
        if record.name in containers
        for name, origin in settings.variables_of(view, pod, containers[record.name]).items()
        if origin.is_stored and pattern.search(record.config.env.get(name, ""))
    ]


def outdated(view: View, clause: Clause, origin: Origin) -> Clause:
    """Add that a ConfigMap has another value by now."""
    changed = tr("{name} has changed since the container read it.", name=origin.field.name)
    clause = settings.with_origin(view, clause._replace(text=f"{clause.text} {changed}"), origin, "")
    assert clause.mismatch is not None
    return clause._replace(
        mismatch=clause.mismatch._replace(advice=tr("Restart the Pods, so that they read the change."))
    )


def _of_sidecar(view: View, pod: Subject, call: FailedCall, clause: Clause, origin: Origin, *, is_only: bool) -> Clause:
    """In a Pod with several containers, localhost can be right. If one of them is down, so can the port."""
    servers = [each for each in reported(pod.obj) if each.path[1] == "containers"]
    if not all(each.started_at for each in servers):
        return holds(clause.text.removesuffix("."), *clause.evidence)
    records = () if view.is_past else view.disk(node_of(pod.obj)).containers.of_pod(str(pod.key))
    readers = {each.name for each in servers if origin in settings.containing(view, pod, each, LOCALHOST)}
    own = {each.port for one in records if one.name in readers and one.task for each in one.task.listeners}
    ports = {each.port for each in listeners_of(view, pod.obj)} - own
    if len(ports) != 1 or call.port in ports:
        advice = tr("Use a port on which a container of the Pod listens, or the name of a Service.")
        return settings.with_origin(view, clause, origin, advice)
    (port,) = ports
    shown = view.secrets.masked(pod.obj, port)
    advice = tr("Use port {port}, on which the other container listens.", port=shown)
    clause = settings.with_origin(view, clause, origin, advice, found=shown)
    pattern = re.compile(rf"(?<=:){call.port}\b")
    return settings.with_replacement(clause, origin, pattern, shown) if is_only and shown == str(port) else clause


def services_on(view: View, pod: Subject, port: int) -> list[str]:
    """Return the Services in a Pod's namespace that have a port, and that lead neither to the Pod nor to its callers."""
    callers = (each.client for each in view.recent_traffic.paths if each.pod == str(pod.key))
    ends = [pod.obj, *filter(None, (view.objects.get("pods", *each.partition("/")[::2]) for each in callers))]
    services = (
        each for each in view.objects.all("services", pod.key.namespace) if not any(selects(each, one) for one in ends)
    )
    having = (each for each in services if any(one["port"] == port for one in each["spec"].get("ports") or ()))
    return [key_of(each).name for each in having if key_of(each).name != "kubernetes"]


def _agreed_port(view: View, service: Obj) -> list[int]:
    """Return a Service's only port, if it is also the target port, and its Pods listen there."""
    ports, pods = service["spec"].get("ports") or [], pods_of(view, service)[:1]
    listening = {each.port for pod in pods for each in listeners_of(view, pod)}
    is_agreed = len(ports) == 1 and ports[0]["port"] == ports[0].get("targetPort") and ports[0]["port"] in listening
    return [ports[0]["port"]] if is_agreed else []


def _with_unnamed_port(view: View, pod: Subject, call: FailedCall, service: Obj, found: Answer) -> Answer:
    """The port is a setting of its own, or else the program's default, which the Service should have."""
    ports, last = service["spec"].get("ports") or [], found.clauses[-1]
    is_unchanged = len(view.versions("services", *key_of(service))) == 1
    if len(ports) != 1 or not is_unchanged or last.mismatch is None or last.mismatch.correction:
        return found
    pattern, is_target = settings.word_pattern(str(call.port)), ports[0].get("targetPort") == call.port
    origins = _origins(view, pod, pattern)
    if is_target and not origins and not _is_port_in_use(view, service, call):
        last = with_correction(last, Field.of("services", service, ("spec", "ports", 0, "port")), call.port)
    elif len(origins) == 1 and _is_port_setting(origins[0], call.port) and (is_target or _agreed_port(view, service)):
        last = settings.with_replacement(last, origins[0], pattern, str(ports[0]["port"]))
        last = with_advice(last, tr(USE_PORT, port=ports[0]["port"]))
    return replace(found, clauses=(*found.clauses[:-1], last))


def _is_port_in_use(view: View, service: Obj, call: FailedCall) -> bool:
    """Return whether the only port of a Service works for other clients, or is in the settings of one that is idle."""
    name, port = key_of(service).name, service["spec"]["ports"][0]["port"]
    address = re.compile(rf"(?<![\w.-]){re.escape(name)}(?:\.[\w.-]+)?:{port}\b")
    sources = Inputs(view, None, reads_nodes=False).pods_and_templates
    texts = (text for source in sources for _, text, _ in settings_of(view, source))
    return bool(_working_port(view, service, call)) or any(map(address.search, texts))


def _is_port_setting(origin: Origin, port: int) -> bool:
    """A plain `PORT` is the one on which the caller itself listens."""
    is_variable = origin.variable.upper().endswith("PORT") and origin.variable.upper() != "PORT"
    is_argument = not (origin.variable or origin.file)
    return is_variable or (is_argument and (origin.text or "").count(str(port)) == 1)


def _with_port(view: View, pod: Subject, call: FailedCall, service: Obj, found: Answer) -> Answer:
    """Either end can be wrong. A caller clearly is if it took the `targetPort`, or if the Service is known to work."""
    name, ports = key_of(service).name, service["spec"].get("ports") or ()
    host = rf"(?<![\w.-]){re.escape(name)}(?:\.[\w.-]+)?"
    called = re.compile(rf"{host}:{call.port}\b")
    origins = _origins(view, pod, called)
    if not found.clauses:
        return found
    if not origins:
        return _with_unnamed_port(view, pod, call, service, found)
    origin, port = origins[0], view.secrets.masked(pod.obj, call.port)
    address, last = f"{name}:{port}", found.clauses[-1]
    if len(origins) == 1 and (working := _working_port(view, service, call)):
        clause = fails(tr(COMES_FROM, address=address, origin=origin.label), pod.address, "spec.containers")
        advice = tr("Use port {port}, on which the Service works for its other clients.", port=working)
        clause = settings.with_origin(view, clause, origin, advice, port, str(working))
        clause = _with_other_port(clause, origin, called, working)
        return replace(found, clauses=(*(_without_advice(each, clause) for each in found.clauses), clause))
    clause = source_clause(view, pod, origin, address)._replace(fields=(origin.field,))
    meant = [each["port"] for each in ports if each.get("targetPort") == call.port] or _agreed_port(view, service)
    is_unchanged = len(view.versions("services", *key_of(service))) == 1
    if len(meant) == len(origins) == 1 and is_unchanged and last.mismatch and not last.mismatch.correction:
        last = with_advice(_with_other_port(last, origin, called, meant[0]), tr(USE_PORT, port=meant[0]))
    return replace(found, clauses=(*found.clauses[:-1], last, clause))


def _working_port(view: View, service: Obj, call: FailedCall) -> int:
    """Return the only port of a Service if it has just served requests, or else 0."""
    ports = service["spec"].get("ports") or []
    if len(ports) != 1 or ports[0].get("protocol", "TCP") != call.protocol.upper():
        return 0
    served = (each for each in view.recent_traffic.paths if each.outcome == Outcome.SUCCESS)
    has_other_clients = any(each.service == call.target and each.client != call.client for each in served)
    is_unchanged = len(view.versions("services", *key_of(service))) == 1
    return ports[0]["port"] if has_other_clients and is_unchanged else 0


def _with_other_port(clause: Clause, origin: Origin, called: re.Pattern[str], port: int) -> Clause:
    """Add the correction that keeps the host of the `called` address."""
    written = called.search(origin.text or "")
    assert written is not None
    new = f"{written[0].rpartition(':')[0]}:{port}"
    return settings.with_replacement(clause, origin, settings.word_pattern(written[0]), new)
