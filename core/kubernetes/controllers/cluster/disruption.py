"""The disruption controller: calculates how many Pods of a workload can be evicted at once. Owns the status of
PodDisruptionBudgets.

`status.disruptionsAllowed` is the number of healthy Pods above what the budget requires. A percentage refers to the
desired replicas of the workloads, not to the Pods that exist. The Eviction API decrements the number and lists the Pod
in `status.disruptedPods`, so that it stops counting as healthy before the controller sees its deletion. Such an entry
expires after two minutes.

Upstream: `pkg/controller/disruption`. This controller reads the replicas only of built-in workloads, and not the scale
subresource of custom resources. It ignores the owners of finished Pods, and does not reset stale DisruptionTarget
conditions.
"""

from typing import Any

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.workloads.replicas import replicas_of, scaled
from core.lib.kube import unreadable
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.go.selectors import format_selector
from core.lib.kube.objects import Obj, controller_of, is_deleting, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.requests import service_account
from core.lib.kube.resources import find_by_kind
from core.lib.kube.selectors import matches
from core.lib.kube.times import parse_timestamp, timestamp

BUDGETS = "poddisruptionbudgets.policy"
DELETION_TIMEOUT = 120.0  # seconds an eviction counts before its pod is seen to go
ALLOWED = "DisruptionAllowed"
SUFFICIENT, INSUFFICIENT, SYNC_FAILED = "SufficientPods", "InsufficientPods", "SyncFailed"

SCALED = {
    # kind of a pod's controller → its resource
    "ReplicaSet": "replicasets.apps",
    "ReplicationController": "replicationcontrollers",
    "StatefulSet": "statefulsets.apps",
}

NO_PODS = "No matching pods found"
UNMANAGED = (
    "Pods selected by this PodDisruptionBudget (selector: {selector}) were found to be unmanaged. As a result, the status of"
    " the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set"
    ' ".spec.minAvailable" field of the PDB to an integer value.'
)
NO_SCALE = "{kind} does not implement the scale subresource"
NOT_COUNTED = "Failed to calculate the number of expected pods: {why}"
MULTIPLE = 'Pod "{namespace}"/"{name}" matches multiple PodDisruptionBudgets.  Chose "{budget}" arbitrarily.'
NOT_DELETED = "Pod was expected by PDB {namespace}/{name} to be deleted but it wasn't"


class UnknownScale(Exception):
    """The expected number of Pods cannot be calculated, because a Pod's controller is not a scalable workload."""


