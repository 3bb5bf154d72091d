"""The DaemonSet controller: runs one Pod on each eligible node. Owns Pods and ControllerRevisions.

A node is eligible if it matches the template's node selector and affinity, and the Pod tolerates its taints. The
controller adds tolerations for cordoned nodes and node problems. It gives each Pod a required affinity for one node,
and the scheduler binds the Pod. `daemonpods.py` plans the changes, including rolling updates.

Upstream: `pkg/controller/daemon`. This controller plans missing Pods and the rolling update in one pass. It backs off
before it replaces any finished Pod, also one that succeeded and also with `maxSurge`. It deletes its Pods on a deleted
node, which Kubernetes leaves to the Pod garbage collector.
"""

from typing import Any, NamedTuple

from core.kubernetes.client import Context, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import OWNER_INDEXES, adopt_and_release
from core.kubernetes.controllers.pods.podcontrol import create_pods, delete_pods
from core.kubernetes.controllers.pods.podowner import PodOwner
from core.kubernetes.controllers.pods.podstate import available_in, next_available_in
from core.kubernetes.controllers.workloads import daemonpods, history
from core.kubernetes.controllers.workloads.daemonpods import Placement, Plan
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.pods import is_ready, phase_of
from core.lib.kube.requests import service_account
from core.lib.language import noted

BURST = 250  # pods created or deleted in one reconciliation
BACKOFF, BACKOFF_MAX = 1.0, 900.0  # seconds until a failed pod is replaced on the same node
FAILED_POD = "Found failed daemon pod {namespace}/{name} on node {node}, will try to kill it"
SUCCEEDED_POD = "Found succeeded daemon pod {namespace}/{name} on node {node}, will try to delete it"


class Backoff(NamedTuple):
    """The delay before a node's finished Pod is replaced, and when it ends. A new `generation` of the spec resets it."""

    generation: int
    delay: float = 0.0
    until: float = 0.0


