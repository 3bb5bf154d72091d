"""Claim unbound: a PersistentVolumeClaim has no volume yet, or its volume is still attached to another node."""

from collections.abc import Iterator

from core.analysis.why.answer import Answer, Next, answer, fails, holds, waits
from core.analysis.why.silence import panel_of, silence_of
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.controllers.volumes.binding import LOST, PENDING
from core.kubernetes.controllers.volumes.forcedetach import UNMOUNT_WAIT
from core.lib.kube import addons
from core.lib.kube.hostpaths import DIRECTORIES, refusal
from core.lib.kube.objects import Obj, annotations_of, is_deleting, is_true, key_of
from core.lib.kube.pods import is_finished, node_of, phase_of
from core.lib.kube.storage import (
    ATTACHMENTS,
    CLASSES,
    DISK_PROVISIONERS,
    MANY_NODES,
    NO_PROVISIONER,
    SELECTED_NODE,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    by_claim,
    claimed_by,
    class_of,
    is_bound,
)
from core.lib.kube.volumematching import mismatch
from core.lib.language import marked, tr, trc
from core.lib.language.durations import span

UNBOUND = Symptom(marked("Why is it not bound?"), marked("{subject} is not bound"))
BEREFT = Symptom(marked("Why is it Lost?"), marked("{subject} is Lost"))
NOT_FREE = Symptom(marked("Why can the Pod not use it?"), marked("{subject} is not available to the Pod that needs it"))
CLOUD = "cloud-controller-manager"
PHASE, CLASS = "status.phase", "spec.storageClassName"


def why(view: View, claim: Thing) -> Answer | None:
    """By how far it has come."""
    obj = claim.obj
    if is_deleting(obj):
        return None
    if phase_of(obj) == LOST:
        text = tr("Its PersistentVolume {volume} no longer exists", volume=obj["spec"].get("volumeName", ""))
        nothing = Next(
            tr("this does not resolve on its own: a Lost claim is never bound to another volume"), None, claim.address
        )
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
        text = tr("{subject} requests the PersistentVolume {volume} by name, but that volume does not exist", **names)
        return answer(UNBOUND, fails(text, claim.address, "spec.volumeName"))
    other, address = claimed_by(volume), address_of(VOLUMES, key_of(volume))
    if other not in ("", str(claim.key)):
        text = tr(
            "{subject} requests the PersistentVolume {volume} by name, but that volume belongs to the claim {claim}",
            claim=other,
            **names,
        )
    elif wrong := mismatch(volume, claim.obj):
        text = tr(
            "{subject} requests the PersistentVolume {volume} by name, but that volume does not match: {message}",
            message=wrong,
            **names,
        )
    else:
        text = tr("{subject} requests the PersistentVolume {volume} by name, and binding is in progress", **names)
        return answer(UNBOUND, waits(text, address))
    return answer(UNBOUND, fails(text, address, "spec"))


def unclassed(view: View, claim: Thing) -> Answer | None:
    """There is no class that would say who makes its volume."""
    name = class_of(claim.obj)
    if name and view.objects.get(CLASSES, "", name) is not None:
        return None
    if name:
        text = tr("Its StorageClass {name} does not exist, and no available PersistentVolume matches it", name=name)
    else:
        text = tr("It has no StorageClass to provision a volume, and no available PersistentVolume matches it")
    later = Next(
        tr("the claim is bound once a matching PersistentVolume or StorageClass exists"),
        None,
        "controller/persistentvolume",
    )
    return answer(UNBOUND, fails(text, claim.address, CLASS), then=later)


