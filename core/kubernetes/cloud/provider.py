"""The load balancers of the simulated cloud: their address pool, and how long they take to create and delete.

Unlike a real provider, this one stores nothing outside the cluster. A load balancer exists while its Service has the
cleanup finalizer, and its address is in the Service's status, so none can leak. The addresses are reserved for
documentation (TEST-NET-3, RFC 5737), and are not routable.
"""

from collections.abc import Collection
from dataclasses import dataclass

NETWORK, FIRST, LAST = "203.0.113", 1, 254
EXHAUSTED = f"no address of {NETWORK}.0/24 is free"
NOT_OURS = "the address {address} does not belong to this cloud"
TAKEN = "the address {address} is in use"


class ProviderError(Exception):
    """The simulated cloud provider rejected a request, for example for an address that is in use."""


@dataclass(frozen=True, slots=True)
class Delays:
    """How long the simulated cloud takes to create and to delete a load balancer, in virtual seconds."""

    create: float
    delete: float


DELAYS = {
    "instant": Delays(create=0, delete=0),
    "classroom": Delays(create=2, delete=1),
    "realistic": Delays(create=35, delete=20),
}


def allocate_address(in_use: Collection[str], requested: str = "") -> str:
    """Return the requested address for a new load balancer, or the lowest free one if none is requested.

    Raises ProviderError if the address is not available.
    """
    pool = [f"{NETWORK}.{number}" for number in range(FIRST, LAST + 1)]
    if requested:
        if requested not in pool:
            raise ProviderError(NOT_OURS.format(address=requested))
        if requested in in_use:
            raise ProviderError(TAKEN.format(address=requested))
        return requested
    for address in pool:
        if address not in in_use:
            return address
    raise ProviderError(EXHAUSTED)
