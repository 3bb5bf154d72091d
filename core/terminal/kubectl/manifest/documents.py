"""Splits a manifest into documents, each with its object and the line numbers of its fields."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import chain, repeat, starmap
from typing import Any, NamedTuple

from core.lib.apimachinery.decode import decode_body
from core.lib.apimachinery.yamlstream import EMPTY as EMPTY
from core.lib.apimachinery.yamlstream import SEPARATOR as SEPARATOR
from core.lib.apimachinery.yamlstream import pieces as pieces
from core.lib.kube.declarations import declared_kinds
from core.lib.kube.errors import ApiError, TooLarge
from core.lib.kube.objects import Obj
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import Resource, find_by_kind
from core.lib.language import marked, tr, translate_noted
from core.simulator.engine.files import normalize_text
from core.terminal.kubectl.manifest.kind_hints import hint_for
from core.terminal.kubectl.manifest.positions import Position, positions_of

DOCUMENTS_MAX = 200
TEXT_MAX = 1536 * 1024  # bytes: the largest object that etcd stores

NOT_AN_OBJECT = marked("this is not a Kubernetes object: apiVersion and kind are required")
UNKNOWN_KIND = 'no matches for kind "{kind}" in version "{version}"'
NOTHING = marked("the manifest is empty: write an object, or start from an example")
TOO_MANY = marked("the manifest has too many documents: the limit is {most}")
TOO_LARGE = marked("the manifest is too large: the limit is {most} KiB")

LINE = re.compile(r"\byaml: line (\d+): ")
BEFORE_OBJECT = re.compile(r"\s*(?=\{)")


class LineError(NamedTuple):
    """An error in a manifest, with its line number."""

    line: int
    message: str


class InvalidManifest(ValueError):
    """The manifest cannot be parsed. `faults` lists the errors."""

    def __init__(self, faults: list[LineError]) -> None:
        super().__init__("; ".join(fault.message for fault in faults))
        self.faults = faults


@dataclass(frozen=True, slots=True)
class Document:
    """One object of a known kind. If `is_declared`, the manifest itself defines the kind, and `row` has no schema."""

    obj: Obj
    row: Resource
    spot: Position
    is_declared: bool = False

    @property
    def line(self) -> int:
        """On which it begins."""
        return self.spot.line


class Parsed(NamedTuple):
    """An object of a manifest whose kind has not been looked up."""

    obj: Obj
    spot: Position

    @property
    def kind(self) -> tuple[str, str]:
        """Its `apiVersion` and `kind`."""
        return str(self.obj.get("apiVersion", "")), str(self.obj.get("kind", ""))

    @property
    def unknown_kind(self) -> LineError:
        """The error if the cluster does not serve the kind."""
        return LineError(self.spot.line_of("kind"), UNKNOWN_KIND.format(version=self.kind[0], kind=self.kind[1]))


def read(text: str, registry: Registry = BUILT_IN) -> list[Document]:
    """Return the objects of a manifest. Raises InvalidManifest with every error.

    An object's kind is one that the registry has, or one that a CustomResourceDefinition of the manifest declares.
    """
    parsed, faults = parse(text)
    declared = declared_kinds(each.obj for each in parsed)
    found = []
    for each in parsed:
        if row := find_by_kind(*each.kind) or declared.get(each.kind) or registry.find_by_kind(*each.kind):
            found.append(Document(each.obj, row, each.spot, is_declared=row is declared.get(each.kind)))
        else:
            line, message = each.unknown_kind
            hint = hint_for(*each.kind)
            faults.append(LineError(line, f"{message}; {translate_noted(hint)}" if hint else message))
    if faults:
        raise InvalidManifest(sorted(faults))
    return found


def parse(text: str, *, needs_kind: bool = True, ends_lines: bool = False) -> tuple[list[Parsed], list[LineError]]:
    """Return the objects of a manifest, and the errors of the documents that cannot be parsed.

    With `ends_lines`, the last line of each document ends with a line feed, as in kubectl. A block scalar includes it.
    """
    if too_large := size_error(text):
        return [], [LineError(1, too_large)]
    found: list[Parsed] = []
    faults: list[LineError] = []
    end = "\n" if ends_lines else ""
    for before, piece in chain.from_iterable(starmap(_split_json, pieces(normalize_text(text).removesuffix(end)))):
        try:
            found += document(before, piece + end, needs_kind=needs_kind)
        except InvalidManifest as error:
            faults += error.faults
        if len(found) > DOCUMENTS_MAX:
            return [], [LineError(before + 1, tr(TOO_MANY, most=DOCUMENTS_MAX))]
    return found, faults if found or faults else [LineError(1, tr(NOTHING))]


def _split_json(before: int, piece: str) -> Iterator[tuple[int, str]]:
    """Split JSON objects that follow each other without a separator, as jq prints them. Other text stays whole."""
    start, gap = 0, BEFORE_OBJECT.match(piece)
    with suppress(ValueError, RecursionError):  # the YAML parser reads the rest, or reports its error
        while gap:
            _, end = json.JSONDecoder().raw_decode(piece, gap.end())
            if gap := BEFORE_OBJECT.match(piece, end):
                yield before, piece[start:end]
                before += piece.count("\n", start, gap.end())
                start = gap.end()
    yield before, piece[start:]


def size_error(text: str) -> str:
    """Return the error for a manifest that exceeds the size limit, or an empty string."""
    return tr(TOO_LARGE, most=TEXT_MAX // 1024) if len(text.encode("utf-8", "replace")) > TEXT_MAX else ""


def decode_document(text: str) -> Any:
    """Return the value of a YAML document, which can be as large as a manifest. Raises ApiError."""
    if too_large := size_error(text):
        raise TooLarge(too_large)
    return decode_body(text.encode("utf-8", "replace"), "application/yaml", yaml_bytes_max=TEXT_MAX).value


def document(before: int, piece: str, *, needs_kind: bool = True) -> Iterator[Parsed]:
    """The object of a piece; of a List, its items."""
    try:
        value = decode_document(piece)
    except ApiError as error:
        raise InvalidManifest([syntax_error(before, piece, error.message)]) from None
    spot = positions_of(piece, before)
    is_list = (
        isinstance(value, dict) and str(value.get("kind")).endswith("List") and isinstance(value.get("items"), list)
    )
    places = chain(spot.fields.get("items", spot).items, repeat(Position(spot.line)))
    for obj, place in zip(value["items"], places, strict=False) if is_list else [(value, spot)]:
        if not isinstance(obj, dict) or (needs_kind and not (obj.get("kind") and obj.get("apiVersion"))):
            raise InvalidManifest([LineError(place.line, tr(NOT_AN_OBJECT))])
        yield Parsed(obj, place)


def syntax_error(before: int, piece: str, message: str) -> LineError:
    """Map a parser error in one document to its line in the whole manifest."""
    found = LINE.search(message)
    if found is None:
        return LineError(before + 1, message)
    line = min(int(found[1]), piece.count("\n") + 1)
    return LineError(before + line, message[found.end() :].partition(" (")[0])
