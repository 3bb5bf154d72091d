"""Finds where the host of an address leads. It stands for the DNS records that the owner of a website would create."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import Objects
from core.lib.kube import unreadable
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.listeners import covers, specificity
from core.lib.kube.ingresses import INGRESSES, ingress_address
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.page_addresses import PageAddress
from core.lib.kube.services import has_virtual_ip
from core.linux.network.dns import DOMAIN
from core.linux.programs.dns_messages import embedded_address, is_address
from core.simulator.engine.streams.opening import LOCALHOST
from core.web.dashboard.browser.entry_points import gateway_hosts


class Destination(NamedTuple):
    """The `address` and `port` of a `Preview`. No real browser reaches one that `is_internal`."""

    address: str
    port: int
    is_internal: bool = False


def destination_of(page: PageAddress, objects: Objects) -> Destination | None:
    """Return None if the host has no address. Without a port, a Service's name stands for its first one."""
    services = [each for each in objects.all("services") if has_virtual_ip(each)]
    by_address = {each["spec"]["clusterIP"]: each for each in services}
    if address := _published_address(page.host, objects):
        proxy = by_address.get(address)  # an installed ingress controller can publish its cluster IP
        return Destination(str(key_of(proxy)) if proxy else address, page.port)
    service = by_address.get(page.host) or next((each for each in services if page.host in _names_of(each)), None)
    if service is not None:
        ports = [each["port"] for each in service["spec"].get("ports") or ()]
        port = page.port if page.given_port or page.port in ports or not ports else ports[0]
        return Destination(str(key_of(service)), port, is_internal=True)
    address = _other_address(page.host, objects)
    return Destination(address, page.port) if address else None


def _published_address(host: str, objects: Objects) -> str:
    """Return the address of the Ingress or Gateway that has the most specific match for a host."""
    records = [
        *unreadable.chain_each(_records_of_ingress, objects.all(INGRESSES)),
        *unreadable.chain_each(lambda route: _records_of_route(route, objects), objects.all(HTTP_ROUTES)),
    ]
    matching = [(name, address) for name, address in records if covers(name, host)]
    return max(matching, key=lambda record: specificity(record[0]))[1] if matching else ""


def _records_of_ingress(ingress: Obj) -> Iterator[tuple[str, str]]:
    address = ingress_address(ingress)
    return ((rule.get("host") or address, address) for rule in ingress["spec"].get("rules") or [{}])


def _records_of_route(route: Obj, objects: Objects) -> Iterator[tuple[str, str]]:
    return ((host, address) for host, _, address in gateway_hosts(route, objects))


def _names_of(service: Obj) -> list[str]:
    namespace, name = key_of(service)
    names = [f"{name}.{namespace}{suffix}" for suffix in ("", ".svc", f".svc.{DOMAIN}")]
    return [name, *names] if namespace == "default" else names


def _other_address(host: str, objects: Objects) -> str:
    if is_address(host):
        return host
    if host == "localhost":
        return LOCALHOST
    node = objects.get("nodes", "", host)
    return address_of(node) if node else embedded_address(host)
