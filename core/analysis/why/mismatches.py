"""Clauses that name a field, what it asks for, and what the cluster has instead."""

from core.analysis.references.inputs import PODS, template_of
from core.analysis.references.model import Address, Field, Kind, Path, Reference
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause, Mismatch, fails
from core.analysis.why.spoken import some
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key, controller_of
from core.lib.kube.resources import WORKLOADS


def broken_references(view: View, source: Address, *kinds: Kind) -> list[Reference]:
    """Return an object's required references of these kinds that are broken."""
    return [each for each in references_of(view, *kinds, sources=[source]) if each.is_problem]


def reference_clause(view: View, reference: Reference, text: str = "", advice: str = "") -> Clause:
    """Return the clause for a broken reference. `text` and `advice` replace the standard sentences."""
    source, field = reference.source, editable_field(view, reference.source)
    found = some(list(dict.fromkeys(each.value for each in reference.found if each.value)))
    return fails(
        text or f"{field_text(view, field)}: {reference.message.removesuffix('.')}",
        address_of(source.resource, Key(source.namespace, source.name)),
        path_text(source.path),
        cited=dict.fromkeys(each.address for each in (reference.missing, *reference.found) if each),
        mismatch=Mismatch(field, reference.desired, found, reference, advice),
    )


def editable_field(view: View, field: Field) -> Field:
    """Return the place of a Pod's field in the template of its top-level workload. Other fields stay as they are."""
    obj, result = view.objects.get(*field.address) if field.resource == PODS else None, field
    for _ in range(2):  # a ReplicaSet or Job, then its Deployment or CronJob
        owner = controller_of(obj) if obj else None
        row = view.registry.find_by_group_kind(owner["apiVersion"].rpartition("/")[0], owner["kind"]) if owner else None
        if not (owner and row and row.name in WORKLOADS):
            break
        if obj := view.objects.get(row.name, field.namespace, owner["name"]):
            result = template_of(row.name, obj).field(field.path, field.value)
    return result


def path_text(path: Path) -> str:
    """Return a path in the form `spec.containers[0].image`."""
    return "".join(f"[{each}]" if isinstance(each, int) else f".{each}" for each in path).removeprefix(".")


def field_text(view: View, field: Field) -> str:
    """Return a field in the form `Service web, spec.selector`."""
    row = view.registry.find(field.resource)
    return f"{row.kind if row else field.resource} {field.name}, {path_text(field.path)}".removesuffix(", ")
