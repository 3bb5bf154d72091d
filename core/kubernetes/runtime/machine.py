"""What a machine has."""

from collections.abc import Mapping
from functools import lru_cache

from core.lib.kube.quantities import counts

SYSTEM_MEMORY = 420 << 20  # bytes that the operating system, the container runtime and the kubelet take
SYSTEM_MILLIS = 35.0  # the millicores that they take

CAPACITY: dict[str, dict[str, str]] = {
    # by the first part of its name; the last row is for every other name
    "large": {"cpu": "32", "memory": "128Gi", "ephemeral-storage": "400Gi", "pods": "250"},
    "small": {"cpu": "1", "memory": "2Gi", "ephemeral-storage": "20Gi", "pods": "30"},
    "": {"cpu": "4", "memory": "8Gi", "ephemeral-storage": "100Gi", "pods": "110"},
}


def capacity(name: str) -> dict[str, str]:
    """By the first word of the node's name, as `large` of `large-1`; any other name gives an ordinary machine."""
    return CAPACITY.get(name.partition("-")[0]) or CAPACITY[""]


@lru_cache(maxsize=2048)
def counts_of(name: str) -> Mapping[str, int]:
    """Return a node's capacity in millicores and bytes."""
    return counts(capacity(name))
