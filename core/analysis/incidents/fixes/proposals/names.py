"""The rules for names of objects, keys, classes and node labels."""

from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.model import Proposal, fields_in, user_objects, value_at
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Kind, Path, Reference
from core.analysis.references.names import FIELDS, SECRETS
from core.analysis.why.similarity import corrected_labels, is_near, is_typo
from core.kubernetes.apiserver.access.bootstrap.objects import STORAGE_CLASSES
from core.lib.kube.ingresses import INGRESS_CLASSES, IS_DEFAULT, NGINX_CLASS
from core.lib.kube.objects import annotations_of, key_of, labels_of
from core.lib.kube.storage import CLAIMS, CLASSES, VOLUMES, claims_of, class_of, default_class, phase_of

POD_FIELDS = FIELDS | {
    "imagePullSecrets": SECRETS,
    "persistentVolumeClaim": CLAIMS,
    "serviceAccountName": "serviceaccounts",
    "serviceAccount": "serviceaccounts",
}
NAME_FIELDS = ("name", "secretName", "claimName", "volumeName", "serviceAccountName", "serviceAccount")
OTHER_KIND = {"configMapRef": "secretRef", "configMapKeyRef": "secretKeyRef", "configMap": "secret"}
OTHER_KIND |= {new: old for old, new in OTHER_KIND.items()}
INDIRECT = (Kind.VARIABLE, Kind.MOUNT, Kind.CLAIM)  # whose source has a name of its own


def near_object(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace the name of a missing object, but not with a claim that is in use."""
    if not (missing := reference.missing):
        return
    if reference.found:  # the object may have been created in the wrong namespace
        yield Proposal(missing.address, {})
    names = _names(inputs, reference, missing.resource)
    pods = inputs.all(PODS, missing.namespace) if missing.resource == CLAIMS else []
    taken = {name for pod in pods for name in claims_of(pod).values()}
    for name in (key_of(each).name for each in user_objects(inputs, missing.resource, missing.namespace)):
        is_similar = is_typo if name in names.values() else is_near
        if is_similar(missing.name, name) and name not in taken:
            yield Proposal(reference.source.address, {path: name for path in names if names[path] == missing.name})


def other_kind(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Read the Secret that has the name of a missing ConfigMap, or the reverse."""
    source, missing, values = inputs.get(*reference.source.address), reference.missing, dict[Path, object]()
    for (*holder, field, key), name in _names(inputs, reference, missing.resource).items() if missing else ():
        other = OTHER_KIND.get(str(field))
        if other and missing and name == missing.name and inputs.get(FIELDS[other], missing.namespace, name):
            entry = dict(value_at(source, (*holder, field)))
            entry["secretName" if other == "secret" and "sources" not in holder else "name"] = entry.pop(key)
            values |= {(*holder, field): None, (*holder, other): entry}
    yield Proposal(reference.source.address, values)


def near_key(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace a key that a ConfigMap or Secret lacks."""
    if reference.missing or not reference.found:
        return
    source, target = inputs.get(*reference.source.address), reference.found[0]
    uses = [path[:-1] for path, name in _names(inputs, reference, target.resource).items() if name == target.name]
    keys = {path: key for use in uses for path, key in fields_in(value_at(source, use), use) if path[-1] == "key"}
    paths = [path for path in keys if keys[path] == reference.desired] or [(*reference.source.path, "subPath")]
    obj = inputs.get(*target.address) or {}
    for key in (*(obj.get("data") or ()), *(obj.get("binaryData") or ())):
        is_similar = is_typo if key in keys.values() else is_near
        if is_similar(reference.desired, key):
            yield Proposal(reference.source.address, dict.fromkeys(paths, key))


def _names(inputs: Inputs, reference: Reference, resource: str) -> dict[Path, str]:
    """Return the source's fields that name an object of a resource. A Pod or an Ingress can name one several times."""
    place = [step for step in reference.source.path if isinstance(step, str)]
    names = {}
    for path, value in fields_in(inputs.get(*reference.source.address)):
        steps = [step for step in path if isinstance(step, str)]
        is_sibling = steps[: len(place)] == place and "port" not in steps and reference.kind not in INDIRECT
        if path[-1] in NAME_FIELDS and (is_sibling or resource in map(POD_FIELDS.get, steps[-2:])):
            names[path] = value
    return names


def storage_class(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Use a near class. Use the default class only if that leaves no volume or class unused."""
    source = reference.source
    for owner in inputs.all("statefulsets.apps", source.namespace):
        if source.name.rpartition("-")[0].endswith(f"-{key_of(owner).name}"):
            return  # the mistake is in volumeClaimTemplates, which is immutable
    unbound = {class_of(each) for each in inputs.all(VOLUMES) if phase_of(each) != "Bound"}
    classes, default = {key_of(each).name for each in inputs.all(CLASSES)}, default_class(inputs.all(CLASSES))
    names = [name for name in unbound or classes if is_near(source.value, name)]
    unused = classes - {default, *(name for name, _, _ in STORAGE_CLASSES), *map(class_of, inputs.all(CLAIMS))}
    if default and not (names or unbound or unused):
        names = [default]
    yield from (Proposal(source.address, {source.path: name}) for name in names)


def controller_class(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Give an Ingress or a Gateway a near class, or else the default class if there is no other."""
    source, classes = reference.source, inputs.all(reference.missing.resource) if reference.missing else []
    assumed = [NGINX_CLASS] if reference.missing and reference.missing.resource == INGRESS_CLASSES else []
    names = [name for name in (*assumed, *(key_of(each).name for each in classes)) if is_near(source.value, name)]
    if not names and len(classes) == 1 and annotations_of(classes[0]).get(IS_DEFAULT) == "true":
        names = [key_of(classes[0]).name]
    if not source.value:
        yield from found_object(inputs, reference)
    elif value_at(inputs.get(*source.address), source.path):  # the class can also come from an annotation
        yield from (Proposal(source.address, {source.path: name}) for name in names)


def found_object(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Name the object that the reference has found instead."""
    return (Proposal(reference.source.address, {reference.source.path: each.name}) for each in reference.found)


def node_label(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Correct a typo in a `nodeSelector`."""
    source = reference.source
    selector = value_at(inputs.get(*source.address), source.path)
    for node in inputs.all("nodes") if source.path[-1] == "nodeSelector" else ():
        if labels := corrected_labels(selector, labels_of(node), is_typo):
            yield Proposal(source.address, {source.path: labels})
