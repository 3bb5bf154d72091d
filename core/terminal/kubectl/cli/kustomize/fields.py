"""The allowlist of kustomization fields, with the shape of each.

Kustomize reads files, fetches URLs, and starts Git, Helm and plugins through fields that are left out here. It also
matches field names without regard to case, so nested fields are listed too.
"""

from typing import Any

from core.lib.language import marked, tr
from core.terminal.kubectl.cli.line import Refused

Shape = type | list[Any] | dict[Any, Any]
"""A type, a list of one shape, the shapes of named fields, or `{str: shape}` for a map."""

TEXTS = {str: str}
TARGET = dict.fromkeys(("group", "version", "kind", "name", "namespace", "labelSelector", "annotationSelector"), str)
PATCH = {"path": str, "patch": str, "target": TARGET, "options": {"allowNameChange": bool, "allowKindChange": bool}}
OPTIONS = {"labels": TEXTS, "annotations": TEXTS, "disableNameSuffixHash": bool, "immutable": bool}
GENERATOR = {
    **dict.fromkeys(("name", "namespace", "behavior", "env"), str),
    "files": [str],
    "literals": [str],
    "envs": [str],
    "options": OPTIONS,
}
FIELDS: dict[str, Shape] = {
    **dict.fromkeys(("apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"), str),
    "metadata": dict,
    "resources": [str],
    "bases": [str],
    "components": [str],
    "commonLabels": TEXTS,
    "commonAnnotations": TEXTS,
    "labels": [{"pairs": TEXTS, "includeSelectors": bool, "includeTemplates": bool}],
    "images": [dict.fromkeys(("name", "newName", "newTag", "tagSuffix", "digest"), str)],
    "replicas": [{"name": str, "count": int}],
    "patches": [PATCH],
    "patchesJson6902": [PATCH],
    "patchesStrategicMerge": [str],
    "configMapGenerator": [GENERATOR],
    "secretGenerator": [{**GENERATOR, "type": str}],
    "generatorOptions": OPTIONS,
    "replacements": [{"path": str, "source": dict, "sourceValue": str, "targets": [dict]}],
    "vars": [dict],
    "sortOptions": dict,
    "buildMetadata": [str],
}
REAL_ONLY = ("replacements", "vars", "sortOptions", "buildMetadata")
"""Fields that the built-in kubectl does not implement."""
TYPE_NAMES = {str: "string", bool: "boolean", int: "integer", list: "array", dict: "object"}

NO_FIELD = marked("{path}: the field {field} is not supported in this terminal")
WRONG_TYPE = marked("{path}: the field {field} must have the type {type}")


class UnknownField(Refused):
    """A field is not in the allowlist."""

    def __init__(self, path: str, field: str) -> None:
        super().__init__(tr(NO_FIELD, path=path, field=field))
        self.field = field


def real_only(fields: dict[str, Any]) -> list[str]:
    """Return the checked fields that need the real kubectl."""
    suffixes = [
        f"images[{index}].tagSuffix" for index, each in enumerate(fields.get("images", ())) if "tagSuffix" in each
    ]
    return [*filter(fields.get, REAL_ONLY), *suffixes]


def checked(value: Any, shape: Shape, path: str, field: str = "") -> Any:
    """Return a value without its null fields. Raises Refused if it does not have the shape."""
    wanted, found = shape if isinstance(shape, type) else type(shape), type(value)
    if found is not wanted:
        raise Refused(tr(WRONG_TYPE, path=path, field=field or ".", type=TYPE_NAMES[wanted]))
    if isinstance(shape, type):
        return value
    if isinstance(shape, list):
        return [checked(item, shape[0], path, f"{field}[{index}]") for index, item in enumerate(value)]
    result = {}
    for name, item in value.items():
        inner, place = shape.get(str) or shape.get(name), f"{field}.{name}".removeprefix(".")
        if inner is None:
            raise UnknownField(path, place)
        if item is not None:
            result[name] = checked(item, inner, path, place)
    return result
