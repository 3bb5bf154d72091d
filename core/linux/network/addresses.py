"""Pod addresses: each node owns a range (`node.spec.podCIDR`) and gives its pods addresses out of it.

As the CNI plugins `bridge` and `host-local` do it: the first address of the range is the bridge `cni0`, the pods' default
gateway; pods get the following ones in turn, so that an address freed a moment ago is the last to be given again and a
late packet for the old pod does not reach a new one.
"""

from collections.abc import Container, Iterator
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network

CLUSTER_DNS = "10.96.0.10"
NODE_DNS = "172.18.0.1"  # the gateway of the nodes' network
OUTSIDE_CLIENT = "192.0.2.1"  # TEST-NET-1 of RFC 5737
WEB_HOST = "192.0.2.80"  # of every host on the internet that the simulator stands in for
MINIKUBE_ADDRESS = "192.168.49.2"  # leads from the workstation to the ingress controller and the node ports
INTERNAL_RANGE = "10.0.0.0/8"  # of Pods and cluster IPs
CLUSTER_RANGES = (INTERNAL_RANGE, "172.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24")


class Exhausted(Exception):
    """No address of the range is free; the message is the one host-local gives."""


@lru_cache(maxsize=8192)
def range_of(cidr: str) -> IPv4Network:
    """Parsed once a range: each new pod asks for that of its node."""
    return IPv4Network(cidr)


@lru_cache(maxsize=8192)
def is_within(address: str, cidr: str) -> bool:
    """Return whether an IPv4 address lies in a range, which can be of either family."""
    try:
        return IPv4Address(address) in IPv4Network(cidr, strict=False)
    except ValueError:
        return False


def is_loopback(address: str) -> bool:
    """Return whether an address belongs to the loopback interface."""
    return address.startswith("127.")


def is_in_cluster(address: str) -> bool:
    """Return whether an address belongs to the networks of the Services, the Pods, the nodes or the cloud."""
    return any(is_within(address, cidr) for cidr in CLUSTER_RANGES)


def ranges_of(address: str) -> Iterator[str]:
    """Yield the address, and then the ranges that hold it, starting with the usual size of a Pod CIDR."""
    yield address
    yield f"{address.rpartition('.')[0]}.0/24"
    if is_within(address, "0.0.0.0/0"):
        number = _number(address)
        yield from (f"{_text(number >> bits << bits)}/{32 - bits}" for bits in range(2, 17))


@lru_cache(maxsize=8192)
def gateway(cidr: str) -> str:
    """The address of the node's bridge, which its pods route through."""
    return str(range_of(cidr)[1])


def allocate(cidr: str, used: Container[str], after: str = "") -> str:
    """The next free address of `cidr` behind `after` (the one given last), going round. Raises Exhausted."""
    network = range_of(cidr)
    first, last = int(network.network_address) + 2, int(network.broadcast_address) - 1
    size = last - first + 1
    start = _number(after) + 1 - first if after else 0
    for offset in range(size):
        address = _text(first + (start + offset) % size)
        if address not in used:
            return address
    raise Exhausted(f"no IP addresses available in range set: {_text(first - 1)}-{_text(last)}")


def _number(address: str) -> int:
    a, b, c, d = address.split(".")
    return int(a) << 24 | int(b) << 16 | int(c) << 8 | int(d)


def _text(number: int) -> str:
    return f"{number >> 24}.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255}"
