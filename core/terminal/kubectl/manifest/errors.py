"""Maps the API server's errors for an object to the manifest lines that they refer to."""

import re
from difflib import get_close_matches

from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import definition_of, resolve
from core.lib.kube.errors import ApiError
from core.lib.language import marked, tr
from core.terminal.kubectl.manifest.documents import Document, LineError

NO_FIELD = re.compile(r'unknown field "([^"]+)"|\.(\S+): field not declared in schema')
MISTYPED = re.compile(r"cannot unmarshal (.+) into Go struct field \w+\.(\S+) of type (\S+)")
"""How an answer without causes names the field that it is about."""
WRONG_TYPE = marked("{path} must be of type {wanted}, not {found}")
UNKNOWN = 'unknown field "{path}"'
CLOSEST = marked("{fault}: did you mean {name}?")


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
    """A field that its kind does not have, with the one that was probably meant."""
    *above, name = re.sub(r"\[[^\]]*\]", "", path).split(".")
    schema = document.row.schema if isinstance(document.row, CustomResource) else definition_of(document.row)
    for step in above:
        schema = resolve(schema.get("properties", {}).get(step, {}))
        schema = resolve(schema.get("items", schema))
    close = get_close_matches(name, schema.get("properties", {}), 1)
    fault = UNKNOWN.format(path=path)
    return LineError(document.spot.line_of(path), tr(CLOSEST, fault=fault, name=close[0]) if close else fault)