class DaemonSetController(PodOwner):
    """Runs one Pod of each DaemonSet on every eligible node. The backoff for failed Pods is kept in memory."""

    name = "daemonset"
    user = service_account("kube-system", "daemon-set-controller")
    resource = "daemonsets.apps"
    kind = "DaemonSet"

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.backoff: dict[tuple[str, str], Backoff] = {}  # by key and node

    def start(self) -> None:
        """Watch DaemonSets, Pods, Nodes and ControllerRevisions."""
        super().start()
        self.nodes = self.watch("nodes", self.on_node)
        self.revisions = self.watch(history.RESOURCE, self.on_revision, **OWNER_INDEXES)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue every DaemonSet when a node is added or deleted, or when its labels or taints change."""
        if event.type == "MODIFIED" and event.old is not None and _constraints(event.old) == _constraints(event.object):
            return
        for key in self.sets.objects:
            self.enqueue(key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Record the DaemonSet's revision, create and delete Pods to match the eligible nodes, and update its status."""
        owner: Obj | None = self.sets.by_key(key)
        if owner is None:
            self.backoff = {known: delay for known, delay in self.backoff.items() if known[0] != key}
            return None
        claimed = self.claim_pods(owner)
        if not claimed.is_settled:
            await adopt_and_release(self.client, "pods", owner, claimed)
            return None  # the changed Pods enqueue the key again
        if is_deleting(owner):
            return None
        owned = history.claim_revisions(self.revisions, owner)
        if not owned.is_settled:
            await adopt_and_release(self.client, history.RESOURCE, owner, owned)
            return None  # the changed revisions enqueue the key again
        revisions = owned.kept
        collisions = (owner.get("status") or {}).get("collisionCount", 0)
        revision, collisions = await history.ensure_revision(self.client, owner, revisions, collisions)
        digest = history.hash_of(revision)
        placements = daemonpods.placements_for(owner, self.nodes, claimed.kept)
        has_pod = [bool(placement.pods) for placement in placements if placement.should_run]
        self.compare(key, (noted("nodes that run its Pod"), sum(has_pod), len(has_pod)))
        plan = daemonpods.plan(owner, placements, digest, self._availability(owner))
        wait, error = await self._sync_nodes(key, owner, plan, digest)
        live = {digest, *map(history.hash_of, claimed.kept)}
        named = {each["metadata"]["name"] for each in revisions if history.hash_of(each) in live}
        await history.truncate_history(self.client, owner, revisions, named)
        status = self._calculate_status(owner, placements, digest, collisions)
        if status != owner.get("status"):
            await self.client.update_status(self.resource, {**owner, "status": status})
        until_available = next_available_in(claimed.kept, owner["spec"].get("minReadySeconds") or 0, self.now)
        waits = [each for each in (wait, until_available) if each]
        return self.requeue(key, min(waits, default=0.0), error)

    async def _sync_nodes(self, key: str, owner: Obj, plan: Plan, digest: str) -> tuple[float, ApiError | None]:
        """Delete and create the planned Pods. Return the seconds until a node's backoff ends, and the first error."""
        waits = [self._check_backoff(key, owner, pod) for pod in plan.ended]
        ended = [pod for pod, wait in zip(plan.ended, waits, strict=True) if not wait]
        deleted = await delete_pods(self, owner, [*ended, *plan.delete][:BURST])
        pods = [daemonpods.pod_for(owner, node, digest) for node in plan.create[:BURST]]
        created = await create_pods(self, owner, pods)
        return min((wait for wait in waits if wait), default=0.0), deleted.error or created.error

    def _check_backoff(self, key: str, owner: Obj, pod: Obj) -> float:
        """Return the seconds until a finished daemon Pod can be replaced.

        If that is 0, also record an Event and double the backoff for the Pod's node.
        """
        node, meta = daemonpods.target_node_name(pod), pod["metadata"]
        generation = owner["metadata"].get("generation", 0)
        known = self.backoff.get((key, node))
        _, delay, until = known if known and known.generation == generation else Backoff(generation)
        if until > self.now:
            return until - self.now
        delay = BACKOFF if self.now - until > 2 * BACKOFF_MAX else min(delay * 2 or BACKOFF, BACKOFF_MAX)
        self.backoff[key, node] = Backoff(generation, delay, self.now + delay)
        fields = {"namespace": meta["namespace"], "name": meta["name"], "node": node}
        if phase_of(pod) == "Failed":
            self.events.warning(owner, "FailedDaemonPod", FAILED_POD.format(**fields))
        else:
            self.events.normal(owner, "SucceededDaemonPod", SUCCEEDED_POD.format(**fields))
        return 0.0

    def _availability(self, owner: Obj) -> daemonpods.IsAvailable:
        seconds = owner["spec"].get("minReadySeconds") or 0
        return lambda pod: available_in(pod, seconds, self.now) == 0 and not is_deleting(pod)

    def _calculate_status(
        self, owner: Obj, placements: list[Placement], digest: str, collisions: int
    ) -> dict[str, Any]:
        """Return the DaemonSet's status, which counts only the oldest Pod of each node."""
        seconds = owner["spec"].get("minReadySeconds") or 0
        desired = current = misscheduled = ready = available = updated = 0
        for placement in placements:
            if not placement.should_run:
                misscheduled += bool(placement.pods)
                continue
            desired += 1
            if not placement.pods:
                continue
            current += 1
            pod = placement.pods[0]
            ready += is_ready(pod)
            updated += history.hash_of(pod) == digest
            available += available_in(pod, seconds, self.now) == 0
        status: dict[str, Any] = {
            "currentNumberScheduled": current,
            "numberMisscheduled": misscheduled,
            "desiredNumberScheduled": desired,
            "numberReady": ready,
            "observedGeneration": owner["metadata"].get("generation", 0),
        }
        numbers = {
            "updatedNumberScheduled": updated,
            "numberAvailable": available,
            "numberUnavailable": desired - available,
            "collisionCount": collisions,
        }
        return status | {name: number for name, number in numbers.items() if number}


def _constraints(node: Obj) -> tuple[Any, Any]:
    """Return the node's labels and taints, which determine the DaemonSets that run on it."""
    return labels_of(node), node["spec"].get("taints")
