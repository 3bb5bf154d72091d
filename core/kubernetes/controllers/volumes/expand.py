"""The expand controller: hands the expansion of a claim over to the driver of its volume. Owns no resource.

Watches claims. All volumes that can grow here belong to a CSI driver, which enlarges them itself
(`core/kubernetes/cloud/csi/resizer.py`); so what is left is to say whom the claim waits for. Behaves like the real one's
`pkg/controller/volume/expand/expand_controller.go`.
"""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIMS, wants_more

EXTERNAL = "waiting for an external controller to expand this PVC"


class ExpandController(Reconciler):
    """One key a claim."""

    name = "expand"
    user = service_account("kube-system", "expand-controller")
    component = "volume_expand"

    def start(self) -> None:
        """Only a claim that asks for more than it did."""
        self.claims = self.watch(CLAIMS, self.on_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """The same wish is told once."""
        if wants_more(event.object) and not (event.old and wants_more(event.old)):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Say who is to do it."""
        claim: Obj | None = self.claims.by_key(key)
        if claim is not None and wants_more(claim):
            self.events.normal(claim, "ExternalExpanding", EXTERNAL)
        return None
