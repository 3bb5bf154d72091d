"""From nothing to a running process: the image, the container, the start, and what has to be told of each.

Reference: kubelet `kuberuntime_container.go` startContainer.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import next_backoff
from core.kubernetes.kubelet.pod.actions import Action, CreateContainer, StartContainer, Tell, Wait
from core.kubernetes.kubelet.pod.assumptions import assumptions
from core.kubernetes.kubelet.pod.config import config_of
from core.kubernetes.kubelet.pod.image_volumes import fetch_volumes
from core.kubernetes.kubelet.pod.look import Look, Slot
from core.kubernetes.kubelet.pod.refusals import Refused
from core.kubernetes.kubelet.pod.rules.images import fetch, pulled_text, report_missing_secrets
from core.kubernetes.runtime.records import Container
from core.lib.language import noted

CREATED = "Container created"
ERROR = "Error: {why}"
WANTED = noted("the spec requires it")
CONFIG_RETRY = 12.0  # seconds until what a container needs is looked for again: backOffPeriod with its jitter


def create(look: Look, slot: Slot, why: str = WANTED) -> Iterator[Action]:
    """A new attempt of the container, as soon as there is all that it needs."""
    fetching = list(fetch_volumes(look, slot, why)) or list(fetch(look, slot, why))
    if fetching:
        yield from fetching
        return
    try:
        config = config_of(look, slot)
    except Refused as refused:
        yield from _refuse(look, slot, refused)
        return
    before, backoff = slot.record, 0.0
    if before is not None and not is_changed(slot):
        backoff = next_backoff(before.backoff, began(before), before.exits_at or look.now)
    yield from report_missing_secrets(look)
    yield Tell("Normal", "Pulled", pulled_text(look, slot), slot.name)
    yield CreateContainer(slot.name, config, before.attempt + 1 if before is not None else 0, backoff, why)
    yield Tell("Normal", "Created", CREATED, slot.name)
    yield from (Tell("Warning", "NotSimulated", text, slot.name) for text in assumptions(look, slot, config))
    yield StartContainer(slot.name, noted("the container has been created"))


def is_changed(slot: Slot) -> bool:
    """Whether the container's definition is another than the one its newest attempt was made from.

    As in the real kubelet's hash of a container, name and image are its definition: resources change in place, and
    nothing else of a pod's containers can be changed.
    """
    record = slot.record
    return record is not None and (record.replaced or record.config.image != slot.spec["image"])


def began(container: Container) -> float:
    """When the attempt began, as the back-off counts."""
    return container.created_at if container.started_at is None else container.started_at


def _refuse(look: Look, slot: Slot, refused: Refused) -> Iterator[Action]:
    """Say what is in the way, and look again later: nothing tells the kubelet that a ConfigMap has come."""
    topic = f"{slot.name} cannot be created"
    told = look.said.get(topic)
    if told is None or look.now >= told.at + CONFIG_RETRY:
        yield Tell("Normal", "Pulled", pulled_text(look, slot), slot.name)
        yield Tell("Warning", "Failed", ERROR.format(why=refused), slot.name, topic, look.now)
    else:
        yield Wait(told.at + CONFIG_RETRY, str(refused), slot.name, refused.reason, str(refused))
