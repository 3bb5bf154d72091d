"""Finds the Kubernetes objects in YAML or JSON. No message quotes a value, which could be a Secret's."""

import json
import re
from collections.abc import Iterator
from itertools import chain, repeat
from typing import Any

from core.analysis.resilience.manifests import aliases
from core.analysis.resilience.manifests.model import BadInput, Document, TooLarge, bad_input
from core.analysis.resilience.results import Assumption
from core.lib.apimachinery.decode import check
from core.lib.apimachinery.pasting import NO_BREAK_SPACE, yaml_mistake
from core.lib.apimachinery.plainyaml import YamlError
from core.lib.kube.declarations import NOT_RESOURCES
from core.lib.kube.resources import find_by_kind
from core.lib.language import noted
from core.terminal.kubectl.manifest.documents import NOT_AN_OBJECT, UNKNOWN_KIND, pieces, syntax_error
from core.terminal.kubectl.manifest.positions import Position, positions_of

OBJECTS_MAX = 1_000
SEPARATORS_MAX = 5 * OBJECTS_MAX  # documents can also be empty or unrelated
LINES_MAX = 300_000  # of one file
DEFINITION = re.compile(r"^kind: CustomResourceDefinition$", re.MULTILINE)
DIRECTIVE = re.compile(r"^%YAML .*", re.MULTILINE)
TEMPLATE = re.compile(r"\{[{%]|<%")
TEMPLATE_STATEMENT = re.compile(r"^(?:\{[{%]|<%)|^ *+\{\{- (?:include|toYaml)", re.MULTILINE)
HELM_SOURCE = re.compile(r"^# Source: ", re.MULTILINE)
SPACE = re.compile(r"\s*")

TOO_MANY = noted("the input has more than {most} objects; pass only the files of one application")
TOO_MANY_LINES = noted("the file has more than {most} lines")
TOO_MANY_VALUES = noted("the input has too many values, counting each use of a YAML alias; the limit is {most}")
INVALID = noted("invalid YAML or JSON: {verbatim}")
IS_TEMPLATE = noted("this is a template; render it first, for example with helm template")
NO_NAME = noted("the object needs metadata.name")
NO_SEPARATOR = noted("a second object begins here; put a line with --- before it")
NO_DEFINITIONS = noted("CustomResourceDefinitions are skipped, because their operators are not simulated.")
DUPLICATE_KEY = noted("This key appears twice. The last value applies.")


class Unrendered(BadInput):
    """The file is a template."""


