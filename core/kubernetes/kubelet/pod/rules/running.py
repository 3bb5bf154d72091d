"""A container whose process was started: its postStart hook, changes to its spec, its probes, and its notices."""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, Tell, UpdateContainer, Wait
from core.kubernetes.kubelet.pod.config import updated
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot
from core.kubernetes.kubelet.pod.resizing import needs_restart
from core.kubernetes.kubelet.pod.rules.hooks import is_held, post_start
from core.kubernetes.kubelet.pod.rules.probes import probe
from core.kubernetes.kubelet.pod.rules.start import is_changed
from core.kubernetes.kubelet.pod.rules.stop import continue_stopping, stop_one
from core.lib.language import noted
from core.linux.kernel.encoding import to_text

CHANGED = "Container {name} definition changed, will be restarted"
RESIZED = "Container {name} resize requires restart"
INIT_CHANGED = "Init container {name} definition changed"


def attend(look: Look, slot: Slot) -> Iterator[Action]:
    """What is due for a started container. The runtime wakes the Pod's worker when it exits or has a report."""
    record, now = slot.record, look.now
    assert record is not None
    assert record.started_at is not None
    if now < record.started_at:
        yield Wait(record.started_at, noted("container {container} is starting", container=slot.name))
    elif is_changed(slot) and not record.replaced and slot.kind is not Kind.INIT:
        text = INIT_CHANGED if slot.kind is Kind.SIDECAR else CHANGED
        yield from stop_one(look, slot, look.grace, noted("the spec changed"), says=text, replaced=True)
    elif record.grace is not None:
        yield from continue_stopping(look, slot)
    elif needs_restart(look, slot):
        yield from stop_one(look, slot, look.grace, noted("the spec changed"), says=RESIZED, replaced=True)
    elif (config := updated(record.config, look, slot)) is not record.config:
        yield UpdateContainer(slot.name, config, noted("the Pod's spec has new limits"))
    else:
        yield from post_start(look, slot) if is_held(slot) else probe(look, slot)


def notices(look: Look) -> Iterator[Action]:
    """An Event for each limit of the simulator that a container's processes have met, even if it has exited since."""
    for slot in look.slots:
        if slot.record is not None and slot.record.task is not None and slot.record.task.notices:
            topic = f"{slot.name} notices"
            for text in slot.record.task.notices[look.said[topic].times if topic in look.said else 0 :]:
                yield Tell("Warning", "NotSimulated", to_text(text), slot.name, topic, look.now)
