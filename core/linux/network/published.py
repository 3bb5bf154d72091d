"""The ports that a cluster publishes on the workstation's localhost, as Docker Desktop does."""

from collections.abc import Iterable

from core.lib.kube.gateways.specs import addresses_of
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj
from core.lib.kube.pods import host_ports, phase_of
from core.linux.network.addresses import MINIKUBE_ADDRESS
from core.linux.network.gateway import served_listeners
from core.linux.network.objects import Objects, services_by_address

INGRESS_PORTS = (80, 443)


def published_address(objects: Objects, port: int) -> str:
    """Return the address to which a port leads, or nothing. The oldest load balancer gets a contested port."""
    if balancers := objects.find("services", _load_balancers_by_port, str(port)):
        oldest = min(balancers, key=lambda service: service["metadata"]["creationTimestamp"])
        return _external_address(oldest)
    has_ingress = objects.find(INGRESSES, _ingresses_by_port, str(port))
    has_node_port = objects.find("services", services_by_address, f":{port}")
    return MINIKUBE_ADDRESS if has_ingress or has_node_port else ""


def mapped_address(objects: Objects, port: int) -> str:
    """Return the address for a port to which a kit maps a host port. It can also be a `hostPort` or a Gateway's port."""
    for pod in objects.find("pods", _running_pods_by_host_port, str(port)):
        return str(pod["status"].get("hostIP", ""))
    gateways = (gateway for gateway, listener in served_listeners(objects) if listener["port"] == port)
    return published_address(objects, port) or next(
        (address for each in gateways for address in addresses_of(each)), ""
    )


def _running_pods_by_host_port(pod: Obj) -> Iterable[str]:
    ports = host_ports(pod["spec"]) if phase_of(pod) == "Running" else ()
    return {str(port) for _, protocol, port in ports if protocol == "TCP"}


def _external_address(service: Obj) -> str:
    entries = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    return next((each["ip"] for each in entries if each.get("ip")), "")


def _load_balancers_by_port(service: Obj) -> Iterable[str]:
    ports = service["spec"].get("ports") if _external_address(service) else None
    return {str(each["port"]) for each in ports or () if each.get("protocol", "TCP") == "TCP"}


def _ingresses_by_port(ingress: Obj) -> Iterable[str]:
    return [str(port) for port in INGRESS_PORTS]
