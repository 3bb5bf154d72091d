"""Reads the YAML fields of a lab, and reports a missing, mistyped or unknown field with its file and line."""

import os
from collections.abc import Iterator
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

import yaml

from core.lib.apimachinery import pasting, plainyaml
from core.lib.kube.nesting import DEPTH_MAX
from core.simulator.engine.files import BadText, read_text
from core.teaching.expressions.compiling import BadExpression, Expression
from core.teaching.parsing.problems import BadLab, Problems
from core.terminal.kubectl.manifest.documents import syntax_error

__all__ = ["BYTES_MAX", "BadLab", "Fields", "find_file", "read_fields", "text_of"]

T = TypeVar("T")
BYTES_MAX = 256 * 1024  # of a file
FLOAT_MAX = 1e308


@dataclass(slots=True)
class Fields:
    """The fields of one mapping, whose first line is the line `line` of a file.

    Without `problems`, the first error raises BadLab. With it, errors are added there and reading continues, with a
    placeholder for each invalid value. `nodes` has the YAML of each field, whose line numbers count from `first`.
    """

    place: str
    line: int
    found: dict[str, Any]
    lines: dict[str, int] = field(default_factory=dict)
    problems: Problems | None = None
    nodes: dict[str, yaml.Node] = field(default_factory=dict)
    first: int = 1
    invalid: dict[str, BadLab] = field(default_factory=dict)

    def take(self, name: str, kind: type[T], default: T | None = None) -> T:
        """Remove and return a field of the type `kind`. Without a default, it is required."""
        if name not in self.found:
            if default is None:
                self.report(f"{name!r} is missing", name)
            return kind() if default is None else default
        value = self.found.pop(name)
        if kind is float and type(value) is int and abs(value) < FLOAT_MAX:
            value = float(value)
        if kind is str and isinstance(value, int | float) and not isinstance(value, bool):
            value = str(value)
        if not isinstance(value, kind) or (kind is int and isinstance(value, bool)):
            self.report(f"{name!r} must be {WORDS.get(kind, kind.__name__)}, not {value!r}", name)
            return kind() if default is None else default
        return value

    def texts(self, name: str, default: list[str] | None = None) -> tuple[str, ...]:
        """Return a list of texts."""
        return tuple(str(value) for value in self.take(name, list, default))

    def literals(self, name: str, default: list[str] | None = None) -> tuple[str, ...]:
        """Return a list of texts as the author typed them: `no` and `1.20` are not a boolean and a number."""
        nodes = self.nodes[name].value if self.take(name, list, default) else []
        if not all(isinstance(node, yaml.ScalarNode) for node in nodes):
            self.report(f"each entry of {name!r} must be a string; put it in quotes", name)
            return ()
        return tuple(node.value for node in nodes)

    def expression(self, name: str) -> Expression:
        """Return a checked CEL expression."""
        text = self.take(name, str)
        try:
            return Expression(text, f"{self.place}:{self.lines.get(name, self.line)}")
        except BadExpression as error:
            self.report(f"{name!r}: {error}", name)
            return Expression("false")

    def mapping(self, name: str) -> Fields:
        """Return the fields of a nested mapping."""
        return self._nested(self.take(name, dict), self.nodes.get(name), name)

    def inner(self, name: str, default: list[Any] | None = None) -> Iterator[Fields]:
        """Yield the fields of each mapping in a list."""
        for index, value in enumerate(self.take(name, list, default)):
            if isinstance(value, dict):
                yield self._nested(value, self.nodes[name].value[index] if name in self.nodes else None, name)
            else:
                self.report(f"each entry of {name!r} must be a mapping, not {value!r}", name)

    def _nested(self, value: dict[str, Any], node: yaml.Node | None, name: str) -> Fields:
        if isinstance(node, yaml.MappingNode):
            return _fields_of(self.place, node, value, self.first, self.first + node.start_mark.line, self.problems)
        return Fields(self.place, self.lines.get(name, self.line), dict(value), problems=self.problems)

    def has(self, name: str) -> bool:
        """Return whether the field is there, and has not been taken."""
        return name in self.found

    def end(self) -> None:
        """Report each field that has not been taken."""
        for name in self.found:
            self.report(f"unknown field {name!r}", name)

    def report(self, message: str, name: str = "") -> None:
        """Add an error at the field `name` to `problems`, or raise it."""
        if self.problems is None:
            raise self.wrong(message, name)
        self.problems.append(self.wrong(message, name))

    def collecting(self) -> AbstractContextManager[None]:
        """Return a context that adds an error to `problems`, if there is such a list, and continues."""
        return nullcontext() if self.problems is None else self.problems.collecting()

    def wrong(self, message: str, name: str = "") -> BadLab:
        """Return an error at the field `name`. A field keeps its first error, because later ones follow from it."""
        error = BadLab(self.place, self.lines.get(name, self.line), message)
        return self.invalid.setdefault(name, error) if name else error


