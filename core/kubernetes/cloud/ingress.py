"""The simulated ingress controller: gives an address to each Ingress of its class, of the class `nginx`, or of no class.

The controller only writes `status.loadBalancer`. `linux/network/ingress.py` routes the requests that arrive at the
address.

Upstream: Kubernetes has no built-in ingress controller. This one stands in for `kubernetes/ingress-nginx`, and runs in
no Pod.
"""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube import aliases, unreadable
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESS_CLASSES, INGRESSES, class_of, is_served
from core.lib.kube.objects import key_of
from core.lib.kube.requests import service_account
from core.lib.language import noted

SYNCED = ("Sync", f"Served at {CONTROLLER_ADDRESS} by the simulated ingress controller of cluster-viz")


class IngressController(Reconciler):
    """Publishes the address of the simulated ingress controller in the status of each Ingress that it serves."""

    name = "ingress"
    user = service_account("kube-system", "ingress-controller")

    def start(self) -> None:
        """Watch Ingresses, and the IngressClasses and the ConfigMap of class aliases that decide which ones are served."""
        self.ingresses = self.watch(INGRESSES)
        self.classes = self.watch(INGRESS_CLASSES, self._on_class)
        self.configmaps = self.watch("configmaps", self._on_configmap)

    async def reconcile(self, key: str) -> Result | None:
        """Set the address of an Ingress that this controller serves, and remove it from any other."""
        ingress = self.ingresses.by_key(key)
        if ingress is None:
            return None
        own, current = [{"ip": CONTROLLER_ADDRESS}], (ingress.get("status") or {}).get("loadBalancer") or {}
        names = aliases.aliases_in(self.configmaps.get(aliases.NAMESPACE, aliases.CONFIGMAP))
        is_own = is_served(ingress, lambda name: self.classes.get("", name), names)
        if is_own == (current.get("ingress") == own):
            return None
        status = {"loadBalancer": {"ingress": own} if is_own else {}}
        await self.client.update_status(INGRESSES, {**ingress, "status": status})
        if not is_own:
            return None
        self.events.normal(ingress, *SYNCED)
        return Result(note=noted("assigned the address {address}", address=CONTROLLER_ADDRESS))

    def _on_class(self, event: WatchEvent) -> None:
        for ingress in unreadable.select(lambda each: class_of(each) == event.key.name, self.ingresses):
            self.enqueue(key_of(ingress), event.revision)

    def _on_configmap(self, event: WatchEvent) -> None:
        if event.key == (aliases.NAMESPACE, aliases.CONFIGMAP):
            for ingress in self.ingresses:
                self.enqueue(key_of(ingress), event.revision)
