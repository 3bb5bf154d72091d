"""Calls that a Service's rules or a NetworkPolicy stopped."""

from core.analysis.why import endpoints, target_port
from core.analysis.why.answer import Answer
from core.analysis.why.calls import connections, stale_routes
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.subjects import Subject
from core.kubernetes.proxy.services import ServicePort, service_ports
from core.lib.confidential import MASK
from core.lib.kube.objects import Key
from core.lib.language import tr
from core.linux.kernel.interfaces import ICMP
from core.linux.network.objects import SLICES, slices_by_service


def ping(stopped: StoppedCall) -> Answer:
    """Name a test that works."""
    key = Key.parse(stopped.call.stop_detail)
    service = stopped.view.objects.get("services", *key)
    ports = (service["spec"].get("ports") or ()) if service else ()
    port = next((each["port"] for each in ports if each.get("protocol", "TCP") == "TCP"), None)
    if port is None:
        return stopped.explained()
    host = key.name if stopped.call.client.startswith(f"{key.namespace}/") else f"{key.name}.{key.namespace}"
    command = f"nc -zv {host if stopped.call.client else stopped.values['address']} {port}"
    advice = tr("To test the Service, connect to one of its ports: {command}", command=command)
    return stopped.explained(advice=advice, subject=f"service/{key}")


def no_rule(stopped: StoppedCall) -> Answer | None:
    """The Service lacks the port, or a kube-proxy has not written its rules."""
    call = stopped.call._replace(target=stopped.service_key)
    return connections.explain(stopped.view, call, stopped.caller) if stopped.service else None


def no_endpoints(stopped: StoppedCall) -> Answer | None:
    """Continue with why the Service has none."""
    if (service := stopped.service) is None:
        return None
    view, call = stopped.view, stopped.call._replace(target=stopped.service_key)
    if stale := stale_routes.explain(view, call, stopped.caller, service, connections.UNCONNECTED):
        return stale
    ports = ports_of(stopped)
    called = [each for each in ports if call.port in (each.port, each.node_port)] or ports  # userspace mode has its own
    if not called or any(each.usable() for each in called):
        return None
    return why_unserved(stopped) or stopped.explained(subject=f"service/{stopped.service_key}")


def no_local_endpoints(stopped: StoppedCall) -> Answer | None:
    """The node can have a Pod of the Service by now."""
    nodes = {endpoint.node for port in ports_of(stopped) for endpoint in port.usable()}
    found = _by_objects(stopped)
    is_stale = found is not None and bool(found.because)
    return found if is_stale or stopped.call.stop_detail not in nodes else None


def policy(stopped: StoppedCall) -> Answer | None:
    """The rules would show an address that comes from a Secret, so they are not examined for one."""
    found = _by_objects(stopped)
    if found and stopped.call.protocol == ICMP:
        advice = tr("A rule with ports never allows a ping. Test the policy with a connection to the server's port.")
        return stopped.explained(advice=advice, subject=found.clauses[0].evidence.subject)
    return found or (stopped.explained() if MASK in stopped.values["address"] else None)


def why_unserved(stopped: StoppedCall) -> Answer | None:
    """Explain why the call's Service has no ready endpoint, or none for one of its ports."""
    subject = Subject(f"service/{stopped.service_key}", "services", obj=stopped.service or {})
    return endpoints.why(stopped.view, subject) or target_port.why(stopped.view, subject)


def ports_of(stopped: StoppedCall) -> list[ServicePort]:
    """Return the ports of the call's Service with their endpoints, as kube-proxy reads them."""
    slices = stopped.objects.find(SLICES, slices_by_service, stopped.service_key)
    return list(service_ports(stopped.service, slices)) if stopped.service else []


def _by_objects(stopped: StoppedCall) -> Answer | None:
    return connections.explain(stopped.view, stopped.call, stopped.caller)
