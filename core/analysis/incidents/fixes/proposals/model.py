"""A proposal, and its conversion to an edit of the object that the user wrote."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from core.analysis.incidents.fixes.model import Edit
from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Address, Field, Path
from core.analysis.why.mismatches import editable_field
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Obj, clone, controller_of, key_of, labels_of

SYSTEM_OBJECTS = {("services", "kubernetes"), ("serviceaccounts", "default"), ("configmaps", ROOT_CA)}


class Proposal(NamedTuple):
    """New values for fields of one object. Without values, it stands for an alternative that only the user can choose."""

    address: Address
    values: dict[Path, Any]
    remedy: str = ""


def edit_of(inputs: Inputs, proposal: Proposal) -> Edit | None:
    """Return the edit of an object or of a Pod's workload, or None if the workload does not have the Pod's values."""
    address = owner_of(inputs, proposal.address)
    source, before = inputs.get(*proposal.address), inputs.get(*address)
    after = before and clone(before)
    for written, value in proposal.values.items():
        field = editable_field(inputs.view, Field(*proposal.address, written))
        path, parent = field.path, value_at(after, field.path[:-1])
        if field.address != address or parent is None or value_at(after, path) != value_at(source, written):
            return None
        parent[path[-1]] = value
        if value is None:
            del parent[path[-1]]
    return Edit(*address, before, after, proposal.remedy) if after != before else None


def owner_of(inputs: Inputs, address: Address) -> Address:
    """Return the topmost controller of an object, or the object itself."""
    seen = set()
    while address not in seen and (obj := inputs.get(*address)) and (owner := controller_of(obj)):
        seen.add(address)
        address = inputs.address_of(owner, address[1])
    return address


def value_at(value: Any, path: Path) -> Any:
    """Return the value of a field, or None if it is absent."""
    try:
        for step in path:
            value = value[step]
    except (LookupError, TypeError):
        return None
    return value


def fields_in(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of each scalar field."""
    if isinstance(value, dict | list):
        for step, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from fields_in(part, (*path, step))
    else:
        yield path, value


def user_objects(inputs: Inputs, resource: str, namespace: str = "") -> Iterator[Obj]:
    """Yield the objects that do not belong to Kubernetes itself."""
    for obj in inputs.all(resource, namespace) if inputs.view.registry.find(resource) else ():
        is_system = key_of(obj).namespace.startswith("kube-") or (resource, key_of(obj).name) in SYSTEM_OBJECTS
        if not is_system and BOOTSTRAPPING.keys().isdisjoint(labels_of(obj)):
            yield obj
