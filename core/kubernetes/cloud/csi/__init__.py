"""Provisions, attaches, resizes and deletes simulated disks as the CSI driver `disk.csi.cluster-viz.dev`.

Only the disks are simulated. The driver works through PersistentVolumeClaims, PersistentVolumes and VolumeAttachments.
The kubelet handles the node side.

Upstream: the sidecars external-provisioner, external-attacher and external-resizer of `kubernetes-csi`. Here, they run
in the cloud controller manager instead of their own Pods. While it is down, claims stay pending and nothing new is
attached, but attached volumes keep working.

Start with: `provisioner.py`.
"""

from core.kubernetes.cloud.csi.attacher import DiskAttacher
from core.kubernetes.cloud.csi.provisioner import DiskProvisioner
from core.kubernetes.cloud.csi.resizer import DiskResizer

__all__ = ["DiskAttacher", "DiskProvisioner", "DiskResizer"]
