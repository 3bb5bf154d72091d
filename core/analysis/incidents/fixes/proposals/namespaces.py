"""The rules for an object that is in another namespace than the objects that it belongs with."""

import re
from collections.abc import Iterator

from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.proposals.candidates import USES, is_forgotten
from core.analysis.incidents.fixes.proposals.model import Proposal, user_objects
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Address, Kind, Reference
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.references.table import references_of
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.services import selects, selects_labels
from core.lib.kube.storage import CLAIMS, phase_of

COPIED = (CONFIGMAPS, SECRETS)  # a program can read the original from the API, so it stays
DEFAULT = "default"  # where an object lands if you forget its namespace
OF_CONTROLLER = re.compile(r"ingress|traefik|cert-manager|kube-system")  # a namespace that belongs to no application


def misplaced_object(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Use the object that has the missing name in another namespace, unless only the user can decide that."""
    missing = reference.missing
    if not (missing and reference.found):
        return
    has_existed = inputs.view.versions(*missing.address) or is_forgotten(inputs, missing)
    is_clear = len(reference.found) == 1 and not has_existed
    proposal = _reunion(inputs, reference, missing.namespace) if is_clear else None
    yield proposal or Proposal(missing.address, {})


def misplaced_service(inputs: Inputs, service: Obj) -> Iterator[Proposal]:
    """Move a Service from `default` to the only namespace that has its Pods, unless they have a Service there."""
    pods = [pod for pod in user_objects(inputs, PODS) if selects_labels(service, labels_of(pod))]
    homes = {key_of(pod).namespace for pod in pods}
    if key_of(service).namespace != DEFAULT or len(homes) != 1 or DEFAULT in homes:
        return
    (home,) = homes
    if not any(selects(each, pod) for each in inputs.all("services", home) for pod in pods):
        yield _copy("services", service, home)


def removal_of_original(edit: Edit) -> list[Edit]:
    """Return the deletion that turns the creation of a copy into a move."""
    if edit.original is None or edit.resource in COPIED:
        return []
    return [Edit(edit.resource, *key_of(edit.original), edit.original, None)]


def _reunion(inputs: Inputs, reference: Reference, home: str) -> Proposal | None:
    """An Ingress or an autoscaler follows its target, and what a Pod needs follows the Pod.

    Nothing leaves the namespace of an application, because the other one can be another environment.
    """
    source, found = reference.source, reference.found[0]
    referrer, target = inputs.get(*source.address), inputs.get(*found.address)
    if not (referrer and target) or target not in user_objects(inputs, found.resource, found.namespace):
        return None
    if reference.kind == Kind.SCALE_TARGET or (reference.kind, source.resource) == (Kind.BACKEND, INGRESSES):
        belongs_there = _has_all_targets_in(inputs, source.address, found.namespace) and not controller_of(referrer)
        is_free = not _is_used(inputs, found.address)
        is_meant = belongs_there and is_free and _is_shared(source.namespace)
        return _copy(source.resource, referrer, found.namespace) if is_meant else None
    is_movable = found.resource in COPIED or (found.resource == CLAIMS and phase_of(target) == "Pending")
    is_left_behind = _is_shared(found.namespace) if reference.kind == Kind.TLS else found.namespace == DEFAULT
    if is_movable and is_left_behind and not (controller_of(target) or _is_used(inputs, found.address)):
        return _copy(found.resource, target, home)
    return None


def _is_shared(namespace: str) -> bool:
    return namespace == DEFAULT or bool(OF_CONTROLLER.search(namespace))


def _has_all_targets_in(inputs: Inputs, source: Address, namespace: str) -> bool:
    references = references_of(inputs.view, Kind.BACKEND, Kind.TLS, Kind.SCALE_TARGET, sources=[source])
    return all(each.missing and namespace in (field.namespace for field in each.found) for each in references)


def _is_used(inputs: Inputs, address: Address) -> bool:
    """An object that is in use where it is can belong to another installation of the same application."""
    uses = (each for each in references_of(inputs.view, *USES, reads_nodes=False) if not each.missing)
    return any(field.address == address for each in uses for field in each.found)


def _copy(resource: str, obj: Obj, namespace: str) -> Proposal:
    manifest = manifest_of(obj)
    manifest["metadata"]["namespace"] = namespace
    if resource == SECRETS:  # a deployment tool can repeat the values there, and the command would print them
        manifest["metadata"].pop("annotations", None)
    return Proposal((resource, namespace, key_of(obj).name), {(): manifest}, original=obj)
