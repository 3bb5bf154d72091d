"""Object not deleted: a finalizer or a grace period delays the deletion.

A finalizer is a name in the object that keeps it until whoever put it there takes it off. FINALIZERS says of those that
belong here what they wait for.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.claim import users
from core.analysis.why.kubelets import look_of, then, waits_of
from core.analysis.why.silence import silence_of
from core.analysis.why.spoken import some
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import STILL_THERE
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


class Keeper(NamedTuple):
    """Who takes a finalizer off: the process, its loop, and what that waits for; `among` finds who is in the way."""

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
    CLAIM_PROTECTION: Keeper(MANAGER, "pvc-protection", marked("the claim is protected while a Pod uses it"), using),
    VOLUME_PROTECTION: Keeper(
        MANAGER, "pv-protection", marked("the volume is protected while it is bound to a claim"), bound
    ),
    FOREGROUND: Keeper(MANAGER, "garbagecollector", marked("its dependents must be deleted first"), dependents),
    ORPHAN: Keeper(MANAGER, "garbagecollector", marked("its dependents must be orphaned first, so that they are kept")),
    TRACKING: Keeper(MANAGER, "job", marked("its Job must count it first")),
    LOAD_BALANCER: Keeper(CLOUD, "service", marked("the cloud provider must delete its load balancer first")),
    provisioner.FINALIZER: Keeper(CLOUD, "csi-provisioner", marked("the cloud provider must delete its disk first")),
    attacher.FINALIZER: Keeper(CLOUD, "csi-attacher", marked("the cloud provider must detach the disk first")),
}


def why(view: View, thing: Thing) -> Answer | None:
    """Its containers, or its finalizers."""
    if not is_deleting(thing.obj) or KUBERNETES in (thing.obj.get("spec") or {}).get("finalizers", ()):
        return None
    return ending(view, thing) or kept(view, thing)


def ending(view: View, thing: Thing) -> Answer | None:
    """A pod whose processes have their time to end."""
    look = look_of(view, thing.obj) if thing.kind == "pods" else None
    left = next(iter(waits_of(look)), None)
    if look is None or left is None:
        return None
    grace = thing.obj["metadata"].get("deletionGracePeriodSeconds", look.grace)
    text = tr("It is terminating: its containers have a grace period of {grace:g} s to shut down", grace=grace)
    after = tuple(then(look, left, tr("the kubelet kills any remaining containers and removes the Pod")))
    return answer(STILL_THERE, waits(text, thing.address, "metadata.deletionGracePeriodSeconds"), then=after)


def kept(view: View, thing: Thing) -> Answer:
    """By the first finalizer that it has."""
    found = finalizers_of(thing.obj)
    if not found:
        return answer(
            STILL_THERE, waits(tr("Its deletion was requested just now"), thing.address, "metadata.deletionTimestamp")
        )
    keeper = FINALIZERS.get(found[0])
    if keeper is None:
        text = tr(
            "The finalizer {finalizer} blocks its deletion, and no controller in this cluster removes that finalizer",
            finalizer=found[0],
        )
        later = Next(
            tr("the object is deleted once you, or the tool that added the finalizer, remove it"), None, thing.address
        )
        return answer(STILL_THERE, fails(text, thing.address, WHERE), then=later)
    if silence := silence_of(view, keeper.process):
        text = tr("The {loop} controller must remove its finalizer, but {silence}", loop=keeper.loop, silence=silence)
        return answer(STILL_THERE, fails(text, silence.subject), because=silence.subject)
    others = list(keeper.among(view, thing.obj))
    clauses: tuple[Clause, ...] = (
        waits(
            tr("The finalizer {finalizer} blocks its deletion: {until}", finalizer=found[0], until=tr(keeper.until)),
            thing.address,
            WHERE,
        ),
    )
    if others:
        clauses += (
            waits(
                tr("Blocked by: {others}", others=some([one.partition("/")[2] for one in others])),
                others[0],
                "metadata",
            ),
        )
    later = Next(tr("the {loop} controller removes the finalizer", loop=keeper.loop), None, f"controller/{keeper.loop}")
    return answer(STILL_THERE, *clauses, then=later, because=others[0] if others else "")
