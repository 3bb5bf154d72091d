"""The OpenAPI schemas of custom resources. Reference: apiextensions-apiserver `pkg/controller/openapi/builder`."""

import hashlib
from weakref import WeakKeyDictionary

import orjson

from core.kubernetes.apiserver.http.openapi.schemas import GVK, V2, Schema, schema_of
from core.lib.apimachinery.structural.nodes import EMBEDDED, INT_OR_STRING, JUNCTORS, PRESERVE
from core.lib.kube.customresources import CustomResource

CONVENTIONS = "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md"
NOT_IN_V2 = frozenset({*JUNCTORS, "not", "nullable", "default"})
HEADER_SOURCE, LIST_SOURCE = "io.k8s.api.core.v1.Pod", "io.k8s.api.core.v1.PodList"
"""Built-in kinds whose `apiVersion`, `kind` and `metadata` have the standard descriptions."""
REFERENCED = {f"io.k8s.apimachinery.pkg.apis.meta.v1.{name}" for name in ("ObjectMeta", "ListMeta")}
"""The built-in schemas that those of a custom resource refer to."""

_digests: WeakKeyDictionary[CustomResource, str] = WeakKeyDictionary()


def digest(row: CustomResource) -> str:
    """Return a hash of everything that the documents say about a version."""
    if row not in _digests:
        state = [row.name, row.kind, row.list_kind, row.namespaced, row.spec]
        _digests[row] = hashlib.sha256(orjson.dumps(state)).hexdigest()
    return _digests[row]


def names_of(row: CustomResource) -> dict[tuple[str, str, str], str]:
    """Return the names of the schemas of an object and of a list, by group, version and kind."""
    kinds = {row.kind: row.kind, f"{row.kind}List": row.list_kind}
    return {(row.group, row.version, key): _name(row, kind) for key, kind in kinds.items()}


def _name(row: CustomResource, kind: str) -> str:
    return ".".join([*reversed(row.group.split(".")), row.version, kind])


def schemas_of(row: CustomResource, definitions: Schema, prefix: str) -> Schema:
    """Return the schemas of an object and of a list, by name."""
    header, list_header = (_header(definitions, source, prefix) for source in (HEADER_SOURCE, LIST_SOURCE))
    is_opaque = prefix == V2 and row.schema.get(PRESERVE)
    schema: Schema = {"type": "object"} if is_opaque else _published(row.schema, header, prefix)
    if not is_opaque:
        schema["properties"] = schema.get("properties", {}) | header
    if fields := row.spec.get("selectableFields"):
        schema["x-kubernetes-selectable-fields"] = [{"fieldPath": entry["jsonPath"][1:]} for entry in fields]
    items = {
        "description": f"List of {row.plural}. More info: {CONVENTIONS}",
        "type": "array",
        "items": {"$ref": prefix + _name(row, row.kind)},
    }
    listed = {
        "description": f"{row.list_kind} is a list of {row.kind}",
        "type": "object",
        "required": ["items"],
        "properties": list_header | {"items": items},
    }
    return {
        _name(row, kind): body | {GVK: [{"group": row.group, "kind": kind, "version": row.version}]}
        for kind, body in ((row.kind, schema), (row.list_kind, listed))
    }


def _header(definitions: Schema, source: str, prefix: str) -> Schema:
    properties = schema_of(definitions, source, prefix)["properties"]
    return {
        name: {keyword: value for keyword, value in properties[name].items() if keyword != "default"}
        for name in ("apiVersion", "kind", "metadata")
    }


def _published(source: Schema, header: Schema, prefix: str) -> Schema:
    """Return a copy of a schema with its extensions spelled out, and for version 2 without what that cannot express."""
    schema = _for_v2(source) if prefix == V2 else dict(source)
    if "properties" in schema:
        schema["properties"] = {name: _published(part, header, prefix) for name, part in schema["properties"].items()}
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            schema[keyword] = _published(schema[keyword], header, prefix)
    if prefix != V2 and schema.get(INT_OR_STRING) and "anyOf" not in schema and "allOf" not in schema:
        schema["anyOf"] = [{"type": "integer"}, {"type": "string"}]
    if schema.get(EMBEDDED) and not (prefix == V2 and schema.get(PRESERVE)):
        schema["properties"] = schema.get("properties", {}) | header
        schema["required"] = list(dict.fromkeys([*schema.get("required", ()), "kind", "apiVersion"]))
    return schema


def _for_v2(source: Schema) -> Schema:
    """Convert the schema of a custom resource to OpenAPI v2.

    Clients validate with version 2, so it must not reject a null or an unknown field that the server accepts.
    """
    dropped = set(NOT_IN_V2)
    if source.get("nullable") or source.get(PRESERVE):
        dropped |= {"items", "properties"}
        if source.get("nullable") or source.get("type") in ("array", "object"):
            dropped.add("type")
    schema = {keyword: value for keyword, value in source.items() if keyword not in dropped}
    properties = source.get("properties", {})
    needed = [name for name in schema.pop("required", ()) if not properties.get(name, {}).get("nullable")]
    return schema | ({"required": needed} if needed else {})
