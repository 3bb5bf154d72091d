"""The replication manager: reconciles ReplicationControllers, the predecessors of ReplicaSets. Owns Pods.

A ReplicationController works like a ReplicaSet, but its selector is a plain map and its status has no
`terminatingReplicas`.

Upstream: `pkg/controller/replication`, which converts each object for the ReplicaSet controller. Here, the two
controllers share a base class.
"""

from core.kubernetes.controllers.pods.ownership import Matches
from core.kubernetes.controllers.workloads.replication import Replication
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.selectors import set_selector


class ReplicationControllerController(Replication):
    """Keeps the number of active Pods of each ReplicationController at `spec.replicas`."""

    name = "replication"
    user = service_account("kube-system", "replication-controller")
    resource = "replicationcontrollers"
    kind = "ReplicationController"
    counts_terminating = False

    def selector(self, owner: Obj) -> Matches:
        """Return a function that tests labels against the ReplicationController's selector, which is a plain map."""
        return set_selector(owner["spec"].get("selector") or {})