def unclaimed(view: View, claim: Thing) -> Answer | None:
    """Its class makes a volume where the first pod runs, and none does yet."""
    found = class_named(view, claim)
    if found.get("volumeBindingMode") != WAITS_FOR_CONSUMER or SELECTED_NODE in annotations_of(claim.obj):
        return None
    shown = address_of(CLASSES, key_of(found)), "volumeBindingMode"
    rule = holds(
        tr(
            "StorageClass {name} provisions a volume only after the scheduler has chosen a node for a Pod that uses it",
            name=class_of(claim.obj),
        ),
        *shown,
    )
    pod = next((pod for pod in users(view, claim.obj) if not node_of(pod)), None)
    if pod is None:
        later = Next(tr("the volume is provisioned once a Pod uses the claim"), None, panel_of("scheduler"))
        return answer(
            UNBOUND,
            waits(tr("No Pod uses it yet"), claim.address, trc("a proof", "Pods that use it")),
            rule,
            then=later,
        )
    return answer(UNBOUND, rule, because=address_of("pods", key_of(pod)))


def ordered(view: View, claim: Thing) -> Answer:
    """It is up to whoever makes volumes of its class."""
    provisioner = class_named(view, claim)["provisioner"]
    shown = address_of(CLASSES, key_of(class_named(view, claim))), "provisioner"
    if provisioner == NO_PROVISIONER:
        later = Next(
            tr("the claim is bound once you create a matching PersistentVolume"), None, "controller/persistentvolume"
        )
        return answer(
            UNBOUND,
            fails(
                tr("Its StorageClass has no dynamic provisioning, and no available PersistentVolume matches it"), *shown
            ),
            then=later,
        )
    if provisioner in DIRECTORIES:
        return _waits_for_directory(view, claim, provisioner)
    if provisioner not in DISK_PROVISIONERS or addons.CLOUD in view.status.get("without", ()):
        return answer(
            UNBOUND,
            fails(
                tr(
                    "Its StorageClass uses the provisioner {provisioner}, which does not run in this cluster",
                    provisioner=provisioner,
                ),
                *shown,
            ),
        )
    if modes := sorted(MANY_NODES & set(claim.obj["spec"]["accessModes"])):
        text = tr("It requests {modes}, but a disk can be attached to only one node at a time", modes=", ".join(modes))
        return answer(UNBOUND, fails(text, claim.address, "spec.accessModes"))
    if silence := silence_of(view, CLOUD):
        return answer(
            UNBOUND,
            fails(tr("Its disk is not being provisioned: {silence}", silence=silence), silence.subject),
            because=silence.subject,
        )
    later = Next(tr("the claim is bound once the disk exists"), None, "controller/csi-provisioner")
    return answer(
        UNBOUND,
        waits(
            tr("The cloud provider is provisioning its disk"),
            "controller/csi-provisioner",
            trc("a proof", "its recent activity"),
        ),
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
        text = tr("Its volume is still being detached from {node}", node=name)
        return answer(NOT_FREE, waits(text, *shown))
    if node is not None and is_true(node, "Ready"):
        text = tr("Its volume is still attached to {node}, where the kubelet has not unmounted it yet", node=name)
        return answer(NOT_FREE, waits(text, *shown))
    text = tr("Its volume is still attached to {node}, which is not ready and may still be writing to it", node=name)
    taken = tr(
        "the volume is force-detached from {node} once its last Pod there has been gone for {span}, or when "
        "the node gets the out-of-service taint",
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


def _waits_for_directory(view: View, claim: Thing, provisioner: str) -> Answer:
    loop = "controller/hostpath-provisioner"
    if refusal(provisioner, claim.obj, annotations_of(claim.obj).get(SELECTED_NODE, "")):
        text = tr("The provisioner {provisioner} refuses it. Its events say why", provisioner=provisioner)
        return answer(UNBOUND, fails(text, claim.address, "spec"))
    if silence := silence_of(view, CLOUD):
        text = tr("Its volume is not being provisioned: {silence}", silence=silence)
        return answer(UNBOUND, fails(text, silence.subject), because=silence.subject)
    return answer(
        UNBOUND, waits(tr("The provisioner {provisioner} is creating its volume", provisioner=provisioner), loop)
    )
