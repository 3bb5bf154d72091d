"""Claim unbound: there is no volume for it yet, or the one it has is still held by another machine."""

from collections.abc import Iterator

from core.controllers.volumes.binding import LOST, PENDING
from core.controllers.volumes.holding import UNMOUNT_WAIT
from core.kube.objects import Obj, annotations_of, is_deleting, is_true, key_of
from core.kube.pods import is_finished, node_of, phase_of
from core.kube.storage import (
    ATTACHMENTS,
    CLASSES,
    DISK_DRIVER,
    MANY_NODES,
    SELECTED_NODE,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    by_claim,
    claimed_by,
    class_of,
    is_bound,
)
from core.kube.volumematching import mismatch
from core.language import marked, tr, trc
from core.scheduler.plugins.volumebinding import NO_PROVISIONER
from core.why.answer import Answer, Next, answer, fails, holds, waits
from core.why.silence import panel_of, silence_of
from core.why.spoken import span
from core.why.subjects import Thing, address_of
from core.why.symptoms import Symptom
from core.why.view import View

UNBOUND = Symptom(marked("Why has it no volume?"), marked("{subject} has no volume"))
BEREFT = Symptom(marked("Why is it lost?"), marked("{subject} is lost"))
NOT_FREE = Symptom(
    marked("Why is it not free for the pod that needs it?"), marked("{subject} is not free for the pod that needs it")
)
CLOUD = "cloud-controller-manager"
PHASE, CLASS = "status.phase", "spec.storageClassName"


def why(view: View, claim: Thing) -> Answer | None:
    """By how far it has come."""
    obj = claim.obj
    if is_deleting(obj):
        return None
    if phase_of(obj) == LOST:
        text = tr(
            "The volume {volume} that it had is gone, and what was on it", volume=obj["spec"].get("volumeName", "")
        )
        nothing = Next(tr("nothing by itself: a claim that has lost its volume gets no other"), None, claim.address)
        return answer(BEREFT, fails(text, claim.address, PHASE), then=nothing)
    if is_bound(obj):
        return held(view, claim)
    return named(view, claim) or unclassed(view, claim) or unclaimed(view, claim) or ordered(view, claim)


def named(view: View, claim: Thing) -> Answer | None:
    """It names its volume: that one or none."""
    name = claim.obj["spec"].get("volumeName")
    if not name:
        return None
    volume, names = view.objects.get(VOLUMES, "", name), {"subject": claim.first, "volume": name}
    if volume is None:
        text = tr("{subject} wants the volume {volume} and no other, and there is none of that name", **names)
        return answer(UNBOUND, fails(text, claim.address, "spec.volumeName"))
    other, address = claimed_by(volume), address_of(VOLUMES, key_of(volume))
    if other not in ("", str(claim.key)):
        text = tr("{subject} wants the volume {volume} and no other: the claim {claim} has it", claim=other, **names)
    elif wrong := mismatch(volume, claim.obj):
        text = tr("{subject} wants the volume {volume} and no other: {message}", message=wrong, **names)
    else:
        text = tr("{subject} wants the volume {volume} and no other: the two are being bound", **names)
        return answer(UNBOUND, waits(text, address))
    return answer(UNBOUND, fails(text, address, "spec"))


def unclassed(view: View, claim: Thing) -> Answer | None:
    """There is no class that would say who makes its volume."""
    name = class_of(claim.obj)
    if name and view.objects.get(CLASSES, "", name) is not None:
        return None
    if name:
        text = tr("Its storage class {name} does not exist, and no free volume does for it", name=name)
    else:
        text = tr("It has no storage class that would have one made, and no free volume does for it")
    later = Next(
        tr("it is bound as soon as there is a volume or a class that does"), None, "controller/persistentvolume"
    )
    return answer(UNBOUND, fails(text, claim.address, CLASS), then=later)


