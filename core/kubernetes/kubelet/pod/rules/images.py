"""imagePullPolicy: whether a container's image is fetched, joined or found, and what is said when it cannot be had.

What is under way is noted on the sandbox (`Pull`), so a kubelet that comes back goes on in the middle of a pull and in the
middle of a back-off. Reference: kubelet `images/image_manager.go`. Simplified: any Pod may use an image that is on its node.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import pull_delay, times
from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, PullImage, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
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


def ensure_image(sync: SyncContext, info: ContainerInfo, why: str) -> Iterator[Action]:
    """Nothing when the image can be used. `why`: the reason for which the container is made."""
    pull = latest_pull(sync, info)
    if pull is None:
        yield from _pull_if_needed(sync, info, why)
    elif sync.now < pull.done_at:
        yield Wait(pull.done_at, noted("{image} is being pulled", image=pull.image))
    elif pull.failures:
        yield from _handle_failed_pull(sync, info, pull)


def report_missing_secrets(sync: SyncContext) -> Iterator[EmitEvent]:
    """The kubelet looks for the pull Secrets even if it has the image."""
    if missing := missing_secrets(sync.pod, sync.find):
        yield EmitEvent("Warning", "FailedToRetrieveImagePullSecret", NO_SECRETS.format(names=", ".join(missing)))


def latest_pull(sync: SyncContext, info: ContainerInfo) -> Pull | None:
    """Of the image that the container is to have now: another one's back-off is not this one's."""
    pull = sync.sandbox.pulls.get(info.name) if sync.sandbox is not None else None
    return pull if pull is not None and pull.image == info.spec["image"] else None


def pulled_text(sync: SyncContext, info: ContainerInfo) -> str:
    """The message of the event Pulled."""
    image, pull, stored = info.spec["image"], latest_pull(sync, info), _stored(sync, info)
    if pull is None or stored is None:
        return PRESENT.format(image=image)
    seconds = pull.done_at - pull.started_at
    took = f"{seconds:.3f}s" if seconds >= 1 else f"{round(seconds * 1000)}ms"
    return PULLED.format(image=image, took=took, waited=took, size=stored.size)


def _pull_if_needed(sync: SyncContext, info: ContainerInfo, why: str) -> Iterator[Action]:
    """Nobody is at it: take the image that is there, or ask the registry."""
    image, policy = info.spec["image"], info.spec.get("imagePullPolicy", "IfNotPresent")
    if not _is_valid_name(image):
        yield PullImage(info.name, image, why)  # the runtime says what is wrong with it, before anybody is asked
        return
    stored = _stored(sync, info)
    is_present = stored is not None and not _is_obsolete_stand_in(sync, stored)
    if is_present and policy != "Always":
        return
    if policy == "Never":
        yield from _report_never_pull(sync, info)
        return
    yield from report_missing_secrets(sync)
    yield EmitEvent("Normal", "Pulling", PULLING.format(image=image), info.name)
    yield PullImage(info.name, image, noted("{why}, and its imagePullPolicy is Always", why=why) if is_present else why)


def _report_never_pull(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    message, topic = NEVER.format(image=info.spec["image"]), f"{info.name} is never pulled"
    last = sync.said.get(topic)
    if last is None or sync.now >= last.at + pull_delay(1):
        yield EmitEvent("Warning", "ErrImageNeverPull", message, topic=topic, at=sync.now, container=info.name)
        yield EmitEvent("Warning", "Failed", ERROR.format(reason="ErrImageNeverPull"), info.name)
    else:
        yield Wait(last.at + pull_delay(1), message, info.name, "ErrImageNeverPull", message)


def _handle_failed_pull(sync: SyncContext, info: ContainerInfo, pull: Pull) -> Iterator[Action]:
    """The error is told and shown for a second, then the back-off, then the registry is asked again."""
    name, topic, error = info.name, f"{info.name} pull failed", ERROR.format(reason=pull.reason)
    if not sync.has_event(topic, pull.done_at):
        is_name = pull.reason != INVALID_IMAGE_NAME
        text = FAILED_TO_PULL.format(image=pull.image, why=pull.message) if is_name else pull.message
        yield EmitEvent("Warning", "Failed" if is_name else "InspectFailed", text, name, topic, pull.done_at)
        yield EmitEvent("Warning", "Failed", error, name)
        return
    if pull.reason == INVALID_IMAGE_NAME:
        yield Wait(None, noted("{image} is not a valid image name", image=pull.image), name, pull.reason, pull.message)
        return
    resumes, shown = pull.done_at + pull_delay(pull.failures), pull.done_at + SHOW_ERROR_FOR
    if sync.now >= resumes:
        yield from _pull_if_needed(sync, info, noted("its back-off has expired"))
    elif sync.now < shown:
        yield Wait(shown, noted("{image} could not be pulled", image=pull.image), name, pull.reason, pull.message)
    else:
        message, topic = BACK_OFF.format(image=pull.image), f"{name} pull back-off"
        if not sync.has_event(topic, pull.done_at):
            yield EmitEvent("Normal", "BackOff", message, name, topic, pull.done_at)
            yield EmitEvent("Warning", "Failed", ERROR.format(reason="ImagePullBackOff"), name)
        shown_message = f"{message}: {pull.reason}: {pull.message}"
        why = noted("backing off because pulling {image} failed {word}", image=pull.image, word=times(pull.failures))
        yield Wait(resumes, why, name, "ImagePullBackOff", shown_message)


def _stored(sync: SyncContext, info: ContainerInfo) -> StoredImage | None:
    """The container's image, if it is on the node."""
    stored = sync.images.get(full_name(info.spec["image"]))
    return stored if stored is not None and stored.done_at <= sync.now else None


def _is_obsolete_stand_in(sync: SyncContext, stored: StoredImage) -> bool:
    """A real node could not have pulled an image before the learner built it, so its stand-in does not count."""
    if stored.manifest or find_description(stored.name, sync.find, sync.find_shared):
        return False
    return sync.registry.is_own(stored.name)


def _is_valid_name(image: str) -> bool:
    try:
        full_name(image)
    except PullError:
        return False
    return True
