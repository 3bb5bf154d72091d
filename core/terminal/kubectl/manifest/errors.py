"""Maps the API server's errors for an object to the manifest lines that they refer to."""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from itertools import islice

from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import Definition, definition_of, resolve
from core.lib.kube.errors import ApiError
from core.lib.language import marked, tr
from core.terminal.kubectl.manifest.documents import Document, LineError
from core.terminal.kubectl.manifest.positions import Position

NO_FIELD = re.compile(r'unknown field "([^"]+)"|\.(\S+): field not declared in schema')
MISTYPED = re.compile(r"cannot unmarshal (.+) into Go struct field \w+\.(\S+) of type (\S+)")
"""How an answer without causes names the field that it is about."""
WRONG_TYPE = marked("{path} must be of type {wanted}, not {found}")
UNKNOWN = 'unknown field "{path}"'
CLOSEST = marked("{fault}: did you mean {name}?")
FURTHER_LEFT = marked("{fault}: wrong indentation. {name} belongs further left, beside {sibling}.")
FURTHER_RIGHT = marked("{fault}: wrong indentation. {name} belongs further right, under {parent}.")
MAPPINGS_MAX = 100


def line_errors(document: Document, error: ApiError) -> list[LineError]:
    """One a field; what is about no field stands where the object begins."""
    spot = document.spot
    if causes := [cause for cause in error.details.get("causes") or () if cause.get("field")]:
        return [LineError(spot.line_of(each["field"]), f"{each['field']}: {each['message']}") for each in causes]
    if mistyped := MISTYPED.search(error.message):
        found, path, wanted = mistyped.groups()
        return [LineError(spot.line_of(path), tr(WRONG_TYPE, path=path, found=found, wanted=wanted))]
    named = ["".join(found) for found in NO_FIELD.findall(error.message)]
    return [unknown(document, path) for path in named] or [LineError(document.line, error.message)]


def unknown(document: Document, path: str) -> LineError:
    """A field that its kind does not have, with the level that has it, or else with a similar name."""
    *above, name = re.sub(r"\[[^\]]*\]", "", path).split(".")
    schema = document.row.schema if isinstance(document.row, CustomResource) else definition_of(document.row)
    line, fault = document.spot.line_of(path), UNKNOWN.format(path=path)
    levels = [
        (spot.line > line, abs(len(steps) - len(above)), steps)
        for steps, spot, fields in islice(_mappings(document.spot, schema, [], above), MAPPINGS_MAX)
        if name in fields and name not in spot.fields and steps != above
    ]
    if levels:
        *_, steps = min(levels)
        if len(steps) < len(above):
            return LineError(line, tr(FURTHER_LEFT, fault=fault, name=name, sibling=above[len(steps)]))
        return LineError(line, tr(FURTHER_RIGHT, fault=fault, name=name, parent=".".join(steps)))
    for step in above:
        schema = resolve(schema.get("properties", {}).get(step, {}))
        schema = resolve(schema.get("items", schema))
    close = get_close_matches(name, schema.get("properties", {}), 1)
    return LineError(line, tr(CLOSEST, fault=fault, name=close[0]) if close else fault)


def _mappings(
    spot: Position, schema: Definition, steps: list[str], path: list[str]
) -> Iterator[tuple[list[str], Position, Definition]]:
    """Yield the manifest's mappings above and below `path`, each with its own path and the fields that it can have."""
    fields = resolve(schema.get("items", schema)).get("properties", {})
    for each in spot.items or [spot]:
        yield steps, each, fields
        for name in path[len(steps) : len(steps) + 1] or fields:
            if name in fields and name in each.fields:
                yield from _mappings(each.fields[name], resolve(fields[name]), [*steps, name], path)
