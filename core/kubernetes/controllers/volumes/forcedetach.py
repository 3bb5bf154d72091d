"""How long a node keeps a volume that no pod there wants any more. A pure rule.

The kubelet says what it has mounted; once it no longer does, the volume is free at once. A node that has fallen silent
says nothing, and may be writing still: so the volume is held for six minutes and then taken, or taken at once when
somebody vouches by the taint `node.kubernetes.io/out-of-service` that the machine is off. Reference:
`pkg/controller/volume/attachdetach/reconciler/reconciler.go`.
"""

from math import inf

from core.lib.kube.objects import Obj, is_true
from core.lib.kube.storage import mounted_on, unique_name
from core.lib.kube.taints import OUT_OF_SERVICE, is_tainted

UNMOUNT_WAIT = 360.0  # seconds; maxWaitForUnmountDuration


def seconds_until_detach(volume: Obj | None, node: Obj | None, unused_for: float) -> float:
    """Seconds until the volume may be detached: 0 is now, infinity as soon as the kubelet has unmounted it.

    volume, node   None: it was deleted. Of a node that is gone nobody knows what it has mounted
    """
    if volume is None:
        return 0.0
    if node is not None and (unique_name(volume) not in mounted_on(node) or is_tainted(node, OUT_OF_SERVICE)):
        return 0.0
    if node is not None and is_true(node, "Ready"):
        return inf
    return max(0.0, UNMOUNT_WAIT - unused_for)
