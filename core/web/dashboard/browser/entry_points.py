"""Lists the addresses at which a browser can reach a cluster's applications. Those that users call come first."""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from enum import IntEnum
from functools import partial
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.readmodel.secrecy import BUTTONS
from core.analysis.references.inference.application import ADMIN_TOOL, BACK_END, MONITORING
from core.lib.kube import unreadable
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES, specs
from core.lib.kube.gateways.listeners import covers, gateway_of, listeners_of
from core.lib.kube.ingresses import INGRESSES, ingress_address
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.page_addresses import PageAddress, parse_address
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.users import users_of
from core.lib.language import marked
from core.simulator.engine.injection.traffic import NOT_HTTP

PLAIN_PATH = re.compile(r"/[\w/-]*(?:\.\w[\w/-]*)*")  # ends where a regular expression begins
HTTPS_PORTS = (443, 8443)
SYSTEM_NAMESPACES = ("kube-system", "kube-public", "ingress-nginx")
TOOL = re.compile(f"admin|{ADMIN_TOOL.pattern}|{MONITORING.pattern}")  # no part of the website
API_SERVICE = Key("default", "kubernetes")
SUGGESTIONS_MAX = 3


class Kind(IntEnum):
    """How an address reaches the cluster, from the most public way."""

    INGRESS = 0
    GATEWAY = 1
    LOAD_BALANCER = 2
    NODE_PORT = 3
    CLUSTER_IP = 4


LABELS = {
    Kind.INGRESS: marked("Ingress {name}"),
    Kind.GATEWAY: marked("HTTPRoute {name}"),
    Kind.LOAD_BALANCER: marked("Load balancer of {name}"),
    Kind.NODE_PORT: marked("Node port of {name}"),
    Kind.CLUSTER_IP: marked("Cluster IP of {name}"),
}


class EntryPoint(NamedTuple):
    """An address of the object `key`, whose panel is `subject`."""

    address: PageAddress
    kind: Kind
    key: Key
    subject: str
    has_users: bool


class Offer(NamedTuple):
    """An address of an object, without its path."""

    kind: Kind
    scheme: str
    host: str
    port: int = 0


def entry_points(objects: Objects) -> list[EntryPoint]:
    """Return each address of each object once, the most likely one first."""
    found: list[EntryPoint] = []
    for resource, read in PANELS.values():
        found += unreadable.chain_each(partial(read, objects=objects), objects.all(resource))
    unique: dict[tuple[str, str], EntryPoint] = {}
    for each in sorted(found, key=_rank):
        unique.setdefault((each.address.url, each.subject), each)
    return list(unique.values())


def addresses_like(unknown: PageAddress, objects: Objects) -> list[str]:
    """Return the likeliest address of each of the applications' hosts that are most like a host that was not found."""
    by_host: dict[str, str] = {}
    for entry in entry_points(objects):
        if not is_system(entry):
            by_host.setdefault(entry.address.host, entry.address.short)
    hosts = sorted(by_host, key=lambda host: -SequenceMatcher(None, host, unknown.host).ratio())
    return [by_host[host] for host in hosts[:SUGGESTIONS_MAX]]


def is_offered(view: ClusterView, subject: str) -> bool:
    """Return whether the object of a panel has an entry point. An exam has no Browser pane."""
    panel, *key = subject.rsplit("/", 2)
    if panel not in PANELS or len(key) != 2 or BUTTONS in view.hidden:
        return False
    resource, read = PANELS[panel]
    obj = view.objects.get(resource, *key)
    return any(unreadable.chain_each(partial(read, objects=view.objects), [obj] if obj else []))


def is_system(entry: EntryPoint) -> bool:
    """Return whether an address belongs to the cluster itself, and not to an application."""
    return entry.key.namespace in SYSTEM_NAMESPACES or entry.key == API_SERVICE


def _rank(entry: EntryPoint) -> tuple[object, ...]:
    is_tool = TOOL.search(f"{entry.key.name} {entry.address.host}") is not None
    is_back_end = BACK_END.search(entry.key.name) is not None
    place = entry.kind, entry.address.target != "/", is_back_end
    return not entry.has_users, is_system(entry), is_tool, *place, entry.key


def _entries(offer: Offer, obj: Obj, panel: str, paths: list[str], *, has_users: bool = False) -> Iterator[EntryPoint]:
    port = f":{offer.port}" if offer.port else ""
    for path in paths:
        if address := parse_address(f"{offer.scheme}://{offer.host.replace('*', 'www')}{port}{path}"):
            yield EntryPoint(address, offer.kind, key_of(obj), f"{panel}/{key_of(obj)}", has_users)


