"""Holds a Deployment and its ReplicaSets during one reconciliation, and scales those ReplicaSets.

A write makes the informer's copy stale. Each write therefore stores the API server's response in the `Rollout`, so that
later steps see the current replicas.
"""

from dataclasses import dataclass, field
from typing import Any

from core.kubernetes.client import Client, Informer, Recorder
from core.kubernetes.controllers.workloads.deployment.sizes import Limits, limits, replica_annotations
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.objects import Obj, annotations_of
from core.lib.language import noted

SCALED = "Scaled {direction} replica set {name} from {before} to {after}"


@dataclass(slots=True)
class Rollout:
    """A Deployment and its ReplicaSets during one reconciliation.

    `new` is the ReplicaSet with the current template, if it exists. `old` holds the others, oldest revision first.
    """

    client: Client
    events: Recorder
    pods: Informer  # indexed by controller_uid
    now: float
    deployment: Obj
    new: Obj | None
    old: list[Obj]
    limit: Limits = field(init=False)
    stored_status: dict[str, Any] | None = field(init=False)
    """The Deployment's status at the start of the reconciliation, to skip a write that changes nothing."""

    def __post_init__(self) -> None:
        self.limit = limits(self.deployment)
        self.stored_status = self.deployment.get("status")

    @property
    def sets(self) -> list[Obj]:
        """All ReplicaSets of the Deployment, with the new one last."""
        return [*self.old, self.new] if self.new else list(self.old)

    @property
    def active(self) -> list[Obj]:
        """The ReplicaSets whose `spec.replicas` is above zero."""
        return [entry for entry in self.sets if replicas_of(entry)]

    @property
    def comparisons(self) -> list[tuple[str, int, int]]:
        """The `(label, current, desired)` replicas of the new and old ReplicaSets, which the dashboard shows.

        A paused Deployment has only the total.
        """
        new, old = replicas_of(self.new) if self.new else 0, sum(map(replicas_of, self.old))
        if self.deployment["spec"].get("paused"):
            return [(noted("replicas of all ReplicaSets"), new + old, self.limit.replicas)]
        rows = [(noted("replicas of the newest ReplicaSet"), new, self.limit.replicas)]
        return [*rows, (noted("replicas of old ReplicaSets"), old, 0)] if self.old else rows

    async def scale_replica_set(self, entry: Obj, size: int) -> bool:
        """Set a ReplicaSet's replicas and its replica annotations. Return whether the number of replicas changed."""
        before, limits = replicas_of(entry), replica_annotations(self.limit)
        resized, stale = size != before, not limits.items() <= annotations_of(entry).items()
        if not resized and not (stale and before):
            return False
        updated = {
            **entry,
            "metadata": entry["metadata"] | {"annotations": annotations_of(entry) | limits},
            "spec": entry["spec"] | {"replicas": size},
        }
        self.replace(await self.client.update("replicasets.apps", updated))
        if resized:
            self.record_scaling_event(entry["metadata"]["name"], before, size)
        return resized

    def replace(self, updated: Obj) -> None:
        """Replace the local copy of a ReplicaSet with the version that the API server returned."""
        name = updated["metadata"]["name"]
        if self.new and self.new["metadata"]["name"] == name:
            self.new = updated
        self.old = [updated if entry["metadata"]["name"] == name else entry for entry in self.old]

    def record_scaling_event(self, name: str, before: int, after: int) -> None:
        """Record a ScalingReplicaSet Event on the Deployment."""
        direction = "up" if after > before else "down"
        text = SCALED.format(direction=direction, name=name, before=before, after=after)
        self.events.normal(self.deployment, "ScalingReplicaSet", text)


def strategy_of(deployment: Obj) -> str:
    """Return the Deployment's strategy type: `RollingUpdate` or `Recreate`."""
    return str((deployment["spec"].get("strategy") or {}).get("type") or "RollingUpdate")
