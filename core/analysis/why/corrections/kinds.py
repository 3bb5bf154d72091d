"""Corrects a reference that has the right name, but looks for an object of another kind."""

from typing import Any

from core.analysis.references.model import Kind, Path, Reference
from core.analysis.references.names import FIELDS
from core.analysis.why.answer import Correction
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.storage import claimed_by, phase_of

OTHER_FIELD = {"configMapRef": "secretRef", "configMapKeyRef": "secretKeyRef", "configMap": "secret"}
OTHER_FIELD |= {new: old for old, new in OTHER_FIELD.items()}


def to_other_kind(view: View, reference: Reference, other: Obj) -> Correction | None:
    """Refer to `other`, which has the name of the missing object, or to its claim if it is a volume."""
    source, values = reference.source, dict[Path, Any]()
    if reference.kind == Kind.SCALE_TARGET:
        values = {(*source.path, key): other[key] for key in ("kind", "apiVersion")}
    elif reference.kind == Kind.CLAIM:
        namespace, _, name = claimed_by(other).partition("/")
        if namespace == source.namespace and phase_of(other) == "Bound":
            values = {(*source.path, "persistentVolumeClaim", "claimName"): name}
    elif reference.missing:
        values = _swapped_sources(view.objects.get(*source.address), reference.missing.resource, key_of(other).name)
    return Correction(source.address, tuple(values.items())) if values else None


def _swapped_sources(obj: Obj | None, resource: str, name: str) -> dict[Path, Any]:
    """Turn each use of a ConfigMap into one of a Secret, or the reverse."""
    values: dict[Path, Any] = {}
    for path, value in fields_in(obj):
        if value != name or path[-1] not in ("name", "secretName") or FIELDS.get(str(path[-2])) != resource:
            continue
        holder, field = path[:-2], OTHER_FIELD[str(path[-2])]
        entry = dict(value_at(obj, path[:-1]))
        is_secret_volume = field == "secret" and "sources" not in holder
        entry["secretName" if is_secret_volume else "name"] = entry.pop(path[-1])
        values |= {path[:-1]: None, (*holder, field): entry}
    return values
