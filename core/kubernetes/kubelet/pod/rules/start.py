"""Plans the start of a container: pull its image, create it, start it, and record the Events.

Upstream: kubelet `kuberuntime_container.go` startContainer.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, CreateContainer, EmitEvent, StartContainer, Wait
from core.kubernetes.kubelet.pod.assumptions import assumptions
from core.kubernetes.kubelet.pod.config import container_config
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.crash_loop import successor_backoff
from core.kubernetes.kubelet.pod.image_volumes import pull_volumes
from core.kubernetes.kubelet.pod.rules.images import ensure_image, pulled_text, report_missing_secrets
from core.kubernetes.kubelet.pod.validation import Refused
from core.lib.language import noted

CREATED = "Container created"
ERROR = "Error: {why}"
WANTED = noted("the spec requires it")
CONFIG_RETRY = 12.0  # seconds until a failed creation is retried: backOffPeriod with its jitter


def create(sync: SyncContext, info: ContainerInfo, why: str = WANTED) -> Iterator[Action]:
    """Yield the actions that pull a container's images or, once they are present, create and start the container."""
    fetching = list(pull_volumes(sync, info, why)) or list(ensure_image(sync, info, why))
    if fetching:
        yield from fetching
        return
    try:
        config = container_config(sync, info)
    except Refused as refused:
        yield from _report_create_error(sync, info, refused)
        return
    attempt = 0 if info.record is None else info.record.attempt + 1
    yield from report_missing_secrets(sync)
    yield EmitEvent("Normal", "Pulled", pulled_text(sync, info), info.name)
    yield CreateContainer(info.name, config, attempt, successor_backoff(sync, info), why)
    yield EmitEvent("Normal", "Created", CREATED, info.name)
    yield from (EmitEvent("Warning", "NotSimulated", text, info.name) for text in assumptions(info, config))
    yield StartContainer(info.name, noted("the container has been created"))


def _report_create_error(sync: SyncContext, info: ContainerInfo, refused: Refused) -> Iterator[Action]:
    """Yield the Events for a container that cannot be created, or a wait until the next retry."""
    topic = f"{info.name} cannot be created"
    last = sync.recorded_events.get(topic)
    if last is None or sync.now >= last.at + CONFIG_RETRY:
        yield EmitEvent("Normal", "Pulled", pulled_text(sync, info), info.name)
        yield EmitEvent("Warning", "Failed", ERROR.format(why=refused), info.name, topic, sync.now)
    else:
        yield Wait(last.at + CONFIG_RETRY, str(refused), info.name, refused.reason, str(refused))
