"""The volume protection controller: delays the deletion of a PersistentVolume while it is bound to a claim.

The controller manages the finalizer `kubernetes.io/pv-protection`.

Upstream: `pkg/controller/volume/pvprotection`. Here, it shares its logic with the claim protection controller
(`protection.py`).
"""

from core.kubernetes.controllers.volumes.binding import BOUND
from core.kubernetes.controllers.volumes.protection import Protection
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.storage import VOLUME_PROTECTION, VOLUMES


class VolumeProtectionController(Protection):
    """Keeps a finalizer on each PersistentVolume until it is deleted and no longer bound."""

    name = "pv-protection"
    user = service_account("kube-system", "pv-protection-controller")
    resource, finalizer = VOLUMES, VOLUME_PROTECTION

    def start(self) -> None:
        """Watch PersistentVolumes."""
        self.watch(VOLUMES)

    def is_used(self, obj: Obj) -> bool:
        """Return whether the volume's phase is Bound."""
        return bool((obj.get("status") or {}).get("phase") == BOUND)
