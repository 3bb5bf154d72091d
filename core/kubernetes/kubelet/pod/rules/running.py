"""Plans the actions for a running container: its postStart hook, spec changes, probes and NotSimulated Events."""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, UpdateContainer, Wait
from core.kubernetes.kubelet.pod.config import updated_config
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.crash_loop import is_changed
from core.kubernetes.kubelet.pod.resizing import needs_restart
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start, post_start
from core.kubernetes.kubelet.pod.rules.probes import probe
from core.kubernetes.kubelet.pod.rules.stop import continue_stopping, stop_one
from core.kubernetes.kubelet.pod.stand_ins import NEW_SETTINGS, has_outdated_stand_in
from core.lib.language import noted
from core.linux.kernel.encoding import to_text

CHANGED = "Container {name} definition changed, will be restarted"
RESIZED = "Container {name} resize requires restart"
NEW_STAND_IN = "cluster-viz: the stand-in of container {name} has new settings, and will be restarted"
INIT_CHANGED = "Init container {name} definition changed"


def sync_running(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    """Yield the actions for a started container: stop or resize it after a spec change, or run its hook and probes."""
    record, now = info.record, sync.now
    assert record is not None
    assert record.started_at is not None
    if now < record.started_at:
        yield Wait(record.started_at, noted("container {container} is starting", container=info.name))
    elif is_changed(info) and not record.replaced and info.kind is not Kind.INIT:
        text = INIT_CHANGED if info.kind is Kind.SIDECAR else CHANGED
        yield from stop_one(sync, info, sync.grace, noted("the spec changed"), says=text, replaced=True)
    elif record.grace is not None:
        yield from continue_stopping(sync, info)
    elif needs_restart(sync, info):
        yield from stop_one(sync, info, sync.grace, noted("the spec changed"), says=RESIZED, replaced=True)
    elif has_outdated_stand_in(sync, info):
        yield from stop_one(sync, info, sync.grace, NEW_SETTINGS, says=NEW_STAND_IN, replaced=True)
    elif (config := updated_config(record.config, sync, info)) is not record.config:
        has_new_calls = config.stand_in != record.config.stand_in
        yield UpdateContainer(
            info.name, config, NEW_SETTINGS if has_new_calls else noted("the Pod's spec has new limits")
        )
    else:
        yield from post_start(sync, info) if awaits_post_start(info) else probe(sync, info)


def notices(sync: SyncContext) -> Iterator[Action]:
    """Yield a NotSimulated Event for each new simulator limitation that a container has hit, even if it has exited."""
    for info in sync.containers:
        if info.record is not None and info.record.task is not None and info.record.task.notices:
            topic = f"{info.name} notices"
            for text in info.record.task.notices[
                sync.recorded_events[topic].times if topic in sync.recorded_events else 0 :
            ]:
                yield EmitEvent("Warning", "NotSimulated", to_text(text), info.name, topic, sync.now)
