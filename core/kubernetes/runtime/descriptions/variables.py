"""Values of a description that come from the container's environment, as in `retries = "$RETRIES"`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from core.kubernetes.runtime.descriptions.values import QUOTED_MAX, InvalidValue, Type

HAS_VARIABLES = "has_variables"
REFERENCE = re.compile(r"\$(\w+)|\$\{(\w+)\}", re.ASCII)
NUMBER = re.compile(r"\d{1,9}(\.\d{1,9})?", re.ASCII)
FLAGS = {"true": True, "false": False}


@dataclass(frozen=True, slots=True)
class Variable:
    """The name of an environment variable, and the type that its value must have."""

    name: str
    kind: Type


def or_variable(kind: Type) -> Type:
    """A value of this type, or `$NAME`."""

    def convert(value: Any) -> Any:
        found = REFERENCE.fullmatch(value) if isinstance(value, str) else None
        return Variable(found[1] or found[2], kind) if found else kind(value)

    return convert


def has_variables(value: Any) -> bool:
    """Return whether a value is or contains a `Variable`."""
    items = value.values() if isinstance(value, Mapping) else value if isinstance(value, list) else ()
    return isinstance(value, Variable) or any(map(has_variables, items))


def with_variables(entry: Mapping[str, Any], env: Mapping[str, str]) -> Mapping[str, Any]:
    """Return an image's entry for one container. If a value is invalid, `invalid_variable` holds the server's error."""
    if not entry.get(HAS_VARIABLES):
        return entry
    try:
        return {key: _resolved(value, env) for key, value in entry.items()}
    except InvalidValue as error:
        fixed = {key: value for key, value in entry.items() if not has_variables(value)}
        return fixed | {"invalid_variable": f"error: {error.problem}"}


def _resolved(value: Any, env: Mapping[str, str]) -> Any:
    if isinstance(value, dict):
        return {key: _resolved(each, env) for key, each in value.items()}
    if isinstance(value, list):
        return [_resolved(each, env) for each in value]
    return _value_of(value, env) if isinstance(value, Variable) else value


def _value_of(variable: Variable, env: Mapping[str, str]) -> Any:
    if not (text := env.get(variable.name, "").strip()):
        raise InvalidValue(f"{variable.name} is not set")
    number = NUMBER.fullmatch(text)
    try:
        return variable.kind(FLAGS.get(text, text) if number is None else float(text) if number[1] else int(text))
    except InvalidValue as error:
        raise InvalidValue(f"{variable.name}={text[:QUOTED_MAX]} {error.problem}") from None
