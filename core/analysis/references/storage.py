"""References from Pods to claims, and on to volumes, classes and nodes."""

from collections.abc import Iterator

from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.routes import class_reference
from core.analysis.references.scheduling import NO_NODE
from core.lib.kube.hostpaths import DIRECTORIES, refusal
from core.lib.kube.nodeselectors import node_check
from core.lib.kube.objects import Obj
from core.lib.kube.storage import (
    CLAIMS,
    CLASSES,
    DISK_PROVISIONERS,
    VOLUMES,
    claimed_by,
    claims_of,
    class_of,
    is_bound,
    multi_node_modes,
    phase_of,
)
from core.lib.kube.volumematching import best_match, is_reserved_for, mismatch
from core.lib.language import phrase

UNBOUND = phrase("The claim is not bound yet.")
NO_CLASS = phrase("No volume has the class {name}, and no StorageClass of that name can provision one.")


def claims(inputs: Inputs) -> Iterator[Reference]:
    """Yield the claims of Pods. That of an ephemeral volume is created after its Pod."""
    for pod in inputs.pods_and_templates:
        names = claims_of(pod.pod)
        for index, volume in enumerate(pod.pod["spec"].get("volumes") or ()):
            if volume["name"] not in names or ("ephemeral" in volume and pod.root.path):
                continue
            target = CLAIMS, pod.root.namespace, names[volume["name"]]
            reference = inputs.by_name(Kind.CLAIM, pod.field(("spec", "volumes", index), volume["name"]), target)
            claim = inputs.get(*target)
            is_waiting = not is_bound(claim) if claim else "ephemeral" in volume
            yield reference.unmet(UNBOUND, State.WAITING) if is_waiting else reference


def volumes(inputs: Inputs) -> Iterator[Reference]:
    """Yield the volume of each claim. A claim that cannot get one finds the volumes that are not bound."""
    for claim in inputs.sources(CLAIMS):
        if name := claim["spec"].get("volumeName"):
            yield _named_volume(inputs, claim, name)
            continue
        desired = _text(claim, claim["spec"]["resources"]["requests"])
        source = Field.of(CLAIMS, claim, ("spec", "resources", "requests", "storage"), desired)
        reference = Reference(Kind.VOLUME, source, desired, (), State.WAITING, reason=UNBOUND)
        if not _can_provision(inputs, claim) and not best_match(inputs.all(VOLUMES), claim):
            found = tuple(_capacity(each) for each in inputs.all(VOLUMES) if phase_of(each) != "Bound")
            reason = phrase("No available volume matches the claim, and no provisioner can create one.")
            reference = reference._replace(found=found).unmet(reason)
        yield reference


def claim_refs(inputs: Inputs) -> Iterator[Reference]:
    """Yield the claims that unbound volumes name. A Released volume is stale, even if a new claim has that name."""
    for volume in inputs.sources(VOLUMES):
        phase = (volume.get("status") or {}).get("phase")
        if (key := claimed_by(volume)) and phase != "Bound":
            namespace, _, name = key.partition("/")
            source = Field.of(VOLUMES, volume, ("spec", "claimRef"), key)
            reference = inputs.by_name(Kind.CLAIM_REF, source, (CLAIMS, namespace, name))
            if phase in ("Released", "Failed"):
                yield reference.unmet(phrase("The volume is still reserved for a claim that was deleted."), State.STALE)
            else:
                yield reference.unmet(UNBOUND, State.WAITING)


def classes(inputs: Inputs) -> Iterator[Reference]:
    """Yield the classes of claims and volumes. A class must exist only to provision a volume."""
    for resource in (CLAIMS, VOLUMES):
        for obj in inputs.sources(resource):
            if name := class_of(obj):
                source = Field.of(resource, obj, ("spec", "storageClassName"), name)
                is_static = bool(obj["spec"].get("volumeName") or inputs.index.find(VOLUMES, _by_class, name))
                reference = class_reference(inputs, Kind.STORAGE_CLASS, source, CLASSES, is_assumed=is_static)
                yield reference.unmet(NO_CLASS.format(name=name)) if reference.missing else reference


def nodes(inputs: Inputs) -> Iterator[Reference]:
    """Yield the node affinity of volumes."""
    for volume in inputs.sources(VOLUMES):
        if required := (volume["spec"].get("nodeAffinity") or {}).get("required"):
            terms, path = required["nodeSelectorTerms"], ("spec", "nodeAffinity")
            checks = [node_check(Kind.VOLUME_NODE, path, terms, node) for node in inputs.all("nodes")]
            met, text = [each for each in checks if each.is_met], checks[0].desired if checks else ""
            found = tuple(each.found[0] for each in met or checks)
            reference = Reference(Kind.VOLUME_NODE, Field.of(VOLUMES, volume, path, text), text, found, State.MET)
            yield reference if met else reference.unmet(NO_NODE.format(desired=text))


def _named_volume(inputs: Inputs, claim: Obj, name: str) -> Reference:
    reference = inputs.by_name(Kind.VOLUME, Field.of(CLAIMS, claim, ("spec", "volumeName"), name), (VOLUMES, "", name))
    if (volume := inputs.get(VOLUMES, "", name)) is None:
        return reference
    if claimed_by(volume) and not is_reserved_for(volume, claim):
        found = Field.of(VOLUMES, volume, ("spec", "claimRef"), claimed_by(volume))
        return reference._replace(found=(found,)).unmet(phrase("The volume is reserved for another claim."))
    if is_bound(claim):
        return reference
    if message := mismatch(volume, claim):
        reason = phrase("The volume does not match the claim: {message}.", message=message)
        return reference._replace(found=(_capacity(volume),)).unmet(reason)
    return reference.unmet(UNBOUND, State.WAITING)


def _can_provision(inputs: Inputs, claim: Obj) -> bool:
    provisioner = (inputs.get(CLASSES, "", class_of(claim)) or {}).get("provisioner", "")
    if provisioner in DIRECTORIES:
        return not refusal(provisioner, claim, node="any")  # the scheduler may still select one
    return provisioner in DISK_PROVISIONERS and not multi_node_modes(claim)


def _capacity(volume: Obj) -> Field:
    return Field.of(VOLUMES, volume, ("spec", "capacity", "storage"), _text(volume, volume["spec"]["capacity"]))


def _text(obj: Obj, amounts: Obj) -> str:
    return ", ".join(filter(None, (str(amounts["storage"]), *(obj["spec"].get("accessModes") or ()), class_of(obj))))


def _by_class(volume: Obj) -> list[str]:
    return [class_of(volume)]
