"""Calculates a Deployment's status, with the conditions Available, Progressing and ReplicaFailure.

Progressing becomes False after `progressDeadlineSeconds` without progress. The controller only reports this, and does
not roll back.

Upstream: `progress.go` and `sync.go` in `pkg/controller/deployment`.
"""

from typing import Any

from core.kubernetes.controllers.workloads.deployment.sizes import Limits, available_of
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.conditions import new_condition, renewed, without_condition
from core.lib.kube.objects import Obj, condition
from core.lib.kube.times import time_of, timestamp

AVAILABLE = ("True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
UNAVAILABLE = ("False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.")
PAUSED = ("Unknown", "DeploymentPaused", "Deployment is paused")
RESUMED = ("Unknown", "DeploymentResumed", "Deployment is resumed")

COMPLETE_REASON, COMPLETE_TEXT = "NewReplicaSetAvailable", "{subject} has successfully progressed."
PROGRESS_REASON, PROGRESS_TEXT = "ReplicaSetUpdated", "{subject} is progressing."
DEADLINE_REASON, DEADLINE_TEXT = "ProgressDeadlineExceeded", "{subject} has timed out progressing."
CREATED_REASON, CREATED_TEXT = "NewReplicaSetCreated", 'Created new replica set "{name}"'
FOUND_REASON, FOUND_TEXT = "FoundNewReplicaSet", 'Found new replica set "{name}"'
CREATE_ERROR_REASON = "ReplicaSetCreateError"
CREATE_ERROR_TEXT = 'Failed to create new replica set "{name}": {why}'

NO_DEADLINE = 2**31 - 1

Condition = dict[str, Any]


def has_deadline(deployment: Obj) -> bool:
    """Return whether the Deployment has a progress deadline. Without one, it gets no Progressing condition."""
    seconds = deployment["spec"].get("progressDeadlineSeconds")
    return seconds is not None and seconds != NO_DEADLINE


def calculate_status(deployment: Obj, limit: Limits, new: Obj | None, old: list[Obj]) -> dict[str, Any]:
    """Return a Deployment's status with the replica counts of its ReplicaSets, and its existing conditions."""
    sets = [*old, new] if new else old
    status: dict[str, Any] = {}
    generation = deployment["metadata"].get("generation", 0)
    available = sum(map(available_of, sets))
    numbers = {
        "observedGeneration": generation,
        "replicas": sum(_status(entry, "replicas") for entry in sets),
        "updatedReplicas": _status(new, "replicas") if new else 0,
        "readyReplicas": sum(_status(entry, "readyReplicas") for entry in sets),
        "availableReplicas": available,
        "unavailableReplicas": max(0, sum(map(replicas_of, sets)) - available),
    }
    status |= {name: number for name, number in numbers.items() if number}
    status["terminatingReplicas"] = sum(_status(entry, "terminatingReplicas") for entry in sets)
    collisions = (deployment.get("status") or {}).get("collisionCount")
    if collisions:
        status["collisionCount"] = collisions
    status["conditions"] = list((deployment.get("status") or {}).get("conditions") or ())
    return status


def _status(entry: Obj, name: str) -> int:
    return int((entry.get("status") or {}).get(name) or 0)


def set_condition(
    status: dict[str, Any], kind: str, value: str, reason: str, message: str, now: float, *, refresh: bool = False
) -> None:
    """Set a Deployment condition in `status`, in place.

    An existing condition with the same status and reason stays unchanged, unless `refresh` is true.
    """
    known = condition({"status": status}, kind)
    if known and known["status"] == value and known.get("reason", "") == reason and not refresh:
        return
    updated = new_condition(kind, value, timestamp(now), reason, message, lastUpdateTime=timestamp(now))
    status["conditions"] = [*without_condition(status.get("conditions"), kind), renewed(updated, known)]


def set_available(status: dict[str, Any], limit: Limits, now: float) -> None:
    """Set the Available condition by whether at least `replicas - maxUnavailable` Pods are available."""
    enough = status.get("availableReplicas", 0) >= limit.min_available
    value, reason, message = AVAILABLE if enough else UNAVAILABLE
    set_condition(status, "Available", value, reason, message, now)


def set_paused(deployment: Obj, status: dict[str, Any], now: float) -> None:
    """Update the Progressing condition when the Deployment is paused or resumed, so that a pause misses no deadline."""
    known = condition({"status": status}, "Progressing")
    if not has_deadline(deployment) or (known and known.get("reason") == DEADLINE_REASON):
        return
    paused = bool(deployment["spec"].get("paused"))
    was_paused = known is not None and known.get("reason") == PAUSED[1]
    if paused != was_paused:
        value, reason, message = PAUSED if paused else RESUMED
        set_condition(status, "Progressing", value, reason, message, now)


def set_progressing(deployment: Obj, status: dict[str, Any], new: Obj | None, now: float) -> None:
    """Set the Progressing condition to complete, progressing or timed out, by comparing `status` with the stored status."""
    if not has_deadline(deployment):
        status["conditions"] = without_condition(status.get("conditions"), "Progressing")
        return
    known = condition({"status": status}, "Progressing")
    is_settled = status.get("replicas", 0) == status.get("updatedReplicas", 0)
    if is_settled and known is not None and known.get("reason") == COMPLETE_REASON:
        return
    kind, name = ("ReplicaSet", new["metadata"]["name"]) if new else ("Deployment", deployment["metadata"]["name"])
    subject = f'{kind} "{name}"'
    if is_complete(deployment, status):
        text = COMPLETE_TEXT.format(subject=subject)
        set_condition(status, "Progressing", "True", COMPLETE_REASON, text, now)
    elif has_progressed(deployment.get("status") or {}, status):
        text = PROGRESS_TEXT.format(subject=subject)
        set_condition(status, "Progressing", "True", PROGRESS_REASON, text, now, refresh=True)
    elif has_timed_out(deployment, known, now):
        text = DEADLINE_TEXT.format(subject=subject)
        set_condition(status, "Progressing", "False", DEADLINE_REASON, text, now)


def is_complete(deployment: Obj, status: dict[str, Any]) -> bool:
    """Return whether the rollout is complete: all replicas are updated and available, and no old ones remain."""
    desired = replicas_of(deployment)
    numbers = [status.get(name, 0) for name in ("updatedReplicas", "replicas", "availableReplicas")]
    is_observed: bool = status.get("observedGeneration", 0) >= deployment["metadata"].get("generation", 0)
    return numbers == [desired] * 3 and is_observed


def has_progressed(before: dict[str, Any], after: dict[str, Any]) -> bool:
    """Return whether the status `after` has more updated, ready or available Pods than `before`, or fewer old Pods."""

    def old_pods(status: dict[str, Any]) -> int:
        return int(status.get("replicas", 0) - status.get("updatedReplicas", 0))

    grown = ("updatedReplicas", "readyReplicas", "availableReplicas")
    return any(after.get(name, 0) > before.get(name, 0) for name in grown) or old_pods(after) < old_pods(before)


def has_timed_out(deployment: Obj, known: Condition | None, now: float) -> bool:
    """Return whether the rollout has exceeded its progress deadline. `known` is its Progressing condition."""
    if known is None or known.get("reason") == COMPLETE_REASON:
        return False
    return known.get("reason") == DEADLINE_REASON or overdue_in(deployment, known, now) <= 0


def overdue_in(deployment: Obj, known: Condition, now: float) -> float:
    """Return the seconds until the progress deadline, counted from the last update of the Progressing condition `known`."""
    return time_of(known, "lastUpdateTime") + float(deployment["spec"]["progressDeadlineSeconds"]) - now


def set_replica_failure(status: dict[str, Any], new: Obj | None, old: list[Obj], now: float) -> None:
    """Copy a ReplicaSet's ReplicaFailure condition to `status`, preferring the new one's, or remove it if none has one."""
    for entry in ([new] if new else []) + old:
        if found := condition(entry, "ReplicaFailure"):
            reason, message = found.get("reason", ""), found.get("message", "")
            set_condition(status, "ReplicaFailure", found["status"], reason, message, now)
            return
    status["conditions"] = without_condition(status.get("conditions"), "ReplicaFailure")
