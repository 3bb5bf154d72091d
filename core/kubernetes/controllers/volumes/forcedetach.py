"""Decides when a volume can be detached from a node whose Pods no longer use it.

Normally, that is as soon as the kubelet reports it as unmounted. An unhealthy node may still be writing, so the volume
is force detached only after six minutes, or when an administrator adds the taint `node.kubernetes.io/out-of-service`.

Upstream: `pkg/controller/volume/attachdetach/reconciler`.
"""

from math import inf

from core.lib.kube.objects import Obj, is_true
from core.lib.kube.storage import mounted_on, unique_name
from core.lib.kube.taints import OUT_OF_SERVICE, is_tainted

UNMOUNT_WAIT = 360.0  # seconds; maxWaitForUnmountDuration


def seconds_until_detach(volume: Obj | None, node: Obj | None, unused_for: float) -> float:
    """Return the seconds until a volume can be detached, at least 0, or infinity while a ready node has it mounted.

    `unused_for` is how long no Pod on the node has needed it. `volume` or `node` is None if it was deleted. A deleted
    node counts as unhealthy, because its mounts are unknown.
    """
    if volume is None:
        return 0.0
    if node is not None and (unique_name(volume) not in mounted_on(node) or is_tainted(node, OUT_OF_SERVICE)):
        return 0.0
    if node is not None and is_true(node, "Ready"):
        return inf
    return max(0.0, UNMOUNT_WAIT - unused_for)
