"""How running containers are stopped: the preStop hook, the stop signal, and SIGKILL at the end of the grace period.

All hooks run at once. A sidecar gets its signal only after the containers, and the sidecars that were started after it, have
exited. A container has what is left of the grace period, and at least two seconds. A later request with less grace brings
the end forward. Reference: kubelet `kuberuntime_container.go` (killContainer), `kuberuntime_termination_order.go`.
"""

from collections.abc import Iterator
from math import inf

from core.kubernetes.kubelet.pod.actions import Action, RunHook, StopContainer, Tell, Wait
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot
from core.kubernetes.kubelet.prober import PRE_STOP, has_begun, hook_of, hook_result
from core.kubernetes.runtime.records import State
from core.lib.language import noted

KILLING = "Stopping container {name}"
IN_HOOK = noted("the {hook} hook of container {container} is running")
IN_GRACE = noted("container {container} is in its termination grace period")
MINIMUM_GRACE = 2.0  # seconds


def stop_all(look: Look, grace: float, why: str) -> Iterator[Action]:
    """Stop whatever runs, then wait for it. Nothing when nothing runs."""
    running = [slot for slot in look.slots if slot.runs(look.now)]
    first = [slot for slot in running if slot.kind is not Kind.SIDECAR]
    sidecars = [slot for slot in reversed(running) if slot.kind is Kind.SIDECAR]
    for index, slot in enumerate(first + sidecars):
        yield from stop_one(look, slot, grace, why, is_turn=index < max(len(first), 1))


def stop_one(
    look: Look, slot: Slot, grace: float, why: str, *, says: str = KILLING, replaced: bool = False, is_turn: bool = True
) -> Iterator[Action]:
    """Stop one running container for the reason `why`, with an Event that `says` so; or go on with that.

    replaced   another definition takes its place;  is_turn  no other container has to exit first
    """
    record = slot.record
    assert record is not None
    if record.grace is not None and record.grace <= grace and (record.replaced or not replaced):
        yield from continue_stopping(look, slot, is_turn=is_turn)
        return
    if record.grace is None or replaced:
        yield Tell("Normal", "Killing", says.format(name=slot.name), slot.name)
    has_hook = hook_of(slot.spec, PRE_STOP) is not None and slot.state(look.now) is State.RUNNING
    deadline = min(look.now + grace, record.deadline or inf)
    waits = grace > 0 and record.kills_at is None and (has_hook or not is_turn)
    kill_after = MINIMUM_GRACE if not grace and record.kills_at is None else grace
    yield StopContainer(slot.name, grace, deadline, None if waits else kill_after, why, replaced)
    if waits and has_hook and not has_begun(record, PRE_STOP):
        yield RunHook(slot.name, PRE_STOP, why)


def continue_stopping(look: Look, slot: Slot, *, is_turn: bool = True) -> Iterator[Action]:
    """Wait for the preStop hook and for the container's turn, send the signal, and wait for the container to exit."""
    record, now = slot.record, look.now
    assert record is not None
    assert record.grace is not None
    deadline, result = record.deadline or now + record.grace, hook_result(record, PRE_STOP)
    if record.kills_at is not None:
        yield Wait(record.kills_at, IN_GRACE.format(container=slot.name), needs_timer=False)
    elif result and not look.has_said(topic := f"{slot.name} {PRE_STOP}", 0.0):
        yield Tell("Warning", "FailedPreStopHook", "PreStopHook failed", slot.name, topic, now)
    elif now < deadline and result is None and has_begun(record, PRE_STOP):
        why = IN_HOOK.format(hook=PRE_STOP, container=slot.name)
        yield Wait(deadline, why)
    elif now < deadline and not is_turn:
        yield Wait(deadline, noted("sidecar {container} is stopped after the other containers", container=slot.name))
    else:
        left = max(deadline - now, MINIMUM_GRACE)
        yield StopContainer(slot.name, record.grace, deadline, left, noted("nothing delays its stop signal any longer"))
