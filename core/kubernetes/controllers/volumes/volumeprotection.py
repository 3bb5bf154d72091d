"""The volume protection controller: delays the deletion of a PersistentVolume while it is bound to a claim.

Owns the finalizer `kubernetes.io/pv-protection`. Watches volumes. Behaves like the real one's
`pkg/controller/volume/pvprotection/pv_protection_controller.go`.
"""

from core.kubernetes.controllers.volumes.binding import BOUND
from core.kubernetes.controllers.volumes.protection import Protection
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.storage import VOLUME_PROTECTION, VOLUMES


class VolumeProtectionController(Protection):
    """The phase says whether a claim has it."""

    name = "pv-protection"
    user = service_account("kube-system", "pv-protection-controller")
    resource, finalizer = VOLUMES, VOLUME_PROTECTION

    def start(self) -> None:
        """Volumes alone: their phase tells of the claims."""
        self.watch(VOLUMES)

    def is_used(self, obj: Obj) -> bool:
        """Whether it is bound."""
        return bool((obj.get("status") or {}).get("phase") == BOUND)
