"""Allocates the cluster IPs of Services from the ServiceCIDRs, and records them as IPAddress objects.

An address belongs to the Service that its IPAddress names. The objects are written in the same transaction as the
Service, so that two can never have one. As in the real server, random addresses come from above a small band that is left
for those who ask for a particular one. Reference: kubernetes `pkg/registry/core/service/ipallocator`, KEP-1880.
"""

from collections.abc import Iterator
from ipaddress import IPv4Network, ip_address, ip_network

from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.resources import REGISTRY
from core.lib.kube.services import HEADLESS
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import IP_ADDRESSES, SERVICE_CIDRS, SERVICE_RANGE

STATIC_BAND = 256  # addresses at the start that are never chosen at random; a sixteenth of a small range
PROBES = 64  # random tries before searching in order
LABELS = {"ipaddress.kubernetes.io/ip-family": "IPv4", "ipaddress.kubernetes.io/managed-by": "ipallocator.k8s.io"}
FULL = "failed to allocate a serviceIP: range is full"


def ranges(batch: Batch) -> Iterator[IPv4Network]:
    """Yield the IPv4 ranges for cluster IPs: the default range, and then the other ServiceCIDRs."""
    yield IPv4Network(SERVICE_RANGE)
    for found in batch.all(SERVICE_CIDRS):
        if not is_deleting(found):
            for cidr in found["spec"]["cidrs"]:
                network = ip_network(cidr)
                if isinstance(network, IPv4Network) and cidr != SERVICE_RANGE:
                    yield network


def is_in_range(address: str, batch: Batch) -> bool:
    """Return whether an address is in one of the Service ranges. Raises ValueError if it is malformed."""
    found = ip_address(address)
    return any(found in network for network in ranges(batch))


def is_taken(address: str, batch: Batch) -> bool:
    """Return whether an IPAddress object exists for the address."""
    return batch.find(IP_ADDRESSES, "", address) is not None


def free(batch: Batch) -> str:
    """Return an unallocated cluster IP. Raises ApiError if all ranges are full."""
    for network in ranges(batch):
        size = network.num_addresses
        band = min(STATIC_BAND, max(1, size // 16))
        for _ in range(PROBES if size > band + 1 else 0):
            address = str(network[batch.random.randrange(band, size - 1)])
            if not is_taken(address, batch):
                return address
        for number in range(1, size - 1):
            if not is_taken(address := str(network[number]), batch):
                return address
    raise ApiError(FULL, code=500)


def settle(new: Obj | None, old: Obj | None, batch: Batch, cause: Request) -> None:
    """Create the IPAddress for a Service's new cluster IP, and delete that of its old one. `cause` is the request."""
    now, before = address_of(new), address_of(old)
    if now == before:
        return
    row = REGISTRY[IP_ADDRESSES]
    request = Request("create", IP_ADDRESSES, options=cause.options, user=APISERVER, cause=cause.cause)
    if before and (given := batch.find(IP_ADDRESSES, "", before)):
        batch.remove(row, given, request)
    if now and new is not None:
        batch.put(row, record(new, batch.new_uid(), timestamp(batch.now)), None, request)


def address_of(service: Obj | None) -> str:
    """Return a Service's cluster IP, or '' if it has none or is headless."""
    address = ((service or {}).get("spec") or {}).get("clusterIP") or ""
    return "" if address == HEADLESS else address


def record(service: Obj, uid: str = "", created: str = "") -> Obj:
    """Return the IPAddress object that reserves a Service's cluster IP."""
    meta = service["metadata"]
    made = {"uid": uid, "creationTimestamp": created} if uid else {}
    parent = {"resource": "services", "namespace": meta["namespace"], "name": meta["name"]}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "IPAddress",
        "metadata": {"name": address_of(service), "labels": LABELS, **made},
        "spec": {"parentRef": parent},
    }
