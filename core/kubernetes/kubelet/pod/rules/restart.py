"""What becomes of a container that has ended: restartPolicy, and the back-off that doubles while it keeps ending.

Reference: kubelet `kuberuntime_manager.go` (computePodActions, doBackOff).
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import restart_delay, spoken, times
from core.kubernetes.kubelet.pod.actions import Action, Tell, Wait
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot, policy_of
from core.kubernetes.kubelet.pod.rules.images import SHOW_ERROR_FOR
from core.kubernetes.kubelet.pod.rules.start import began, create, is_changed
from core.kubernetes.kubelet.prober import POST_START, has_failed_probe, hook_result
from core.kubernetes.runtime.tasks import START_ERROR
from core.lib.kube.objects import Obj
from core.lib.language import noted

RUN_ERROR = "RunContainerError"  # what a container waits with that could not be started, before it is CrashLoopBackOff
HOOK_ERROR = "PostStartHookError"
BACK_OFF = "Back-off restarting failed container {name} in pod {pod}"
WAITING_BACK_OFF = "back-off {delay} restarting failed container={name} pod={pod}"


def restart(look: Look, slot: Slot) -> Iterator[Action]:
    """Start the container again, now or later; nothing when its end is the last word."""
    record, now = slot.record, look.now
    assert record is not None
    assert record.exits_at is not None
    if slot.kind is Kind.INIT and not look.is_current(record):
        yield from create(look, slot, noted("init containers run again in a new sandbox"))
        return
    if not restarts(look, slot):
        return
    if is_changed(slot):
        yield from create(look, slot, noted("the spec changed"))  # nothing is held against the new definition
        return
    if not record.reported:
        yield Wait(now, noted("the exit of container {container} is reported before the restart", container=slot.name))
        return
    delay = restart_delay(record.backoff, began(record), record.exits_at)
    resumes = record.exits_at + delay
    if now >= resumes:
        yield from create(
            look, slot, noted("it exited, and its restartPolicy is {policy}", policy=policy_of(look, slot))
        )
        return
    words, topic = {"name": slot.name, "pod": _described(look.pod)}, f"{slot.name} back-off"
    if not look.has_said(topic, record.exits_at):
        yield Tell("Warning", "BackOff", BACK_OFF.format(**words), slot.name, topic, record.exits_at)
    hook_error = hook_result(record, POST_START)
    if (hook_error or record.reason == START_ERROR) and now < record.exits_at + SHOW_ERROR_FOR:
        why = noted("container {container} could not be started", container=slot.name)
        yield Wait(
            record.exits_at + SHOW_ERROR_FOR,
            why,
            slot.name,
            *((HOOK_ERROR, hook_error) if hook_error else (RUN_ERROR, record.message)),
        )
        return
    message = WAITING_BACK_OFF.format(delay=spoken(delay), **words)
    why = noted(
        "backing off for {delay} because container {container} has exited {word}",
        delay=spoken(delay),
        container=slot.name,
        word=times(record.attempt + 1),
    )
    yield Wait(resumes, why, slot.name, "CrashLoopBackOff", message)


def restarts(look: Look, slot: Slot) -> bool:
    """Whether the container is started when it does not run."""
    if slot.record is None or slot.record.replaced:
        return True
    for rule in slot.spec.get("restartPolicyRules") or ():
        codes = rule["exitCodes"]
        if (slot.record.code in codes.get("values", ())) == (codes["operator"] == "In"):
            return True
    policy = policy_of(look, slot)
    return policy == "Always" or (policy == "OnFailure" and (slot.record.code != 0 or has_failed_probe(slot.record)))


def _described(pod: Obj) -> str:
    """A pod as the kubelet's log names it: `web_default(uid)`."""
    meta = pod["metadata"]
    return f"{meta['name']}_{meta['namespace']}({meta['uid']})"
