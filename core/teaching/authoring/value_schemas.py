"""Describes the values of a lab's variables, from the API's schemas and the journal's event classes."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, fields, replace
from functools import cache
from typing import Any, get_origin

from core.journal.events import KINDS
from core.journal.events.base import wire_name
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import TYPE_NAMES
from core.lib.apimachinery.validation import claims, common, cronjobs, ingresses, pods, services, volumes
from core.lib.apimachinery.validation.pods import containers, scheduling
from core.lib.kube.definitions import Definition, definition_name, definitions, resolve, type_of
from core.lib.kube.resources import REGISTRY
from core.teaching.exercise_format.answer_types import Choice, Click, Number, Order
from core.teaching.exercise_format.model.hidden_parts import first_parts
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.expressions.recent_traffic import FIGURES
from core.teaching.expressions.variables import VARIABLES

JSON_TYPES = {"string": "string", "integer": "int", "boolean": "bool", "array": "list"}
ROLES = ("leader", "follower", "candidate", "pre-candidate")
STATES = ("running", "stopped", "paused")
PHASES = ("Pending", "Running", "Succeeded", "Failed", "Unknown", "Available", "Bound", "Released", "Lost", "Active")
USUAL_FIELD_VALUES = {"phase": (*PHASES, "Terminating"), "status": ("True", "False", "Unknown"), "role": ROLES}
ENUMS: dict[tuple[str, str], tuple[str, ...]] = {
    ("Container", "imagePullPolicy"): common.PULL_POLICIES,
    ("ContainerPort", "protocol"): containers.PROTOCOLS,
    ("CronJobSpec", "concurrencyPolicy"): cronjobs.CONCURRENCY_POLICIES,
    ("HTTPIngressPath", "pathType"): ingresses.PATH_TYPES,
    ("PersistentVolumeClaimSpec", "volumeMode"): claims.VOLUME_MODES,
    ("PersistentVolumeSpec", "persistentVolumeReclaimPolicy"): volumes.RECLAIM_POLICIES,
    ("PodSpec", "dnsPolicy"): pods.DNS_POLICIES,
    ("PodSpec", "restartPolicy"): pods.RESTART_POLICIES,
    ("ServicePort", "protocol"): containers.PROTOCOLS,
    ("ServiceSpec", "externalTrafficPolicy"): services.POLICIES,
    ("ServiceSpec", "internalTrafficPolicy"): services.POLICIES,
    ("ServiceSpec", "type"): services.TYPES,
    ("Taint", "effect"): scheduling.EFFECTS,
    ("Toleration", "effect"): scheduling.EFFECTS,
}
"""The values that validation accepts for common fields, by type and field. The API's schemas do not list them."""


@dataclass(frozen=True, slots=True)
class Schema:
    """What is known about a value before the lab runs.

    type        the name of its CEL type, or `dyn`
    fields      all fields that an object can have
    definition  the API schema that gives the fields instead, which can be recursive
    item, key   of a list or map
    allowed     all values that it can have
    usual       its well-known values; another value is an error only if it looks like a misspelling
    constants   the literals that it can evaluate to; `is_constant` says that there is no other result
    source      `history` or `journal` for an entry, whose resource or kind decides its fields
    """

    type: str = "dyn"
    label: str = "this object"
    fields: Mapping[str, Schema] | None = None
    definition: Definition | None = None
    item: Schema | None = None
    key: Schema | None = None
    allowed: tuple[str, ...] = ()
    usual: tuple[str, ...] = ()
    constants: tuple[Any, ...] = ()
    is_constant: bool = False
    source: str = ""

    def properties(self) -> Mapping[str, Schema] | None:
        """Return the fields of an object, or None if it can have any."""
        if self.definition is None:
            return self.fields
        properties = self.definition["properties"].items()
        return {name: _field_schema(self.label, name, each) for name, each in properties}


ANY, STRING, DOUBLE, BOOL = Schema(), Schema("string"), Schema("double"), Schema("bool")


def from_type(type_: Type) -> Schema:
    """Return the schema of a CEL type."""
    if type_.name == "list":
        return Schema("list", item=from_type(type_.parameters[0]))
    if type_.name == "map":
        return Schema("map", key=from_type(type_.parameters[0]), item=from_type(type_.parameters[1]))
    return ANY if type_.is_parameter else Schema(type_.name)


