"""Calls to a closed port of a Pod, a node or a built-in server."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.references.model import Field
from core.analysis.why import target_port
from core.analysis.why.answer import Answer, Clause, answer, fails, holds
from core.analysis.why.calls import connections, stale_routes
from core.analysis.why.calls.connections import UNCONNECTED
from core.analysis.why.calls.stops import services
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import with_correction, wrong_field
from core.analysis.why.shared_sentences import ALL_ADDRESSES, NO_SERVER
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import listeners_of, port_assumption
from core.kubernetes.controllers.network import endpointutil
from core.kubernetes.proxy.services import service_ports
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import host_ports, is_finished, is_ready, node_of
from core.lib.kube.services import selects
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.network import gateway
from core.linux.network.addresses import is_loopback
from core.linux.network.objects import services_by_address

OWN_POD = marked("In a Pod, localhost is that Pod itself, and it does not listen on port {port}")
UNMAPPED = marked("{port} is a port of the Service {name}. Only a Service's cluster IP translates it to the targetPort")
HOST_PORT = marked("The hostPort {host} of {pod} leads to containerPort {port}, but the server listens on {detail}")
NODE_PORTS = marked("Port {port} of the node is closed. The Services have these node ports: {ports}")
NO_NODE_PORTS = marked("Port {port} of the node is closed, and no Service has a node port")
NOT_PUBLISHED = marked("The Service {name} has port {port}, but its type ClusterIP opens no port on the nodes")
ELSEWHERE = marked("{name} has hostPort {port}, but only on its own node, {node}")
CALL_PORT = marked("Call port {number} instead.")


def at_pod(stopped: StoppedCall) -> Answer | None:
    """A Service or a host port can have chosen the port. Otherwise, the client did."""
    if stopped.call.client and not stopped.call.pod:  # the Pod called its own address
        stopped = replace(stopped, call=stopped.call._replace(pod=stopped.call.client))
    view, call, server, service = stopped.view, stopped.call, stopped.server, stopped.service
    found = connections.explain(view, call, stopped.caller)
    if service and found:
        return found
    if server is None or is_open(stopped, server) or _leads_elsewhere(stopped):
        return None
    if service and (found := target_port.in_spec(view, Subject(f"service/{call.target}", "services", obj=service))):
        return found
    if not is_ready(server):
        return stopped.explained(because=f"pod/{call.pod}")
    if service:
        return stopped.explained(*port_assumption(view, server), subject=f"service/{call.target}")
    if host_port := _at_host_port(stopped, server):
        return answer(UNCONNECTED, host_port, *port_assumption(view, server))
    first = found.clauses[0] if found and call.stop == Stop.CLOSED_PORT else stopped.fact()
    more = *_service_ports(stopped, server), *port_assumption(view, server)
    return answer(UNCONNECTED, first._replace(advice=_advice(stopped)), *more)


def at_localhost(stopped: StoppedCall) -> Answer | None:
    """A client often means a Service that has this port."""
    view, call = stopped.view, stopped.call
    if not call.client:
        return stopped.explained(subject=f"node/{call.node}" if call.node else "")
    if is_open(stopped, stopped.caller):
        return None
    clause = stopped.fact()._replace(text=f"{stopped.text(OWN_POD)}.")
    if service := service_meant(stopped):
        advice = tr("If you mean the Service {name}, use its name in place of localhost.", name=key_of(service).name)
    else:
        advice = tr(CALL_PORT, number=number) if (number := only_port(stopped)) else ""
    sockets = [holds(stopped.text(marked("It listens on {detail}")), clause.evidence.subject)] if stopped.detail else []
    return answer(UNCONNECTED, clause._replace(advice=advice), *sockets, *port_assumption(view, stopped.caller))


def at_node(stopped: StoppedCall) -> Answer | None:
    """List the node ports, and name a Service or a Pod that has this port elsewhere."""
    view, call = stopped.view, stopped.call
    for service in stopped.objects.find("services", services_by_address, f":{call.port}"):
        called = call._replace(target=str(key_of(service)))
        if stale := stale_routes.explain(view, called, stopped.caller, service, UNCONNECTED):
            return stale
        if any(each.node_port == call.port and each.protocol == call.protocol for each in service_ports(service, ())):
            return None
    if any(node_of(pod) == call.stop_detail for pod in _with_host_port(stopped)):
        return stopped.explained(subject=f"node/{call.stop_detail}")
    ports = [each for service in view.objects.all("services") for each in service_ports(service, ()) if each.node_port]
    listed = short_list([f"{each.node_port} ({each.name})" for each in ports])
    meant = [each for each in ports if each.port == call.port] or ports
    advice = tr(CALL_PORT, number=meant[0].node_port) if len(meant) == 1 and call.is_exec else ""
    clause = fails(stopped.text(NODE_PORTS if ports else NO_NODE_PORTS, ports=listed), f"node/{call.stop_detail}")
    others = list(_owners_of_port(stopped))
    return answer(UNCONNECTED, clause._replace(advice="" if others else advice), *others)


def at_builtin(stopped: StoppedCall) -> Answer | None:
    """Only a Gateway's ports can change."""
    call = stopped.call
    if (found := gateway.gateway_at(stopped.objects, call.address)) is None:
        return stopped.explained()
    server = gateway.server_at(stopped.objects, call.address)
    if server is not None and (call.protocol, call.port) in server.ports:
        return None
    advice = tr("Call the port of a listener, or add a listener to the Gateway {name}.", name=key_of(found).name)
    return stopped.explained(advice=advice)


