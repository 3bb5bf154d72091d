"""Turns the partial manifest in `has` into conditions, and rejects what no object of the kind can have.

Each entry of a list must match some entry of the object's list. `"*"` and `{}` require that a field is set, `null` that
it is not, and `[]` that a list has no entries.
"""

from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from core.lib.apimachinery.gotypes import left_out_when_zero
from core.lib.kube.definitions import REFERENCE, Definition, resolve, type_of
from core.teaching.exercise_format.declared_goals import values
from core.teaching.exercise_format.declared_goals.cel_text import Access, all_of, literal
from core.teaching.exercise_format.declared_goals.kinds import ObjectKind
from core.teaching.exercise_format.declared_goals.values import ANY, BadValue
from core.teaching.parsing.suggestions import suggestion

DEPTH_MAX = 16
QUANTITY, INT_OR_STRING, UNKNOWN = "quantity", "int-or-string", ""
NAMED_TYPES = {"Quantity": QUANTITY, "IntOrString": INT_OR_STRING}
FREE_FORM = ("RawExtension", "FieldsV1", "JSONSchemaProps", "JSON")
SHAPES = {"object": "a mapping", "array": "a list", "boolean": "true or false"}
SEARCH_DEPTH = 5  # of the search for a field that is at the wrong level


class BadField(ValueError):
    """`str()` names the field and the problem."""


@dataclass(frozen=True, slots=True)
class Field:
    """A place in an object. `path` is for the author, and `access` starts at the innermost list entry.

    A condition on a missing field has no value, which leaves a goal unmet. A negated condition needs `is_guarded`, which
    makes it false instead. `omits_zero` means that the API server drops the field if it is 0, false or empty.
    """

    access: Access
    schema: Definition
    is_guarded: bool
    path: tuple[str, ...] = ()
    omits_zero: bool = False

    @property
    def type_name(self) -> str:
        """The name of its definition, such as `Container`."""
        return str(self.schema.get("$ref", "")).rpartition(".")[2]

    @property
    def type(self) -> str:
        """Its JSON type, QUANTITY, INT_OR_STRING or UNKNOWN."""
        if self.type_name in FREE_FORM:
            return UNKNOWN
        return NAMED_TYPES.get(self.type_name) or type_of(resolve(self.schema))

    def wrong(self, problem: str) -> BadField:
        """Return an error at this field."""
        return BadField(f"{'.'.join(self.path)} {problem}")


def conditions_of(has: Mapping[str, Any], kind: ObjectKind, obj: Access, *, is_guarded: bool = False) -> list[str]:
    """Return the conditions that the object `obj` has all these fields. Raises BadField."""
    if kind.resource == "secrets" and "stringData" in has:
        has = _with_encoded_data(has)
    return list(_of_mapping(Field(obj, kind.schema, is_guarded), has)) if has else []


def _conditions(field: Field, value: Any) -> Iterator[str]:
    if len(field.path) > DEPTH_MAX:
        raise field.wrong("is nested too deeply")
    if value is None and field.access.keys:
        yield f"!{field.access.optional}.hasValue()"
    elif value in (ANY, {}):
        yield _guard(field) or field.access.is_set
    elif isinstance(value, dict) and field.type in ("object", UNKNOWN):
        yield from _of_mapping(field, value)
    elif isinstance(value, list) and field.type in ("array", UNKNOWN):
        yield from _of_list(field, value)
    elif isinstance(value, str | int | float) and field.type not in ("object", "array"):
        try:
            yield _of_scalar(field, value)
        except BadValue as error:
            raise field.wrong(str(error)) from None
    else:
        raise field.wrong(f"must be {SHAPES.get(field.type, 'a single value; put a date in quotes')}")


def _of_mapping(field: Field, mapping: Mapping[Any, Any]) -> Iterator[str]:
    definition = {} if field.type_name in FREE_FORM else resolve(field.schema)
    known, others = definition.get("properties") or {}, definition.get("additionalProperties")
    is_open = not known or others or definition.get("x-kubernetes-preserve-unknown-fields")
    omitted = left_out_when_zero(field.schema.get("$ref", "").removeprefix(REFERENCE))
    for key, value in mapping.items():
        if not isinstance(key, str):
            raise BadField(f"the key {key!r} must be a string; put it in quotes")
        schema = known.get(key, others if isinstance(others, dict) else {})
        child = Field(field.access.child(key), schema, field.is_guarded, (*field.path, key), key in omitted)
        if key not in known and not is_open:
            raise child.wrong(f"is not a field{_advice(field, key)}")
        if ANY in key:
            raise child.wrong("has a `*` in a key; only a value can have one")
        yield from _conditions(child, value)


