"""The replication manager: reconciles ReplicationControllers, the predecessors of ReplicaSets. Owns Pods.

Watches ReplicationControllers and pods. Desired against actual as for a ReplicaSet; the selector is a plain map, and the
status has no `terminatingReplicas`. Behaves like the real one's `pkg/controller/replication/replication_controller.go`,
which is an adapter around the ReplicaSet controller too.
"""

from core.kubernetes.controllers.pods.ownership import Matches
from core.kubernetes.controllers.workloads.replication import Replication
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.selectors import set_selector


class ReplicationControllerController(Replication):
    """One key a ReplicationController: the same, as it was called before there were groups and set-based selectors."""

    name = "replication"
    user = service_account("kube-system", "replication-controller")
    resource = "replicationcontrollers"
    kind = "ReplicationController"
    counts_terminating = False

    def selector(self, owner: Obj) -> Matches:
        """Plain labels, not a LabelSelector."""
        return set_selector(owner["spec"].get("selector") or {})
