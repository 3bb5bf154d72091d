"""The rules for names of objects, keys and classes."""

from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.candidates import is_forgotten, keys_of, meant_keys, meant_objects
from core.analysis.incidents.fixes.proposals.model import Proposal, user_objects
from core.analysis.incidents.fixes.proposals.namespaces import misplaced_object
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Kind, Path, Reference
from core.analysis.references.names import FIELDS, SECRETS
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.similarity import is_near, is_typo
from core.lib.kube.gateways import GATEWAY_CLASSES
from core.lib.kube.ingresses import INGRESS_CLASSES, NGINX_CLASS
from core.lib.kube.objects import key_of
from core.lib.kube.storage import CLAIMS, claims_of
from core.lib.kube.wellknown import INGRESS_CLASS

POD_FIELDS = FIELDS | {
    "imagePullSecrets": SECRETS,
    "persistentVolumeClaim": CLAIMS,
    "serviceAccountName": "serviceaccounts",
    "serviceAccount": "serviceaccounts",
}
NAME_FIELDS = ("name", "secretName", "claimName", "volumeName", "serviceAccountName", "serviceAccount")
CLASS_ANNOTATION = "metadata", "annotations", INGRESS_CLASS
INDIRECT = (Kind.VARIABLE, Kind.MOUNT, Kind.CLAIM)  # whose source has a name of its own


def near_object(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace the name of a missing object, but not with a claim that is in use."""
    if not (missing := reference.missing) or is_forgotten(inputs, missing):
        return
    yield from misplaced_object(inputs, reference)
    names = _names(inputs, reference, missing.resource)
    pods = inputs.all(PODS, missing.namespace) if missing.resource == CLAIMS else []
    taken = {name for pod in pods for name in claims_of(pod).values()}
    for name in (key_of(each).name for each in user_objects(inputs, missing.resource, missing.namespace)):
        is_similar = is_typo if name in names.values() else is_near
        if is_similar(missing.name, name) and name not in taken:
            yield Proposal(reference.source.address, {path: name for path in names if names[path] == missing.name})


def only_object(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace the name of a missing object with that of the one object that it can stand for."""
    if (missing := reference.missing) and not reference.found:
        names = _names(inputs, reference, missing.resource)
        paths = [path for path in names if names[path] == missing.name]
        for name in meant_objects(inputs, reference, missing):
            yield Proposal(reference.source.address, dict.fromkeys(paths, name))


def near_key(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace a key that a ConfigMap or Secret lacks."""
    if reference.missing or not reference.found:
        return
    source, target = inputs.get(*reference.source.address), reference.found[0]
    uses = [path[:-1] for path, name in _names(inputs, reference, target.resource).items() if name == target.name]
    keys = {path: key for use in uses for path, key in fields_in(value_at(source, use), use) if path[-1] == "key"}
    paths = [path for path in keys if keys[path] == reference.desired] or [(*reference.source.path, "subPath")]
    obj = inputs.get(*target.address) or {}
    near = [key for key in keys_of(obj) if (is_typo if key in keys.values() else is_near)(reference.desired, key)]
    for key in near or meant_keys(inputs, reference, obj, keys.values()):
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


def controller_class(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Use a near class, or else the only class of Ingresses or Gateways."""
    source, missing = reference.source, reference.missing
    if not source.value and not missing:
        yield from (Proposal(source.address, {source.path: each.name}) for each in reference.found)
    if not missing:
        return
    obj, classes = inputs.get(*source.address), [key_of(each).name for each in inputs.all(missing.resource)]
    assumed = [NGINX_CLASS] if missing.resource == INGRESS_CLASSES else []
    names = [name for name in (*assumed, *classes) if is_near(missing.name, name)]
    if not names and missing.resource in (INGRESS_CLASSES, GATEWAY_CLASSES):
        names = classes
    paths = [path for path in (source.path, CLASS_ANNOTATION) if value_at(obj, path) == missing.name]
    yield from (Proposal(source.address, dict.fromkeys(paths, name)) for name in names)
