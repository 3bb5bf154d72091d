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
            self._look_at_those_that_go(event.revision)

    def on_range(self, event: WatchEvent) -> None:
        """A new range may hold the addresses of one that waits to go."""
        self.enqueue(event.key, event.revision)
        self._look_at_those_that_go(event.revision)

    def _look_at_those_that_go(self, cause: int) -> None:
        for found in self.ranges:
            if is_deleting(found):
                self.enqueue(found["metadata"]["name"], cause)

    async def reconcile(self, key: str) -> Result | None:
        """Say that it can be used, or let it go."""
        found: Obj | None = self.ranges.by_key(key)
        if found is None:
            return None
        finalizers = found["metadata"].get("finalizers") or []
        if not is_deleting(found):
            if FINALIZER not in finalizers:
                found = await self._set_finalizers(found, [*finalizers, FINALIZER])
            await self._say(found, READY)
            return None
        if self._is_needed(found):
            await self._say(found, IN_USE)
            return None
        left = parse_timestamp(found["metadata"]["deletionTimestamp"]) + GRACE - self.now
        if left > 0:
            return again(left)
        await self._set_finalizers(found, [name for name in finalizers if name != FINALIZER])
        return Result(note=noted("no Service uses an address in this range"))

    def _is_needed(self, going: Obj) -> bool:
        """Whether a Service has an address that no other range holds."""
        others = [network for one in self.ranges if one is not going for network in networks_of(one)]
        mine = [network for network in networks_of(going) if not _is_within(network, others)]
        in_use = [ip_address(entry["metadata"]["name"]) for entry in self.addresses] if mine else ()
        return any(
            any(address in network for network in mine) and not any(address in other for other in others)
            for address in in_use
        )

    async def _set_finalizers(self, found: Obj, finalizers: list[str]) -> Obj:
        meta = found["metadata"]
        patch = {"metadata": {"resourceVersion": meta["resourceVersion"], "finalizers": finalizers or None}}
        return await self.client.patch(SERVICE_CIDRS, "", meta["name"], patch)

    async def _say(self, found: Obj, what: tuple[str, str, str]) -> None:
        status = found.get("status") or {}
        said = new_condition("Ready", what[0], timestamp(self.now), what[1], what[2]) | {"reason": what[1]}
        conditions = with_condition(status.get("conditions"), said)
        if conditions != status.get("conditions"):
            await self.client.update_status(SERVICE_CIDRS, {**found, "status": status | {"conditions": conditions}})


def networks_of(found: Obj) -> list[Network]:
    """The ranges of one ServiceCIDR: at most one of each IP family."""
    return [ip_network(cidr) for cidr in found["spec"]["cidrs"]]


def _is_within(network: Network, others: Iterable[Network]) -> bool:
    return any(network.version == other.version and network[0] in other and network[-1] in other for other in others)
