"""The managedFields of a new object of a built-in kind.

They depend on which fields the object has, and not on what its strings say, except in lists. So they are computed once for
each outline, such as that of all ConfigMaps with the same keys.
"""

import orjson

from core.lib.apimachinery.fields.managers import Author, update
from core.lib.apimachinery.structs import completed
from core.lib.kube.definitions import definition_of
from core.lib.kube.objects import Obj
from core.lib.kube.packing import packed
from core.lib.kube.remembering import remembered
from core.lib.kube.resources import Resource

OUTLINE_BYTES_MAX = 4096  # of an outline whose result is kept
ZEROS = ("", "0")
"""The strings that Go writes for a field without a value. Nobody owns a field that still has its zero value."""


def first_entries(row: Resource, obj: Obj, manager: str, now: str) -> list[Obj]:
    """Return the managedFields of an object that has none, and that `manager` creates. The field sets are shared."""
    return [entry | {"time": now} for entry in _entries(packed(_outline(obj)), row, manager)]


def _outline(value: Obj) -> Obj:
    return {
        name: _outline(part) if type(part) is dict else "-" if type(part) is str and part not in ZEROS else part
        for name, part in value.items()
    }


@remembered(128, OUTLINE_BYTES_MAX)
def _entries(outline: bytes, row: Resource, manager: str) -> list[Obj]:
    new = completed(row, orjson.loads(outline) | {"apiVersion": row.api_version})
    update(completed(row, {"metadata": {}}), new, definition_of(row), Author(manager, "Update", row.api_version), "")
    entries: list[Obj] = new["metadata"].get("managedFields", [])
    return entries
