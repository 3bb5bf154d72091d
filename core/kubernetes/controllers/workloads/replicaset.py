"""The ReplicaSet controller: creates and deletes Pods to keep their number at `spec.replicas`. Owns Pods.

The controller compares `spec.replicas` with the active Pods that the ReplicaSet owns. `replication.py` has the
reconciliation, which ReplicationControllers share.

Upstream: `pkg/controller/replicaset`. This controller needs no expectations. After it has created or deleted Pods, it
leaves the status update to the next reconciliation.
"""

from collections.abc import Iterable

from core.kubernetes.controllers.pods.podstate import is_active
from core.kubernetes.controllers.workloads.replication import Replication
from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.requests import service_account


class ReplicaSetController(Replication):
    """Keeps the number of active Pods of each ReplicaSet at `spec.replicas`."""

    name = "replicaset"
    user = service_account("kube-system", "replicaset-controller")
    resource = "replicasets.apps"
    kind = "ReplicaSet"

    def neighbours(self, owner: Obj, pods: list[Obj]) -> list[Obj]:
        """Return the active Pods of all ReplicaSets of the same Deployment, so that a scale-down keeps them spread out."""
        workload = controller_of(owner)
        if workload is None:
            return pods
        siblings: Iterable[Obj] = self.sets.by_index("controller_uid", workload["uid"])
        return [
            pod
            for sibling in siblings
            for pod in self.pods.by_index("controller_uid", sibling["metadata"]["uid"])
            if is_active(pod)
        ]
