"""The Pod garbage collector: deletes orphaned Pods and excess terminated Pods. Owns no resource.

Every 20 s, the controller force deletes these Pods, because no kubelet has to stop them:

- The oldest terminated Pods, if there are more than `--terminated-pod-gc-threshold`
- Pods whose Node has been missing for 40 s
- Terminating Pods that were never scheduled, or whose node is not ready and has the `out-of-service` taint

Upstream: `pkg/controller/podgc`. This controller stops its timer while the cluster has no Pods, and orders terminated
Pods only by age.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.calls import update_request
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.context import ManagerContext
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.lib.kube import unreadable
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
ENDED_MAX = 12_500  # the default of --terminated-pod-gc-threshold

ORPHANED = "PodGC: node no longer exists"


class PodGCController(Reconciler):
    """Checks all Pods every 20 seconds, and force deletes orphaned Pods and excess terminated ones."""

    name = "podgc"
    user = service_account("kube-system", "pod-garbage-collector")
    KEY = "pods"

    def __init__(self, context: ManagerContext) -> None:
        super().__init__(context)
        self.threshold = ENDED_MAX if context.terminated_pods_max is None else context.terminated_pods_max

    def start(self) -> None:
        """Watch Pods and cache Nodes. The periodic check starts when the first Pod appears."""
        self.runs = False  # whether the next check is scheduled
        self.missing: dict[str, float] = {}  # node → when it was first found missing
        self.nodes, self.pods = self.informers("nodes"), self.informers("pods")
        self.watch("pods", self.on_pod)

    def on_pod(self, event: WatchEvent) -> None:
        """Start the periodic check when a Pod is added, unless it is already running."""
        if event.type == "ADDED" and not self.runs:
            self.runs = True
            self.enqueue(self.KEY, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Force delete excess terminated Pods and those that no kubelet can finish, and schedule the next check."""
        pods: list[Obj] = list(self.pods)
        garbage = {id(pod): pod for pod in [*self._excess(pods), *self._orphaned(pods), *self._stuck(pods)]}
        for pod in garbage.values():
            try:
                await self._mark_failed_and_delete(pod)
            except Exception as error:
                unreadable.report(error, pod)
        self.runs = bool(pods)
        note = noted_n("removed one Pod", "removed {count} Pods", len(garbage)) if garbage else ""
        return again(PERIOD, note) if pods else None

    def _excess(self, pods: list[Obj]) -> list[Obj]:
        terminated = unreadable.select(is_finished, pods)
        is_disabled = self.threshold <= 0
        if is_disabled or len(terminated) <= self.threshold:
            return []
        terminated.sort(key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]))
        return terminated[: len(terminated) - self.threshold]

    def _orphaned(self, pods: list[Obj]) -> list[Obj]:
        """Return the Pods whose Node has been missing for the quarantine time, which lets a node register again."""
        orphans = [pod for pod in pods if node_of(pod) and self.nodes.get("", node_of(pod)) is None]
        names = dict.fromkeys(map(node_of, orphans))
        self.missing = {name: self.missing.get(name, self.now) for name in names}
        return [pod for pod in orphans if self.now - self.missing[node_of(pod)] >= QUARANTINE]

    def _stuck(self, pods: list[Obj]) -> list[Obj]:
        """Return the terminating Pods that are unscheduled or on an out-of-service node."""
        return unreadable.select(self._has_no_kubelet, filter(is_deleting, pods))

    def _has_no_kubelet(self, pod: Obj) -> bool:
        node = self.nodes.get("", node_of(pod)) if node_of(pod) else None
        return not node_of(pod) or (node is not None and is_out_of_service(node))

    async def _mark_failed_and_delete(self, pod: Obj) -> None:
        """Force delete a Pod. If it has not finished, first set its phase to Failed so that its Job counts it."""
        request = pod_deletion(pod, gracePeriodSeconds=0)
        requests = [request] if is_finished(pod) else [update_request("pods", self._failed(pod), "status"), request]
        response = (await self.client.batch(requests))[-1]
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response

    def _failed(self, pod: Obj) -> Obj:
        status: Obj = (pod.get("status") or {}) | {"phase": "Failed"}
        if node_of(pod) and self.nodes.get("", node_of(pod)) is None:
            target = disruption(timestamp(self.now), "DeletionByPodGC", ORPHANED)
            status["conditions"] = with_condition(status.get("conditions"), target)
        return {**pod, "status": status}


def is_out_of_service(node: Obj) -> bool:
    """Return whether the terminating Pods of a node are force deleted."""
    return not is_true(node, "Ready") and is_tainted(node, OUT_OF_SERVICE)
