"""Validates the `openAPIV3Schema` of a CustomResourceDefinition: its root, structure, defaults and keywords."""

from collections.abc import Iterator
from itertools import chain

import orjson

from core.lib.apimachinery.causes import OMITTED, Cause, forbidden, invalid_value
from core.lib.apimachinery.structural import extensions, keywords, rulechecks, rules, structure, values
from core.lib.apimachinery.structural.limits import ROOT, truncated
from core.lib.apimachinery.structural.nodes import HEADER, PRESERVE, RULES, Node
from core.lib.apimachinery.structural.pruning import prune
from core.lib.kube.objects import Obj

PATH_MAX = 8192
"""Characters in the path of a nested schema. Every check and every error repeats the path."""
WITH_STATUS = (
    *("description", "type", "format", "title", "maximum", "exclusiveMaximum", "minimum", "exclusiveMinimum"),
    *("maxLength", "minLength", "pattern", "maxItems", "minItems", "uniqueItems", "multipleOf", "required", "items"),
    *("properties", "externalDocs", "example"),
)
"""With the two extensions below, the keywords that still hold when only the status of an object is validated."""
GO_NAMES = " ".join([*(name[0].upper() + name[1:] for name in WITH_STATUS), "XPreserveUnknownFields", "XValidations"])
IF_STATUS = "at the root of the schema if the status subresource is enabled"


def validate_schema(schema: Obj, path: str, *, has_status: bool) -> Iterator[Cause]:
    """Yield the errors of a decoded schema. Raises StepLimitExceeded."""
    if _longest_path(schema) > PATH_MAX:
        yield forbidden(path, f"the path of a nested schema may not be longer than {PATH_MAX} characters")
        return
    causes, root = list(_root(schema, path, has_status)), Node(schema)
    is_representable = keywords.is_representable(schema)
    if is_representable:
        errors = sorted(truncated(structure.check(schema, path)), key=str)
        causes += errors or truncated(_defaults(root, path, is_root=True))
    causes += truncated(keywords.check(schema, path, is_root=True))
    if is_representable:
        causes += truncated(rulechecks.check_entries(root, path))
        causes = causes or list(truncated(rulechecks.check_expressions(root, path)))
        causes = causes or list(truncated(_default_rules(root, path, is_root=True)))
    if not causes and not is_representable:
        causes.append(invalid_value(path, "", "OpenAPIV3Schema 'schema' is not supported"))
    yield from causes


def _longest_path(value: object) -> int:
    if isinstance(value, dict):
        return max((len(name) + 1 + _longest_path(child) for name, child in value.items()), default=0)
    return max(map(_longest_path, value), default=0) if isinstance(value, list) else 0


def _root(schema: Obj, path: str, has_status: bool) -> Iterator[Cause]:
    if has_status and schema.get("type", "object") != "object":
        yield invalid_value(f"{path}.type", schema["type"], f'only "object" is allowed as the type {IF_STATUS}')
    elif has_status and schema.keys() - {*WITH_STATUS, PRESERVE, RULES}:
        yield invalid_value(path, OMITTED, f"only [{GO_NAMES}] fields are allowed {IF_STATUS}")
    if schema.get("nullable"):
        yield forbidden(f"{path}.nullable", "nullable cannot be true at the root")


def _defaults(node: Node, path: str, *, is_root: bool = False, in_header: bool = False) -> Iterator[Cause]:
    """A default must be pruned and valid. In the header of a resource, only ObjectMeta decides what is pruned."""
    in_header = in_header and not node.is_embedded
    if node.has_default:
        field, value = f"{path}.default", node.schema["default"]
        if not in_header and prune(orjson.loads(node.default), node, is_resource=is_root and isinstance(value, dict)):
            yield invalid_value(field, value, "must not have unknown fields")
        headers = (cause for obj, at in extensions.embedded(value, node) for cause in extensions.check_header(obj, at))
        for cause in chain(headers, values.validate(value, node)):
            yield cause._replace(field=field if cause.field in (ROOT, "") else f"{field}.{cause.field}")
    if node.items is not None:
        yield from _defaults(node.items, f"{path}.items", in_header=in_header)
    for name, child in sorted(node.properties.items()):
        is_header = name in HEADER and (is_root or node.is_embedded)
        yield from _defaults(child, f"{path}.properties[{name}]", in_header=in_header or is_header)


def _default_rules(node: Node, path: str, *, is_root: bool = False) -> Iterator[Cause]:
    """A default must satisfy the rules of its own schema."""
    if not node.contains_rules:
        return
    if node.has_default:
        field = f"{path}.default"
        for cause in rules.validate(node.schema["default"], None, node, is_root=is_root):
            yield cause._replace(field=field if cause.field == ROOT else f"{field}.{cause.field}")
    if node.items is not None:
        yield from _default_rules(node.items, f"{path}.items")
    for name, child in sorted(node.properties.items()):
        yield from _default_rules(child, f"{path}.properties[{name}]")
