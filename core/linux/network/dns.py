"""The cluster's DNS records, as the CoreDNS plugin `kubernetes` derives them from Services and EndpointSlices.

    web.shop.svc.cluster.local              the cluster IP, or the ready endpoints of a headless Service
    db-0.db.shop.svc.cluster.local          one endpoint, by its hostname or by its address with dashes
    _http._tcp.web.shop.svc.cluster.local   a named port (SRV)
    10-244-1-2.shop.pod.cluster.local       any address, as with `pods insecure`

Other names go to the name server of the nodes' network, which knows only the nodes, a kit's hosts, nip.io and sslip.io.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from core.lib.kube import unreadable
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.wellknown import PUBLIC_DOMAINS
from core.linux.network.addresses import CLUSTER_DNS, WEB_HOST
from core.linux.network.objects import SLICES, Objects, services_by_address, slices_by_service
from core.linux.programs.dns_messages import (
    NOERROR,
    NXDOMAIN,
    REVERSE_ZONE,
    SERVFAIL,
    Record,
    Response,
    embedded_address,
    is_address,
)

DOMAIN = "cluster.local"
NDOTS = 5
ALIASES_MAX, RECORDS_MAX = 8, 1000
SOA = Record(DOMAIN, "SOA", f"ns.dns.{DOMAIN}. hostmaster.{DOMAIN}. 1 7200 1800 86400 30")
KUBE_DNS: Obj = {
    "metadata": {"namespace": "kube-system", "name": "kube-dns"},
    "spec": {
        "clusterIP": CLUSTER_DNS,
        "ports": [{"name": "dns", "protocol": "UDP", "port": 53}, {"name": "dns-tcp", "protocol": "TCP", "port": 53}],
    },
}


class Endpoint(NamedTuple):
    """A published address of a Service, with its DNS name and the ports of its EndpointSlice."""

    name: str
    address: str
    ports: Iterable[Obj]


def search_domains(namespace: str, domain: str = DOMAIN) -> tuple[str, ...]:
    """Return the `search` line of a Pod's resolv.conf."""
    return (f"{namespace}.svc.{domain}", f"svc.{domain}", domain)


def service_named(name: str) -> str:
    """Return the Service, as `namespace/name`, that a DNS name belongs to. Empty if it is not a Service's name."""
    labels = name.removesuffix(f".svc.{DOMAIN}").split(".")
    return f"{labels[-1]}/{labels[-2]}" if name.endswith(f".svc.{DOMAIN}") and len(labels) > 1 else ""


def answer(objects: Objects, type: str, name: str, is_kit_host: Callable[[str], bool] = lambda name: False) -> Response:
    """Return the response of the cluster's DNS server. It follows the aliases of ExternalName Services."""
    aliases: list[Record] = []
    while len(aliases) <= ALIASES_MAX:
        response = _answer(objects, type, name, is_kit_host)
        if type == "CNAME" or not (targets := response.data("CNAME")):
            code = NOERROR if aliases else response.code
            return response._replace(code=code, answers=(*aliases, *response.answers))
        aliases += response.answers
        name = targets[0].removesuffix(".")
    return Response(SERVFAIL)


def answer_upstream(
    objects: Objects, type: str, name: str, is_kit_host: Callable[[str], bool] = lambda name: False
) -> Response:
    """Return the response of the name server of the nodes' network."""
    if (node := objects.get("nodes", "", name)) is not None and address_of(node):
        return Response(NOERROR, (Record(name, "A", address_of(node)),) * (type == "A"))
    if address := embedded_address(name):
        return Response(NOERROR, (Record(name, "A", address),) * (type == "A"))
    if is_kit_host(name):
        return Response(NOERROR, (Record(name, "A", WEB_HOST),) * (type == "A"))
    if "." in name and name.rpartition(".")[2] in PUBLIC_DOMAINS:
        return Response(SERVFAIL, needs_internet=True)
    return Response(NXDOMAIN)


