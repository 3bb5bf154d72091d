"""Why a call stopped where it did: at a NetworkPolicy, a proxy, a Service's rules, or a Pod's port."""

from http import HTTPStatus

from core.analysis.references.model import Field
from core.analysis.why import ingress
from core.analysis.why.answer import Answer, Clause, answer, fails
from core.analysis.why.calls import stale_routes
from core.analysis.why.calls.lookups import unanswered
from core.analysis.why.endpoints import written
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import with_correction, wrong_field
from core.analysis.why.policies import caller_name
from core.analysis.why.request_paths import pods_of, policy_clause
from core.analysis.why.shared_sentences import SET_PROTOCOL
from core.analysis.why.symptoms import Symptom
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.kubernetes.proxy.services import service_ports
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready, workload_of
from core.lib.kube.services import selector_of, selects
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.kernel.task import ANY_ADDRESS
from core.linux.network.addresses import is_loopback
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service
from core.linux.programs import dns_messages

UNCONNECTED = Symptom(marked("Why do connections fail?"), marked("{subject} has failing connections"))
CLUSTER_DNS_SERVICE = "kube-system/kube-dns"
BEYOND_SERVICE = (
    Stop.UNKNOWN_ADDRESS,
    Stop.UNUSED_POD_ADDRESS,
    Stop.NO_INTERNET,
    Stop.NODE_DOWN,
    Stop.PARTITION,
    Stop.IMPAIRMENT,
    Stop.DEAD_CONNECTION,
)
NO_PORT = marked("The Service {name} has no port {port}, which {caller} calls. Its spec.ports has {ports}")
LOCAL_ONLY = marked("The Service {name} has {field}: Local, and the call came through a node without one of its Pods")
DIRECT = marked("{caller} connects directly to port {port} of {pod}, which listens on {ports}")
SELECTED = marked("The selector {labels} of the Service {name} also matches {pod}, which refuses port {port}")


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """A Service without endpoints has a problem of its own."""
    if call.port == dns_messages.PORT and call.target in ("", CLUSTER_DNS_SERVICE):
        return unanswered(view, caller)
    if call.status and not call.pod:
        return ingress.unrouted(view, call, caller)
    service = view.objects.get("services", *call.target.partition("/")[::2])
    server = view.objects.get("pods", *call.pod.partition("/")[::2])
    if service and not call.policy and (stale := stale_routes.explain(view, call, caller, service, UNCONNECTED)):
        return stale
    if call.policy:
        clause = policy_clause(view, call)
    elif call.via and (not call.pod or call.status == HTTPStatus.NOT_FOUND):
        clause = ingress.at_backend(view, call, view.secrets.masked(caller, call.path))
    elif call.pod:
        clause = _at_pod(view, call, caller, server, service) if server and is_ready(server) else None
    else:
        clause = _at_service(view, call, caller, service) if service else None
    return answer(UNCONNECTED, clause) if clause else None


def _at_service(view: View, call: FailedCall, caller: Obj, service: Obj) -> Clause | None:
    """Read the Service as kube-proxy does."""
    if call.stop in BEYOND_SERVICE:  # the call has an endpoint's port, and not the one that its client asked for
        return None
    ports = list(service_ports(service, ListedObjects(view.objects.all).find(SLICES, slices_by_service, call.target)))
    asked = f"{view.secrets.masked(caller, call.port)}/{call.protocol.upper()}"
    values = {"caller": caller_name(caller), "port": asked, "name": key_of(service).name}
    for port in (each for each in ports if call.port in (each.port, each.node_port)):
        if port.protocol != call.protocol or (call.address == port.cluster_ip and call.port != port.port):
            continue
        name = "internalTrafficPolicy" if call.address == port.cluster_ip else "externalTrafficPolicy"
        if call.cause != Cause.DROPPED or service["spec"].get(name) != "Local" or not port.usable():
            return None
        text, advice = tr(LOCAL_ONLY, field=name, **values), tr("Use a node that has a Pod, or the policy Cluster.")
        return wrong_field(view, text, advice, Field.of("services", service, ("spec", name), "Local"))
    listed = short_list([f"{each.port}/{each.protocol.upper()}" for each in ports])
    advice = tr("Change either the Service's port or the port that {caller} calls.", **values)
    field = Field.of("services", service, ("spec", "ports"), listed)
    text = tr(NO_PORT, ports=listed, **values)
    if (index := _with_wrong_protocol(view, call, service)) is not None:
        advice = tr(SET_PROTOCOL, protocol=call.protocol.upper())
        protocol = field._replace(path=("spec", "ports", index, "protocol"))
        return with_correction(_without_port(view, text, advice, field, asked), protocol, call.protocol.upper())
    for port in service["spec"].get("ports") or ():
        if call.port != port["port"] and call.port in (port.get("targetPort"), port.get("nodePort")):
            name = "targetPort" if call.port == port.get("targetPort") else "nodePort"
            text += ". " + tr("The called port is its {field}, which does not work at this address", field=name)
            break
    if call.is_exec and len(ports) == 1 and ports[0].protocol == call.protocol:
        advice = tr("Call port {number}, or change the Service's port.", number=ports[0].port)
    return _without_port(view, text, advice, field, asked)


