"""Object not deleted: a finalizer or a grace period delays the deletion.

A finalizer is a name in the object that keeps it until whoever put it there takes it off. FINALIZERS lists what the
built-in ones wait for.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.analysis.gaps import loop_unavailability
from core.analysis.why.answer import Answer, Next, answer, fails, waits
from core.analysis.why.availability import explained_by
from core.analysis.why.claim import users
from core.analysis.why.formatting import ago, short_list
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.kubelets import after_wait, sync_context_of, waits_of
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_DELETED
from core.analysis.why.view import View
from core.kubernetes.cloud.csi import attacher, provisioner
from core.kubernetes.cloud.service import FINALIZER as LOAD_BALANCER
from core.kubernetes.controllers.batch.job.tracking import TRACKING
from core.lib.kube.objects import Obj, finalizers_of, is_deleting, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.storage import CLAIM_PROTECTION, VOLUME_PROTECTION, claimed_by
from core.lib.kube.wellknown import FOREGROUND, KUBERNETES, ORPHAN
from core.lib.language import marked, tr

WHERE = "metadata.finalizers"
JUST_NOW = 2  # seconds; timestamps have whole seconds


class FinalizerOwner(NamedTuple):
    """The process and loop that remove a finalizer, and what they wait for. `among` finds the objects in the way."""

    process: str
    loop: str
    until: str
    among: Callable[[View, Obj], Iterator[str]] = lambda view, obj: iter(())


def using(view: View, claim: Obj) -> Iterator[str]:
    """The pods on nodes that use a claim."""
    return (address_of("pods", key_of(pod)) for pod in users(view, claim) if node_of(pod))


def bound(view: View, volume: Obj) -> Iterator[str]:
    """The claim that has a volume."""
    if claim := claimed_by(volume):
        yield f"claim/{claim}"


def dependents(view: View, owner: Obj) -> Iterator[str]:
    """What was made for it and has to go first."""
    uid, namespace = owner["metadata"]["uid"], key_of(owner).namespace
    for resource in view.registry.by_name.values():
        if resource.is_stored and not resource.stored_as and resource.name != "events":
            for obj in view.objects.all(resource.name, namespace if resource.namespaced else ""):
                owners = obj["metadata"].get("ownerReferences") or ()
                if any(one["uid"] == uid and one.get("blockOwnerDeletion") for one in owners):
                    yield address_of(resource.name, key_of(obj))


MANAGER, CLOUD = "controller-manager", "cloud-controller-manager"
FINALIZERS = {
    CLAIM_PROTECTION: FinalizerOwner(
        MANAGER, "pvc-protection", marked("the claim is protected while a Pod uses it"), using
    ),
    VOLUME_PROTECTION: FinalizerOwner(
        MANAGER, "pv-protection", marked("the volume is protected while it is bound to a claim"), bound
    ),
    FOREGROUND: FinalizerOwner(MANAGER, "garbagecollector", marked("its dependents must be deleted first"), dependents),
    ORPHAN: FinalizerOwner(
        MANAGER, "garbagecollector", marked("its dependents must be orphaned first, so that they are kept")
    ),
    TRACKING: FinalizerOwner(MANAGER, "job", marked("its Job must count it first")),
    LOAD_BALANCER: FinalizerOwner(CLOUD, "service", marked("the cloud provider must delete its load balancer first")),
    provisioner.FINALIZER: FinalizerOwner(
        CLOUD, "csi-provisioner", marked("the cloud provider must delete its disk first")
    ),
    attacher.FINALIZER: FinalizerOwner(CLOUD, "csi-attacher", marked("the cloud provider must detach the disk first")),
}


def why(view: View, subject: Subject) -> Answer | None:
    """Its containers, or its finalizers."""
    if not is_deleting(subject.obj) or KUBERNETES in (subject.obj.get("spec") or {}).get("finalizers", ()):
        return None
    return terminating(view, subject) or blocked_by_finalizer(view, subject)


def terminating(view: View, subject: Subject) -> Answer | None:
    """A pod whose processes have their time to end."""
    look = sync_context_of(view, subject.obj) if subject.kind == "pods" else None
    left = next(iter(waits_of(look)), None)
    if look is None or left is None:
        return None
    grace = subject.obj["metadata"].get("deletionGracePeriodSeconds", look.grace)
    text = tr("Its containers have a grace period of {grace:g} s to shut down before it is removed", grace=grace)
    after = tuple(after_wait(look, left, tr("the kubelet kills any remaining containers and removes the Pod")))
    return answer(NOT_DELETED, waits(text, subject.address, "metadata.deletionGracePeriodSeconds"), then=after)


def requested_deletion(view: View, subject: Subject) -> Answer:
    """Report when an object was deleted. Its `deletionTimestamp` is the end of its grace period."""
    meta = subject.obj["metadata"]
    age = (view.age(meta["deletionTimestamp"]) or 0.0) + meta.get("deletionGracePeriodSeconds", 0)
    is_new = age < JUST_NOW
    text = tr("Its deletion was requested just now") if is_new else tr("Its deletion was requested {ago}", ago=ago(age))
    requested = waits(text, subject.address, "metadata.deletionTimestamp")
    node = node_of(subject.obj) if subject.kind == "pods" else ""
    if node and not view.objects.get("nodes", "", node) and (collector := controller_unavailability(view, "podgc")):
        text = marked("Its node is gone, so the Pod garbage collector must remove it, but {silence}")
        return explained_by(collector, NOT_DELETED, text, requested)
    return answer(NOT_DELETED, requested)


def blocked_by_finalizer(view: View, subject: Subject) -> Answer:
    """By the first finalizer that it has."""
    found = finalizers_of(subject.obj)
    if not found:
        return requested_deletion(view, subject)
    finalizer_owner = FINALIZERS.get(found[0])
    if finalizer_owner is None:
        text = tr(
            "The finalizer {finalizer} blocks its deletion, and no controller in this cluster removes that finalizer",
            finalizer=found[0],
        )
        later = Next(
            tr("the object is deleted once you, or the tool that added the finalizer, remove it"), None, subject.address
        )
        return answer(NOT_DELETED, fails(text, subject.address, WHERE), then=later)
    loop = finalizer_owner.loop
    if unavailability := loop_unavailability(view, finalizer_owner.process, loop):
        text = marked("The {loop} controller must remove its finalizer, but {silence}")
        return explained_by(unavailability, NOT_DELETED, text, loop=loop)
    until = tr(finalizer_owner.until)
    text = tr("The finalizer {finalizer} blocks its deletion: {until}", finalizer=found[0], until=until)
    blocked = waits(text, subject.address, WHERE)
    later = Next(tr("the {loop} controller removes the finalizer", loop=loop), None, f"controller/{loop}")
    if others := list(finalizer_owner.among(view, subject.obj)):
        text = tr("Blocked by: {others}", others=short_list([one.partition("/")[2] for one in others]))
        return answer(NOT_DELETED, blocked, waits(text, others[0], "metadata"), then=later, because=others[0])
    return answer(NOT_DELETED, blocked, then=later)