def _fields_of(
    place: str, node: yaml.MappingNode, value: dict[str, Any], first: int, line: int, problems: Problems | None
) -> Fields:
    lines = {key.value: first + key.start_mark.line for key, _ in node.value}
    return Fields(place, line, dict(value), lines, problems, {key.value: each for key, each in node.value}, first)


WORDS: dict[type, str] = {
    str: "a string",
    int: "an integer",
    float: "a number",
    list: "a list",
    dict: "a mapping",
    bool: "true or false",
}


def find_file(folder: Path, name: str) -> Path:
    """Return the path of a lab's file, whose name may be in any case. The file need not exist."""
    exact = folder / name
    if os.access(exact, os.F_OK):
        return exact
    with suppress(OSError):
        return folder / min((found for found in os.listdir(folder) if found.lower() == name), default=name)
    return exact


def text_of(path: Path) -> str:
    """A file of a lab, which may be anybody's. Raises BadLab."""
    path = find_file(path.parent, path.name)
    if not path.is_file():
        raise BadLab(path.name, 1, "this file is missing")
    try:
        return read_text(path, BYTES_MAX)
    except BadText as error:
        raise BadLab(path.name, error.line, str(error)) from None
    except OSError as error:
        raise BadLab(path.name, 1, f"this file cannot be read: {error.strerror}") from None


def read_fields(path: Path, text: str, line: int = 1, problems: Problems | None = None) -> Fields:
    """The mapping that `text` is, which begins in the line `line` of its file. Raises BadLab.

    Labs come from strangers too, so a careful reader goes first: aliases that explode, tags and bottomless lists end there.
    """
    try:
        _, doubts = plainyaml.load(text.encode(), DEPTH_MAX)
    except plainyaml.YamlError as error:
        fault = syntax_error(line - 1, text, str(error))
        if pasted := pasting.yaml_mistake(text, fault.line - line + 1):
            raise BadLab(path.name, line - 1 + pasted[0], pasted[1]) from None
        raise BadLab(path.name, fault.line, f"invalid or unsupported YAML: {fault.message}") from None
    if doubts:
        raise BadLab(path.name, line, doubts[0].partition(": ")[2])
    try:
        node, value = yaml.compose(text, plainyaml.LOADER), yaml.load(text, plainyaml.LOADER)
    except (yaml.YAMLError, ValueError) as error:  # a second document, or a date such as 2026-13-01
        why = " ".join(str(error).split())
        raise BadLab(path.name, line, f"invalid or unsupported YAML: {why}") from None
    if not isinstance(node, yaml.MappingNode) or not isinstance(value, dict):
        if pasted := pasting.yaml_mistake(text, 1):
            raise BadLab(path.name, line - 1 + pasted[0], pasted[1])
        raise BadLab(path.name, line, "expected fields in the form `name: value`")
    return _fields_of(path.name, node, value, line, line, problems)