def is_open(stopped: StoppedCall, pod: Obj) -> bool:
    """Return whether a Pod listens on the call's port by now."""
    call = stopped.call
    is_local = call.stop in (Stop.CLOSED_LOCALHOST, Stop.CLOSED_FORWARDED_PORT)
    own_address = (pod.get("status") or {}).get("podIP")
    for each in listeners_of(stopped.view, pod):
        has_address = each.address != own_address if is_local else not is_loopback(each.address)
        if has_address and each.protocol == call.protocol and each.accepts(call.port):
            return True
    return False


def only_port(stopped: StoppedCall) -> int:
    """Return the one TCP port on which the Pod listened, or 0."""
    return int(stopped.detail) if stopped.detail.isdecimal() and stopped.call.protocol == "tcp" else 0


def service_meant(stopped: StoppedCall) -> Obj | None:
    """Return the only Service beside the caller that has the port, unless the caller declares that port itself."""
    caller, port = stopped.caller, stopped.call.port
    declared = (each["containerPort"] for one in caller["spec"]["containers"] for each in one.get("ports") or ())
    if not stopped.call.client or port in declared:
        return None
    services = stopped.view.objects.all("services", key_of(caller).namespace)
    others = (each for each in services if each["spec"].get("selector") and not selects(each, caller))
    found = [each for each in others if any(one["port"] == port for one in each["spec"].get("ports") or ())]
    return found[0] if len(found) == 1 else None


def _leads_elsewhere(stopped: StoppedCall) -> bool:
    """Return whether the call's Service has endpoints by now, but none with the port that was closed."""
    addresses = [endpoint.address for port in services.ports_of(stopped) for endpoint in port.endpoints]
    return bool(addresses) and not any(each.endswith(f":{stopped.call.port}") for each in addresses)


def _advice(stopped: StoppedCall) -> str:
    if stopped.call.stop == Stop.LOOPBACK_ONLY:
        return tr(ALL_ADDRESSES)
    if stopped.call.stop == Stop.OTHER_PROTOCOL:
        return tr("Use the protocol on which the server listens.")
    if not stopped.detail:
        return tr(NO_SERVER)
    return tr(CALL_PORT, number=number) if (number := only_port(stopped)) else ""


def _service_ports(stopped: StoppedCall, server: Obj) -> Iterator[Clause]:
    """A client of a headless Service connects to a Pod's address, so it must use the target port."""
    for service in stopped.view.objects.all("services", key_of(server).namespace):
        ports = (each for each in service["spec"].get("ports") or () if each["port"] == stopped.call.port)
        is_mapped = any(endpointutil.target_port(each, server) not in (None, each["port"]) for each in ports)
        if is_mapped and selects(service, server):
            text = stopped.text(UNMAPPED, name=key_of(service).name)
            if endpointutil.is_headless(service):
                text += ". " + tr("A headless Service has no cluster IP")
            yield holds(text, f"service/{key_of(service)}", "spec.ports")
            return


def _at_host_port(stopped: StoppedCall, server: Obj) -> Clause | None:
    """A client outside the cluster reaches a Pod without a Service only through a host port."""
    call = stopped.call
    if call.client or call.stop != Stop.CLOSED_PORT or not stopped.detail:
        return None
    for index, container in enumerate(server["spec"]["containers"]):
        for number, port in enumerate(container.get("ports") or ()):
            if port.get("hostPort") and port["containerPort"] == call.port:
                path = "spec", "containers", index, "ports", number, "containerPort"
                field = Field.of("pods", server, path, str(call.port))
                advice = tr("Set containerPort to the port on which the server listens.")
                text = stopped.text(HOST_PORT, host=port["hostPort"])
                clause = wrong_field(stopped.view, text, advice, field, found=stopped.detail)
                return with_correction(clause, field, only_port(stopped)) if only_port(stopped) else clause
    return None


def _with_host_port(stopped: StoppedCall) -> Iterator[Obj]:
    for pod in stopped.view.objects.all("pods"):
        if node_of(pod) and not is_finished(pod) and stopped.call.port in (each[2] for each in host_ports(pod["spec"])):
            yield pod


def _owners_of_port(stopped: StoppedCall) -> Iterator[Clause]:
    """Yield a Pod that has the port on another node, or else the only Service that has it inside the cluster."""
    for pod in _with_host_port(stopped):
        text = stopped.text(ELSEWHERE, name=key_of(pod).name, node=node_of(pod))
        advice = tr("Call the address of the node {name}.", name=node_of(pod))
        yield holds(text, f"pod/{key_of(pod)}", "spec.nodeName")._replace(advice=advice)
        return
    services = (each for each in stopped.view.objects.all("services") if each["spec"].get("selector"))
    found = [each for each in services if any(one.port == stopped.call.port for one in service_ports(each, ()))]
    if len(found) == 1 and found[0]["spec"].get("type", "ClusterIP") == "ClusterIP":
        text = stopped.text(NOT_PUBLISHED, name=key_of(found[0]).name)
        advice = tr("To reach it at a node's address, set its type to NodePort, and call the node port that it gets.")
        yield holds(text, f"service/{key_of(found[0])}", "spec.type")._replace(advice=advice)
