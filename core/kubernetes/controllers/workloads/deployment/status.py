"""Writes the Deployment status that `progress.py` calculates, and schedules the check of the progress deadline."""

from typing import Any

from core.kubernetes.client import Result, again
from core.kubernetes.controllers.workloads.deployment import progress
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout
from core.lib.kube.objects import condition, is_deleting


async def sync_status(rollout: Rollout) -> Result | None:
    """Update the Deployment's status if it has changed, and requeue an unfinished rollout for its progress deadline."""
    deployment, paused = rollout.deployment, bool(rollout.deployment["spec"].get("paused"))
    status = current_status(rollout)
    progress.set_available(status, rollout.limit, rollout.now)
    if not is_deleting(deployment):
        progress.set_paused(deployment, status, rollout.now)
        if not paused:
            progress.set_progressing(deployment, status, rollout.new, rollout.now)
        progress.set_replica_failure(status, rollout.new, rollout.old, rollout.now)
    if status != rollout.stored_status:
        await rollout.client.update_status("deployments.apps", {**deployment, "status": status})
    known = condition({"status": status}, "Progressing")
    if paused or known is None or not progress.has_deadline(deployment) or is_deleting(deployment):
        return None
    if known.get("reason") in (progress.COMPLETE_REASON, progress.DEADLINE_REASON):
        return None
    return again(max(1.0, progress.overdue_in(deployment, known, rollout.now) + 1))


def current_status(rollout: Rollout) -> dict[str, Any]:
    """Return the Deployment's status with current replica counts and its existing conditions."""
    return progress.calculate_status(rollout.deployment, rollout.limit, rollout.new, rollout.old)


def note_progress(rollout: Rollout, value: str, reason: str, message: str) -> None:
    """Set the Progressing condition on the local copy of the Deployment. `sync_status` writes it later."""
    status = dict(rollout.deployment.get("status") or {})
    status["conditions"] = list(status.get("conditions") or ())
    progress.set_condition(status, "Progressing", value, reason, message, rollout.now)
    rollout.deployment = {**rollout.deployment, "status": status}
