"""Image not pulled: the kubelet cannot pull the image of a container."""

from collections.abc import Iterator

from core.analysis.references.inference.images import is_local_build
from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Clause, Next, answer, assumes, fails, holds, waits
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.corrections.containers import with_pull_policy
from core.analysis.why.kubelets import after_wait, sync_context_of, wait_for
from core.analysis.why.mismatches import reference_clause, with_field
from core.analysis.why.pull_secrets import passed_over
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import in_status
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.rules.images import latest_pull
from core.kubernetes.runtime.built.registry import NOT_PUSHED
from core.kubernetes.runtime.images import (
    ASSUMED,
    ERR_IMAGE_PULL,
    INVALID_IMAGE_NAME,
    ONLY_KNOWN,
    description_for,
    full_name,
)
from core.kubernetes.runtime.references import BadReference, parse_reference
from core.lib.kube.pods import node_of
from core.lib.kube.podsummary import summary
from core.lib.language import tr, trc, trn

NEVER = "ErrImageNeverPull"
REASONS = frozenset({ERR_IMAGE_PULL, INVALID_IMAGE_NAME, NEVER, "ImagePullBackOff"})
"""The waiting reasons of a container that lacks its image."""
UNAUTHORIZED = "401 Unauthorized"
DENIED = ("pull access denied", UNAUTHORIZED)


def why(view: View, pod: Subject) -> Answer | None:
    """Explain the first container that lacks its image."""
    lacking = next((one for one in reported(pod.obj) if one.waiting.get("reason") in REASONS), None)
    return explain(view, pod, lacking) if lacking else None


def explain(view: View, pod: Subject, lacking: ContainerReport) -> Answer:
    """Explain why a container lacks its image."""
    sync = sync_context_of(view, pod.obj)
    wait = wait_for(sync, lacking.name)
    nothing = Next(tr("this does not resolve on its own: correct the image name"), None, pod.address)
    tries = tuple(after_wait(sync, wait, tr("the kubelet tries to pull {image} again", image=lacking.spec["image"])))
    named = lacking.waiting["reason"] != INVALID_IMAGE_NAME
    return answer(
        in_status(summary(pod.obj).word),
        *_failure(view, pod, lacking),
        *assumed(pod, lacking),
        *pull_failures(sync, lacking),
        then=tries if named else (nothing,),
    )


