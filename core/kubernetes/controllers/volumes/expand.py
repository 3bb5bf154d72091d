"""The expand controller: hands the expansion of a claim over to the driver of its volume. Owns no resource.

Upstream: `pkg/controller/volume/expand`. Here, every expandable volume belongs to a CSI driver
(`cloud/csi/resizer.py`), so this controller only records the ExternalExpanding Event.
"""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIMS, wants_more

EXTERNAL = "waiting for an external controller to expand this PVC"


class ExpandController(Reconciler):
    """Records an Event on each PersistentVolumeClaim that waits for a CSI driver to expand its volume."""

    name = "expand"
    user = service_account("kube-system", "expand-controller")
    component = "volume_expand"

    def start(self) -> None:
        """Watch PersistentVolumeClaims."""
        self.claims = self.watch(CLAIMS, self.on_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue a claim when its requested size first exceeds its capacity."""
        if wants_more(event.object) and not (event.old and wants_more(event.old)):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Record an ExternalExpanding Event if the claim still needs to be expanded."""
        claim: Obj | None = self.claims.by_key(key)
        if claim is not None and wants_more(claim):
            self.events.normal(claim, "ExternalExpanding", EXTERNAL)
        return None
