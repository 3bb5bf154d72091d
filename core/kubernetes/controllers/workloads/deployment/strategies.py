"""Implements the RollingUpdate and Recreate strategies of a Deployment, and proportional scaling.

Each function takes one step. The resulting change to a ReplicaSet triggers the next reconciliation.

Upstream: `rolling.go`, `recreate.go` and `sync.go` in `pkg/controller/deployment`.
"""

from collections.abc import Awaitable, Callable

from core.kubernetes.controllers.workloads.deployment.newset import ensure_new_replica_set
from core.kubernetes.controllers.workloads.deployment.revisions import sync_revision
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout, strategy_of
from core.kubernetes.controllers.workloads.deployment.sizes import (
    is_saturated,
    proportional_sizes,
    size_of_new,
    sizes_of_old,
)
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import is_finished
from core.lib.kube.wellknown import DESIRED_REPLICAS


async def rollout_rolling(rollout: Rollout) -> None:
    """Take one step of a rolling update: scale the new ReplicaSet up if possible, or else scale the old ones down."""
    if not await ensure_new_replica_set(rollout):
        return
    assert rollout.new is not None
    total = sum(map(replicas_of, rollout.sets))
    if await rollout.scale_replica_set(rollout.new, size_of_new(rollout.limit, replicas_of(rollout.new), total)):
        return
    sizes = sizes_of_old(rollout.limit, rollout.new, rollout.old)
    for entry in list(rollout.old):
        if entry["metadata"]["name"] in sizes:
            await rollout.scale_replica_set(entry, sizes[entry["metadata"]["name"]])


async def rollout_recreate(rollout: Rollout) -> None:
    """Advance a Recreate rollout: scale the old ReplicaSets to zero, and the new one up once their Pods are gone."""
    resized = [await rollout.scale_replica_set(entry, 0) for entry in list(rollout.old)]
    if any(resized) or _old_pods_running(rollout):
        await sync_revision(rollout)
        return
    if await ensure_new_replica_set(rollout):
        assert rollout.new is not None
        await rollout.scale_replica_set(rollout.new, rollout.limit.replicas)


STRATEGIES: dict[str, Callable[[Rollout], Awaitable[None]]] = {
    "RollingUpdate": rollout_rolling,
    "Recreate": rollout_recreate,
}


async def scale(rollout: Rollout) -> None:
    """Scale the existing ReplicaSets in proportion, without advancing the rollout, for a scaled or paused Deployment."""
    single = _find_active_or_latest(rollout)
    if single is not None:
        await rollout.scale_replica_set(single, rollout.limit.replicas)
    elif rollout.new is not None and is_saturated(rollout.new, rollout.limit):
        for entry in [entry for entry in rollout.old if replicas_of(entry)]:
            await rollout.scale_replica_set(entry, 0)
    elif strategy_of(rollout.deployment) == "RollingUpdate":
        active = rollout.active
        sizes = proportional_sizes(rollout.deployment, rollout.limit, active)
        for entry in active:
            await rollout.scale_replica_set(entry, sizes[entry["metadata"]["name"]])


def is_scaling_event(rollout: Rollout) -> bool:
    """Return whether the Deployment's `replicas` has changed since its active ReplicaSets were last scaled."""
    desired = str(rollout.limit.replicas)
    return any(annotations_of(entry).get(DESIRED_REPLICAS, desired) != desired for entry in rollout.active)


def _find_active_or_latest(rollout: Rollout) -> Obj | None:
    """Return the only ReplicaSet with replicas, or the latest if none has any. Return None if several have replicas."""
    active = rollout.active
    if len(active) > 1:
        return None
    return active[0] if active else rollout.new or (rollout.old[-1] if rollout.old else None)


def _old_pods_running(rollout: Rollout) -> bool:
    return any(
        not is_finished(pod)
        for entry in rollout.old
        for pod in rollout.pods.by_index("controller_uid", entry["metadata"]["uid"])
    )
