"""Claim unbound: a PersistentVolumeClaim has no volume yet, or its volume is still attached to another node."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.references.model import Field, Kind, Reference
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, fails, holds, waits
from core.analysis.why.availability import explained_by, panel_of, unavailability_of
from core.analysis.why.formatting import quoted
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.mismatches import (
    ADVICE,
    broken_references,
    path_text,
    reference_clause,
    replica_fields,
    with_field,
    with_reference,
)
from core.analysis.why.shared_sentences import RECREATE_VOLUME, REMOVE_CLAIM_REF
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.unset_class import unset_class_text, with_meant_class
from core.analysis.why.view import View
from core.analysis.why.volume_obstacles import Obstacle, class_advice, obstacles_between, with_class_correction
from core.kubernetes.controllers.volumes.binding import LOST, PENDING
from core.kubernetes.controllers.volumes.forcedetach import UNMOUNT_WAIT
from core.lib.kube import addons
from core.lib.kube.hostpaths import DIRECTORIES, refusal
from core.lib.kube.objects import Obj, annotations_of, is_deleting, is_true, key_of, labels_of
from core.lib.kube.pods import is_finished, node_of, phase_of
from core.lib.kube.storage import (
    ATTACHMENTS,
    CLAIMS,
    CLASSES,
    DISK_PROVISIONERS,
    NO_PROVISIONER,
    SELECTED_NODE,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    by_claim,
    claimed_by,
    class_of,
    is_bound,
    multi_node_modes,
)
from core.lib.kube.volumematching import best_match, is_reserved_for, nearest
from core.lib.language import marked, tr, trc
from core.lib.language.durations import span

UNBOUND = Symptom(marked("Why is it not bound?"), marked("{subject} is not bound"))
VOLUME_LOST = Symptom(marked("Why is it Lost?"), marked("{subject} is Lost"))
NOT_FREE = Symptom(marked("Why can the Pod not use it?"), marked("{subject} is not available to the Pod that needs it"))
NO_NODE = marked(
    "The PersistentVolume {name} matches the claim, but requires a node with {desired}, and there is no such node"
)
OTHER_NODE = marked(
    "The PersistentVolume {name} matches the claim, but requires a node with {desired}, and the scheduler chose {node}"
)
CLOUD = "cloud-controller-manager"
PHASE, CLASS = "status.phase", "spec.storageClassName"


def why(view: View, claim: Subject) -> Answer | None:
    """Explain a claim according to its phase."""
    obj = claim.obj
    if is_deleting(obj):
        return None
    if phase_of(obj) == LOST:
        text = tr("Its PersistentVolume {volume} no longer exists", volume=obj["spec"].get("volumeName", ""))
        nothing = Next(
            tr("this does not resolve on its own: a Lost claim is never bound to another volume"), None, claim.address
        )
        return answer(VOLUME_LOST, fails(text, claim.address, PHASE), then=nothing)
    if is_bound(obj):
        return attached_elsewhere(view, claim) or not_attached(view, claim)
    broken = next(iter(broken_references(view, claim.source, Kind.VOLUME)), None)
    binder = controller_unavailability(view, "persistentvolume")
    if binder and not _lacks_consumer(view, obj):
        return explained_by(binder, UNBOUND, marked("It is not being bound: {silence}"))
    if name := obj["spec"].get("volumeName"):
        text = tr(
            "{subject} requests the PersistentVolume {volume} by name, and binding is in progress",
            subject=claim.first,
            volume=name,
        )
        if broken:
            return answer(UNBOUND, *_with_named_volume(view, claim, broken))
        return answer(UNBOUND, waits(text, f"volume/{name}"))
    is_blocked = broken and _needs_prepared_volume(view, obj)
    found = (
        without_class(view, claim)
        or (None if is_blocked else without_consumer(view, claim))
        or provisioning(view, claim)
    )
    if broken and found.clauses[0].verdict == Verdict.FAILS:
        return replace(found, clauses=tuple(_with_volumes(view, claim, found.clauses[0], broken)))
    if found.clauses[0].verdict == Verdict.FAILS:
        return replace(found, clauses=(*found.clauses, *_unreachable_volume(view, claim)))
    return found


def _unreachable_volume(view: View, claim: Subject) -> Iterator[Clause]:
    """The scheduler leaves a claim to its provisioner if the matching volume's node affinity excludes the Pod's node."""
    volumes = view.objects.all(VOLUMES)
    node = view.objects.get("nodes", "", annotations_of(claim.obj).get(SELECTED_NODE, ""))
    volume = best_match(volumes, claim.obj) if node else None
    if not node or not volume or best_match(volumes, claim.obj, (key_of(node).name, labels_of(node))):
        return
    for reference in references_of(view, Kind.VOLUME_NODE, sources=[Field.of(VOLUMES, volume).address]):
        field = reference.source
        sentence = NO_NODE if reference.is_problem else OTHER_NODE
        text = tr(sentence, name=field.name, desired=reference.desired, node=key_of(node).name)
        clause = fails(text, address_of(VOLUMES, key_of(volume)), path_text(field.path))
        if reference.is_problem:
            yield with_reference(view, clause, reference, tr(RECREATE_VOLUME))
        else:
            yield with_field(view, clause, field, reference.desired, key_of(node).name, tr(RECREATE_VOLUME))


def cannot_be_bound(view: View, claim: Obj) -> bool:
    """Return whether a claim fails for lack of a volume, rather than waits for a Pod or a provisioner."""
    if not broken_references(view, Field.of(CLAIMS, claim).address, Kind.VOLUME):
        return False
    return not _lacks_consumer(view, claim) or _needs_prepared_volume(view, claim)


def _needs_prepared_volume(view: View, claim: Obj) -> bool:
    provisioner = (view.objects.get(CLASSES, "", class_of(claim)) or {}).get("provisioner")
    return provisioner == NO_PROVISIONER and any(users(view, claim))


def _lacks_consumer(view: View, claim: Obj) -> bool:
    storage_class = view.objects.get(CLASSES, "", class_of(claim)) or {}
    return storage_class.get("volumeBindingMode") == WAITS_FOR_CONSUMER and SELECTED_NODE not in annotations_of(claim)


def _with_volumes(view: View, claim: Subject, failure: Clause, reference: Reference) -> Iterator[Clause]:
    """Compare a claim with the nearest volume. A class need not exist if a volume has its name."""
    volume, name = nearest(view.objects.all(VOLUMES), claim.obj), class_of(claim.obj)
    failure = failure._replace(fields=(Field(CLASSES, "", name, ("provisioner",)),) if name else ())
    if missing := broken_references(view, claim.source, Kind.STORAGE_CLASS):
        yield with_reference(view, failure, missing[0])
    elif not volume or class_of(volume) != name:
        key = "accessModes" if failure.evidence.what == "spec.accessModes" else "storageClassName"
        advice = tr(
            "Create a matching volume, or recreate the claim with a class and access mode that can be provisioned."
        )
        unset = "" if name else unset_class_text(view, claim.obj)
        failure = failure._replace(text=f"{failure.text} {unset}".strip())
        clause = with_field(view, failure, claim.field_at("spec", key), reference.desired, "", advice, reference)
        yield with_meant_class(view, clause, claim.obj) if unset and not volume else clause
    if volume and (other := claimed_by(volume)) and not is_reserved_for(volume, claim.obj):
        field = Field.of(VOLUMES, volume, ("spec", "claimRef"))
        text = tr("The PersistentVolume {name} is still reserved for the claim {claim}", name=field.name, claim=other)
        advice = tr(REMOVE_CLAIM_REF)
        if phase_of(volume) == "Bound":
            field, advice = claim.field_at(), tr("A volume binds to only one claim. Create another volume.")
        yield with_field(view, fails(text, claim.address, CLASS), field, reference.desired, other, advice, reference)
    if volume:
        yield from _obstacle_clauses(view, claim, list(obstacles_between(view, volume, claim.obj)), reference)


def _with_named_volume(view: View, claim: Subject, reference: Reference) -> Iterator[Clause]:
    """Compare a claim with the volume that it names. The binder then ignores its selector."""
    volume = view.objects.get(VOLUMES, "", claim.obj["spec"]["volumeName"])
    is_free = volume and (not claimed_by(volume) or is_reserved_for(volume, claim.obj))
    found = list(obstacles_between(view, volume, claim.obj)) if volume and is_free else []
    found = [each for each in found if each.message]
    if not found:
        yield reference_clause(view, reference)
        return
    text = reference.message.removesuffix(".")
    yield fails(text, claim.address, "spec.volumeName", fields=[reference.source])
    yield from _obstacle_clauses(view, claim, found, reference)


def _obstacle_clauses(view: View, claim: Subject, found: list[Obstacle], reference: Reference) -> Iterator[Clause]:
    for each in found:
        theirs = each.found
        proof = claim.address, path_text(each.field.path)
        clause = fails(each.text, *proof, message=each.message, cited=[theirs.address], fields=[theirs])
        lacks_only_class = len(found) == 1 and each.is_defaulted
        advice = class_advice(each) if lacks_only_class else tr(ADVICE[Kind.VOLUME])
        field = claim.field_at(*each.field.path)
        clause = with_field(view, clause, field, each.field.value, theirs.value, advice, reference)
        yield with_class_correction(view, clause, claim.obj, each) if lacks_only_class else clause


def without_class(view: View, claim: Subject) -> Answer | None:
    """Explain a claim that has no StorageClass, or a missing one."""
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


def without_consumer(view: View, claim: Subject) -> Answer | None:
    """Explain a claim that waits for its first consumer."""
    if not _lacks_consumer(view, claim.obj):
        return None
    found = view.find(CLASSES, "", class_of(claim.obj))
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
        unused = waits(tr("No Pod uses it yet"), claim.address, trc("a proof", "Pods that use it"))
        return answer(UNBOUND, unused, rule, then=later)
    return answer(UNBOUND, rule, because=address_of("pods", key_of(pod)))


def provisioning(view: View, claim: Subject) -> Answer:
    """Explain a claim that waits for its provisioner."""
    found = view.find(CLASSES, "", class_of(claim.obj))
    provisioner, shown = found["provisioner"], (address_of(CLASSES, key_of(found)), "provisioner")
    if provisioner == NO_PROVISIONER:
        later = Next(
            tr("the claim is bound once you create a matching PersistentVolume"), None, "controller/persistentvolume"
        )
        text = tr("Its StorageClass has no dynamic provisioning, and no available PersistentVolume matches it")
        return answer(UNBOUND, fails(text, *shown), then=later)
    if provisioner in DIRECTORIES:
        return _waits_for_directory(view, claim, provisioner)
    if provisioner not in DISK_PROVISIONERS or addons.CLOUD in view.status.get("without", ()):
        text = marked("Its StorageClass uses the provisioner {provisioner}, which does not run in this cluster")
        return answer(UNBOUND, fails(tr(text, provisioner=provisioner), *shown))
    if modes := multi_node_modes(claim.obj):
        text = tr("It requests {modes}, but a disk can be attached to only one node at a time", modes=modes)
        return answer(UNBOUND, fails(text, claim.address, "spec.accessModes"))
    if unavailability := unavailability_of(view, CLOUD):
        return explained_by(unavailability, UNBOUND, marked("Its disk is not being provisioned: {silence}"))
    later = Next(tr("the claim is bound once the disk exists"), None, "controller/csi-provisioner")
    text = tr("The cloud provider is provisioning its disk")
    return answer(UNBOUND, waits(text, later.subject, trc("a proof", "its recent activity")), then=later)


def attached_elsewhere(view: View, claim: Subject) -> Answer | None:
    """Explain a volume that is attached to another node than that of its Pod."""
    attachment = blocking_attachment(view, claim.obj)
    if attachment is None:
        return None
    name = attachment["spec"]["nodeName"]
    node, address = view.objects.get("nodes", "", name), f"node/{name}"
    shown = f"attachment/{key_of(attachment)}", "spec.nodeName"
    if is_deleting(attachment):
        text = tr("Its volume is still being detached from {node}", node=name)
        return answer(NOT_FREE, waits(text, *shown))
    if node is not None and is_true(node, "Ready"):
        for pod in users(view, claim.obj):
            if node_of(pod) == name and not is_deleting(pod) and not is_finished(pod):
                field = Field.of("pods", pod, ("spec", "volumes"))
                text = marked("Its volume can be attached to only one node, and {pod} still uses it on {node}")
                held = fails(tr(text, pod=field.name, node=name), *shown, fields=replica_fields(view, [field]))
                advice = tr("Give each Pod its own claim, or run one replica with the strategy Recreate.")
                return answer(NOT_FREE, with_field(view, held, field, "", "", advice))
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


def not_attached(view: View, claim: Subject) -> Answer | None:
    """Explain a disk that a Pod waits for, while one of the two loops that attach it cannot work."""
    cause = controller_unavailability(view, "attachdetach") or controller_unavailability(view, "csi-attacher")
    name = claim.obj["spec"].get("volumeName", "")
    if cause is None or "csi" not in (view.objects.get(VOLUMES, "", name) or {}).get("spec", {}):
        return None
    waiting = {node_of(pod) for pod in users(view, claim.obj) if node_of(pod) and phase_of(pod) == PENDING}
    own = (each for each in view.objects.all(ATTACHMENTS) if each["spec"]["source"].get("persistentVolumeName") == name)
    attached = {each["spec"]["nodeName"] for each in own if (each.get("status") or {}).get("attached")}
    text = marked("Its volume is not being attached: {silence}")
    return explained_by(cause, NOT_FREE, text) if waiting - attached else None


def blocking_attachment(view: View, claim: Obj) -> Obj | None:
    """Return the attachment of a volume for one node, while a Pod on another node waits for it."""
    waiting = {node_of(pod) for pod in users(view, claim) if node_of(pod) and phase_of(pod) == PENDING}
    volume = view.objects.get(VOLUMES, "", claim["spec"].get("volumeName", ""))
    if not waiting or not volume or multi_node_modes(volume):
        return None
    for each in view.objects.all(ATTACHMENTS):
        is_own = each["spec"]["source"].get("persistentVolumeName") == key_of(volume).name
        if is_own and waiting - {each["spec"]["nodeName"]} and (each.get("status") or {}).get("attached"):
            return each
    return None


def users(view: View, claim: Obj) -> Iterator[Obj]:
    """Return the Pods that use a claim."""
    key = key_of(claim)
    return (pod for pod in view.objects.all("pods", key.namespace) if str(key) in by_claim(pod))


def _waits_for_directory(view: View, claim: Subject, provisioner: str) -> Answer:
    loop = "controller/hostpath-provisioner"
    if message := refusal(provisioner, claim.obj, annotations_of(claim.obj).get(SELECTED_NODE, "")):
        text = tr(
            "The provisioner {provisioner} refuses it: {message}", provisioner=provisioner, message=quoted(message)
        )
        return answer(UNBOUND, fails(text, claim.address, "spec"))
    if unavailability := unavailability_of(view, CLOUD):
        return explained_by(unavailability, UNBOUND, marked("Its volume is not being provisioned: {silence}"))
    return answer(
        UNBOUND, waits(tr("The provisioner {provisioner} is creating its volume", provisioner=provisioner), loop)
    )
