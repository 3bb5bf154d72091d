"""imagePullPolicy: whether a container's image is fetched, joined or found, and what is said when it cannot be had.

What is under way is noted on the sandbox (`Pull`), so a kubelet that comes back goes on in the middle of a pull and in the
middle of a back-off. Reference: kubelet `images/image_manager.go`. Simplified: any Pod may use an image that is on its node.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import pull_delay, times
from core.kubernetes.kubelet.pod.actions import Action, PullImage, Tell, Wait
from core.kubernetes.kubelet.pod.look import Look, Slot
from core.kubernetes.kubelet.pod.pull_secrets import missing_secrets
from core.kubernetes.runtime.images import INVALID_IMAGE_NAME, PullError, find_description, full_name
from core.kubernetes.runtime.records import Pull, StoredImage
from core.lib.language import noted

PULLING = 'Pulling image "{image}"'
PRESENT = 'Container image "{image}" already present on machine and can be accessed by the pod'
PULLED = 'Successfully pulled image "{image}" in {took} ({waited} including waiting). Image size: {size} bytes.'
FAILED_TO_PULL = 'Failed to pull image "{image}": {why}'
NO_SECRETS = "Unable to retrieve some image pull secrets ({names}); attempting to pull the image may not succeed."
ERROR = "Error: {reason}"
BACK_OFF = 'Back-off pulling image "{image}"'
NEVER = 'Container image "{image}" is not present with pull policy of Never'
SHOW_ERROR_FOR = (
    1.0  # seconds a container waits with its error (ErrImagePull) before it is its back-off (ImagePullBackOff)
)


def fetch(look: Look, slot: Slot, why: str) -> Iterator[Action]:
    """Nothing when the image can be used. `why`: the reason for which the container is made."""
    pull = latest_pull(look, slot)
    if pull is None:
        yield from _ask(look, slot, why)
    elif look.now < pull.done_at:
        yield Wait(pull.done_at, noted("{image} is being pulled", image=pull.image))
    elif pull.failures:
        yield from _refused(look, slot, pull)


def report_missing_secrets(look: Look) -> Iterator[Tell]:
    """The kubelet looks for the pull Secrets even if it has the image."""
    if missing := missing_secrets(look.pod, look.find):
        yield Tell("Warning", "FailedToRetrieveImagePullSecret", NO_SECRETS.format(names=", ".join(missing)))


def latest_pull(look: Look, slot: Slot) -> Pull | None:
    """Of the image that the container is to have now: another one's back-off is not this one's."""
    pull = look.sandbox.pulls.get(slot.name) if look.sandbox is not None else None
    return pull if pull is not None and pull.image == slot.spec["image"] else None


def pulled_text(look: Look, slot: Slot) -> str:
    """The message of the event Pulled."""
    image, pull, stored = slot.spec["image"], latest_pull(look, slot), _stored(look, slot)
    if pull is None or stored is None:
        return PRESENT.format(image=image)
    seconds = pull.done_at - pull.started_at
    took = f"{seconds:.3f}s" if seconds >= 1 else f"{round(seconds * 1000)}ms"
    return PULLED.format(image=image, took=took, waited=took, size=stored.size)


def _ask(look: Look, slot: Slot, why: str) -> Iterator[Action]:
    """Nobody is at it: take the image that is there, or ask the registry."""
    image, policy = slot.spec["image"], slot.spec.get("imagePullPolicy", "IfNotPresent")
    if not _is_name(image):
        yield PullImage(slot.name, image, why)  # the runtime says what is wrong with it, before anybody is asked
        return
    stored = _stored(look, slot)
    is_present = stored is not None and not _is_obsolete_stand_in(look, stored)
    if is_present and policy != "Always":
        return
    if policy == "Never":
        yield from _never(look, slot)
        return
    yield from report_missing_secrets(look)
    yield Tell("Normal", "Pulling", PULLING.format(image=image), slot.name)
    yield PullImage(slot.name, image, noted("{why}, and its imagePullPolicy is Always", why=why) if is_present else why)


def _never(look: Look, slot: Slot) -> Iterator[Action]:
    message, topic = NEVER.format(image=slot.spec["image"]), f"{slot.name} is never pulled"
    told = look.said.get(topic)
    if told is None or look.now >= told.at + pull_delay(1):
        yield Tell("Warning", "ErrImageNeverPull", message, topic=topic, at=look.now, container=slot.name)
        yield Tell("Warning", "Failed", ERROR.format(reason="ErrImageNeverPull"), slot.name)
    else:
        yield Wait(told.at + pull_delay(1), message, slot.name, "ErrImageNeverPull", message)


def _refused(look: Look, slot: Slot, pull: Pull) -> Iterator[Action]:
    """The error is told and shown for a second, then the back-off, then the registry is asked again."""
    name, topic, error = slot.name, f"{slot.name} pull failed", ERROR.format(reason=pull.reason)
    if not look.has_said(topic, pull.done_at):
        is_name = pull.reason != INVALID_IMAGE_NAME
        text = FAILED_TO_PULL.format(image=pull.image, why=pull.message) if is_name else pull.message
        yield Tell("Warning", "Failed" if is_name else "InspectFailed", text, name, topic, pull.done_at)
        yield Tell("Warning", "Failed", error, name)
        return
    if pull.reason == INVALID_IMAGE_NAME:
        yield Wait(None, noted("{image} is not a valid image name", image=pull.image), name, pull.reason, pull.message)
        return
    resumes, shown = pull.done_at + pull_delay(pull.failures), pull.done_at + SHOW_ERROR_FOR
    if look.now >= resumes:
        yield from _ask(look, slot, noted("its back-off has expired"))
    elif look.now < shown:
        yield Wait(shown, noted("{image} could not be pulled", image=pull.image), name, pull.reason, pull.message)
    else:
        message, topic = BACK_OFF.format(image=pull.image), f"{name} pull back-off"
        if not look.has_said(topic, pull.done_at):
            yield Tell("Normal", "BackOff", message, name, topic, pull.done_at)
            yield Tell("Warning", "Failed", ERROR.format(reason="ImagePullBackOff"), name)
        shown_message = f"{message}: {pull.reason}: {pull.message}"
        why = noted("backing off because pulling {image} failed {word}", image=pull.image, word=times(pull.failures))
        yield Wait(resumes, why, name, "ImagePullBackOff", shown_message)


def _stored(look: Look, slot: Slot) -> StoredImage | None:
    """The container's image, if it is on the node."""
    stored = look.images.get(full_name(slot.spec["image"]))
    return stored if stored is not None and stored.done_at <= look.now else None


def _is_obsolete_stand_in(look: Look, stored: StoredImage) -> bool:
    """A real node could not have pulled an image before the learner built it, so its stand-in does not count."""
    if stored.manifest or find_description(stored.name, look.find, look.find_shared):
        return False
    return look.registry.is_own(stored.name)


def _is_name(image: str) -> bool:
    try:
        full_name(image)
    except PullError:
        return False
    return True