def _failure(view: View, pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    if _is_pushed(view, container):
        text = tr(
            "The last pull failed before {image} was pushed. The kubelet tries again after its back-off",
            image=container.spec["image"],
        )
        yield waits(text, pod.address, "status.containerStatuses")
        return
    if _is_local_build(view, pod, container):
        yield from _local_build(pod, container)
        return
    is_denied = any(words in container.waiting.get("message", "") for words in DENIED)
    key, advice = "image", tr("Correct the image's name or tag.")
    if container.waiting["reason"] == NEVER:
        key, advice = "imagePullPolicy", tr("Set imagePullPolicy to IfNotPresent, or load the image onto the node.")
    elif is_denied:
        advice = tr("Correct the image's name. If the image is private, add a login to imagePullSecrets.")
    secrets = references_of(view, Kind.PULL_SECRET, sources=[pod.source]) if is_denied else ()
    if any(not each.missing for each in secrets):
        advice = tr("Check the image's name, and that the pull Secret has a valid login for its exact host and port.")
    fields = [pod.field_at(*container.path, name) for name in ("image", "imagePullPolicy")]
    if is_denied:
        fields.append(pod.field_at("spec", "imagePullSecrets"))
        fields += (found._replace(path=("data",)) for each in secrets for found in each.found)
    failure = fails(missing(pod, container), pod.address, f"spec.containers[{container.name}].image", fields=fields)
    source, needs_login = PodSource(pod.field_at(), pod.obj), UNAUTHORIZED in container.waiting.get("message", "")
    if needs_login and (skipped := passed_over(view, source, full_name(container.spec["image"]))):
        yield from (failure, *skipped)
        return
    failure = with_field(view, failure, pod.field_at(*container.path, key), container.spec.get(key, ""), "", advice)
    yield with_pull_policy(failure, pod, container) if container.waiting["reason"] == NEVER else failure
    yield from (reference_clause(view, each) for each in secrets if each.missing)


def _is_local_build(view: View, pod: Subject, container: ContainerReport) -> bool:
    """An image that is described, was built on the workstation, or that a teacher's rule refuses, has another remedy."""
    message = container.waiting.get("message", "")
    has_other_reason = NOT_PUSHED in message or message.endswith(ONLY_KNOWN)
    if has_other_reason or view.hidden or not is_local_build(container.spec):
        return False
    image = container.spec["image"]
    is_built = not view.is_past and full_name(image) in view.pushed_tags()
    return not (is_built or description_for(image, pod.key.namespace, view.objects.get))


def _local_build(pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    shown = pod.address, f"spec.containers[{container.name}].image"
    text = tr(
        "{image} is probably an image that you built locally. The simulator cannot see the images on your computer",
        image=container.spec["image"],
    )
    advice = tr("Your manifests may be correct. To continue, select “Run as a stand-in”.")
    yield assumes(text, *shown)._replace(advice=advice)
    fields = (pod.field_at(*container.path, name) for name in ("image", "imagePullPolicy"))
    yield fails(missing(pod, container), *shown, fields=fields)


def _is_pushed(view: View, container: ContainerReport) -> bool:
    """Whether the registry now has the image that the last pull did not find."""
    has_asked = container.waiting["reason"] not in (NEVER, INVALID_IMAGE_NAME)
    was_missing = has_asked and UNAUTHORIZED not in container.waiting.get("message", "")
    return was_missing and not view.is_past and full_name(container.spec["image"]) in view.pushed_tags()


def missing(pod: Subject, container: ContainerReport) -> str:
    """Return why the node cannot get the image."""
    image, reason = container.spec["image"], container.waiting["reason"]
    if reason == NEVER:
        return tr(
            "The image {image} is not present on {node}, and imagePullPolicy is Never",
            node=node_of(pod.obj),
            image=image,
        )
    try:
        registry = parse_reference(image).registry
    except BadReference:
        return tr("{image!r} is not a valid image name", image=image)
    if NOT_PUSHED in container.waiting.get("message", ""):
        return tr("The image {image} is on the workstation, but not on {registry}", registry=registry, image=image)
    if any(words in container.waiting.get("message", "") for words in DENIED):
        return tr(
            "{registry} denied access to {image}: the image does not exist or requires credentials",
            registry=registry,
            image=image,
        )
    return tr("The image {image} does not exist on {registry}", registry=registry, image=image)


def assumed(pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    """The simulator's part in a failed pull of an image that it does not know."""
    message, shown = container.waiting.get("message", ""), (pod.address, "status.containerStatuses")
    if message.endswith(ASSUMED):
        yield holds(tr("This is an assumption, based on the image's name. If the image exists, describe it"), *shown)
    elif message.endswith(ONLY_KNOWN):
        yield holds(tr("In this cluster, only images that are in the catalog or described exist"), *shown)


def pull_failures(sync: SyncContext | None, container: ContainerReport) -> tuple[Clause, ...]:
    """Return how often the pull has failed."""
    pull = latest_pull(sync, sync.container(container.name)) if sync is not None else None
    if sync is None or pull is None or not pull.failures:
        return ()
    if pull.failures == 2:
        often = tr("The pull has failed twice, and the back-off grows with each failure")
    else:
        often = trn(
            "The pull has failed once, and the back-off grows with each failure",
            "The pull has failed {count} times, and the back-off grows with each failure",
            pull.failures,
        )
    return (holds(often, f"component/runtime/{sync.node}", trc("a proof", "its CRI calls"), pull.done_at),)
