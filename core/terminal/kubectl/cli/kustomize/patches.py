"""Strategic merge patches and JSON patches of a kustomization, and the targets that they select."""

import re
from copy import deepcopy
from fnmatch import fnmatchcase
from typing import Any

from core.lib.apimachinery.labelselectors import label_selector
from core.lib.apimachinery.patches import json, merge, strategic
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.resources import find_by_kind
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.items import Item, documents_of, item_of, maps_at
from core.terminal.kubectl.cli.line import Refused

SIMPLE_PATTERN = re.compile(r"(?:\.\*|[\w.:|/-])*")

PATH_OR_PATCH = "error: must specify one of patch and path in a patch"
NO_TARGET = "error: must specify a target for JSON patch {path}"
NO_MATCH = "error: no matches for Id {item}; failed to find unique target for patch {item}"
BAD_PATTERN = marked("the built-in kubectl supports only | and .* in the target of a patch, but found {pattern}")


def patch_documents(entry: Obj) -> tuple[str, list[Any]]:
    """Return the name of a patch for messages, and its documents. Raises Failed."""
    if ("path" in entry) == ("patch" in entry):
        raise Failed(PATH_OR_PATCH)
    path, text = (entry["path"].path, entry["path"].content.decode()) if "path" in entry else ("patch", entry["patch"])
    return path, list(documents_of(path, text))


def targets(items: list[Item], entry: Obj, path: str, patch: Any) -> list[Item]:
    """Return the objects that the entry's target selects, or else the one that the patch names. Raises Failed."""
    if "target" in entry:
        return [item for item in items if is_selected(item, entry["target"])]
    if isinstance(patch, list):
        raise Failed(NO_TARGET.format(path=path))
    named = item_of(path, patch)
    found = [item for item in items if item.is_same(named) and item.api_version == named.api_version]
    if len(found) != 1:
        raise Failed(NO_MATCH.format(item=named))
    return found


def is_selected(item: Item, target: Obj) -> bool:
    """Report whether a target selects an object. Raises Refused, BadRequest."""
    group, _, version = item.api_version.rpartition("/")
    values = {"group": {group}, "version": {version}, "kind": {item.kind}, "name": item.names}
    values["namespace"] = item.namespaces
    if not all(matches(target[field], found) for field, found in values.items() if target.get(field)):
        return False
    for field, name in (("labelSelector", "labels"), ("annotationSelector", "annotations")):
        found: Obj = next(maps_at(item.obj, f"metadata.{name}"), {})
        if not label_selector(target.get(field, ""))({key: str(value) for key, value in found.items()}):
            return False
    return True


def matches(pattern: str, values: set[str]) -> bool:
    """Match a regular expression of a subset that cannot take exponential time. Raises Refused."""
    if not SIMPLE_PATTERN.fullmatch(pattern):
        raise Refused(tr(BAD_PATTERN, pattern=pattern))
    globs = pattern.replace(".*", "*").replace(".", "?").split("|")
    return any(fnmatchcase(value, glob) for value in values for glob in globs)


def apply_patch(items: list[Item], item: Item, entry: Obj, path: str, patch: Any) -> None:
    """Patch one of `items`, or remove it for `$patch: delete`. Raises Failed."""
    try:
        obj = json.apply(item.obj, patch) if isinstance(patch, list) else merged(item, entry, item_of(path, patch).obj)
    except ApiError as error:
        raise Failed(f"error: {path}: {error.message}") from None
    if not obj:
        items[:] = [other for other in items if other is not item]
        return
    item.earlier_names.add(item.name)
    item.earlier_namespaces.add(item.namespace)
    item.obj = item_of(path, deepcopy(obj)).obj


def merged(item: Item, entry: Obj, patch: Obj) -> Obj:
    """Apply a strategic merge patch. It changes the name or kind only if the entry's options allow it."""
    if patch.get(strategic.DIRECTIVE) == "delete":
        return {}
    options = entry.get("options", {})
    meta = {**patch["metadata"], "namespace": item.obj["metadata"].get("namespace")}
    meta["name"] = meta["name"] if options.get("allowNameChange") else item.name
    kind = patch["kind"] if options.get("allowKindChange") else item.kind
    patch = {**patch, "apiVersion": item.api_version, "kind": kind, "metadata": meta}
    row = find_by_kind(item.api_version, item.kind)
    return strategic.apply(row, item.obj, patch) if row else merge.apply(item.obj, patch)
