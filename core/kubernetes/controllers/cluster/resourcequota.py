"""The ResourceQuota controller: calculates the actual resource usage of each namespace. Owns the status of
ResourceQuotas.

The admission plugin increases `status.used` when it admits an object. This controller recalculates the usage when an
object is deleted or changes its usage, and when a quota is created or edited.

Upstream: `pkg/controller/resourcequota`, which monitors every resource that it discovers. This controller starts
watching an uncommon resource only when a quota counts it.
"""

from core.kubernetes.client import Informer, Reconciler, Result
from core.kubernetes.client.discovery import discover
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, is_deleting
from core.lib.kube.pods import is_finished, is_updated
from core.lib.kube.quantities import parse, write_like
from core.lib.kube.quota import COUNTED, PARTS, counted_by, total
from core.lib.kube.requests import service_account

QUOTAS = "resourcequotas"
COALESCE = 0.5  # seconds; changes within this period share one reconciliation


class ResourceQuotaController(Reconciler):
    """Maintains the usage in the status of each ResourceQuota. The admission plugin enforces the limits."""

    name = "resourcequota"
    user = service_account("kube-system", "resourcequota-controller")

    def start(self) -> None:
        """Watch ResourceQuotas, and the resources that quotas commonly count."""
        self.quotas = self.watch(QUOTAS, self.on_quota, namespace=by_namespace)
        self.contents: dict[str, Informer] = {}
        for name in sorted(COUNTED - {QUOTAS}):
            self._informer_for(name)

    def on_quota(self, event: WatchEvent) -> None:
        """Enqueue a ResourceQuota, unless this controller made the change. A deleted one also frees usage of the others."""
        if event.type == "DELETED":
            self.on_content(event)
        if event.actor != self.user.name:
            self.enqueue(event.key, event.revision)

    def on_content(self, event: WatchEvent) -> None:
        """Enqueue the quotas of a namespace, after a short delay, when an object in it is deleted or its usage changes."""
        quotas = self.quotas.by_index("namespace", event.key.namespace)
        if quotas and (event.type == "DELETED" or _changes_usage(event)):
            for quota in quotas:
                key = str(Key(event.key.namespace, quota["metadata"]["name"]))
                self.queue.add_after(key, COALESCE, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Recalculate the quota's usage from the objects in its namespace, and update its status."""
        quota: Obj | None = self.quotas.by_key(key)
        if quota is None or is_deleting(quota):
            return None
        hard: dict[str, str] = quota["spec"].get("hard") or {}
        namespace = quota["metadata"]["namespace"]
        rows = counted_by(hard, discover(self.informers))
        objects = {row: self._informer_for(row.name).by_index("namespace", namespace) for row in rows}
        with unreadable.collecting() as skipped:
            amounts = total(quota, objects, skips_unreadable=True)
        if skipped:  # admission trusts the status, so it must not fall on an incomplete count
            before = (quota.get("status") or {}).get("used") or {}
            amounts = {name: max(value, parse(before.get(name, hard[name]))) for name, value in amounts.items()}
        used = {name: write_like(value, hard[name]) for name, value in sorted(amounts.items())}
        status = {"hard": dict(hard), "used": used}
        if status != quota.get("status"):
            await self.client.update_status(QUOTAS, {**quota, "status": status})
        return None

    def _informer_for(self, resource: str) -> Informer:
        """Return the informer of a resource that a quota counts, and start watching the resource if necessary."""
        if resource == QUOTAS:
            informer: Informer = self.quotas
            return informer
        if resource not in self.contents:
            self.contents[resource] = self.watch(resource, self.on_content, namespace=by_namespace)
        return self.contents[resource]


def _changes_usage(event: WatchEvent) -> bool:
    old, new = event.old, event.object
    if old is None or event.resource not in PARTS:
        return False
    if event.resource == "pods":
        if is_finished(old) != is_finished(new):
            return True
        if not is_updated(new):
            return False
    usage = PARTS[event.resource]
    return old["spec"] != new["spec"] or usage(old) != usage(new)  # the spec also decides the scope
