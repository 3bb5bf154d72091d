"""The leader election of the controller manager: only the instance that holds the Lease
`kube-system/kube-controller-manager` runs the controllers."""

from core.kubernetes.client import LeaderElection
from core.lib.kube.requests import component


class ControllerManagerLease(LeaderElection):
    """The Lease `kube-controller-manager` in kube-system."""

    name = "leader-election"
    lease_name = "kube-controller-manager"
    user = component("kube-controller-manager")
