"""The Pod garbage collector: deletes orphaned Pods and excess terminated Pods. Owns no resource.

Looks every 20 s, at pods and Nodes. Desired: no pod stays that is bound to a node which has been gone for 40 s, or is
being deleted without ever having been scheduled, or is being deleted on a node that an administrator declared out of
service, and no more than 12,500 ended ones, the oldest going first; actual: the pods that are there. They are removed at
once, without a grace period: there is no kubelet to stop them. Behaves like the real one's
`pkg/controller/podgc/gc_controller.go`.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.calls import update_request
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.lib.kube.conditions import disruption, with_condition
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, is_deleting, is_true
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.requests import service_account
from core.lib.kube.taints import OUT_OF_SERVICE, is_tainted
from core.lib.kube.times import timestamp
from core.lib.language import noted_n

PERIOD = 20.0  # seconds; gcCheckPeriod
QUARANTINE = 40.0  # seconds a node must have been gone; nodeQuarantineTime
ENDED_MAX = 12_500  # --terminated-pod-gc-threshold

ORPHANED = "PodGC: node no longer exists"


class PodGCController(Reconciler):
    """One key for all pods, looked at every twenty seconds."""

    name = "podgc"
    user = service_account("kube-system", "pod-garbage-collector")
    KEY = "pods"

    def start(self) -> None:
        """The first pod sets it going; without pods it sleeps."""
        self.runs = False  # whether the next look is arranged for
        self.missing: dict[str, float] = {}  # node → since when pods name it though it does not exist
        self.nodes, self.pods = self.informers("nodes"), self.informers("pods")
        self.watch("pods", self.on_pod)

    def on_pod(self, event: WatchEvent) -> None:
        """Without any pods there is nothing to look for; the first one starts the rounds."""
        if event.type == "ADDED" and not self.runs:
            self.runs = True
            self.enqueue(self.KEY, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete ended pods beyond the limit, and those that no kubelet will ever end."""
        pods: list[Obj] = list(self.pods)
        garbage = {id(pod): pod for pod in [*self._excess(pods), *self._orphaned(pods), *self._stuck(pods)]}
        for pod in garbage.values():
            await self._mark_failed_and_delete(pod)
        self.runs = bool(pods)
        note = noted_n("removed one Pod", "removed {count} Pods", len(garbage)) if garbage else ""
        return again(PERIOD, note) if pods else None

    def _excess(self, pods: list[Obj]) -> list[Obj]:
        terminated = [pod for pod in pods if is_finished(pod)]
        if len(terminated) <= ENDED_MAX:
            return []
        terminated.sort(key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]))
        return terminated[: len(terminated) - ENDED_MAX]

    def _orphaned(self, pods: list[Obj]) -> list[Obj]:
        """Pods of nodes that have been gone for a while: a node may only be registering anew."""
        orphans = [pod for pod in pods if node_of(pod) and self.nodes.get("", node_of(pod)) is None]
        names = dict.fromkeys(map(node_of, orphans))
        self.missing = {name: self.missing.get(name, self.now) for name in names}
        return [pod for pod in orphans if self.now - self.missing[node_of(pod)] >= QUARANTINE]

    def _stuck(self, pods: list[Obj]) -> list[Obj]:
        """Pods being deleted that no kubelet will ever finish."""
        found = []
        for pod in pods:
            if not is_deleting(pod):
                continue
            node = self.nodes.get("", node_of(pod)) if node_of(pod) else None
            if not node_of(pod) or (node is not None and _is_out_of_service(node)):
                found.append(pod)
        return found

    async def _mark_failed_and_delete(self, pod: Obj) -> None:
        """Mark a pod that had not ended as failed, so that a Job counts it, and remove it."""
        request = pod_deletion(pod, gracePeriodSeconds=0)
        requests = [request] if is_finished(pod) else [update_request("pods", self._failed(pod), "status"), request]
        response = (await self.client.batch(requests))[-1]
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response

    def _failed(self, pod: Obj) -> Obj:
        status = (pod.get("status") or {}) | {"phase": "Failed"}
        if node_of(pod) and self.nodes.get("", node_of(pod)) is None:
            target = disruption(timestamp(self.now), "DeletionByPodGC", ORPHANED)
            status["conditions"] = with_condition(status.get("conditions"), target)
        return {**pod, "status": status}


def _is_out_of_service(node: Obj) -> bool:
    return not is_true(node, "Ready") and is_tainted(node, OUT_OF_SERVICE)
