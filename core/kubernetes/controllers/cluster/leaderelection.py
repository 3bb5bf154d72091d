"""The leader election of the controller manager: only the instance that holds the Lease
`kube-system/kube-controller-manager` runs the controllers.

Upstream: the leader election in `cmd/kube-controller-manager/app`, which wraps the controllers. Here, it is a control
loop beside them.
"""

from core.kubernetes.client import LeaderElection
from core.lib.kube.requests import component


class ControllerManagerLease(LeaderElection):
    """Acquires and renews the Lease `kube-system/kube-controller-manager` for one instance of the controller manager."""

    name = "leader-election"
    lease_name = "kube-controller-manager"
    user = component("kube-controller-manager")
