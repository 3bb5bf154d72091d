"""Plans the restart of an exited container, according to its restart policy and its crash loop backoff.

Upstream: kubelet `kuberuntime_manager.go` (computePodActions, doBackOff).
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import go_duration, times
from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext, restart_policy
from core.kubernetes.kubelet.pod.crash_loop import delay_after_exit, is_changed, is_killed_for_restart
from core.kubernetes.kubelet.pod.rules.images import SHOW_ERROR_FOR
from core.kubernetes.kubelet.pod.rules.start import create
from core.kubernetes.kubelet.pod.stand_ins import NEW_SETTINGS, has_outdated_stand_in
from core.kubernetes.kubelet.prober import POST_START, hook_result
from core.kubernetes.runtime.tasks import START_ERROR
from core.lib.kube.objects import Obj
from core.lib.language import noted

RUN_ERROR = "RunContainerError"  # the waiting reason after a failed start, before CrashLoopBackOff
HOOK_ERROR = "PostStartHookError"
BACK_OFF = "Back-off restarting failed container {name} in pod {pod}"
WAITING_BACK_OFF = "back-off {delay} restarting failed container={name} pod={pod}"


def restart(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    """Yield the actions that restart an exited container or wait in CrashLoopBackOff, or nothing if it stays exited."""
    record, now = info.record, sync.now
    assert record is not None
    assert record.exits_at is not None
    if info.kind is Kind.INIT and not sync.is_current(record):
        yield from create(sync, info, noted("init containers run again in a new sandbox"))
        return
    if not should_restart(sync, info):
        return
    if is_changed(info):
        yield from create(sync, info, noted("the spec changed"))  # a new definition has no backoff
        return
    if has_outdated_stand_in(sync, info):
        yield from create(sync, info, NEW_SETTINGS)
        return
    hook_error = hook_result(record, POST_START)
    if not record.reported and not is_killed_for_restart(sync, info):
        why = noted("the exit of container {container} is reported before the restart", container=info.name)
        yield Wait(now, why, info.name, HOOK_ERROR, hook_error) if hook_error else Wait(now, why)
        return
    delay = delay_after_exit(sync, info)
    resumes = record.exits_at + delay
    if now >= resumes:
        yield from create(
            sync, info, noted("it exited, and its restartPolicy is {policy}", policy=restart_policy(sync, info))
        )
        return
    words, topic = {"name": info.name, "pod": _format_pod(sync.pod)}, f"{info.name} back-off"
    if not sync.has_event(topic, record.exits_at):
        yield EmitEvent("Warning", "BackOff", BACK_OFF.format(**words), info.name, topic, record.exits_at)
    if (hook_error or record.reason == START_ERROR) and now < record.exits_at + SHOW_ERROR_FOR:
        why = noted("container {container} could not be started", container=info.name)
        reason, message = (HOOK_ERROR, hook_error) if hook_error else (RUN_ERROR, record.message)
        yield Wait(record.exits_at + SHOW_ERROR_FOR, why, info.name, reason, message)
        return
    message = WAITING_BACK_OFF.format(delay=go_duration(delay), **words)
    why = noted(
        "backing off for {delay} because container {container} has exited {word}",
        delay=go_duration(delay),
        container=info.name,
        word=times(record.attempt + 1),
    )
    yield Wait(resumes, why, info.name, "CrashLoopBackOff", message)


def should_restart(sync: SyncContext, info: ContainerInfo) -> bool:
    """Return whether a container that is not running should be started, given its restart policy and exit code."""
    if info.record is None or info.record.replaced:
        return True
    for rule in info.spec.get("restartPolicyRules") or ():
        codes = rule["exitCodes"]
        if (info.record.code in codes.get("values", ())) == (codes["operator"] == "In"):
            return True
    policy = restart_policy(sync, info)
    if policy == "Always" or (policy == "OnFailure" and info.record.code != 0):
        return True
    # Only the sync that killed the container knows why it exited. After a back-off, the exit code alone decides.
    has_exited = info.record.exits_at is not None
    return is_killed_for_restart(sync, info) and has_exited and not delay_after_exit(sync, info)


def _format_pod(pod: Obj) -> str:
    """Format a Pod as the kubelet's log does: `name_namespace(uid)`."""
    meta = pod["metadata"]
    return f"{meta['name']}_{meta['namespace']}({meta['uid']})"
