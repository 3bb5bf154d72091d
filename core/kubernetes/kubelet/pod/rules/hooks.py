"""A container's postStart hook. Until it succeeds, the container is not reported as running, and the next one waits.

Upstream: kubelet `kuberuntime_container.go` (startContainer).
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, RunHook, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.rules.stop import IN_HOOK, stop_one
from core.kubernetes.kubelet.prober import POST_START, PRE_STOP, has_begun, hook_of, hook_result
from core.lib.language import noted

HOOK_FAILED = "FailedPostStartHook"


def awaits_post_start(info: ContainerInfo) -> bool:
    """Return whether the container has not exited, and has a postStart hook that has not succeeded."""
    record = info.record
    if record is None or record.exits_at is not None or hook_of(info.spec, POST_START) is None:
        return False
    return hook_result(record, POST_START) != ""


def post_start(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    """Yield the actions that run a container's postStart hook, wait for it, and stop the container if it fails."""
    record = info.record
    assert record is not None
    if not has_begun(record, POST_START):
        yield RunHook(info.name, POST_START, noted("the container is running"))
    elif hook_result(record, POST_START) is None:
        yield Wait(None, IN_HOOK.format(hook=POST_START, container=info.name))
    else:
        yield EmitEvent("Warning", HOOK_FAILED, "PostStartHook failed", info.name)
        yield from stop_one(sync, info, sync.grace, noted("its postStart hook failed"), says=HOOK_FAILED)


def interrupted_hooks(sync: SyncContext) -> Iterator[Action]:
    """Report the hooks whose command was killed because their container exited."""
    for info in sync.containers:
        record = info.record
        if record is None or record.exits_at is None or record.reported:
            continue
        for kind, name in ((POST_START, "PostStartHook"), (PRE_STOP, "PreStopHook")):
            topic, is_unfinished = f"{info.name} {kind}", has_begun(record, kind) and hook_result(record, kind) is None
            if is_unfinished and "exec" in (hook_of(info.spec, kind) or {}) and not sync.has_event(topic, 0.0):
                yield EmitEvent("Warning", f"Failed{name}", f"{name} failed", info.name, topic, sync.now)
                if kind == POST_START:
                    yield EmitEvent("Normal", "Killing", HOOK_FAILED, info.name)
