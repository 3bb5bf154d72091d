"""Computes the kubelet's next actions for a Pod, by applying the rules in the order of the Pod's lifecycle.

A plan has actions for at most one container's start, because each step can change what the next one needs, such as a
shared image. Planning has no side effects, so the dashboard uses it to show the next action.

Upstream: `computePodActions` in `pkg/kubelet/kuberuntime`.
"""

from collections.abc import Callable, Iterator
from math import inf

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, RuntimeAction, StopSandbox, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.rules.attachment import wait_for_attach
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start, interrupted_hooks
from core.kubernetes.kubelet.pod.rules.order import containers_to_sync
from core.kubernetes.kubelet.pod.rules.restart import restart
from core.kubernetes.kubelet.pod.rules.running import notices, sync_running
from core.kubernetes.kubelet.pod.rules.sandbox import ensure_sandbox
from core.kubernetes.kubelet.pod.rules.start import create
from core.kubernetes.kubelet.pod.rules.stop import stop_all
from core.kubernetes.kubelet.pod.rules.termination import Termination, expires_at, termination_of
from core.kubernetes.kubelet.pod.rules.volumes import check_mounts, write_volumes
from core.kubernetes.runtime.records import State
from core.lib.language import noted


def plan(sync: SyncContext) -> list[Action]:
    """Return the kubelet's next actions for a Pod. They are all `Wait` if nothing can be done now."""
    if events := [*notices(sync), *interrupted_hooks(sync)]:
        return events
    end = termination_of(sync)
    if end is not None:
        return list(_terminate(sync, end))
    expires = expires_at(sync)
    waits: list[Action] = [] if expires is None else [Wait(expires, noted("the Pod reaches activeDeadlineSeconds"))]
    for rule in (wait_for_attach, check_mounts):
        if actions := list(rule(sync)):
            return actions + waits
    written = list(write_volumes(sync))
    if has_work(written):
        return written
    waits += written
    if actions := list(ensure_sandbox(sync)):
        return actions + waits
    for info in containers_to_sync(sync):
        actions = list(_rule_of(sync, info)(sync, info))
        if has_work(actions):
            return actions
        waits += actions
        if awaits_post_start(info):
            break
    return waits


def has_work(actions: list[Action]) -> bool:
    """Return whether any action can be executed now, which means that it is not a `Wait`."""
    return any(not isinstance(action, Wait) for action in actions)


def next_action(sync: SyncContext) -> RuntimeAction | Wait | None:
    """Return a Pod's next runtime action, or else its earliest wait, or None if it is in its desired state."""
    return min(
        (action for action in plan(sync) if not isinstance(action, EmitEvent)),
        key=lambda action: (action.until or inf) if isinstance(action, Wait) else 0.0,
        default=None,
    )


def _rule_of(sync: SyncContext, info: ContainerInfo) -> Callable[[SyncContext, ContainerInfo], Iterator[Action]]:
    """Return the function that plans a container's actions, depending on whether it is new, exited or running."""
    if info.record is None:
        return create
    return restart if info.state(sync.now) is State.EXITED else sync_running


def _terminate(sync: SyncContext, end: Termination) -> Iterator[Action]:
    """Yield the actions that terminate a Pod: stop its containers, and then its sandbox."""
    if end.failure is not None and not sync.has_event(end.failure[0], 0.0):
        yield EmitEvent("Normal", *end.failure, topic=end.failure[0])
    stopping = list(stop_all(sync, end.grace, end.why))
    yield from stopping
    if stopping:
        return
    if sync.sandbox is not None and sync.sandbox.stopped_at is None:
        yield StopSandbox(end.why)
