"""A machine's address follows from the number in its name, so that it repeats: `worker-7` is 172.18.0.8."""

import re
import zlib

from core.lib.kube import controlplane
from core.lib.kube.remembering import remembered

NODES_MAX = 1 << 15


def ordinal(name: str) -> int:
    """The number at the end of a node's name. A name with none, or with the gateway's 0, gets a number of its own."""
    match = re.search(r"(\d+)$", name)
    number = int(match[1]) if match else 0
    return (number or zlib.crc32(name.encode())) % NODES_MAX


@remembered(2048)
def internal_ip(name: str) -> str:
    """172.18.0.2 for worker-1: the node network is 172.18.0.0/15 (its first address is the gateway)."""
    if controlplane.is_control_plane(name):
        return controlplane.address_of(name)
    number = ordinal(name) + 1
    return f"172.{18 + (number >> 16)}.{number >> 8 & 255}.{number & 255}"
