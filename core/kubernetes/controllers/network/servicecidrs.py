"""The ServiceCIDR controller: prevents the deletion of a ServiceCIDR while Services use its addresses. Owns its status
and a finalizer.

Watches ServiceCIDRs and IPAddresses. Desired: a range is Ready, and one that is to be deleted goes once no address of it is
in use, unless other ranges hold them too; actual: its conditions and finalizer. Behaves like the real one's
`pkg/controller/servicecidrs/servicecidrs_controller.go`. The addresses themselves are given by the API server
(`core/kubernetes/apiserver/strategies/services.py`).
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
GRACE = 10.0  # seconds for whoever gives addresses to hear that this range is going
READY = ("True", "", "Kubernetes Service CIDR is ready")
IN_USE = (
    "False",
    "Terminating",
    "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR",
)
Network = IPv4Network | IPv6Network


class ServiceCIDRsController(Reconciler):
    """One key a ServiceCIDR."""

    name = "service-cidr"
    user = service_account("kube-system", "service-cidrs-controller")

    def start(self) -> None:
        """An address that is given back may be the last that a range waits for."""
        self.addresses = self.watch(IP_ADDRESSES, self.on_address)
        self.ranges = self.watch(SERVICE_CIDRS, self.on_range)

    def on_address(self, event: WatchEvent) -> None:
        """Only while a range waits to go."""
        if event.type == "DELETED":
            self._enqueue_terminating(event.revision)

    def on_range(self, event: WatchEvent) -> None:
        """A new range may hold the addresses of one that waits to go."""
        self.enqueue(event.key, event.revision)
        self._enqueue_terminating(event.revision)

    def _enqueue_terminating(self, cause: int) -> None:
        for service_cidr in self.ranges:
            if is_deleting(service_cidr):
                self.enqueue(service_cidr["metadata"]["name"], cause)

    async def reconcile(self, key: str) -> Result | None:
        """Say that it can be used, or let it go."""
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
        """Whether a Service has an address that no other range holds."""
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
    """The ranges of one ServiceCIDR: at most one of each IP family."""
    return [ip_network(cidr) for cidr in service_cidr["spec"]["cidrs"]]


def _is_within(network: Network, others: Iterable[Network]) -> bool:
    return any(network.version == other.version and network[0] in other and network[-1] in other for other in others)
