"""The taint eviction controller: deletes Pods that do not tolerate a NoExecute taint on their node. Owns no resource.

A Pod without a matching toleration is deleted immediately, and one with `tolerationSeconds` after that time. By
default, admission lets Pods tolerate `not-ready` and `unreachable` for 300 s. The deletion is graceful: on an
unreachable node, the Pod stays Terminating until the kubelet confirms that it has stopped. A ReplicaSet replaces it
without waiting.

Upstream: `pkg/controller/tainteviction`, which ignores `timeAdded` and starts a timer in memory when it sees a taint.
This controller counts from when the API server stored the taint (`kube/timerecord.py`), so the count survives a fork
and a restart of the controller manager.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.kubernetes.controllers.pods.podstate import by_node
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.conditions import disruption, with_condition
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.requests import service_account
from core.lib.kube.taints import no_execute_taints, taint_name, tolerates
from core.lib.kube.timerecord import record_of
from core.lib.kube.times import parse_timestamp, timestamp
from core.lib.language import noted

EVICTING = "Marking for deletion Pod {key}"
CANCELLED = "Cancelling deletion of Pod {key}"
TARGET_REASON = "DeletionByTaintManager"
TARGET_TEXT = "Taint manager: deleting due to NoExecute taint"


class TaintEvictionController(Reconciler):
    """Deletes each Pod that does not tolerate, or no longer tolerates, the NoExecute taints of its node."""

    name = "taint-eviction"
    user = service_account("kube-system", "node-controller")
    in_flight_max = 400

    def start(self) -> None:
        """Watch Nodes and Pods, and index Pods by node."""
        self.waiting: set[str] = set()  # Pods with a pending eviction, to report its cancellation
        self.pods = self.informers("pods", assigned_node=by_node)
        self.nodes = self.watch("nodes", self.on_node)
        self.watch("pods", self.on_pod)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue the Pods of a node when its NoExecute taints change."""
        if event.type == "DELETED" or no_execute(event.object) == (no_execute(event.old) if event.old else []):
            return
        for pod in self.pods.by_index("assigned_node", event.key.name):
            meta = pod["metadata"]
            self.enqueue(f"{meta['namespace']}/{meta['name']}", event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue a Pod whose node has a NoExecute taint, and drop the pending eviction of a deleted Pod."""
        if event.type == "DELETED":
            self.waiting.discard(str(event.key))
            return
        node = self.nodes.get("", node_of(event.object)) if node_of(event.object) else None
        if node is not None and no_execute(node):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete the Pod if its toleration of the node's taints has expired. Otherwise, requeue it for that time."""
        pod: Obj | None = self.pods.by_key(key)
        if pod is None or is_deleting(pod):
            return None
        node = self.nodes.get("", node_of(pod)) if node_of(pod) else None
        remaining = seconds_until_eviction(pod, no_execute(node) if node else [], self.now)
        if remaining is None:
            if key in self.waiting:
                self.waiting.discard(key)
                self.events.normal(pod, "TaintManagerEviction", CANCELLED.format(key=key))
            return None
        if remaining > 0:
            self.waiting.add(key)
            return again(remaining)
        self.waiting.discard(key)
        self.events.normal(pod, "TaintManagerEviction", EVICTING.format(key=key))
        await self._evict(pod)
        return Result(note=noted("evicted"))

    async def _evict(self, pod: Obj) -> None:
        """Add the DisruptionTarget condition to the Pod, and delete it."""
        known = pod["status"].get("conditions") or []
        conditions = with_condition(known, disruption(timestamp(self.now), TARGET_REASON, TARGET_TEXT))
        try:
            if conditions is not known:
                await self.client.update_status("pods", {**pod, "status": pod["status"] | {"conditions": conditions}})
        except NotFound:
            return
        await send_ignoring_not_found(self.client, [pod_deletion(pod)])


def no_execute(node: Obj) -> list[Obj]:
    """Return the node's NoExecute taints, with the time at which each was really added as its `timeAdded`."""
    taints = no_execute_taints(node)
    added = record_of(node).tainted if taints else {}
    return [taint | {"timeAdded": added[name]} if (name := taint_name(taint)) in added else taint for taint in taints]


def seconds_until_eviction(pod: Obj, taints: list[Obj], now: float) -> float | None:
    """Return how many more seconds the Pod tolerates these NoExecute taints, or None if it does so indefinitely.

    As in Kubernetes, only the first toleration that matches a taint counts.
    """
    tolerations = pod["spec"].get("tolerations") or ()
    deadlines: list[float] = []
    for taint in taints:
        toleration = next((entry for entry in tolerations if tolerates(entry, taint)), None)
        if toleration is None:
            return 0.0
        if (seconds := toleration.get("tolerationSeconds")) is not None:
            deadlines.append(_toleration_start(pod, taint) + max(0, seconds))
    return max(0.0, min(deadlines) - now) if deadlines else None


def _toleration_start(pod: Obj, taint: Obj) -> float:
    """Return when `tolerationSeconds` starts to count: when the taint was added or the Pod scheduled, whichever is later."""
    scheduled = condition(pod, "PodScheduled")
    scheduled_at = (scheduled or {}).get("lastTransitionTime") or pod["metadata"]["creationTimestamp"]
    return max(parse_timestamp(scheduled_at), parse_timestamp(taint.get("timeAdded") or scheduled_at))
