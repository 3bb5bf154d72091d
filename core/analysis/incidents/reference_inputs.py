"""The inputs at both ends of a broken reference, and the fields and objects that an explanation names."""

import re
from collections.abc import Iterator
from typing import Any

from core.analysis.incidents.changes import items_of
from core.analysis.incidents.inputs import ANY_ACTION, NO_CREATION, NO_FIELD, Fields, Weight, named
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address, Field, Kind, Reference
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.references.selectors import BUDGETS
from core.analysis.why.answer import Answer
from core.analysis.why.mismatches import broken_references, editable_field
from core.analysis.why.slow_service import AUTOSCALERS
from core.lib.kube.ingresses import INGRESSES

DATA = r"^(data|binaryData)\b"
OBSTACLES = ("resourcequotas", "limitranges", BUDGETS, INGRESSES)
TARGET_FIELDS: dict[str, str] = {Kind.VARIABLE: DATA, Kind.MOUNT: DATA, Kind.BACKEND: r"^spec\.ports.*\.(port|name)$"}
"""Where a target that exists can have lost what its source asks for."""
TOO_BROAD = ("spec", "containers", "env", "replicas")  # most changes of these fields are harmless


def of_references(view: ClusterView, source: Address, *kinds: Kind) -> Iterator[Fields]:
    """Yield both ends of an object's broken references of these kinds."""
    for reference in broken_references(view, source, *kinds):
        yield from _of_field(view, editable_field(view, reference.source))
        yield from _of_target(reference)


def of_clauses(view: ClusterView, answer: Answer) -> Iterator[Fields]:
    """Yield the field of each mismatch, and the cited objects that are missing or that restrict others."""
    for clause in answer.clauses:
        if clause.mismatch:
            yield from _of_field(view, clause.mismatch.field)
        for address in clause.cited:
            if view.objects.get(*address) is None:
                yield _of_object(address, NO_FIELD, Weight.CITED)
            elif address[0] == AUTOSCALERS:
                yield _of_object(address, "scaleTargetRef", Weight.CITED)._replace(actions=ANY_ACTION, is_obstacle=True)
            elif address[0] in OBSTACLES:
                yield _of_object(address, r"^spec\.|rewrite-target")._replace(actions=ANY_ACTION, is_obstacle=True)


def shared_defects(view: ClusterView, answer: Answer) -> Iterator[object]:
    """Yield the missing objects, the missing keys and the conflicting autoscalers that an explanation names."""
    for clause in answer.clauses:
        yield from (each for each in clause.cited if each[0] == AUTOSCALERS or view.objects.get(*each) is None)
        reference = clause.mismatch.reference if clause.mismatch else None
        if reference and reference.is_problem and not reference.missing and reference.kind in TARGET_FIELDS:
            yield from ((each.address, reference.desired) for each in reference.found[:1])


def _of_target(reference: Reference) -> Iterator[Fields]:
    if reference.missing:
        yield _of_object(reference.missing.address, NO_FIELD, Weight.CITED)
    elif pattern := TARGET_FIELDS.get(reference.kind):
        key = rf"\.{re.escape(reference.desired)}$" if pattern == DATA else ""
        yield from (_of_object(each.address, pattern + key) for each in reference.found[:1])


def _of_field(view: ClusterView, field: Field) -> Iterator[Fields]:
    """A program that rejects its configuration file fails because of that file, whichever rollout started it."""
    is_precise = field.path and field.path[-1] not in TOO_BROAD
    pattern = rf"^{re.escape(_named_path(view, field))}(?!\w)" if is_precise else NO_FIELD
    if field.resource in (CONFIGMAPS, SECRETS):
        yield _of_object(field.address, pattern, Weight.CITED)
    direction = -1 if "limits" in field.path else 0
    source = _of_object(field.address, pattern)
    yield source._replace(actions=ANY_ACTION, direction=direction, is_obstacle=field.resource in OBSTACLES)


def _of_object(address: Address, pattern: str, weight: Weight = Weight.USED) -> Fields:
    resource, namespace, name = address
    return Fields(resource, namespace, named(name), pattern, weight, actions=NO_CREATION)


def _named_path(view: ClusterView, field: Field) -> str:
    """Return a field's path in the form that `Change.fields` has."""
    value: Any = view.objects.get(*field.address)
    text = ""
    for step in field.path:
        if isinstance(step, str):
            text, value = f"{text}.{step}", value.get(step) if isinstance(value, dict) else None
        else:
            name, value = next(iter(items_of(value or [])[step:]), (step, None))
            text = f"{text}[{name}]"
    return text.removeprefix(".")
