"""A container's postStart hook. Until it succeeds, the container is not reported as running, and the next one waits.

Reference: kubelet `kuberuntime_container.go` (startContainer).
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, RunHook, Tell, Wait
from core.kubernetes.kubelet.pod.look import Look, Slot
from core.kubernetes.kubelet.pod.rules.stop import IN_HOOK, stop_one
from core.kubernetes.kubelet.prober import POST_START, PRE_STOP, has_begun, hook_of, hook_result
from core.lib.language import noted

HOOK_FAILED = "FailedPostStartHook"


def is_held(slot: Slot) -> bool:
    """Return whether the container has not exited, and has a postStart hook that has not succeeded."""
    record = slot.record
    if record is None or record.exits_at is not None or hook_of(slot.spec, POST_START) is None:
        return False
    return hook_result(record, POST_START) != ""


def post_start(look: Look, slot: Slot) -> Iterator[Action]:
    """Run the hook and wait for it. If it fails, stop the container."""
    record = slot.record
    assert record is not None
    if not has_begun(record, POST_START):
        yield RunHook(slot.name, POST_START, noted("the container is running"))
    elif hook_result(record, POST_START) is None:
        yield Wait(None, IN_HOOK.format(hook=POST_START, container=slot.name))
    else:
        yield Tell("Warning", HOOK_FAILED, "PostStartHook failed", slot.name)
        yield from stop_one(look, slot, look.grace, noted("its postStart hook failed"), says=HOOK_FAILED)


def interrupted_hooks(look: Look) -> Iterator[Action]:
    """Report the hooks whose command was killed because their container exited."""
    for slot in look.slots:
        record = slot.record
        if record is None or record.exits_at is None or record.reported:
            continue
        for kind, name in ((POST_START, "PostStartHook"), (PRE_STOP, "PreStopHook")):
            topic, is_unfinished = f"{slot.name} {kind}", has_begun(record, kind) and hook_result(record, kind) is None
            if is_unfinished and "exec" in (hook_of(slot.spec, kind) or {}) and not look.has_said(topic, 0.0):
                yield Tell("Warning", f"Failed{name}", f"{name} failed", slot.name, topic, look.now)
                if kind == POST_START:
                    yield Tell("Normal", "Killing", HOOK_FAILED, slot.name)