class DisruptionController(Reconciler):
    """Maintains the status of each PodDisruptionBudget."""

    name = "disruption"
    user = service_account("kube-system", "disruption-controller")

    @property
    def component(self) -> str:
        """The source component of this controller's Events, which is `controllermanager` in Kubernetes too."""
        return "controllermanager"

    def start(self) -> None:
        """Watch PodDisruptionBudgets, Pods, and the workloads whose replicas determine the expected number of Pods."""
        self.budgets = self.watch(BUDGETS, namespace=by_namespace)
        self.workloads = {resource: self.watch(resource, self.on_workload) for resource in SCALED.values()}
        self.deployments = self.watch("deployments.apps", self.on_workload)
        self.pods = self.watch("pods", self.on_pod, namespace=by_namespace)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the PodDisruptionBudgets that select the Pod now, or that selected it before the change."""
        self._warn_of_multiple_budgets(event.object)
        pods = [pod for pod in (event.object, event.old) if pod is not None]
        budgets = self.budgets.by_index("namespace", event.key.namespace)
        for budget in unreadable.select(lambda each: any(selects(each, pod) for pod in pods), budgets):
            self.enqueue(f"{event.key.namespace}/{budget['metadata']['name']}", event.revision)

    def _warn_of_multiple_budgets(self, pod: Obj) -> None:
        namespace, name = pod["metadata"]["namespace"], pod["metadata"]["name"]
        budgets = self.budgets.by_index("namespace", namespace)
        matching = [
            budget["metadata"]["name"] for budget in unreadable.select(lambda each: selects(each, pod), budgets)
        ]
        if len(matching) > 1:
            message = MULTIPLE.format(namespace=namespace, name=name, budget=min(matching))
            self.events.warning(pod, "MultiplePodDisruptionBudgets", message)

    def on_workload(self, event: WatchEvent) -> None:
        """Enqueue all PodDisruptionBudgets of the namespace when a workload is created, deleted, scaled or adopted."""
        if (
            event.type == "MODIFIED"
            and event.old is not None
            and _scale_inputs(event.old) == _scale_inputs(event.object)
        ):
            return
        for budget in self.budgets.by_index("namespace", event.key.namespace):
            self.enqueue(f"{event.key.namespace}/{budget['metadata']['name']}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Count the budget's healthy Pods and update its status. Requeue for when an entry of `disruptedPods` expires."""
        budget: Obj | None = self.budgets.by_key(key)
        if budget is None or is_deleting(budget):
            return None
        pods = [pod for pod in self.pods.by_index("namespace", budget["metadata"]["namespace"]) if selects(budget, pod)]
        if not pods:
            self.events.normal(budget, "NoPods", NO_PODS)
        try:
            expected, desired = self._expected_pod_count(budget, pods)
        except UnknownScale as error:
            self.events.warning(budget, "CalculateExpectedPodCountFailed", NOT_COUNTED.format(why=error))
            await self._update_status(budget, self._fail_safe(budget, str(error)))
            return None
        disrupted, wait = self._disrupted_pods(budget, pods)
        healthy = sum(
            is_ready(pod) and not is_deleting(pod) and pod["metadata"]["name"] not in disrupted for pod in pods
        )
        allowed = max(healthy - desired, 0) if expected else 0
        status = {
            "observedGeneration": budget["metadata"].get("generation", 1),
            "disruptionsAllowed": allowed,
            "currentHealthy": healthy,
            "desiredHealthy": desired,
            "expectedPods": expected,
        }
        if disrupted:
            status["disruptedPods"] = disrupted
        reason = SUFFICIENT if allowed else INSUFFICIENT
        status["conditions"] = self._condition(budget, status, "True" if allowed else "False", reason)
        await self._update_status(budget, status)
        return again(wait) if wait else None

    def _expected_pod_count(self, budget: Obj, pods: list[Obj]) -> tuple[int, int]:
        """Return the budget's `expectedPods` and `desiredHealthy`. Raises UnknownScale."""
        spec = budget["spec"]
        max_unavailable = spec.get("maxUnavailable")
        if max_unavailable is not None:
            expected = self._expected_scale(budget, pods)
            return expected, max(expected - scaled(max_unavailable, expected, up=True), 0)
        min_available = spec.get("minAvailable", 1)
        if isinstance(min_available, int):
            return len(pods), min_available
        expected = self._expected_scale(budget, pods)
        return expected, scaled(min_available, expected, up=True)

    def _expected_scale(self, budget: Obj, pods: list[Obj]) -> int:
        """Return the total desired replicas of the workloads that control unfinished Pods. Raises UnknownScale."""
        pods = [pod for pod in pods if not is_finished(pod)]
        replicas: dict[str, int] = {}
        for pod in pods:
            owner = controller_of(pod)
            if owner is None:
                continue
            if owner["kind"] not in SCALED:
                row = find_by_kind(owner["apiVersion"], owner["kind"])
                raise UnknownScale(NO_SCALE.format(kind=row.name if row else owner["kind"]))
            workload = self._scale_target(
                self.workloads[SCALED[owner["kind"]]].get(pod["metadata"]["namespace"], owner["name"])
            )
            if workload is not None:
                replicas[workload["metadata"]["uid"]] = replicas_of(workload)
        if not all(map(controller_of, pods)):
            selector = format_selector(budget["spec"]["selector"])
            self.events.warning(budget, "UnmanagedPods", UNMANAGED.format(selector=selector))
        return sum(replicas.values())

    def _scale_target(self, workload: Obj | None) -> Obj | None:
        """Return the Deployment that controls `workload`, or else `workload` itself."""
        owner = controller_of(workload) if workload is not None else None
        if workload is None or owner is None or owner["kind"] != "Deployment":
            return workload
        deployment: Obj | None = self.deployments.get(workload["metadata"]["namespace"], owner["name"])
        return deployment or workload

    def _disrupted_pods(self, budget: Obj, pods: list[Obj]) -> tuple[dict[str, str], float]:
        """Return the entries of `status.disruptedPods` to keep, and the seconds until the first of them expires.

        An entry is dropped when its Pod is being deleted, or after two minutes.
        """
        meta = budget["metadata"]
        existing = {pod["metadata"]["name"]: pod for pod in pods if not is_deleting(pod)}
        disrupted: dict[str, str] = {}
        waits: list[float] = []
        for name, evicted_at in ((budget.get("status") or {}).get("disruptedPods") or {}).items():
            if name not in existing:
                continue
            wait = parse_timestamp(evicted_at) + DELETION_TIMEOUT - self.now
            if wait <= 0:
                fields = {"namespace": meta["namespace"], "name": meta["name"]}
                self.events.warning(existing[name], "NotDeleted", NOT_DELETED.format(**fields))
                continue
            disrupted[name] = evicted_at
            waits.append(wait)
        return disrupted, min(waits, default=0.0)

    def _fail_safe(self, budget: Obj, why: str) -> dict[str, Any]:
        """Return a status that allows no disruptions, for a budget whose expected Pods cannot be calculated."""
        status: dict[str, Any] = {"currentHealthy": 0, "desiredHealthy": 0}
        status |= {"expectedPods": 0, **(budget.get("status") or {}), "disruptionsAllowed": 0}
        status["conditions"] = self._condition(budget, status, "False", SYNC_FAILED, why)
        return status

    def _condition(self, budget: Obj, status: Obj, value: str, reason: str, message: str = "") -> list[Obj]:
        observed = {name: status[name] for name in ("observedGeneration",) if name in status}
        entry = new_condition(ALLOWED, value, timestamp(self.now), reason, **observed)
        return with_condition((budget.get("status") or {}).get("conditions"), entry | {"message": message})

    async def _update_status(self, budget: Obj, status: dict[str, Any]) -> None:
        if status != budget.get("status"):
            await self.client.update_status(BUDGETS, {**budget, "status": status})


def _scale_inputs(workload: Obj) -> tuple[int, Obj | None]:
    """Return what a workload contributes to the expected Pods: its replicas, and the owner whose replicas replace them."""
    return replicas_of(workload), controller_of(workload)


def selects(budget: Obj, pod: Obj) -> bool:
    """Return whether a PodDisruptionBudget selects the Pod. A missing selector matches no Pod, and an empty one all."""
    selector = budget["spec"].get("selector")
    return selector is not None and matches(selector, labels_of(pod))
