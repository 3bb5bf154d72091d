"""Clauses that name a field, what it asks for, and what the cluster has instead."""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher
from typing import Any

from core.analysis.references.inputs import PODS, template_of
from core.analysis.references.model import Address, Field, Kind, Path, Reference
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause, Correction, Mismatch, fails
from core.analysis.why.corrections.kinds import to_other_kind
from core.analysis.why.formatting import short_list
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Key, Obj, controller_of, key_of
from core.lib.kube.resources import WORKLOADS, home_of
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.lib.language import marked, tr

FOUND_MAX = 5
CORRECT_COMMAND = marked("Correct the command, or provide what it needs.")
ADD_LABEL = marked("Add the label to a node, or require a label that a node has.")
CORRECT_NAME = marked("Correct the name, or create {name}.")
ADD_KEY = marked("Add the key, or refer to one that exists.")
ADVICE: dict[str, str] = {
    Kind.VARIABLE: ADD_KEY,
    Kind.MOUNT: ADD_KEY,
    Kind.PROBE: marked("Point the probe at a port on which the container listens."),
    Kind.VOLUME: marked("Provide a volume that matches the claim, or recreate the claim to match a volume."),
}
SIMILAR_KINDS: dict[str, Iterable[str]] = {
    **dict.fromkeys((Kind.VARIABLE, Kind.MOUNT), ("configmaps", "secrets")),
    Kind.CLAIM: (VOLUMES,),
    Kind.SCALE_TARGET: ("deployments.apps", "statefulsets.apps", "replicasets.apps"),
}
OTHER_KIND = marked("To use that object, set the kind to {kind} and the apiVersion to {version}.")
KIND_ADVICE = {
    "Secret": marked("A Secret has this name. Use secretRef, secretKeyRef or a secret volume."),
    "ConfigMap": marked("A ConfigMap has this name. Use configMapRef, configMapKeyRef or a configMap volume."),
    "PersistentVolume": marked("A Pod cannot name a PersistentVolume. Name a claim that is bound to it."),
}


def broken_references(view: View, source: Address, *kinds: Kind) -> list[Reference]:
    """Return an object's required references of these kinds that are broken."""
    return [each for each in references_of(view, *kinds, sources=[source]) if each.is_problem]


def reference_clause(view: View, reference: Reference, text: str = "", advice: str = "") -> Clause:
    """Return the clause for a broken reference. `text` and `advice` replace the standard sentences."""
    source = reference.source
    shown = address_of(source.resource, Key(source.namespace, source.name)), path_text(source.path)
    clause = with_reference(view, fails(reference.message.removesuffix("."), *shown), reference, advice)
    return clause._replace(text=f"{text}.") if text else clause


def with_reference(view: View, clause: Clause, reference: Reference | None, advice: str = "") -> Clause:
    """Add to a clause what a broken reference has found instead, and its field."""
    if reference is None:
        return clause
    missing, found = (
        reference.missing,
        short_list(list(dict.fromkeys(filter(None, _found(view, reference)))), FOUND_MAX),
    )
    cited = tuple(dict.fromkeys(each.address for each in (missing, *reference.found) if each))
    correction = None
    if missing and (other := _of_other_kind(view, reference.kind, missing)):
        correction = to_other_kind(view, reference, other)
        found = f"{other['kind']} {missing.name}"
        advice = tr(KIND_ADVICE.get(other["kind"], OTHER_KIND), kind=other["kind"], version=other["apiVersion"])
    is_new = found and not re.search(rf" {re.escape(found)}[ ,.]", clause.text)
    text = f"{clause.text} {tr('Found instead: {values}.', values=found)}" if is_new else clause.text
    wanted = missing.name if missing else reference.desired
    clause = clause._replace(text=text, cited=(*clause.cited, *cited))
    clause = with_field(view, clause, reference.source, wanted, found, advice or _advice(view, reference), reference)
    return clause._replace(mismatch=clause.mismatch and clause.mismatch._replace(correction=correction))


def with_field(
    view: View, clause: Clause, field: Field, wanted: str, found: str, advice: str, reference: Reference | None = None
) -> Clause:
    """Add the field to edit to a clause that already states both values."""
    if template := claim_template_field(view, field):
        advice += " " + tr(
            "To change volumeClaimTemplates, delete the StatefulSet and its unbound claims, and create it again."
        )
    clause = clause._replace(fields=tuple(dict.fromkeys((*clause.fields, field))))
    field = template or editable_field(view, field)
    text = f"{clause.text} {tr('See {field}.', field=field_text(view, field))}"
    return clause._replace(text=text, mismatch=Mismatch(field, wanted, found, reference, advice))


def with_correction(clause: Clause, field: Field, value: Any, *more: tuple[Path, Any]) -> Clause:
    """Add the one plausible value of a field to a clause that has a mismatch. `more` are other fields of that object."""
    if clause.mismatch is None:
        raise ValueError("only a clause with a mismatch can have a correction")
    correction = Correction(field.address, ((field.path, value), *more))
    return clause._replace(mismatch=clause.mismatch._replace(correction=correction))


def with_new_object(clause: Clause, resource: str, manifest: Obj) -> Clause:
    """Add the correction that creates an object."""
    return with_correction(clause, Field.of(resource, manifest), manifest)


def with_advice(clause: Clause, advice: str) -> Clause:
    """Replace the general advice of a clause's mismatch."""
    return clause._replace(mismatch=clause.mismatch and clause.mismatch._replace(advice=advice))


