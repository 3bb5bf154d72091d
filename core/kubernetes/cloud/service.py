"""The service controller: provisions a cloud load balancer for each Service of type LoadBalancer.

The controller ignores a Service with a `loadBalancerClass`. For any other, it first adds a finalizer, so that deleting
the Service cannot leak the load balancer. It then publishes the address in `status.loadBalancer.ingress`. On the nodes,
kube-proxy handles the traffic for that address (`KUBE-EXT-…`).

Upstream: `k8s.io/cloud-provider/controllers/service`. Here, every node is a backend of every load balancer, so the
controller does not watch Nodes.
"""

from dataclasses import dataclass

from core.kubernetes.client import Context, Reconciler, Result, again
from core.kubernetes.cloud.provider import DELAYS, ProviderError, allocate_address
from core.lib.kube.objects import Obj, finalizers_of, is_deleting
from core.lib.kube.requests import service_account
from core.lib.language import noted

FINALIZER = "service.kubernetes.io/load-balancer-cleanup"
RETRY = 5.0  # seconds between attempts after an error from the cloud provider

ENSURING = ("EnsuringLoadBalancer", "Ensuring load balancer")
ENSURED = ("EnsuredLoadBalancer", "Ensured load balancer")
DELETING = ("DeletingLoadBalancer", "Deleting load balancer")
DELETED = ("DeletedLoadBalancer", "Deleted load balancer")
FAILED = ("SyncLoadBalancerFailed", "Error syncing load balancer: failed to ensure load balancer: {why}")


@dataclass(frozen=True, slots=True)
class Operation:
    """A pending cloud operation that completes at `due`.

    It creates a load balancer, or deletes one if `address` is empty.
    """

    due: float
    address: str = ""


class ServiceController(Reconciler):
    """Creates and deletes the load balancer of each LoadBalancer Service.

    Pending operations are kept in memory. They are idempotent, so the controller repeats them after a restart.
    """

    name = "service"
    user = service_account("kube-system", "service-controller")

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.delays = DELAYS[context.profile]
        self.operations: dict[str, Operation] = {}  # by the key of the Service

    def start(self) -> None:
        """Watch Services."""
        self.services = self.watch("services")

    async def reconcile(self, key: str) -> Result | None:
        """Ensure that the Service has a load balancer if it needs one, and delete the load balancer otherwise."""
        service: Obj | None = self.services.by_key(key)
        if service is None:
            self.operations.pop(key, None)
        elif wants_load_balancer(service):
            return await self._ensure_load_balancer(key, service)
        elif FINALIZER in finalizers_of(service):
            return await self._delete_load_balancer(key, service)
        return None

    async def _ensure_load_balancer(self, key: str, service: Obj) -> Result | None:
        has_finalizer = FINALIZER in finalizers_of(service)
        if has_finalizer and addresses_of(service):
            return None
        operation = self.operations.get(key)
        if operation is None or not operation.address:
            self.events.normal(service, *ENSURING)
            try:
                address = allocate_address(self._addresses_in_use(), service["spec"].get("loadBalancerIP") or "")
            except ProviderError as error:
                reason, text = FAILED
                self.events.warning(service, reason, text.format(why=error))
                return again(RETRY, noted("the cloud provider rejected the request"))
            operation = self.operations[key] = Operation(self.now + self.delays.create, address)
        if not has_finalizer:
            service = await self._set_finalizers(service, [*finalizers_of(service), FINALIZER])
        if operation.due > self.now:
            return again(operation.due - self.now, noted("waiting for the cloud provider"))
        await self._set_ingress(service, {"ingress": [{"ip": operation.address, "ipMode": "VIP"}]})
        del self.operations[key]
        self.events.normal(service, *ENSURED)
        return Result(note=noted("assigned the address {address}", address=operation.address))

    async def _delete_load_balancer(self, key: str, service: Obj) -> Result | None:
        operation = self.operations.get(key)
        if operation is None or operation.address:
            self.events.normal(service, *DELETING)
            operation = self.operations[key] = Operation(self.now + self.delays.delete)
        if operation.due > self.now:
            return again(operation.due - self.now, noted("waiting for the cloud provider"))
        if addresses_of(service) and not is_deleting(service):
            service = await self._set_ingress(service, {})
        await self._set_finalizers(service, [name for name in finalizers_of(service) if name != FINALIZER])
        del self.operations[key]
        self.events.normal(service, *DELETED)
        return None

    def _addresses_in_use(self) -> set[str]:
        """Return the load balancer addresses that are assigned to a Service or reserved by a pending operation."""
        given = {address for service in self.services for address in addresses_of(service)}
        return given | {operation.address for operation in self.operations.values()}

    async def _set_finalizers(self, service: Obj, finalizers: list[str]) -> Obj:
        meta = service["metadata"]
        patch = {"metadata": {"resourceVersion": meta["resourceVersion"], "finalizers": finalizers or None}}
        return await self.client.patch("services", meta["namespace"], meta["name"], patch)

    async def _set_ingress(self, service: Obj, load_balancer: Obj) -> Obj:
        status = (service.get("status") or {}) | {"loadBalancer": load_balancer}
        return await self.client.update_status("services", {**service, "status": status})


def wants_load_balancer(service: Obj) -> bool:
    """Return whether a Service has the type LoadBalancer, has no `loadBalancerClass`, and is not being deleted."""
    spec = service["spec"]
    return spec.get("type") == "LoadBalancer" and not spec.get("loadBalancerClass") and not is_deleting(service)


def addresses_of(service: Obj) -> list[str]:
    """Return the IP addresses in the Service's `status.loadBalancer.ingress`."""
    ingress = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    return [each["ip"] for each in ingress if each.get("ip")]