def _plain(path: str | None) -> str:
    found = PLAIN_PATH.match(path or "")
    return found[0] if found else "/"


def _of_ingress(ingress: Obj, objects: Objects) -> Iterator[EntryPoint]:
    """Users who name no host call that of the first rule."""
    spec, panel = ingress["spec"], f"object/{INGRESSES}"
    secured = [host for entry in spec.get("tls") or () for host in entry.get("hosts") or ()]
    for number, rule in enumerate(spec.get("rules") or [{}]):
        host = rule.get("host") or ingress_address(ingress)
        offer = Offer(Kind.INGRESS, "https" if any(covers(each, host) for each in secured) else "http", host)
        called = [each.path for each in users_of(ingress) if (covers(host, each.host) if each.host else number == 0)]
        yield from _entries(offer, ingress, panel, called, has_users=True)
        paths = [_plain(each.get("path")) for each in (rule.get("http") or {}).get("paths") or [{}]]
        yield from _entries(offer, ingress, panel, paths)


def gateway_hosts(route: Obj, objects: Objects) -> Iterator[tuple[str, Obj, str]]:
    """Yield each host of an HTTPRoute, with a listener that has it and the address of that listener's Gateway."""
    for parent in specs.spec_field(route, specs.ROUTE, "parentRefs"):
        gateway = objects.get(GATEWAYS, *Key.parse(gateway_of(route, parent)))
        if gateway is None or not (addresses := specs.addresses_of(gateway)):
            continue
        for listener in listeners_of(gateway):
            hosts = specs.spec_field(route, specs.ROUTE, "hostnames") or [listener["hostname"] or addresses[0]]
            if parent["sectionName"] in ("", listener["name"]):
                yield from ((host, listener, addresses[0]) for host in hosts if covers(listener["hostname"], host))


def _of_route(route: Obj, objects: Objects) -> Iterator[EntryPoint]:
    matches = [match for rule in specs.spec_field(route, specs.ROUTE, "rules") for match in rule["matches"]]
    paths = [_plain(match["path"]["value"]) for match in matches] or ["/"]
    for host, listener, _ in gateway_hosts(route, objects):
        offer = Offer(Kind.GATEWAY, listener["protocol"].lower(), host, listener["port"])
        yield from _entries(offer, route, f"object/{HTTP_ROUTES}", paths)


def _of_service(service: Obj, objects: Objects) -> Iterator[EntryPoint]:
    """Users call the first port."""
    ports = (service["spec"].get("ports") or ()) if has_virtual_ip(service) else ()
    for number, port in enumerate(ports):
        is_database = port["port"] in NOT_HTTP or port.get("targetPort") in NOT_HTTP
        if port.get("protocol", "TCP") != "TCP" or is_database:
            continue
        paths = [each.path for each in users_of(service)] if number == 0 else []
        for offer in _offers_of(service, port, objects):
            yield from _entries(offer, service, "service", paths or ["/"], has_users=bool(paths))


def _offers_of(service: Obj, port: Obj, objects: Objects) -> Iterator[Offer]:
    key, scheme = key_of(service), "https" if port["port"] in HTTPS_PORTS else "http"
    for balancer in ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ():
        if balancer.get("ip"):
            yield Offer(Kind.LOAD_BALANCER, scheme, balancer["ip"], port["port"])
    if port.get("nodePort") and (node := _first_node(objects)):
        yield Offer(Kind.NODE_PORT, scheme, node, port["nodePort"])
    host = key.name if key.namespace == "default" else f"{key.name}.{key.namespace}"
    yield Offer(Kind.CLUSTER_IP, scheme, host, port["port"])


def _first_node(objects: Objects) -> str:
    """Return the name of a node that has an address, if possible one without a taint such as `unreachable`."""
    nodes = [node for node in objects.all("nodes") if address_of(node)]
    nodes.sort(key=lambda node: (bool((node.get("spec") or {}).get("taints")), key_of(node)))
    return key_of(nodes[0]).name if nodes else ""


PANELS = {
    f"object/{INGRESSES}": (INGRESSES, _of_ingress),
    f"object/{HTTP_ROUTES}": (HTTP_ROUTES, _of_route),
    "service": ("services", _of_service),
}
"""The resource of each kind of panel, and the function that yields an object's entry points."""
