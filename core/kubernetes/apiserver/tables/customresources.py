"""The table of a custom resource: its name, and its `additionalPrinterColumns` or else its age.

Reference: apiextensions-apiserver `pkg/registry/customresource/tableconvertor`.
"""

from typing import Any
from weakref import WeakKeyDictionary

from core.kubernetes.apiserver.tables.columns import AGE, NAME, Column
from core.kubernetes.apiserver.tables.durations import INVALID, since
from core.lib.apimachinery.templates import jsonpath
from core.lib.apimachinery.templates.budget import Budget, TemplateError
from core.lib.apimachinery.templates.govalues import go_json
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj
from core.lib.kube.times import is_timestamp

COLUMNS_MAX = 64
PATH_MAX = 1024  # characters
ROW_STEPS_MAX = 4096  # values that the paths of one row visit, in equal shares
ROW_TEXT_MAX = 64 * 1024  # characters in one row, in equal shares
DESCRIPTION = "Custom resource definition column (in JSONPath format): {path}"
DEFAULT = {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp", "description": AGE.description}

_columns: WeakKeyDictionary[CustomResource, tuple[Column, ...]] = WeakKeyDictionary()


def custom_columns(row: CustomResource) -> tuple[Column, ...]:
    """Return the columns of a version. As in Kubernetes, they end before the first one whose path does not parse."""
    if row not in _columns:
        entries = (row.spec.get("additionalPrinterColumns") or [DEFAULT])[:COLUMNS_MAX]
        columns = [NAME]
        for entry in entries:
            try:
                columns.append(_column(entry, len(entries)))
            except TemplateError:
                break
        _columns[row] = tuple(columns)
    return _columns[row]


def _column(entry: Obj, count: int) -> Column:
    if len(entry["jsonPath"]) > PATH_MAX:
        raise TemplateError
    path = jsonpath.parse(f"{{{entry['jsonPath']}}}")[0].path

    def cell(obj: Obj, now: float) -> Any:
        try:
            found = jsonpath.find(path, obj, Budget(ROW_STEPS_MAX // count))
        except TemplateError:
            return None
        value = _as_type(found[0], entry["type"], now) if found and found[0] is not None else None
        return value[: ROW_TEXT_MAX // count] if isinstance(value, str) else value

    description = entry.get("description") or DESCRIPTION.format(path=entry["jsonPath"])
    return Column(entry["name"], cell, entry["type"], entry.get("priority", 0), description, entry.get("format", ""))


def _as_type(value: Any, kind: str, now: float) -> Any:
    """Return the cell for a value, or None if the value does not have the column's type."""
    match kind, value:
        case ("string", str()) | ("boolean", bool()):
            return value
        case "string", _:
            return go_json(value)
        case "date", str():
            return since(value, now) if is_timestamp(value) else INVALID
        case "integer" | "number", int() | float() if not isinstance(value, bool):
            return int(value) if kind == "integer" else value
    return None
