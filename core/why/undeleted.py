"""Object not deleted: its deletion was asked for, and somebody has something to do with it first.

A finalizer is a name in the object that keeps it until whoever put it there takes it off. FINALIZERS says of those that
belong here what they wait for.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.cloud.csi import attacher, provisioner
from core.cloud.service import FINALIZER as LOAD_BALANCER
from core.controllers.batch.job.tracking import TRACKING
from core.kube.objects import Obj, finalizers_of, is_deleting, key_of
from core.kube.pods import node_of
from core.kube.resources import REGISTRY
from core.kube.storage import CLAIM_PROTECTION, VOLUME_PROTECTION, claimed_by
from core.kube.wellknown import FOREGROUND, KUBERNETES, ORPHAN
from core.language import marked, tr
from core.why.answer import Answer, Clause, Next, answer, fails, waits
from core.why.claim import users
from core.why.kubelets import look_of, then, waits_of
from core.why.silence import silence_of
from core.why.spoken import some
from core.why.subjects import Thing, address_of
from core.why.symptoms import STILL_THERE
from core.why.view import View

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
    for resource in REGISTRY.values():
        if resource.is_stored and not resource.stored_as and resource.name != "events":
            for obj in view.objects.all(resource.name, namespace if resource.namespaced else ""):
                owners = obj["metadata"].get("ownerReferences") or ()
                if any(one["uid"] == uid and one.get("blockOwnerDeletion") for one in owners):
                    yield address_of(resource.name, key_of(obj))


MANAGER, CLOUD = "controller-manager", "cloud-controller-manager"
FINALIZERS = {
    CLAIM_PROTECTION: Keeper(MANAGER, "pvc-protection", marked("it goes with the last pod that uses it"), using),
    VOLUME_PROTECTION: Keeper(MANAGER, "pv-protection", marked("it goes when no claim has it"), bound),
    FOREGROUND: Keeper(
        MANAGER, "garbagecollector", marked("it goes after everything that was made for it"), dependents
    ),
    ORPHAN: Keeper(MANAGER, "garbagecollector", marked("what was made for it is let go first, to live on")),
    TRACKING: Keeper(MANAGER, "job", marked("its Job has to count it first")),
    LOAD_BALANCER: Keeper(CLOUD, "service", marked("the cloud takes its load balancer down first")),
    provisioner.FINALIZER: Keeper(CLOUD, "csi-provisioner", marked("the cloud deletes its disk first")),
    attacher.FINALIZER: Keeper(CLOUD, "csi-attacher", marked("the cloud detaches the disk first")),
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
    text = tr("Its deletion was asked for; its containers were told to end, and have {grace:g} s for that", grace=grace)
    after = tuple(then(look, left, tr("what still runs is killed, and the kubelet takes the pod away")))
    return answer(STILL_THERE, waits(text, thing.address, "metadata.deletionGracePeriodSeconds"), then=after)


def kept(view: View, thing: Thing) -> Answer:
    """By the first finalizer that it has."""
    found = finalizers_of(thing.obj)
    if not found:
        return answer(
            STILL_THERE, waits(tr("Its deletion was asked for just now"), thing.address, "metadata.deletionTimestamp")
        )
    keeper = FINALIZERS.get(found[0])
    if keeper is None:
        text = tr("The finalizer {finalizer} keeps it, and nobody here takes that off", finalizer=found[0])
        later = Next(tr("it goes as soon as whoever put that there takes it off"), None, thing.address)
        return answer(STILL_THERE, fails(text, thing.address, WHERE), then=later)
    if silence := silence_of(view, keeper.process):
        text = tr("The {loop} controller has to let it go, and {silence}", loop=keeper.loop, silence=silence)
        return answer(STILL_THERE, fails(text, silence.subject), because=silence.subject)
    others = list(keeper.among(view, thing.obj))
    clauses: tuple[Clause, ...] = (
        waits(
            tr("The finalizer {finalizer} keeps it: {until}", finalizer=found[0], until=tr(keeper.until)),
            thing.address,
            WHERE,
        ),
    )
    if others:
        clauses += (
            waits(
                tr("In its way: {others}", others=some([one.partition("/")[2] for one in others])),
                others[0],
                "metadata",
            ),
        )
    later = Next(tr("the {loop} controller lets it go", loop=keeper.loop), None, f"controller/{keeper.loop}")
    return answer(STILL_THERE, *clauses, then=later, because=others[0] if others else "")