def _of_list(field: Field, entries: list[Any]) -> Iterator[str]:
    if not entries and field.access.keys:
        yield f"{field.access.optional}.orValue([]).size() == 0"
        return
    yield _guard(field)
    variable = Access(f"e{len(field.path)}")
    entry = replace(field, access=variable, schema=resolve(field.schema).get("items", {}), omits_zero=False)
    for value in entries:
        yield f"{field.access}.exists({variable}, {all_of(*_conditions(entry, value))})"


def _of_scalar(field: Field, value: str | float) -> str:
    """Raises BadValue."""
    kind, access = _compared_type(field, value), str(field.access)
    if (kind == "boolean") != isinstance(value, bool):
        raise BadValue("must be true or false" if kind == "boolean" else "cannot be true or false; put text in quotes")
    if isinstance(value, bool):
        condition, zero = f"{access} == {literal(value)}", "" if value else "false"
    elif kind in ("integer", "number"):
        condition = values.number_condition(access, value, is_whole=kind == "integer")
        zero = "0" if values.accepts_zero(value) else ""
    elif kind == QUANTITY:
        condition, zero = values.quantity_condition(access, str(value)), ""
    elif isinstance(value, float):
        raise BadValue("must be a string; put it in quotes")
    else:
        condition, zero = _of_text(field, str(value)), "" if value != "" else "''"
    if zero and field.omits_zero:
        return condition.replace(access, f"{field.access.optional}.orValue({zero})")
    if field.is_guarded and field.type in (INT_OR_STRING, UNKNOWN):
        types = {"boolean": "bool", "string": "string"}.get(kind, "int, double")
        condition = all_of(f"type({access}) in [{types}]", condition)
    return all_of(_guard(field), condition)


def _compared_type(field: Field, value: str | float) -> str:
    """Return the field's type. If it can have several, the value decides."""
    if field.type not in (INT_OR_STRING, UNKNOWN):
        return field.type
    if isinstance(value, bool) and field.type == UNKNOWN:
        return "boolean"
    is_port_number = field.type == INT_OR_STRING and str(value).isdecimal()
    return "number" if not isinstance(value, str) or values.comparisons(value) or is_port_number else "string"


def _of_text(field: Field, text: str) -> str:
    """Raises BadValue."""
    access, name = str(field.access), field.path[-1]
    is_in_container = len(field.path) > 1 and "container" in field.path[-2].lower()
    if name == "image" and is_in_container:
        return values.image_condition(access, text)
    if name == "mountPath":
        return values.mount_path_condition(access, text)
    if name == "schedule":
        return values.schedule_condition(access, text)
    if field.schema.get("format") == "byte" and not _is_base64(text):
        raise BadValue("""must be base64, or "*"; for a Secret, write the text under stringData""")
    return values.text_condition(access, text)


def _guard(field: Field) -> str:
    return f"{field.access.optional}.hasValue()" if field.is_guarded and field.access.keys else ""


def _advice(field: Field, key: str) -> str:
    """Return where a field of this name is, or else a field with a similar name."""
    first, dot, rest = key.partition(".")
    if dot and first in _properties(field.schema):
        return f"; write it as {{{first}: {{{rest}: …}}}}"
    level = [(field.path, field.schema)]
    for _ in range(SEARCH_DEPTH):
        level = [((*path, name), child) for path, schema in level for name, child in _properties(schema).items()]
        if found := next((path for path, _ in level if path[-1] == key), None):
            return f"; did you mean {'.'.join(found)}?"
        if (similar := suggestion(key, _properties(field.schema))).endswith("?"):
            return similar
    return similar


def _properties(schema: Definition) -> dict[str, Definition]:
    definition = resolve(schema)
    found: dict[str, Definition] = resolve(definition.get("items", definition)).get("properties") or {}
    return {name: found[name] for name in sorted(found, key=lambda name: name != "spec")}


def _with_encoded_data(has: Mapping[str, Any]) -> dict[str, Any]:
    """The API server stores the `stringData` of a Secret in `data`."""
    texts, data = has["stringData"], has.get("data", {})
    if not isinstance(texts, dict) or not isinstance(data, dict):
        raise BadField("stringData and data must be mappings")
    encoded = {key: value if value in (ANY, None) else _encoded(key, value) for key, value in texts.items()}
    return {name: value for name, value in has.items() if name != "stringData"} | {"data": data | encoded}


def _encoded(key: str, value: object) -> str:
    if type(value) not in (str, int) or values.has_wildcard(str(value)) or values.comparisons(value):
        raise BadField(f"""stringData.{key} must be a whole text or "*", because a Secret stores it encoded""")
    return b64encode(values.unescaped(str(value)).encode()).decode()


def _is_base64(text: str) -> bool:
    try:
        b64decode(text, validate=True)
    except ValueError:
        return False
    return True