def _answer(objects: Objects, type: str, name: str, is_kit_host: Callable[[str], bool]) -> Response:
    if name.endswith(f".{REVERSE_ZONE}"):
        pointers = tuple(_pointers(objects, name))
        return Response(NOERROR if pointers else NXDOMAIN, pointers if type == "PTR" else ())
    if not f".{name}".endswith(f".{DOMAIN}"):
        return answer_upstream(objects, type, name, is_kit_host)
    found = _records(objects, name, type)
    if found is None:
        return Response(NXDOMAIN, authority=(SOA,))
    answers = tuple(each for each in found if each.name == name and each.type in (type, "CNAME"))[:RECORDS_MAX]
    additional = tuple(each for each in found if each.type == "A")[:RECORDS_MAX] if answers and type == "SRV" else ()
    return Response(NOERROR, answers, () if answers else (SOA,), additional)


def _records(objects: Objects, name: str, type: str) -> list[Record] | None:
    """Return the records of a name and the addresses of its SRV targets, or None if the name does not exist."""
    match name.split(".")[:-2]:
        case [] | ["svc" | "pod"]:
            return [SOA]
        case [namespace, "svc" | "pod"]:
            return [] if objects.get("namespaces", "", namespace) else None
        case [dashed, namespace, "pod"] if is_address(address := dashed.replace("-", ".")):
            return [Record(name, "A", address)] if objects.get("namespaces", "", namespace) else None
        case [*front, own, namespace, "svc"]:
            service = objects.get("services", namespace, own)
            if service is None and key_of(KUBE_DNS) == (namespace, own):
                service = KUBE_DNS
            return None if service is None else _service_records(objects, service, front, name, type) or None
    return None


def _service_records(objects: Objects, service: Obj, front: list[str], name: str, type: str) -> list[Record]:
    spec = service["spec"]
    if spec.get("type") == "ExternalName":
        return [] if front else [Record(name, "CNAME", spec["externalName"].removesuffix(".") + ".")]
    if has_virtual_ip(service) and len(front) != 1:
        targets = [Endpoint(_name_of(service), spec["clusterIP"], spec.get("ports") or ())]
    else:
        targets = [each for each in _endpoints(objects, service) if len(front) != 1 or each.name == name]
    if len(front) < 2 and type != "SRV":
        return list(dict.fromkeys(Record(name, "A", each.address) for each in targets))
    found = [
        (each, port["port"])
        for each in targets
        for port in each.ports
        if port.get("port")
        and (len(front) < 2 or front == [f"_{port.get('name')}", f"_{port.get('protocol', 'TCP').lower()}"])
    ]
    pointers = (Record(name, "SRV", f"0 {max(100 // len(found), 1)} {port} {each.name}.") for each, port in found)
    addresses = (Record(each.name, "A", each.address) for each, _ in found)
    return list(dict.fromkeys([*pointers, *addresses]))


def _name_of(service: Obj) -> str:
    key = key_of(service)
    return f"{key.name}.{key.namespace}.svc.{DOMAIN}"


def _endpoints(objects: Objects, service: Obj) -> Iterator[Endpoint]:
    slices = objects.find(SLICES, slices_by_service, str(key_of(service)))
    return unreadable.chain_each(lambda piece: _endpoints_in(piece, service), slices)


def _endpoints_in(piece: Obj, service: Obj) -> Iterator[Endpoint]:
    suffix, publishes_all = _name_of(service), service["spec"].get("publishNotReadyAddresses")
    for endpoint in piece.get("endpoints") or ():
        if publishes_all or (endpoint.get("conditions") or {}).get("ready") is not False:
            for address in filter(is_address, endpoint["addresses"]):
                host = endpoint.get("hostname") or address.replace(".", "-")
                yield Endpoint(f"{host}.{suffix}", address, piece.get("ports") or ())


def _slices_by_address(piece: Obj) -> Iterable[str]:
    return {address for endpoint in piece.get("endpoints") or () for address in endpoint["addresses"]}


def _pointers(objects: Objects, name: str) -> Iterator[Record]:
    address = ".".join(reversed(name.split(".")[:-2]))
    for service in objects.find("services", services_by_address, address) or [KUBE_DNS]:
        if service["spec"].get("clusterIP") == address:
            yield Record(name, "PTR", f"{_name_of(service)}.")
    keys = {key for piece in objects.find(SLICES, _slices_by_address, address) for key in slices_by_service(piece)}
    for key in sorted(keys):
        if (owner := objects.get("services", *key.split("/", 1))) is not None:
            names = {each.name for each in _endpoints(objects, owner) if each.address == address}
            yield from (Record(name, "PTR", f"{each}.") for each in sorted(names))