def claim_template_field(view: View, field: Field) -> Field | None:
    """Return the origin of a claim's field in a StatefulSet, unless the template has another value by now."""
    claim = view.objects.get(*field.address) if field.resource == CLAIMS and len(field.path) > 1 else None
    if claim is None:
        return None
    for owner in view.objects.all("statefulsets.apps", field.namespace):
        for index, template in enumerate(owner["spec"].get("volumeClaimTemplates") or ()):
            is_origin = field.name.rpartition("-")[0] == f"{template['metadata']['name']}-{key_of(owner).name}"
            written = template["spec"].get(field.path[1])
            is_defaulted = written is None and field.path[1] == "storageClassName"
            if is_origin and (is_defaulted or written == claim["spec"].get(field.path[1])):
                return Field.of("statefulsets.apps", owner, ("spec", "volumeClaimTemplates", index, *field.path))
    return None


def _of_other_kind(view: View, kind: str, missing: Field) -> Obj | None:
    places = ((each, home_of(each, missing.namespace), missing.name) for each in SIMILAR_KINDS.get(kind, ()))
    return next(filter(None, (view.objects.get(*each) for each in places)), None)


def nearest_names(view: View, missing: Field) -> list[str]:
    """Return the names of the user's objects beside a missing one, the most similar first."""
    others = view.objects.all(missing.resource, missing.namespace) if view.registry.find(missing.resource) else []
    names = (key_of(each).name for each in others if key_of(each).name not in (ROOT_CA, "kubernetes"))
    return sorted(names, key=lambda name: -SequenceMatcher(None, name, missing.name).ratio())


def _found(view: View, reference: Reference) -> list[str]:
    """Of a ConfigMap or Secret, only names and keys appear."""
    if missing := reference.missing:
        elsewhere = (each for each in reference.found if each.namespace != missing.namespace)
        far = [
            tr("{name} in the namespace {namespace}", name=each.name, namespace=each.namespace) for each in elsewhere
        ]
        return far + [name for name in nearest_names(view, missing) if not (far and name == "default")]
    if reference.is_confidential:
        return [str(each.path[-1]) for each in reference.found if each.path]
    return [each.value for each in reference.found]


def _advice(view: View, reference: Reference) -> str:
    if not (missing := reference.missing):
        return tr(ADVICE[reference.kind]) if reference.kind in ADVICE else ""
    if "/" in missing.name:
        return tr("Correct the name. It cannot contain a slash or specify a namespace.")
    name = field_text(view, missing)
    if reference.kind == Kind.VOLUME:
        return tr("Create {name}, or recreate the claim with another volumeName or without that field.", name=name)
    if missing.namespace:
        name = tr("{name} in the namespace {namespace}", name=name, namespace=missing.namespace)
    return tr(CORRECT_NAME, name=name)


def editable_field(view: View, field: Field) -> Field:
    """Return the place of a Pod's field in the template of its top-level workload. Other fields stay as they are."""
    obj, result = view.objects.get(*field.address) if field.resource == PODS else None, field
    pod = obj or {}
    for _ in range(2):  # a ReplicaSet or Job, then its Deployment or CronJob
        owner = controller_of(obj) if obj else None
        row = view.registry.find_by_group_kind(owner["apiVersion"].rpartition("/")[0], owner["kind"]) if owner else None
        if not (owner and row and row.name in WORKLOADS):
            break
        if obj := view.objects.get(row.name, field.namespace, owner["name"]):
            template = template_of(row.name, obj)
            result = template.field(_template_path(pod, template.pod, field.path), field.value)
    return result


def replica_fields(view: View, fields: Iterable[Field]) -> list[Field]:
    """Return the fields that set the number of Pods, for the workloads of these Pods or templates."""
    owners = dict.fromkeys(editable_field(view, each).address for each in fields)
    return [
        Field(*each, ("spec", key)) for each in owners if each[0] in WORKLOADS for key in ("replicas", "parallelism")
    ]


def _template_path(pod: Obj, template: Obj, path: Path) -> Path:
    """Admission and controllers can insert containers and volumes, and a request defaults to its limit."""
    if len(path) < 3 or path[1] not in ("containers", "initContainers", "volumes"):
        return path
    name = pod["spec"][path[1]][path[2]]["name"]
    for index, entry in enumerate(template["spec"].get(path[1]) or ()):
        if entry["name"] == name:
            groups = [key for key, amounts in (entry.get("resources") or {}).items() if path[-1] in (amounts or ())]
            rest = ("resources", "limits", path[-1]) if groups == ["limits"] else path[3:]
            return *path[:2], index, *rest
    return path


def path_text(path: Path) -> str:
    """Return a path in the form `spec.containers[0].image`."""
    return "".join(f"[{each}]" if isinstance(each, int) else f".{each}" for each in path).removeprefix(".")


def field_text(view: View, field: Field) -> str:
    """Return a field in the form `spec.selector in Service web`."""
    row = view.registry.find(field.resource)
    name = f"{row.kind if row else field.resource} {field.name}"
    return tr("{path} in {object}", path=path_text(field.path), object=name) if field.path else name


def wrong_field(view: View, text: str, advice: str, field: Field, *others: Field, found: str = "") -> Clause:
    """Return a failure. `field` is the one to edit, and `others` also decided."""
    subject, fields = address_of(field.resource, Key(field.namespace, field.name)), (field, *others)
    mismatch = Mismatch(editable_field(view, field), field.value, found, advice=advice)
    cited = dict.fromkeys(each.address for each in fields if each.resource not in ("pods", "namespaces"))
    return fails(text, subject, path_text(field.path[:2]), cited=cited, mismatch=mismatch, fields=fields)
