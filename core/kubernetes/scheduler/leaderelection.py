"""Leader election for kube-scheduler."""

from core.kubernetes.client import LeaderElection
from core.lib.kube.requests import component


class SchedulerLease(LeaderElection):
    """The control loop that acquires and renews the Lease `kube-system/kube-scheduler`."""

    name = "leader-election"
    lease_name = "kube-scheduler"
    user = component("kube-scheduler")
