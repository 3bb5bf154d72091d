"""How running containers are stopped: the preStop hook, the stop signal, and SIGKILL at the end of the grace period.

All hooks run at once. A sidecar gets its signal only after the containers, and the sidecars that were started after it, have
exited. A container has what is left of the grace period, and at least two seconds. A later request with less grace brings
the end forward. Upstream: kubelet `kuberuntime_container.go` (killContainer), `kuberuntime_termination_order.go`.
"""

from collections.abc import Iterator
from math import inf

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, RunHook, StopContainer, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.prober import PRE_STOP, has_begun, hook_of, hook_result
from core.kubernetes.runtime.records import State
from core.lib.language import noted

KILLING = "Stopping container {name}"
IN_HOOK = noted("the {hook} hook of container {container} is running")
IN_GRACE = noted("container {container} is in its termination grace period")
MINIMUM_GRACE = 2.0  # seconds


def stop_all(sync: SyncContext, grace: float, why: str) -> Iterator[Action]:
    """Yield the actions that stop all running containers of a Pod, with the sidecars last and in reverse order."""
    running = [info for info in sync.containers if info.runs(sync.now)]
    first = [info for info in running if info.kind is not Kind.SIDECAR]
    sidecars = [info for info in reversed(running) if info.kind is Kind.SIDECAR]
    for index, info in enumerate(first + sidecars):
        yield from stop_one(sync, info, grace, why, is_turn=index < max(len(first), 1))


def stop_one(
    sync: SyncContext,
    info: ContainerInfo,
    grace: float,
    why: str,
    *,
    says: str = KILLING,
    replaced: bool = False,
    is_turn: bool = True,
) -> Iterator[Action]:
    """Yield the actions that begin or continue to stop one container within `grace` seconds.

    says       the message of the Killing Event
    replaced   whether the container restarts with a new definition
    is_turn    False while other containers have to exit first
    """
    record = info.record
    assert record is not None
    if record.grace is not None and record.grace <= grace and (record.replaced or not replaced):
        yield from continue_stopping(sync, info, is_turn=is_turn)
        return
    if record.grace is None or replaced:
        yield EmitEvent("Normal", "Killing", says.format(name=info.name), info.name)
    has_hook = hook_of(info.spec, PRE_STOP) is not None and info.state(sync.now) is State.RUNNING
    deadline = min(sync.now + grace, record.deadline or inf)
    waits = grace > 0 and record.kills_at is None and (has_hook or not is_turn)
    kill_after = MINIMUM_GRACE if not grace and record.kills_at is None else grace
    yield StopContainer(info.name, grace, deadline, None if waits else kill_after, why, replaced)
    if waits and has_hook and not has_begun(record, PRE_STOP):
        yield RunHook(info.name, PRE_STOP, why)


def continue_stopping(sync: SyncContext, info: ContainerInfo, *, is_turn: bool = True) -> Iterator[Action]:
    """Wait for the preStop hook and for the container's turn, send the signal, and wait for the container to exit."""
    record, now = info.record, sync.now
    assert record is not None
    assert record.grace is not None
    deadline, result = record.deadline or now + record.grace, hook_result(record, PRE_STOP)
    if record.kills_at is not None:
        yield Wait(record.kills_at, IN_GRACE.format(container=info.name), needs_timer=False)
    elif result and not sync.has_event(topic := f"{info.name} {PRE_STOP}", 0.0):
        yield EmitEvent("Warning", "FailedPreStopHook", "PreStopHook failed", info.name, topic, now)
    elif now < deadline and result is None and has_begun(record, PRE_STOP):
        why = IN_HOOK.format(hook=PRE_STOP, container=info.name)
        yield Wait(deadline, why)
    elif now < deadline and not is_turn:
        yield Wait(deadline, noted("sidecar {container} is stopped after the other containers", container=info.name))
    else:
        left = max(deadline - now, MINIMUM_GRACE)
        yield StopContainer(info.name, record.grace, deadline, left, noted("nothing delays its stop signal any longer"))
