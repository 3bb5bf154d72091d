"""Reconciles Deployments: watches them with their ReplicaSets and Pods, and advances each rollout by one step."""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.reconciler import by_controller_uid
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import (
    OWNER_INDEXES,
    Matches,
    adopt_and_release,
    claim_objects,
)
from core.kubernetes.controllers.workloads.deployment.newset import find_new_replica_set
from core.kubernetes.controllers.workloads.deployment.progress import is_complete
from core.kubernetes.controllers.workloads.deployment.revisions import (
    cleanup_deployment,
    revision_number,
    sync_revision,
)
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout, strategy_of
from core.kubernetes.controllers.workloads.deployment.status import current_status, sync_status
from core.kubernetes.controllers.workloads.deployment.strategies import STRATEGIES, is_scaling_event, scale
from core.lib.kube.objects import Obj, controller_of, is_deleting, labels_of
from core.lib.kube.requests import service_account
from core.lib.kube.selectors import object_selector

SELECTS_ALL = "This deployment is selecting all pods. A non-empty selector is required."


class DeploymentController(Reconciler):
    """Rolls out each Deployment by scaling its ReplicaSets. It keeps no state between reconciliations."""

    name = "deployment"
    user = service_account("kube-system", "deployment-controller")

    def start(self) -> None:
        """Watch Deployments, ReplicaSets and Pods. Index ReplicaSets by their controller's UID, and orphans by namespace."""
        self.deployments = self.watch("deployments.apps")
        self.sets = self.watch("replicasets.apps", self.on_set, **OWNER_INDEXES)
        self.pods = self.watch("pods", self.on_pod, controller_uid=by_controller_uid)

    def on_set(self, event: WatchEvent) -> None:
        """Enqueue the ReplicaSet's Deployment. For an orphan, enqueue every Deployment that could adopt it."""
        self.enqueue_owner("Deployment")(event)
        if event.type != "DELETED" and controller_of(event.object) is None:
            for key, deployment in self.deployments.objects.items():
                if key.namespace == event.key.namespace and _matches(deployment)(labels_of(event.object)):
                    self.enqueue(key, event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the Deployment of a deleted Pod if it uses the Recreate strategy, which waits for the old Pods to go."""
        if event.type != "DELETED":
            return
        owner = controller_of(event.object)
        replica_set = self.sets.get(event.key.namespace, owner["name"]) if owner else None
        workload = controller_of(replica_set) if replica_set else None
        if workload is None:
            return
        deployment = self.deployments.get(event.key.namespace, workload["name"])
        if deployment is not None and strategy_of(deployment) == "Recreate":
            self.enqueue(f"{event.key.namespace}/{workload['name']}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Adopt and release ReplicaSets, or else take the next step of the rollout and update the Deployment's status."""
        deployment: Obj | None = self.deployments.by_key(key)
        if deployment is None:
            return None
        selector = deployment["spec"]["selector"]
        if not selector.get("matchLabels") and not selector.get("matchExpressions"):
            self.events.warning(deployment, "SelectingAll", SELECTS_ALL)
            return None
        claimed = claim_objects(
            deployment,
            _matches(deployment),
            self.sets.by_index("controller_uid", deployment["metadata"]["uid"]),
            self.sets.by_index("orphan_namespace", deployment["metadata"]["namespace"]),
        )
        if not claimed.is_settled:
            await adopt_and_release(self.client, "replicasets.apps", deployment, claimed)
            return None  # the changed ReplicaSets enqueue the key again
        new = find_new_replica_set(deployment["spec"]["template"], claimed.kept)
        old = sorted((entry for entry in claimed.kept if entry is not new), key=revision_number)
        rollout = Rollout(self.client, self.events, self.pods, self.now, deployment, new, old)
        if is_deleting(deployment):
            return await sync_status(rollout)
        self.compare(key, *rollout.comparisons)
        if deployment["spec"].get("paused") or is_scaling_event(rollout):
            await sync_revision(rollout)
            await scale(rollout)
        else:
            await STRATEGIES[strategy_of(deployment)](rollout)
        if is_complete(deployment, current_status(rollout)):
            await cleanup_deployment(rollout)
        return await sync_status(rollout)


def _matches(deployment: Obj) -> Matches:
    return object_selector(deployment["spec"]["selector"])
