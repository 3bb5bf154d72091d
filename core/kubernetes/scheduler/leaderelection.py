"""The Lease `kube-system/kube-scheduler`, by which the scheduler is known to work."""

from core.kubernetes.client import LeaderElection
from core.lib.kube.requests import component


class SchedulerLease(LeaderElection):
    """The Lease `kube-scheduler` in kube-system."""

    name = "leader-election"
    lease_name = "kube-scheduler"
    user = component("kube-scheduler")
