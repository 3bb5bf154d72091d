"""The taint eviction controller: deletes Pods that do not tolerate a NoExecute taint on their node. Owns no resource.

Watches Nodes and pods. Desired: no pod stays on a tainted node longer than it tolerates: not at all without a matching
toleration, for `tolerationSeconds` with one that has a limit, for ever with one that has none; actual: the taints, when
they were added, and the tolerations. Most pods tolerate `not-ready` and `unreachable` for 300 s, because admission adds
that to every pod: this is why the pods of a dead node move 300 s after it was tainted. The pod is only asked to go: while
the kubelet of an unreachable node does not answer it stays Terminating, since nobody knows whether it still runs; its
replacement is created at once. Behaves like the real one's `pkg/controller/tainteviction/taint_eviction.go`.

The real controller ignores `timeAdded` and starts a timer in memory when it sees a taint. This one counts from when the API
server stored the taint (`core.lib.kube.timerecord`), so the count survives a fork and also a restart of the controller
manager.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.kubernetes.controllers.pods.podstate import by_node
from core.lib.kube.conditions import disruption, with_condition
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import is_finished, node_of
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
    """One key a pod. Memory that may be lost: whose time runs, in order to say when it no longer does."""

    name = "taint-eviction"
    user = service_account("kube-system", "node-controller")
    in_flight_max = 400

    def start(self) -> None:
        """Pods are found by their node, for when that is tainted."""
        self.waiting: set[str] = set()  # pods whose time runs; only so as to tell when it no longer does
        self.pods = self.informers("pods", assigned_node=by_node)
        self.nodes = self.watch("nodes", self.on_node)
        self.watch("pods", self.on_pod)

    def on_node(self, event: WatchEvent) -> None:
        """Only a change of its NoExecute taints concerns the pods there."""
        if event.type == "DELETED" or no_execute(event.object) == (no_execute(event.old) if event.old else []):
            return
        for pod in self.pods.by_index("assigned_node", event.key.name):
            meta = pod["metadata"]
            self.enqueue(f"{meta['namespace']}/{meta['name']}", event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """A pod that came to a tainted node, or changed there."""
        if event.type == "DELETED":
            self.waiting.discard(str(event.key))
            return
        node = self.nodes.get("", node_of(event.object)) if node_of(event.object) else None
        if node is not None and no_execute(node):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete the pod when the time it tolerates the taints is over, else come back then."""
        pod: Obj | None = self.pods.by_key(key)
        if pod is None or is_deleting(pod) or is_finished(pod):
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
        """Say why on the pod, then ask for its deletion."""
        known = pod["status"].get("conditions") or []
        conditions = with_condition(known, disruption(timestamp(self.now), TARGET_REASON, TARGET_TEXT))
        try:
            if conditions is not known:
                await self.client.update_status("pods", {**pod, "status": pod["status"] | {"conditions": conditions}})
        except NotFound:
            return
        (response,) = await self.client.batch([pod_deletion(pod)])
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response


def no_execute(node: Obj) -> list[Obj]:
    """Return the node's NoExecute taints, with the time at which each was really added as its `timeAdded`."""
    taints = no_execute_taints(node)
    added = record_of(node).tainted if taints else {}
    return [taint | {"timeAdded": added[name]} if (name := taint_name(taint)) in added else taint for taint in taints]


def seconds_until_eviction(pod: Obj, taints: list[Obj], now: float) -> float | None:
    """Seconds the pod may stay on a node with these NoExecute taints; None: for ever.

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
    """When the pod's time on the tainted node began: when the taint was put on, or when the pod came."""
    scheduled = condition(pod, "PodScheduled")
    scheduled_at = (scheduled or {}).get("lastTransitionTime") or pod["metadata"]["creationTimestamp"]
    return max(parse_timestamp(scheduled_at), parse_timestamp(taint.get("timeAdded") or scheduled_at))
