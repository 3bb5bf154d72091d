"""The checks of kubelet admission that read the node's disk. They precede `admission.py`.

Upstream: the `PodAdmitHandler`s of `pkg/kubelet/sysctl` and `pkg/kubelet/eviction`.
"""

from core.kubernetes.kubelet.admission import Rejection, refuse_under_pressure
from core.kubernetes.kubelet.node import pressures_of
from core.kubernetes.kubelet.sysctls import refuse_sysctls
from core.kubernetes.runtime import Disk
from core.lib.kube.objects import Obj


def refuse_by_node_state(pod: Obj, disk: Disk, now: float) -> Rejection | None:
    """Return the rejection of a new Pod for a forbidden sysctl or for node pressure, or None."""
    forbidden = refuse_sysctls(pod, disk.settings.unsafe_sysctls)
    if forbidden:
        return forbidden
    return refuse_under_pressure(pod, pressures_of(disk, now))
