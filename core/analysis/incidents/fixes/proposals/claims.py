"""The rules for a claim that gets no volume."""

from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.model import Proposal
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Field, Kind, Reference
from core.analysis.references.table import references_of
from core.analysis.why.similarity import corrected_labels, is_near
from core.kubernetes.apiserver.access.bootstrap.objects import STORAGE_CLASSES
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of, labels_of
from core.lib.kube.storage import (
    BOUND_BY_CONTROLLER,
    CLAIMS,
    CLASSES,
    VOLUMES,
    claimed_by,
    claims_of,
    class_of,
    default_class,
    multi_node_modes,
    phase_of,
)
from core.lib.kube.volumematching import obstacles

CLASS = "spec", "storageClassName"


def storage_class(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Use a near class. Use the default class only if that leaves no volume or class unused."""
    source = reference.source
    unbound = {class_of(each) for each in inputs.all(VOLUMES) if phase_of(each) != "Bound"}
    classes, default = {key_of(each).name for each in inputs.all(CLASSES)}, default_class(inputs.all(CLASSES))
    names = [name for name in unbound or classes if is_near(source.value, name)]
    unused = classes - {default, *(name for name, _, _ in STORAGE_CLASSES), *map(class_of, inputs.all(CLAIMS))}
    if default and not (names or unbound or unused):
        names = [default]
    yield from (Proposal(source.address, {source.path: name}) for name in names)


def class_of_volume(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Use the class of the volume that differs in nothing else, unless there are more such claims than volumes."""
    claim, volumes = inputs.get(*reference.source.address) or {}, _free_volumes(inputs)
    if reference.source.resource != CLAIMS or any(class_of(each) == class_of(claim) for each in volumes):
        return
    named = claim["spec"].get("volumeName")
    fitting = [each for each in volumes if _fits_but_for_class(each, claim) and named in (None, key_of(each).name)]
    broken = (each.source for each in references_of(inputs.view, Kind.VOLUME) if each.is_problem)
    failing = filter(None, (inputs.get(*source.address) for source in broken))
    rivals = [each for each in failing if any(_fits_but_for_class(volume, each) for volume in fitting)]
    if named or len(rivals) <= len(fitting):
        yield from (Proposal(reference.source.address, {CLASS: class_of(each)}) for each in fitting)


def volume_name(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Name the only volume that fits. If no volume is free, remove the name, so that the class provisions one."""
    source, claim = reference.source, inputs.get(*reference.source.address) or {}
    if not reference.missing or phase_of(claim) != "Pending":  # a Lost claim has had data
        return
    volumes = _free_volumes(inputs)
    for volume in volumes:
        if not any(obstacles(volume, claim)):
            yield Proposal(source.address, {source.path: key_of(volume).name})
    if not volumes and inputs.get(CLASSES, "", class_of(claim)):
        yield Proposal(source.address, {source.path: None})


def access_mode(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Ask for a volume on one node, if the class provisions no other kind and only one Pod uses the claim."""
    source, claim = reference.source, inputs.get(*reference.source.address) or {}
    users = [pod for pod in inputs.all(PODS, source.namespace) if source.name in claims_of(pod).values()]
    is_dynamic = inputs.get(CLASSES, "", class_of(claim)) and not (reference.missing or _free_volumes(inputs))
    if is_dynamic and multi_node_modes(claim) and len(users) == 1:
        yield Proposal(source.address, {("spec", "accessModes"): ["ReadWriteOnce"]})


def prepared_volume(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Match the only free volume of the claim's class, if one field differs and no other claim waits for that class."""
    claim = inputs.get(*reference.source.address) or {}
    if reference.source.resource != CLAIMS or reference.missing:
        return
    volumes = [each for each in _free_volumes(inputs) if class_of(each) == class_of(claim)]
    waiting = [each for each in inputs.all(CLAIMS) if phase_of(each) == "Pending" and class_of(each) == class_of(claim)]
    found = list(obstacles(volumes[0], claim)) if len(volumes) == len(waiting) == 1 else []
    if len(found) != 1:
        return
    volume, ((_, field, desired, actual),) = volumes[0], found
    address, modes = reference.source.address, volume["spec"]["accessModes"]
    if field == "accessModes" and _suffices(inputs, claim, modes):
        yield Proposal(address, {("spec", "accessModes"): modes})
    if field == "resources.requests.storage" and desired == f"{actual}i":  # the same number with another unit
        yield Proposal(address, {("spec", "resources", "requests", "storage"): actual})
    if field == "selector" and (written := claim["spec"]["selector"].get("matchLabels")):
        if labels := corrected_labels(written, labels_of(volume), by_value=True):
            yield Proposal(address, {("spec", "selector", "matchLabels"): labels})
        elif not (labels_of(volume) or _was_claimed(inputs, volume)):
            yield Proposal(Field.of(VOLUMES, volume).address, {("metadata", "labels"): written})


def _was_claimed(inputs: Inputs, volume: Obj) -> bool:
    """Such a volume has the data of its earlier claim."""
    earlier = (each.obj for each in inputs.view.versions(*Field.of(VOLUMES, volume).address) if each.obj)
    return BOUND_BY_CONTROLLER in annotations_of(volume) or any(map(claimed_by, earlier))


def _suffices(inputs: Inputs, claim: Obj, modes: list[str]) -> bool:
    """Return whether access modes let all Pods of a claim write."""
    namespace, name = key_of(claim)
    users = [pod for pod in inputs.all(PODS, namespace) if name in claims_of(pod).values()]
    return "ReadWriteMany" in modes or ("ReadWriteOnce" in modes and len(users) <= 1)


def _free_volumes(inputs: Inputs) -> list[Obj]:
    return [each for each in inputs.all(VOLUMES) if not claimed_by(each) and not is_deleting(each)]


def _fits_but_for_class(volume: Obj, claim: Obj) -> bool:
    return all(field == CLASS[-1] for _, field, _, _ in obstacles(volume, claim))
