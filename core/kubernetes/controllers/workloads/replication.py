"""The reconciliation that ReplicaSets and ReplicationControllers share: keep `spec.replicas` Pods active.

One reconciliation creates or deletes at most 500 Pods. It creates them in batches of 1, 2, 4 and so on (slow start), so
a template that the API server rejects costs few requests. `ranking.py` chooses the Pods to delete.

Upstream: `pkg/controller/replicaset/replica_set.go`, which tracks expectations so that a stale cache causes no
duplicate Pods. Here, a reconciliation starts only after the informers have caught up with the controller's own writes.
"""

from typing import Any, ClassVar, NamedTuple

from core.kubernetes.client import Result
from core.kubernetes.controllers.pods.ownership import adopt_and_release
from core.kubernetes.controllers.pods.podcontrol import create_pods, delete_pods
from core.kubernetes.controllers.pods.podowner import PodOwner
from core.kubernetes.controllers.pods.podstate import available_in, is_active, is_terminating
from core.kubernetes.controllers.workloads.ranking import pods_to_delete
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.conditions import new_condition, without_condition
from core.lib.kube.errors import NAMESPACE_TERMINATING, ApiError
from core.lib.kube.objects import Obj, condition, is_deleting, labels_of, owner_reference
from core.lib.kube.pods import is_ready
from core.lib.kube.times import timestamp
from core.lib.language import noted, noted_n

BURST = 500  # pods created or deleted in one reconciliation


class Failure(NamedTuple):
    """A failed attempt to create or delete Pods: the reason for the ReplicaFailure condition, and the API error."""

    reason: str
    error: ApiError


class Replication(PodOwner):
    """The base class of the controllers for ReplicaSets and ReplicationControllers. It keeps `spec.replicas` Pods active."""

    counts_terminating: ClassVar[bool] = True
    """Whether the status has `terminatingReplicas`."""

    def can_adopt(self, owner: Obj, pod: Obj) -> bool:
        """Return whether an orphaned Pod can be adopted, which requires that it is neither finished nor terminating."""
        return is_active(pod)

    def neighbours(self, owner: Obj, pods: list[Obj]) -> list[Obj]:
        """Return the Pods that a scale-down should keep spread across nodes. By default, these are the owner's own Pods."""
        return pods

    async def reconcile(self, key: str) -> Result | None:
        """Take the first step that is needed: adopt and release Pods, create or delete Pods, or update the status."""
        owner: Obj | None = self.sets.by_key(key)
        if owner is None:
            return None
        found = self.claim_pods(owner)
        if not found.is_settled:
            await adopt_and_release(self.client, "pods", owner, found)
            adopted, released = len(found.adopt), len(found.release)
            return Result(note=noted("adopted {adopted:d}, released {released:d}", adopted=adopted, released=released))
        active = [pod for pod in found.kept if is_active(pod)]
        changed, failure = 0, None
        if not is_deleting(owner):
            self.compare(key, (noted("pods"), len(active), replicas_of(owner)))
            changed, failure = await self._manage_replicas(owner, active)
        if changed and failure is None:
            # The changed Pods enqueue the key again, and that reconciliation writes the status.
            return Result(note=_describe_change(changed))
        status, wait = self.counted_status(owner, found.kept, self.now)
        if conditions := self._conditions(owner, failure):
            status["conditions"] = conditions
        if status != owner.get("status"):
            await self.client.update_status(self.resource, {**owner, "status": status})
        if failure is not None and not failure.error.has_cause(NAMESPACE_TERMINATING):
            return self.requeue(key, wait, failure.error)
        return self.requeue(key, wait)

    async def _manage_replicas(self, owner: Obj, active: list[Obj]) -> tuple[int, Failure | None]:
        """Create or delete Pods to reach `spec.replicas`. Return the change in their number, and the failure, if any."""
        difference = replicas_of(owner) - len(active)
        if difference > 0:
            created, error = await create_pods(self, owner, [pod_from_template(owner)] * min(difference, BURST))
            return len(created), Failure("FailedCreate", error) if error else None
        if difference < 0:
            chosen = pods_to_delete(active, min(-difference, BURST), self.neighbours(owner, active), self.now)
            deleted, error = await delete_pods(self, owner, chosen)
            return -len(deleted), Failure("FailedDelete", error) if error else None
        return 0, None

    @classmethod
    def counted_status(cls, owner: Obj, kept: list[Obj], now: float) -> tuple[Obj, float]:
        """Return the status without conditions, and the seconds until a ready Pod is available, or 0."""
        active = list(filter(is_active, kept))
        min_ready, template = owner["spec"].get("minReadySeconds") or 0, labels_of(owner["spec"]["template"]).items()
        labeled = ready = available = 0
        waits: list[float] = []
        for pod in active:
            labeled += template <= labels_of(pod).items()
            ready += is_ready(pod)
            wait = available_in(pod, min_ready, now)
            if wait == 0:
                available += 1
            elif wait is not None:
                waits.append(wait)
        status: dict[str, Any] = {"replicas": len(active)}
        counts = {"fullyLabeledReplicas": labeled, "readyReplicas": ready, "availableReplicas": available}
        status |= {name: count for name, count in counts.items() if count}
        if cls.counts_terminating:
            status["terminatingReplicas"] = sum(map(is_terminating, kept))
        status["observedGeneration"] = owner["metadata"].get("generation", 0)
        return status, min(waits, default=0.0)

    def _conditions(self, owner: Obj, failure: Failure | None) -> list[dict[str, Any]]:
        others = without_condition((owner.get("status") or {}).get("conditions"), "ReplicaFailure")
        if failure is None:
            return others
        known = condition(owner, "ReplicaFailure")
        if known is not None and known.get("reason") == failure.reason:
            # Each message names another Pod, so updating it would trigger another attempt without backoff.
            return [*others, known]
        since = known["lastTransitionTime"] if known else timestamp(self.now)
        return [*others, new_condition("ReplicaFailure", "True", since, failure.reason, failure.error.message)]


def pod_from_template(owner: Obj) -> Obj:
    """Build a Pod from the owner's template, with a controller reference and a `generateName`."""
    template, meta = owner["spec"]["template"], owner["metadata"]
    template_meta = template.get("metadata") or {}
    metadata = {key: template_meta[key] for key in ("labels", "annotations", "finalizers") if template_meta.get(key)}
    metadata |= {
        "generateName": f"{meta['name']}-",
        "namespace": meta["namespace"],
        "ownerReferences": [owner_reference(owner)],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template["spec"]}


def _describe_change(changed: int) -> str:
    if changed > 0:
        return noted_n("created {count} Pod", "created {count} Pods", changed)
    return noted_n("deleted {count} Pod", "deleted {count} Pods", -changed)
