"""The ServiceCIDR controller: prevents the deletion of a ServiceCIDR while Services use its addresses. Owns its status
and a finalizer.

The controller marks each ServiceCIDR as Ready. It removes the finalizer from a deleted one when no allocated IPAddress
depends on that range alone. The API server allocates the addresses (`apiserver/strategies/services.py`).

Upstream: `pkg/controller/servicecidrs`, which enqueues the ranges that overlap a change. This controller enqueues every
terminating range.
"""

from collections.abc import Iterable
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import service_account
from core.lib.kube.times import parse_timestamp, timestamp
from core.lib.kube.wellknown import IP_ADDRESSES, SERVICE_CIDRS
from core.lib.language import noted

FINALIZER = "networking.k8s.io/service-cidr-finalizer"
GRACE = 10.0  # seconds for the IP allocators to observe the deletion
READY = ("True", "", "Kubernetes Service CIDR is ready")
IN_USE = (
    "False",
    "Terminating",
    "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR",
)
Network = IPv4Network | IPv6Network


class ServiceCIDRsController(Reconciler):
    """Maintains the finalizer and the Ready condition of each ServiceCIDR."""

    name = "service-cidr"
    user = service_account("kube-system", "service-cidrs-controller")

    def start(self) -> None:
        """Watch IPAddresses and ServiceCIDRs."""
        self.addresses = self.watch(IP_ADDRESSES, self.on_address)
        self.ranges = self.watch(SERVICE_CIDRS, self.on_range)

    def on_address(self, event: WatchEvent) -> None:
        """Enqueue the terminating ServiceCIDRs when an IPAddress is released."""
        if event.type == "DELETED":
            self._enqueue_terminating(event.revision)

    def on_range(self, event: WatchEvent) -> None:
        """Enqueue the ServiceCIDR, and also the terminating ones, whose addresses it may now cover."""
        self.enqueue(event.key, event.revision)
        self._enqueue_terminating(event.revision)

    def _enqueue_terminating(self, cause: int) -> None:
        for service_cidr in self.ranges:
            if is_deleting(service_cidr):
                self.enqueue(service_cidr["metadata"]["name"], cause)

    async def reconcile(self, key: str) -> Result | None:
        """Add the finalizer to a ServiceCIDR and mark it as Ready, or remove the finalizer once it is deleted and unused."""
        service_cidr: Obj | None = self.ranges.by_key(key)
        if service_cidr is None:
            return None
        finalizers = service_cidr["metadata"].get("finalizers") or []
        if not is_deleting(service_cidr):
            if FINALIZER not in finalizers:
                service_cidr = await self._set_finalizers(service_cidr, [*finalizers, FINALIZER])
            await self._set_ready_condition(service_cidr, READY)
            return None
        if self._is_needed(service_cidr):
            await self._set_ready_condition(service_cidr, IN_USE)
            return None
        left = parse_timestamp(service_cidr["metadata"]["deletionTimestamp"]) + GRACE - self.now
        if left > 0:
            return again(left)
        await self._set_finalizers(service_cidr, [name for name in finalizers if name != FINALIZER])
        return Result(note=noted("no Service uses an address in this range"))

    def _is_needed(self, terminating: Obj) -> bool:
        """Return whether a ServiceCIDR contains an allocated IPAddress that no other ServiceCIDR covers."""
        others = [network for one in self.ranges if one is not terminating for network in networks_of(one)]
        mine = [network for network in networks_of(terminating) if not _is_within(network, others)]
        in_use = [ip_address(entry["metadata"]["name"]) for entry in self.addresses] if mine else ()
        return any(
            any(address in network for network in mine) and not any(address in other for other in others)
            for address in in_use
        )

    async def _set_finalizers(self, service_cidr: Obj, finalizers: list[str]) -> Obj:
        meta = service_cidr["metadata"]
        patch = {"metadata": {"resourceVersion": meta["resourceVersion"], "finalizers": finalizers or None}}
        return await self.client.patch(SERVICE_CIDRS, "", meta["name"], patch)

    async def _set_ready_condition(self, service_cidr: Obj, state: tuple[str, str, str]) -> None:
        status = service_cidr.get("status") or {}
        ready = new_condition("Ready", state[0], timestamp(self.now), state[1], state[2]) | {"reason": state[1]}
        conditions = with_condition(status.get("conditions"), ready)
        if conditions != status.get("conditions"):
            await self.client.update_status(
                SERVICE_CIDRS, {**service_cidr, "status": status | {"conditions": conditions}}
            )


def networks_of(service_cidr: Obj) -> list[Network]:
    """Return the IP networks of a ServiceCIDR: at most one for each IP family."""
    return [ip_network(cidr) for cidr in service_cidr["spec"]["cidrs"]]


def _is_within(network: Network, others: Iterable[Network]) -> bool:
    return any(network.version == other.version and network[0] in other and network[-1] in other for other in others)
