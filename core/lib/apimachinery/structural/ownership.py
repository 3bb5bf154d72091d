"""Translates a structural schema into the definition along which `core.lib.apimachinery.fields` tracks field ownership.

Where a schema specifies nothing, the fields of a map have separate owners and a list has one.
Reference: kube-openapi `pkg/schemaconv`.
"""

from core.lib.apimachinery.structural.extensions import OBJECT_META
from core.lib.apimachinery.structural.nodes import LIST_KEYS, LIST_TYPE, MAP_TYPE, Node
from core.lib.kube.definitions import Definition

UNSPECIFIED: Definition = {}
UNSPECIFIED["additionalProperties"] = UNSPECIFIED
HEADER: Definition = {"apiVersion": {"type": "string"}, "kind": {"type": "string"}, "metadata": OBJECT_META}


def definition_of(node: Node, *, is_resource: bool = False) -> Definition:
    """Return the definition for the values of a schema."""
    found = {name: node.schema[name] for name in (LIST_TYPE, LIST_KEYS, MAP_TYPE, "default") if name in node.schema}
    if node.items is not None:
        return found | {"items": definition_of(node.items)}
    found["properties"] = {name: definition_of(field) for name, field in node.properties.items()}
    if is_resource or node.is_embedded:
        found["properties"] |= HEADER
    if node.additional is not None:
        found["additionalProperties"] = definition_of(node.additional)
    elif node.preserves_unknown or node.schema.get("additionalProperties") or not found["properties"]:
        found["additionalProperties"] = UNSPECIFIED
    return found
