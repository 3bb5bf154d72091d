"""The root CA publishing controller: publishes, in every namespace, the CA certificate that Pods use to verify the API
server.

The controller keeps the certificate under `ca.crt` in the ConfigMap `kube-root-ca.crt`. The projected service account
volume includes this ConfigMap, so a Pod with that volume cannot start without it.

Upstream: `pkg/controller/certificates/rootcacertpublisher`. Here, the certificate comes from the controller's context
instead of `--root-ca-file`.
"""

from contextlib import suppress

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.context import ManagerContext
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import Obj, clone, is_deleting
from core.lib.kube.requests import service_account
from core.lib.language import noted

NAME, KEY = "kube-root-ca.crt", "ca.crt"
DESCRIPTION = "kubernetes.io/description"
DESCRIBED = (
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal"
    " service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
)


class RootCAPublisher(Reconciler):
    """Keeps the ConfigMap `kube-root-ca.crt` in every active namespace."""

    name = "root-ca-certificate-publisher"
    user = service_account("kube-system", "root-ca-cert-publisher")

    def __init__(self, context: ManagerContext) -> None:
        super().__init__(context)
        self.authority = context.authority

    def start(self) -> None:
        """Watch Namespaces and ConfigMaps."""
        self.namespaces = self.watch("namespaces")
        self.maps = self.watch("configmaps", self.on_map)

    def on_map(self, event: WatchEvent) -> None:
        """Enqueue the namespace of a `kube-root-ca.crt` ConfigMap that changed."""
        if event.key.name == NAME:
            self.enqueue(event.key.namespace, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create the namespace's `kube-root-ca.crt` ConfigMap, or restore its contents if they were changed."""
        namespace: Obj | None = self.namespaces.get("", key)
        if namespace is None or is_deleting(namespace):
            return None
        data = {KEY: self.authority.pem}
        current: Obj | None = self.maps.get(key, NAME)
        if current is None:
            meta = {"name": NAME, "namespace": key, "annotations": {DESCRIPTION: DESCRIBED}}
            with suppress(AlreadyExists):  # another process of this controller was first
                await self.client.create(
                    "configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data}
                )
            return None
        annotations = current["metadata"].get("annotations") or {}
        if current.get("data") == data and annotations.get(DESCRIPTION):
            return None
        updated = clone(current)
        updated["data"] = data
        updated["metadata"]["annotations"] = annotations | {DESCRIPTION: DESCRIBED}
        await self.client.update("configmaps", updated)
        return Result(note=noted("published the CA certificate"))
