"""Validates a custom object against its schema. Reference: apiextensions-apiserver `pkg/registry/customresource`."""

from collections.abc import Iterator

import orjson

from core.lib.apimachinery import customscale, formats
from core.lib.apimachinery.causes import Cause
from core.lib.apimachinery.customresources import compiled
from core.lib.apimachinery.structural import extensions, rules, values
from core.lib.apimachinery.structural.limits import ROOT, bounded
from core.lib.apimachinery.structural.nodes import Node
from core.lib.apimachinery.validation import common
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj

SMALL = 16 * 1024
"""Bytes of an object that a schema without patterns, junctors and rules validates in a few milliseconds."""


def can_be_slow(row: CustomResource, obj: Obj) -> bool:
    """Return whether the validation of `obj` has to run outside the cluster's transaction."""
    return not compiled(row).is_simple or len(orjson.dumps(obj)) > SMALL


def validate(row: CustomResource, new: Obj, old: Obj | None, subresource: str = "") -> Iterator[Cause]:
    """Yield the errors of an object outside its metadata. Both objects are in the version of `row`."""
    yield from bounded(_errors(row, new, old, subresource))


def _errors(row: CustomResource, new: Obj, old: Obj | None, subresource: str) -> Iterator[Cause]:
    node, is_blocked = compiled(row), False
    for cause in _schema_errors(node, new, old, subresource):
        is_blocked |= cause.reason in rules.BLOCKING
        yield cause
    yield from customscale.validate(row, new, subresource)
    if node.contains_rules:
        yield from [rules.NOT_CHECKED] if is_blocked else rules.validate(new, old, node)


def _schema_errors(node: Node, new: Obj, old: Obj | None, subresource: str) -> Iterator[Cause]:
    if subresource == "status":
        yield from _status_errors(node, new, old or {})
    else:
        yield from values.validate(new, node, old=values.ABSENT if old is None else old)
        for obj, path in extensions.embedded(new, node):
            if path:
                yield from _embedded_errors(obj, path)
    if old is None or not any(extensions.check_lists(old, node)):
        yield from extensions.check_lists(new, node)


def _status_errors(node: Node, new: Obj, old: Obj) -> Iterator[Cause]:
    """The status is validated as a document of its own, so the messages have paths relative to it."""
    if "status" in new and "status" in node.properties:
        before = old.get("status", values.ABSENT)
        for cause in values.validate(new["status"], node.properties["status"], old=before):
            yield cause._replace(field="status" if cause.field in (ROOT, "") else f"status.{cause.field}")


def _embedded_errors(obj: Obj, path: str) -> Iterator[Cause]:
    yield from extensions.check_header(obj, path)
    if isinstance(meta := obj.get("metadata"), dict):
        named = meta | {"name": meta.get("name") or "optional"}
        for cause in common.metadata(named, formats.path_segment, any_finalizer=True):
            yield cause._replace(field=f"{path}.{cause.field}")
        if meta.get("namespace"):
            yield from common.checked(f"{path}.metadata.namespace", meta["namespace"], formats.dns_label)
