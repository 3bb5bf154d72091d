"""Which set is resized next. Each function takes one step and leaves the rest to the reconcile that it wakes.

Reference: `pkg/controller/deployment/{rolling,recreate,sync}.go`.
"""

from collections.abc import Awaitable, Callable

from core.kubernetes.controllers.workloads.deployment.newset import ensure_new
from core.kubernetes.controllers.workloads.deployment.revisions import revise
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout, strategy_of
from core.kubernetes.controllers.workloads.deployment.sizes import (
    DESIRED,
    is_saturated,
    proportional_sizes,
    size_of_new,
    sizes_of_old,
)
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import is_finished


async def roll(rollout: Rollout) -> None:
    """The new set up if it may grow, otherwise the old ones down."""
    if not await ensure_new(rollout):
        return
    assert rollout.new is not None
    total = sum(map(replicas_of, rollout.sets))
    if await rollout.resize(rollout.new, size_of_new(rollout.limit, replicas_of(rollout.new), total)):
        return
    sizes = sizes_of_old(rollout.limit, rollout.new, rollout.old)
    for entry in list(rollout.old):
        if entry["metadata"]["name"] in sizes:
            await rollout.resize(entry, sizes[entry["metadata"]["name"]])


async def recreate(rollout: Rollout) -> None:
    """All old pods away, and only when the last of them is gone the new ones."""
    resized = [await rollout.resize(entry, 0) for entry in list(rollout.old)]
    if any(resized) or _old_pods_left(rollout):
        await revise(rollout)
        return
    if await ensure_new(rollout):
        assert rollout.new is not None
        await rollout.resize(rollout.new, rollout.limit.replicas)


STRATEGIES: dict[str, Callable[[Rollout], Awaitable[None]]] = {
    "RollingUpdate": roll,
    "Recreate": recreate,
}


async def share(rollout: Rollout) -> None:
    """The user changed `replicas`, or the rollout is paused: each set keeps its share, and none is made."""
    single = _only_set(rollout)
    if single is not None:
        await rollout.resize(single, rollout.limit.replicas)
    elif rollout.new is not None and is_saturated(rollout.new, rollout.limit):
        for entry in [entry for entry in rollout.old if replicas_of(entry)]:
            await rollout.resize(entry, 0)
    elif strategy_of(rollout.deployment) == "RollingUpdate":
        active = rollout.active
        sizes = proportional_sizes(rollout.deployment, rollout.limit, active)
        for entry in active:
            await rollout.resize(entry, sizes[entry["metadata"]["name"]])


def was_scaled(rollout: Rollout) -> bool:
    """Whether `replicas` changed since the sets were last sized."""
    wanted = str(rollout.limit.replicas)
    return any(annotations_of(entry).get(DESIRED, wanted) != wanted for entry in rollout.active)


def _only_set(rollout: Rollout) -> Obj | None:
    """The one set that scaling means: the active one, or the latest when none is. None in the middle of a rollout."""
    active = rollout.active
    if len(active) > 1:
        return None
    return active[0] if active else rollout.new or (rollout.old[-1] if rollout.old else None)


def _old_pods_left(rollout: Rollout) -> bool:
    return any(
        not is_finished(pod)
        for entry in rollout.old
        for pod in rollout.pods.by_index("controller_uid", entry["metadata"]["uid"])
    )
