"""Applies the patch that a mutation of a MutatingAdmissionPolicy computed: an apply configuration or a JSON patch.

Reference: apiserver `pkg/admission/plugin/policy/mutating/patch`.
"""

from collections.abc import Iterator
from typing import Any

import orjson

from core.kubernetes.apiserver.admission.base import CONNECT_MUTATION
from core.lib.apimachinery import customresources
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.fields import typed
from core.lib.apimachinery.fields.paths import Path, text
from core.lib.apimachinery.patches import json
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.steps import StepLimitExceeded, spend
from core.lib.apimachinery.structs import completed
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import Definition, definition_of, resolve
from core.lib.kube.errors import ApiError, Invalid
from core.lib.kube.objects import Obj, clone
from core.lib.kube.resources import Resource

BYTES_PER_STEP = 4

NOT_AN_OBJECT = "unsupported return type from ApplyConfiguration expression"
NOT_TYPED = "error applying patch: failed to convert patch object to typed object: {error}"
ATOMIC = "error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: {paths}"
NOT_APPLICABLE = 'JSON Patch: {op} operation does not apply: doc is missing path: "{path}": missing value'
UNKNOWN_FIELDS = "strict decoding error: {fields}"


class MutationError(Exception):
    """The patch cannot be applied, or its result is not an object of the kind."""


def expression_of(mutation: Obj) -> str:
    """Return the expression of a valid mutation."""
    return str((mutation.get("jsonPatch") or mutation["applyConfiguration"])["expression"])


def apply_mutation(row: Resource, obj: Obj, patch_type: str, patch: Any) -> Obj:
    """Return a patched copy of `obj` with its defaults. Raises MutationError."""
    if not row.group and row.kind.endswith("Options"):
        raise MutationError(CONNECT_MUTATION)
    try:
        spend(len(orjson.dumps([obj, patch])) // BYTES_PER_STEP)
        mutated = clone(_json_patch(obj, patch) if patch_type == "JSONPatch" else _merge(row, obj, patch))
        mutated |= {"apiVersion": obj["apiVersion"], "kind": obj["kind"]}
        unknown = conform(row, mutated)
    except (StepLimitExceeded, orjson.JSONEncodeError) as error:
        raise MutationError(str(error)) from None
    except ApiError as error:
        raise MutationError(error.message) from None
    if unknown and not isinstance(row, CustomResource):
        raise MutationError(UNKNOWN_FIELDS.format(fields=", ".join(f'unknown field "{path}"' for path in unknown)))
    mutated.setdefault("metadata", {})
    apply_defaults(row, mutated)
    return completed(row, mutated)


def _json_patch(obj: Obj, patch: Any) -> Obj:
    """Return the object with a JSON patch applied, or unchanged if a `test` operation fails."""
    last: Obj = {}

    def remember(document: Any, operation: Obj) -> Obj:
        nonlocal last
        last = operation
        return operation

    try:
        return json.apply(obj, patch, remember)
    except Invalid:
        if last.get("op") == "test":
            return obj
        raise MutationError(NOT_APPLICABLE.format(op=last.get("op", "the"), path=last.get("path", ""))) from None


def _merge(row: Resource, obj: Obj, patch: Any) -> Any:
    """Merge as server-side apply does, but without ownership: nothing is removed."""
    if not isinstance(patch, dict):
        raise MutationError(NOT_AN_OBJECT)
    schema = customresources.definition_of(row) if isinstance(row, CustomResource) else definition_of(row)
    try:
        typed.check(patch, schema)
    except typed.Malformed as error:
        raise MutationError(NOT_TYPED.format(error=error)) from None
    if paths := list(_atomic_paths(patch, schema, ())):
        raise MutationError(ATOMIC.format(paths=", ".join(paths)))
    return typed.merge(obj, patch, schema)


def _atomic_paths(value: Any, schema: Definition, path: Path) -> Iterator[str]:
    """Yield the lists and maps that a merge would replace as a whole, losing what the policy does not know of."""
    parts = typed.children(value, schema)
    is_atomic_map = "atomic" in (schema.get(typed.MAP_TYPE), resolve(schema).get(typed.MAP_TYPE))
    if parts is None and (isinstance(value, list) or is_atomic_map):
        yield text(path)
    for part in parts or ():
        yield from _atomic_paths(part.value, part.schema, (*path, part.element))