def _without_port(view: View, text: str, advice: str, ports: Field, asked: str) -> Clause:
    """Here the caller wants a port, and the field has what exists instead."""
    clause = wrong_field(view, text, advice, ports, found=ports.value)
    return clause._replace(mismatch=clause.mismatch and clause.mismatch._replace(wanted=asked))


def _with_wrong_protocol(view: View, call: FailedCall, service: Obj) -> int | None:
    """Return the index of the called port, if the Service's Pods serve it only with the call's protocol."""
    pods = pods_of(view, service)[:1]
    for index, port in enumerate(service["spec"].get("ports") or ()):
        number = port.get("targetPort")
        protocols = {each.protocol for pod in pods for each in listeners_of(view, pod) if each.port == number}
        if port["port"] == call.port and protocols == {call.protocol}:
            return index
    return None


def _at_pod(view: View, call: FailedCall, caller: Obj, server: Obj, service: Obj | None) -> Clause | None:
    port, listeners = view.secrets.masked(caller, call.port), listeners_of(view, server)
    values = {"caller": caller_name(caller), "port": port, "pod": key_of(server).name}
    has_tls = any(each.tls and each.port == call.port for each in listeners)
    if call.cause == Cause.NO_TLS and not has_tls:
        text = tr("{caller} starts TLS, but reaches port {port} of {pod}, which serves no TLS", **values)
        advice = tr("Use http://, or forward to a port on which the server has a certificate.")
        field = Field.of("services", service, ("spec", "ports")) if service else Field.of("pods", server, ("spec",))
        return wrong_field(view, text, advice, field)
    if call.status == HTTPStatus.BAD_REQUEST and has_tls:
        return fails(tr("Port {port} of {pod} expects TLS, and responds with HTTP 400", **values), f"pod/{call.pod}")
    is_open = any(each.accepts(call.port) and not is_loopback(each.address) for each in listeners)
    if call.cause != Cause.REFUSED or is_open or view.is_past or (call.pod == call.client and not service):
        return None
    if service is None:
        ports = short_list([each.local.removeprefix(f"{ANY_ADDRESS}:") for each in listeners])
        text = tr(DIRECT, ports=view.secrets.masked(server, ports), **values)
        return fails(text, f"pod/{call.pod}", "spec.containers") if ports else None
    others = (pod for pod in pods_of(view, service) if workload_of(pod) != workload_of(server))
    is_served = any(each.accepts(call.port) for pod in others for each in listeners_of(view, pod))
    if not (is_served and selects(service, server)):
        return None
    field = Field.of("services", service, ("spec", "selector"), written(selector_of(service)))
    labels = (Field.of("pods", server, ("metadata", "labels", key)) for key in selector_of(service))
    advice = tr("If {pod} is not one of its servers, narrow the selector or change that Pod's labels.", **values)
    text = tr(SELECTED, labels=field.value, name=field.name, **values)
    return wrong_field(view, text, advice, field, Field.of("pods", server), *labels)
