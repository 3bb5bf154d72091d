"""The claim protection controller: delays the deletion of a PersistentVolumeClaim until no scheduled Pod uses it.

Owns the finalizer `kubernetes.io/pvc-protection`. Watches claims and pods. Behaves like the real one's
`pkg/controller/volume/pvcprotection/pvc_protection_controller.go`.
"""

from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.volumes.protection import Protection
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIM_PROTECTION, CLAIMS, by_claim


class ClaimProtectionController(Protection):
    """A pod that has no node yet does not count: its kubelet would refuse a claim that is being deleted."""

    name = "pvc-protection"
    user = service_account("kube-system", "pvc-protection-controller")
    resource, finalizer = CLAIMS, CLAIM_PROTECTION

    def start(self) -> None:
        """A pod that ends may be the last to use a claim."""
        self.watch(CLAIMS)
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)

    def on_pod(self, event: WatchEvent) -> None:
        """Only its end sets a claim free."""
        if event.type == "DELETED":
            for key in by_claim(event.object):
                self.enqueue(key, event.revision)

    def is_used(self, obj: Obj) -> bool:
        """Whether a pod that was given a node names the claim."""
        return any(node_of(pod) for pod in self.pods.by_index("claims", str(key_of(obj))))
