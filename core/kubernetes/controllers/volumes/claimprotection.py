"""The claim protection controller: delays the deletion of a PersistentVolumeClaim until no scheduled Pod uses it.

The controller manages the finalizer `kubernetes.io/pvc-protection`.

Upstream: `pkg/controller/volume/pvcprotection`, which confirms with the API server that no Pod uses the claim. This
controller relies on its informer.
"""

from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.volumes.protection import Protection
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIM_PROTECTION, CLAIMS, by_claim


class ClaimProtectionController(Protection):
    """Keeps a finalizer on each PersistentVolumeClaim until it is deleted and no scheduled Pod uses it.

    An unscheduled Pod does not count, because it cannot start with a claim that is being deleted.
    """

    name = "pvc-protection"
    user = service_account("kube-system", "pvc-protection-controller")
    resource, finalizer = CLAIMS, CLAIM_PROTECTION

    def start(self) -> None:
        """Watch PersistentVolumeClaims and Pods."""
        self.watch(CLAIMS)
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the claims of a deleted Pod."""
        if event.type == "DELETED":
            for key in by_claim(event.object):
                self.enqueue(key, event.revision)

    def is_used(self, obj: Obj) -> bool:
        """Return whether a scheduled Pod uses the claim."""
        return any(node_of(pod) for pod in self.pods.by_index("claims", str(key_of(obj))))
