"""Probes that can never succeed, whatever their container does."""

import re
from enum import Enum, auto

from core.analysis.references.model import Kind, Path
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.containers import ContainerReport
from core.analysis.why.mismatches import broken_references, reference_clause, with_correction, with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.kubelet import prober
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import ANY_ADDRESS, host_ports, is_finished, node_of
from core.lib.language import marked, tr

LOOPBACK_HOST = re.compile(r"localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0")
SERVICE_HOST = re.compile(r"[a-z0-9-]+|.+\.svc(\.cluster\.local)?")
NOT_FORWARDED = marked(
    "This is a limit of the simulator: its nodes do not forward calls on localhost to the hostPort {port} of {pod}. "
    "On a real cluster, the probe can succeed"
)


class Mistake(Enum):
    """Why a probe cannot succeed."""

    UNDECLARED_PORT = auto()
    LOOPBACK_HOST = auto()
    SERVICE_HOST = auto()


def mistake_of(pod: Obj, container: Obj, kind: str) -> Mistake | None:
    """Return what is wrong with a container's probe of this kind, judging by the Pod's spec alone."""
    _, action = action_of(container, kind)
    host = action.get("host", "")
    if isinstance(prober.port_of(container, action), str):
        return Mistake.UNDECLARED_PORT
    if LOOPBACK_HOST.fullmatch(host):
        is_on_node = pod["spec"].get("hostNetwork") or _has_host_port(pod, host, prober.port_of(container, action))
        return None if is_on_node else Mistake.LOOPBACK_HOST
    is_node = host == pod["spec"].get("nodeName")
    return Mistake.SERVICE_HOST if SERVICE_HOST.fullmatch(host) and not is_node else None


def clause(view: View, pod: Subject, container: ContainerReport, kind: str) -> Clause | None:
    """Name the field for which a probe can never succeed, if there is one."""
    mistake = mistake_of(pod.obj, container.spec, kind)
    handler, action = action_of(container.spec, kind)
    path: Path = (*container.path, f"{kind}Probe", handler)
    if mistake is None or _host_port_owner(view, pod.obj, container.spec, action):
        return None
    if mistake == Mistake.UNDECLARED_PORT:
        references = broken_references(view, pod.source, Kind.PROBE)
        own = (each for each in references if each.source.path == (*path, "port"))
        return next((reference_clause(view, each) for each in own), None)
    if mistake == Mistake.LOOPBACK_HOST:
        text = tr("The kubelet sends the probe from the node, so its host is the node and not the Pod")
    else:
        text = tr("The kubelet sends the probe from the node, which cannot resolve the names of Services")
    field = pod.field_at(*path, "host")
    advice = tr("Remove the probe's host, so that the kubelet uses the Pod's IP address.")
    host = action["host"] if view.shows_commands else "…"
    failure = with_field(view, fails(text, pod.address, "spec.containers"), field, host, "", advice)
    return with_correction(failure, field, None) if mistake == Mistake.LOOPBACK_HOST else failure


def simulator_limit(view: View, pod: Subject, container: ContainerReport, kind: str) -> Clause | None:
    """Explain a probe that calls a hostPort on localhost. Most CNI plugins forward such a call."""
    handler, action = action_of(container.spec, kind)
    owner = _host_port_owner(view, pod.obj, container.spec, action)
    if owner is None:
        return None
    text = tr(NOT_FORWARDED, port=prober.port_of(container.spec, action), pod=key_of(owner).name)
    field = pod.field_at(*container.path, f"{kind}Probe", handler, "host")
    advice = tr("To run it here, remove the probe's host, and use a port on which this Pod listens.")
    host = action["host"] if view.shows_commands else "…"
    return with_field(view, holds(text, pod.address, "spec.containers"), field, host, "", advice)


def _host_port_owner(view: View, pod: Obj, container: Obj, action: Obj) -> Obj | None:
    """Return the Pod on the same node whose hostPort a probe calls on localhost."""
    host, port = action.get("host", ""), prober.port_of(container, action)
    if not LOOPBACK_HOST.fullmatch(host):
        return None
    neighbors = (each for each in view.objects.all("pods") if node_of(each) == node_of(pod) and not is_finished(each))
    forwarded = (each for each in neighbors if not each["spec"].get("hostNetwork"))
    return next((each for each in forwarded if _has_host_port(each, host, port)), None)


def _has_host_port(pod: Obj, host: str, port: int | str) -> bool:
    address = "127.0.0.1" if host in ("localhost", ANY_ADDRESS) else host
    return any((each, "TCP", port) in host_ports(pod["spec"]) for each in (ANY_ADDRESS, address))


def action_of(container: Obj, kind: str) -> tuple[str, Obj]:
    """Return the type and the fields of a probe's action."""
    probe = container.get(f"{kind}Probe") or {}
    handler = next((each for each in prober.HANDLER_TYPES if each in probe), "exec")
    return handler, probe.get(handler) or {}
