"""CEL's types, and the rules by which one is assignable to another."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Type:
    """A type. A name that starts with `$` is a type parameter.

    fields     of an object type
    max_size   the most characters, items or entries that a schema allows, for cost estimates
    min_json   the fewest bytes that a value takes in JSON, for cost estimates
    """

    name: str
    parameters: tuple[Type, ...] = ()
    fields: Mapping[str, Type] | None = field(default=None, compare=False)
    max_size: int = field(default=0, compare=False)
    min_json: int = field(default=0, compare=False)

    def __str__(self) -> str:
        name = SHORT_NAMES.get(self.name, self.name)
        return f"{name}({', '.join(map(str, self.parameters))})" if self.parameters else name

    @property
    def is_parameter(self) -> bool:
        """Whether it stands for a type that is not known yet."""
        return self.name[0] == "$"


DYN, BOOL, INT, DOUBLE = Type("dyn"), Type("bool"), Type("int"), Type("double")
STRING, BYTES, NULL = Type("string"), Type("bytes"), Type("null_type")
DURATION, TIMESTAMP = Type("google.protobuf.Duration"), Type("google.protobuf.Timestamp")
ERROR = Type("!error!")
"""The type of an expression whose error is already reported."""

OPTIONAL = "optional_type"
SHORT_NAMES = {NULL.name: "null", DURATION.name: "duration", TIMESTAMP.name: "timestamp"}
NOT_NULLABLE = frozenset({"bool", "int", "uint", "double", "string", "bytes", "list", "map", "type"})

Bindings = dict[str, Type]


def list_of(item: Type) -> Type:
    """Return the type of a list."""
    return Type("list", (item,))


def map_of(key: Type, value: Type) -> Type:
    """Return the type of a map."""
    return Type("map", (key, value))


def optional_of(value: Type) -> Type:
    """Return the type of an optional value."""
    return Type(OPTIONAL, (value,))


def object_of(name: str, fields: Mapping[str, Type]) -> Type:
    """Return the type of an object that has only these fields. Its values are dicts."""
    return Type(name, fields=fields)


def substitute(type_: Type, bindings: Bindings, unbound: Type | None = None) -> Type:
    """Replace the type parameters that are bound, and the others by `unbound` if it is given."""
    if type_.is_parameter:
        bound = bindings.get(type_.name)
        return (unbound or type_) if bound is None else substitute(bound, bindings, unbound)
    if not type_.parameters:
        return type_
    return Type(type_.name, tuple(substitute(each, bindings, unbound) for each in type_.parameters))


def unify(one: Type, other: Type, bindings: Bindings) -> bool:
    """Return whether the types are compatible, and bind type parameters so that they are."""
    if one == other:
        return True
    if other.is_parameter:
        one, other = other, one
    if one.is_parameter:
        if (bound := bindings.get(one.name)) is None:
            other = substitute(other, bindings)
            if other != one and not _mentions(other, one):
                bindings[one.name] = other
            return other == one or one.name in bindings
        if not unify(bound, other, bindings):
            return False
        if not bound.is_parameter and not _mentions(other := substitute(other, bindings), one):
            bindings[one.name] = most_general(bound, other)
        return True
    if one in (DYN, ERROR) or other in (DYN, ERROR):
        return True
    if NULL in (one, other):
        return one.name not in NOT_NULLABLE and other.name not in NOT_NULLABLE
    if one.name != other.name:
        return False
    pairs = zip(one.parameters, other.parameters, strict=False)
    return one.name == "type" or all(unify(left, right, bindings) for left, right in pairs)


def most_general(one: Type, other: Type) -> Type:
    """Return the less specific of two compatible types."""
    if other == DYN or one.is_parameter:
        return other
    if one.name == other.name and one.parameters and other.parameters:
        return Type(one.name, tuple(map(most_general, one.parameters, other.parameters, strict=False)))
    return one


def complexity(type_: Type) -> int:
    """Return the number of names in a type."""
    return 1 + sum(map(complexity, type_.parameters))


def _mentions(type_: Type, parameter: Type) -> bool:
    return type_ == parameter or any(_mentions(each, parameter) for each in type_.parameters)
