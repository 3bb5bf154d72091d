"""Plans image pulls according to `imagePullPolicy`, with their Events and their backoff.

The Pod's sandbox records each pull, so a restarted kubelet resumes the pull or its backoff.

Upstream: `pkg/kubelet/images/image_manager.go`. In ours, any Pod may use an image that is on its node.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import pull_delay, times
from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, PullImage, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.pull_secrets import missing_secrets
from core.kubernetes.kubelet.pod.stand_ins import is_assumed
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
ASSUMED = noted("the cluster assumes that the image exists")
SHOW_ERROR_FOR = 1.0  # seconds for which the status shows ErrImagePull before ImagePullBackOff


def ensure_image(sync: SyncContext, info: ContainerInfo, why: str) -> Iterator[Action]:
    """Yield the actions that pull a container's image, or nothing once it is usable. `why` explains them to the user."""
    pull = latest_pull(sync, info)
    if pull is None:
        yield from _pull_if_needed(sync, info, why)
    elif sync.now < pull.done_at:
        yield Wait(pull.done_at, noted("{image} is being pulled", image=pull.image))
    elif pull.failures and is_assumed(sync, pull.image):
        yield EmitEvent("Normal", "Pulling", PULLING.format(image=pull.image), info.name)
        yield PullImage(info.name, pull.image, ASSUMED)
    elif pull.failures:
        yield from _handle_failed_pull(sync, info, pull)


def report_missing_secrets(sync: SyncContext) -> Iterator[EmitEvent]:
    """Yield a warning Event if any of the Pod's `imagePullSecrets` is missing, even if no pull is needed."""
    if missing := missing_secrets(sync.pod, sync.find):
        yield EmitEvent("Warning", "FailedToRetrieveImagePullSecret", NO_SECRETS.format(names=", ".join(missing)))


def latest_pull(sync: SyncContext, info: ContainerInfo) -> Pull | None:
    """Return the latest pull of the image that is now in the container's spec, or None."""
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
    """Yield the actions that start an image pull, unless `imagePullPolicy` forbids it or accepts a cached image."""
    image, policy = info.spec["image"], info.spec.get("imagePullPolicy", "IfNotPresent")
    if not _is_valid_name(image):
        yield PullImage(info.name, image, why)  # the runtime reports the invalid name
        return
    stored = _stored(sync, info)
    is_present = stored is not None and not _is_obsolete_stand_in(sync, stored, image)
    if is_present and policy != "Always":
        return
    if policy == "Never" and is_assumed(sync, image):
        yield PullImage(info.name, image, ASSUMED, is_loaded=True)
        return
    if policy == "Never":
        yield from _report_never_pull(sync, info)
        return
    yield from report_missing_secrets(sync)
    yield EmitEvent("Normal", "Pulling", PULLING.format(image=image), info.name)
    yield PullImage(info.name, image, noted("{why}, and its imagePullPolicy is Always", why=why) if is_present else why)


def _report_never_pull(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    message, topic = NEVER.format(image=info.spec["image"]), f"{info.name} is never pulled"
    last = sync.recorded_events.get(topic)
    if last is None or sync.now >= last.at + pull_delay(1):
        yield EmitEvent("Warning", "ErrImageNeverPull", message, topic=topic, at=sync.now, container=info.name)
        yield EmitEvent("Warning", "Failed", ERROR.format(reason="ErrImageNeverPull"), info.name)
    else:
        yield Wait(last.at + pull_delay(1), message, info.name, "ErrImageNeverPull", message)


def _handle_failed_pull(sync: SyncContext, info: ContainerInfo, pull: Pull) -> Iterator[Action]:
    """Yield the actions after a failed pull: report the error, wait in ImagePullBackOff, and then retry."""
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


def _is_obsolete_stand_in(sync: SyncContext, stored: StoredImage, reference: str) -> bool:
    """Return whether a cached image is only the simulator's placeholder for one that the user has since built.

    An image that the cluster no longer assumes to exist is obsolete too.
    """
    if stored.is_assumed:
        return not is_assumed(sync, reference)
    if stored.manifest or find_description(stored.name, sync.find, sync.find_shared):
        return False
    return sync.registry.is_own(stored.name)


def _is_valid_name(image: str) -> bool:
    try:
        full_name(image)
    except PullError:
        return False
    return True
