"""What the status of a workload counts: no number below zero, and none that the others contradict.

Reference: kubernetes `pkg/apis/apps/validation` (ValidateDeploymentStatus and its like).
"""

from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery.causes import Cause, invalid_value
from core.lib.apimachinery.validation.common import at_least_zero
from core.lib.kube.objects import Obj

OVER_REPLICAS = "cannot be greater than status.replicas"
NOT_DECREMENTED = "cannot be decremented"

COUNTS = {
    # resource → counts of its status that are never negative, those never above `replicas`, the word for `ready`
    "deployments.apps": (
        (
            "observedGeneration",
            "replicas",
            "updatedReplicas",
            "readyReplicas",
            "availableReplicas",
            "unavailableReplicas",
        ),
        ("updatedReplicas", "readyReplicas", "availableReplicas"),
        "readyReplicas",
    ),
    "replicasets.apps": (
        ("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas", "observedGeneration"),
        ("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
        "readyReplicas",
    ),
    "statefulsets.apps": (
        ("replicas", "readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas", "observedGeneration"),
        ("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"),
        "status.readyReplicas",
    ),
    "daemonsets.apps": (
        (
            "currentNumberScheduled",
            "numberMisscheduled",
            "desiredNumberScheduled",
            "numberReady",
            "observedGeneration",
            "updatedNumberScheduled",
            "numberAvailable",
            "numberUnavailable",
        ),
        (),
        "",
    ),
}
COUNTS["replicationcontrollers"] = COUNTS["replicasets.apps"]


def status_of(resource: str) -> Any:
    """The rule of a workload's status: its numbers fit together."""
    counts, parts, ready = COUNTS[resource]

    def rule(new: Obj, old: Obj) -> Iterator[Cause]:
        status, before = new.get("status") or {}, old.get("status") or {}
        for name in (*counts, "collisionCount"):
            yield from at_least_zero(f"status.{name}", status.get(name))
        for name in parts:
            if (count := status.get(name, 0)) > status.get("replicas", 0):
                yield invalid_value(f"status.{name}", count, OVER_REPLICAS)
        if ready and (available := status.get("availableReplicas", 0)) > status.get("readyReplicas", 0):
            yield invalid_value("status.availableReplicas", available, f"cannot be greater than {ready}")
        collisions, had = status.get("collisionCount"), before.get("collisionCount")
        if had is not None and (collisions is None or collisions < had):
            yield invalid_value("status.collisionCount", collisions or 0, NOT_DECREMENTED)

    return rule