def unclaimed(view: View, claim: Thing) -> Answer | None:
    """Its class makes a volume where the first pod runs, and none does yet."""
    found = class_named(view, claim)
    if found.get("volumeBindingMode") != WAITS_FOR_CONSUMER or SELECTED_NODE in annotations_of(claim.obj):
        return None
    shown = address_of(CLASSES, key_of(found)), "volumeBindingMode"
    rule = holds(
        tr("The class {name} makes a volume where the first pod runs that uses it", name=class_of(claim.obj)), *shown
    )
    pod = next((pod for pod in users(view, claim.obj) if not node_of(pod)), None)
    if pod is None:
        later = Next(tr("its volume is made as soon as a pod uses it"), None, panel_of("scheduler"))
        return answer(
            UNBOUND, waits(tr("No pod uses it yet"), claim.address, trc("a proof", "its users")), rule, then=later
        )
    return answer(UNBOUND, rule, because=address_of("pods", key_of(pod)))


def ordered(view: View, claim: Thing) -> Answer:
    """It is up to whoever makes volumes of its class."""
    provisioner = class_named(view, claim)["provisioner"]
    shown = address_of(CLASSES, key_of(class_named(view, claim))), "provisioner"
    if provisioner == NO_PROVISIONER:
        later = Next(
            tr("it is bound as soon as somebody makes a volume that does"), None, "controller/persistentvolume"
        )
        return answer(
            UNBOUND, fails(tr("Volumes of its class are made by hand, and no free one does"), *shown), then=later
        )
    if provisioner != DISK_DRIVER:
        return answer(
            UNBOUND,
            fails(tr("Its class leaves it to {provisioner}, which does not run here", provisioner=provisioner), *shown),
        )
    if modes := sorted(MANY_NODES & set(claim.obj["spec"]["accessModes"])):
        text = tr("It asks for {modes}, and a disk can be attached to one machine at a time", modes=", ".join(modes))
        return answer(UNBOUND, fails(text, claim.address, "spec.accessModes"))
    if silence := silence_of(view, CLOUD):
        return answer(
            UNBOUND,
            fails(tr("Nobody makes its disk: {silence}", silence=silence), silence.subject),
            because=silence.subject,
        )
    later = Next(tr("it is bound as soon as the disk is there"), None, "controller/csi-provisioner")
    return answer(
        UNBOUND,
        waits(tr("The cloud makes its disk"), "controller/csi-provisioner", trc("a proof", "what it did")),
        then=later,
    )


def held(view: View, claim: Thing) -> Answer | None:
    """It has a volume, and the pod that needs it runs elsewhere than the machine that the volume is attached to."""
    attachment = holder(view, claim.obj)
    if attachment is None:
        return None
    name = attachment["spec"]["nodeName"]
    node, address = view.objects.get("nodes", "", name), f"node/{name}"
    shown = f"attachment/{key_of(attachment)}", "spec.nodeName"
    if is_deleting(attachment):
        text = tr("Its volume is still attached to {node}, and is being detached", node=name)
        return answer(NOT_FREE, waits(text, *shown))
    if node is not None and is_true(node, "Ready"):
        text = tr("Its volume is still attached to {node}, whose kubelet has not unmounted it yet", node=name)
        return answer(NOT_FREE, waits(text, *shown))
    text = tr("Its volume is still attached to {node}, which is silent and may still write to it", node=name)
    taken = tr(
        "it is taken from {node} {span} after the last pod there was gone, or when a taint says that the machine is off",
        node=name,
        span=span(UNMOUNT_WAIT),
    )
    return answer(NOT_FREE, fails(text, *shown), then=Next(taken, None, "controller/attachdetach"), because=address)


def holder(view: View, claim: Obj) -> Obj | None:
    """The attachment to a machine on which no pod wants the volume, while one elsewhere waits for it."""
    pods = [pod for pod in users(view, claim) if not is_finished(pod)]
    if not any(node_of(pod) and phase_of(pod) == PENDING for pod in pods):
        return None
    wanted, volume = set(map(node_of, pods)), claim["spec"].get("volumeName")
    return next(
        (
            each
            for each in view.objects.all(ATTACHMENTS)
            if each["spec"]["source"].get("persistentVolumeName") == volume and each["spec"]["nodeName"] not in wanted
            if (each.get("status") or {}).get("attached")
        ),
        None,
    )


def users(view: View, claim: Obj) -> Iterator[Obj]:
    """The pods that name it."""
    key = key_of(claim)
    return (pod for pod in view.objects.all("pods", key.namespace) if str(key) in by_claim(pod))


def class_named(view: View, claim: Thing) -> Obj:
    """Its storage class; `{}` without one."""
    return view.objects.get(CLASSES, "", class_of(claim.obj)) or {}
