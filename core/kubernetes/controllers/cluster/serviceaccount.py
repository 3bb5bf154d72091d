"""The ServiceAccount controller: ensures that every namespace has a ServiceAccount named `default`. Owns those
ServiceAccounts.

A Pod that names no ServiceAccount uses this one, so admission rejects such a Pod until the account exists.

Upstream: `pkg/controller/serviceaccount/serviceaccounts_controller.go`.
"""

from contextlib import suppress

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import service_account

DEFAULT = "default"


class ServiceAccountController(Reconciler):
    """Keeps a ServiceAccount named `default` in every active namespace."""

    name = "serviceaccount"
    user = service_account("kube-system", "service-account-controller")

    def start(self) -> None:
        """Watch Namespaces and ServiceAccounts."""
        self.namespaces = self.watch("namespaces")
        self.accounts = self.watch("serviceaccounts", self.on_account)

    def on_account(self, event: WatchEvent) -> None:
        """Enqueue a namespace when its `default` ServiceAccount is deleted."""
        if event.type == "DELETED" and event.key.name == DEFAULT:
            self.enqueue(event.key.namespace, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create the namespace's `default` ServiceAccount if it is missing."""
        namespace: Obj | None = self.namespaces.get("", key)
        if namespace is None or is_deleting(namespace) or self.accounts.get(key, DEFAULT) is not None:
            return None
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": DEFAULT, "namespace": key}}
        with suppress(AlreadyExists):  # another process of this controller was first
            await self.client.create("serviceaccounts", account)
        return None