def _field_schema(owner: str, name: str, reference: Definition) -> Schema:
    schema = _from_api(reference)
    return replace(schema, allowed=ENUMS.get((owner, name), schema.allowed), usual=USUAL_FIELD_VALUES.get(name, ()))


def _from_api(reference: Definition) -> Schema:
    definition = resolve(reference)
    if definition.get("properties"):
        return Schema("map", reference.get("$ref", "this object").rpartition(".")[2], definition=definition)
    if isinstance(definition.get("additionalProperties"), dict):
        return Schema("map", key=STRING, item=_from_api(definition["additionalProperties"]))
    if "oneOf" in definition or definition.get("format") == "int-or-string":
        return ANY
    item = _from_api(definition["items"]) if "items" in definition else None
    allowed = tuple(each for each in definition.get("enum", ()) if isinstance(each, str))
    return Schema(JSON_TYPES.get(type_of(definition), "dyn"), item=item, allowed=allowed)


def object_schema(resource: str) -> Schema:
    """Return the schema of a resource's objects. Those of a custom resource can have any fields."""
    if resource not in REGISTRY:
        return ANY
    row = REGISTRY[resource]
    return Schema("map", row.kind, definition=definitions()[definition_name(row)])


def write_schema(resources: Iterable[str] = ()) -> Schema:
    """Return the schema of an entry of `history` for one of these resources, or for any."""
    objects = [object_schema(resource) for resource in resources]
    properties = {
        "at": DOUBLE,
        "resource": Schema("string", "resource", allowed=tuple(REGISTRY)),
        "namespace": STRING,
        "name": STRING,
        "did": Schema("string", allowed=("created", "changed", "deleted")),
        "by": STRING,
        "object": objects[0] if len(objects) == 1 else ANY,
    }
    return Schema("map", "a write", properties, source="history")


@cache
def event_schema(kinds: tuple[str, ...] = ()) -> Schema:
    """Return the schema of an entry of `journal` of one of these kinds, or of any."""
    known = [kind for kind in kinds if kind in KINDS]
    properties: dict[str, Schema] = {}
    for each in (each for kind in known or KINDS for each in fields(KINDS[kind])):
        name = wire_name(each)
        type_ = "list" if get_origin(each.type) is tuple else TYPE_NAMES.get(each.type, "dyn")  # type: ignore[arg-type]
        schema = Schema(type_, usual=USUAL_FIELD_VALUES.get(name, ()))
        properties[name] = schema if properties.get(name, schema) == schema else ANY
    properties |= {"at": DOUBLE, "kind": Schema("string", allowed=tuple(KINDS))}
    label = f"a {known[0]!r} event" if len(known) == 1 else "a journal event"
    return Schema("map", label, properties, source="journal")


def variable_schemas(lab: Lab, questions: Iterable[Question]) -> dict[str, Schema]:
    """Return the schema of each variable in this lab."""
    start = lab.beginning
    members = tuple(f"etcd-{number}" for number in range(start.members))
    member = Schema("string", usual=members)
    parts = first_parts(start)
    part = Schema("string", usual=(*members, *sorted(parts)))
    links = tuple(f"{one} {other}" for one in members for other in members if one < other)
    answers: dict[str, Schema] = {}
    for question in questions:
        answers[question.name] = ANY if question.name in answers else _answer_schema(question)
    return {name: from_type(variable.type) for name, variable in VARIABLES.items()} | {
        "objects": Schema("map", key=STRING, item=Schema("list"), source="objects"),
        "history": Schema("list", item=write_schema()),
        "journal": Schema("list", item=event_schema()),
        "parts": Schema("map", key=part, item=Schema("string", allowed=STATES)),
        "members": Schema("list", item=member),
        "roles": Schema("map", key=member, item=Schema("string", usual=ROLES)),
        "cuts": Schema("list", item=Schema("string", usual=links)),
        "fsync": Schema("map", key=member, item=DOUBLE),
        "traffic": Schema("map", key=STRING, item=Schema("map", "a Service's traffic", dict.fromkeys(FIGURES, DOUBLE))),
        "answers": Schema("map", "`answers`", answers) if not lab.drill else ANY,
    }


def _answer_schema(question: Question) -> Schema:
    match question.answer:
        case Choice(choices):
            return Schema("string", allowed=tuple(choices))
        case Order(steps):
            return Schema("list", item=Schema("string", allowed=tuple(steps)))
        case Number():
            return DOUBLE
        case Click():
            return STRING
    return ANY