class Parser:
    """Parses the files of one input. `notes` collects what is doubtful, and `invalid` what cannot be read."""

    def __init__(self) -> None:
        self.notes: list[Assumption] = []
        self.invalid: list[Assumption] = []
        self._budget = aliases.Budget()
        self._count = 0
        self._separators = 0

    def parse(self, file: str, text: str) -> list[Document]:
        """Return the objects of a file, and ignore its other documents. Raises TooLarge, Unrendered."""
        if text.count("\n") > LINES_MAX:
            raise TooLarge([Assumption(TOO_MANY_LINES.format(most=LINES_MAX), file)])
        self._separators += text.count("\n---")
        if self._separators > SEPARATORS_MAX:
            raise TooLarge([Assumption(TOO_MANY.format(most=OBJECTS_MAX), file)])
        is_from_helm = HELM_SOURCE.search(text) is not None
        documents = []
        for before, piece in pieces(DIRECTIVE.sub("", text) if text.startswith("%") else text):
            if DEFINITION.search(piece) and piece.count("\nkind:") <= 1:  # large, and of no use without its operator
                if all(note.text != NO_DEFINITIONS for note in self.notes):
                    self.notes.append(Assumption(NO_DEFINITIONS, file, before + 1))
                continue
            try:
                for value, position in self._values(file, before, piece):
                    for obj, place in self._objects(file, value, position):
                        documents.append(Document(obj, file, place, is_from_helm=is_from_helm))
                        self._count += 1
                        if self._count > OBJECTS_MAX:
                            raise TooLarge([Assumption(TOO_MANY.format(most=OBJECTS_MAX), file, place.line)])
            except TooLarge, Unrendered:
                raise
            except BadInput as error:
                self.invalid += error.problems
            if len(self.invalid) > OBJECTS_MAX:
                raise TooLarge(self.invalid)
        return documents

    def _values(self, file: str, before: int, piece: str) -> Iterator[tuple[Any, Position]]:
        try:
            for value, text in self._json(piece) or [(self._yaml(file, before, piece), piece)]:
                if problem := check(value):
                    raise YamlError(problem)
                position = positions_of(text, before)
                if "\xa0" in text:
                    _check_keys(file, position)
                yield value, position
                before += text.count("\n")
        except aliases.OverBudget:
            raise TooLarge([Assumption(TOO_MANY_VALUES.format(most=aliases.VALUES_MAX), file, before + 1)]) from None
        except YamlError as error:
            line, message = syntax_error(before, piece, str(error))
            if TEMPLATE.search(piece.split("\n")[line - before - 1]) or TEMPLATE_STATEMENT.search(piece):
                raise Unrendered([Assumption(IS_TEMPLATE, file, line)]) from None
            if mistake := yaml_mistake(piece, line - before):
                raise bad_input(mistake[1], file, before + mistake[0]) from None
            raise bad_input(INVALID.format(verbatim=message), file, line) from None

    def _json(self, piece: str) -> list[tuple[Any, str]]:
        """Return each value of a JSON stream with its text, or nothing if the text is not JSON."""
        found = []
        start = 0
        while (space := SPACE.match(piece, start)) and space.end() < len(piece):
            try:
                value, end = json.JSONDecoder().raw_decode(piece, space.end())
            except ValueError, RecursionError:
                return []
            text = piece[start:end]
            self._budget.charge(1 + sum(map(text.count, ",[{")), len(text))
            found.append((value, text))
            start = end
        return found

    def _yaml(self, file: str, before: int, piece: str) -> Any:
        value, warnings = aliases.load(piece + "\n", self._budget)
        lines = piece.split("\n")
        numbers = [min(int(warning.removeprefix("line ").partition(":")[0]), len(lines)) for warning in warnings]
        for line in numbers:
            if lines[line - 1].startswith("kind:"):
                raise bad_input(NO_SEPARATOR, file, before + line - lines[line - 2].startswith("apiVersion:"))
        self.notes += [Assumption(DUPLICATE_KEY, file, before + line) for line in numbers[:1]]
        return value

    def _objects(self, file: str, value: Any, position: Position) -> Iterator[tuple[Any, Position]]:
        """Yield an object, or the items of a list."""
        match value:
            case list():
                for item, place in zip(value, chain(position.items, repeat(position)), strict=False):
                    yield from self._objects(file, item, place)
            case {"kind": str(kind), "items": list(items)} if kind.endswith("List"):
                implied = {"apiVersion": value.get("apiVersion"), "kind": kind.removesuffix("List")}
                typed = [implied | item for item in items if isinstance(item, dict)]
                yield from self._objects(file, typed, position.fields.get("items", position))
            case {"apiVersion": "v1", "kind": str(kind), "items": list()}:
                message = UNKNOWN_KIND.format(kind=kind, version="v1")
                self.invalid.append(Assumption(message, file, position.line_of("kind")))
            case {"apiVersion": str(version)} if NOT_RESOURCES.fullmatch(version.rpartition("/")[0]):
                return
            case {"apiVersion": str(version), "kind": str(kind)} if kind:
                metadata = value.get("metadata")
                if isinstance(metadata, dict) and (metadata.get("name") or metadata.get("generateName")):
                    yield value, position
                elif find_by_kind(version, kind):
                    self.invalid.append(Assumption(NO_NAME, file, position.line_of("metadata")))
            case {"kind": "Pod", "metadata": dict(metadata)} if "apiVersion" not in value and "name" not in metadata:
                return  # a template that a program such as Jenkins completes
            case {"metadata": dict()} if value.keys() & {"apiVersion", "kind", "spec"}:
                self.invalid.append(Assumption(NOT_AN_OBJECT, file, position.line))
            case {"spec": dict()} if value.keys() & {"apiVersion", "kind"}:
                self.invalid.append(Assumption(NOT_AN_OBJECT, file, position.line))


def _check_keys(file: str, position: Position) -> None:
    """YAML reads an indentation of no-break spaces as a part of the key."""
    for key, child in chain(position.fields.items(), zip(repeat(""), position.items)):
        if key.removeprefix("-").startswith("\xa0"):
            raise bad_input(NO_BREAK_SPACE, file, child.line)
        _check_keys(file, child)
