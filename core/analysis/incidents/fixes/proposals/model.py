"""A proposal, and its conversion to an edit of the object that the user wrote."""

from collections.abc import Iterator
from copy import deepcopy
from itertools import pairwise
from typing import Any, NamedTuple

from core.analysis.incidents.fixes.model import Edit
from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Address, Field, Path
from core.analysis.references.names import SECRETS
from core.analysis.why.corrections.derived import Derived, derive, derive_encoded
from core.analysis.why.corrections.fields import end_of, value_at
from core.analysis.why.mismatches import claim_template_field, editable_field
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Obj, clone, controller_of, key_of, labels_of

DEFAULTED = ("storageClassName", "serviceAccountName", "serviceAccount")  # by admission, so a template can lack them
SYSTEM_OBJECTS = {("services", "kubernetes"), ("serviceaccounts", "default"), ("configmaps", ROOT_CA)}


class Proposal(NamedTuple):
    """New values for fields of one object. Without values, it stands for an alternative that only the user can choose."""

    address: Address
    values: dict[Path, Any]
    remedy: str = ""
    original: Obj | None = None


def edit_of(inputs: Inputs, proposal: Proposal) -> Edit | None:
    """Return the edit of an object or of the template that it comes from, or None if the template has other values."""
    source = inputs.get(*proposal.address)
    if () in proposal.values:
        return None if source else Edit(*proposal.address, None, proposal.values[()], original=proposal.original)
    if source is None or not proposal.values:
        return None
    fields = {path: _origin(inputs, source, Field(*proposal.address, path)) for path in proposal.values}
    address, *others = {field.address for field in fields.values()}
    before = inputs.get(*address)
    if others or before is None or address != owner_of(inputs, address):
        return None
    after = clone(before)
    for written, field in fields.items():
        if not _comes_from(value_at(source, written), value_at(before, field.path), field):
            return None
        value = proposal.values[written]
        if isinstance(value, Derived) and (value := _derived_value(inputs, value)) is None:
            return None
        if not _set_value(after, field.path, value):
            return None
    return Edit(*address, before, after, proposal.remedy) if after != before else None


def _derived_value(inputs: Inputs, derived: Derived) -> str | None:
    source = derived.source
    text = value_at(inputs.get(*source.address), source.path)
    if not isinstance(text, str):
        return None
    return (derive_encoded if source.resource == SECRETS else derive)(text, derived.derivation)


def _origin(inputs: Inputs, source: Obj, field: Field) -> Field:
    """Admission adds volumes, mounts and tolerations to a Pod, so its lists can end elsewhere than the template's."""
    for length, step in enumerate(field.path):
        if isinstance(step, int) and field.path[: length + 1] == end_of(source, field.path[:length]):
            items = _origin(inputs, source, field._replace(path=field.path[:length]))
            return items._replace(path=(*end_of(inputs.get(*items.address), items.path), *field.path[length + 1 :]))
    return claim_template_field(inputs.view, field) or editable_field(inputs.view, field)


def _comes_from(value: Any, original: Any, field: Field) -> bool:
    return bool(value == original or (original is None and field.path[-1] in DEFAULTED))


def _set_value(obj: Obj, path: Path, value: Any) -> bool:
    """Set, append or remove a value, and create its parents. Return whether the path fits the object."""
    if value is None and value_at(obj, path) is None:
        return True
    parent: Any = obj
    for step, following in pairwise(path):
        if value_at(parent, (step,)) is None and not _put(parent, step, [] if isinstance(following, int) else {}):
            return False
        parent = parent[step]
    if value is None:
        del parent[path[-1]]
        return True
    return _put(parent, path[-1], deepcopy(value))


def _put(parent: Any, step: str | int, value: Any) -> bool:
    if isinstance(parent, dict) and isinstance(step, str):
        parent[step] = value
        return True
    if isinstance(parent, list) and isinstance(step, int) and step <= len(parent):
        parent[step : step + 1] = [value]
        return True
    return False


def owner_of(inputs: Inputs, address: Address) -> Address:
    """Return the topmost controller of an object, or the object itself."""
    seen = set()
    while address not in seen and (obj := inputs.get(*address)) and (owner := controller_of(obj)):
        seen.add(address)
        address = inputs.address_of(owner, address[1])
    return address


def user_objects(inputs: Inputs, resource: str, namespace: str = "") -> Iterator[Obj]:
    """Yield the objects that do not belong to Kubernetes itself."""
    for obj in inputs.all(resource, namespace) if inputs.view.registry.find(resource) else ():
        is_system = key_of(obj).namespace.startswith("kube-") or (resource, key_of(obj).name) in SYSTEM_OBJECTS
        if not is_system and BOOTSTRAPPING.keys().isdisjoint(labels_of(obj)):
            yield obj
