"""Builds the OpenAPI documents that `kubectl explain`, code generators and fuzzers read.

`schemas.py` takes the schemas of the `kubernetes-validate` package, and adds the defaults and enums that they omit.
`operations.py` derives the paths from the resource registry, `parameters.py` describes query parameters, and `about.py`
describes discovery. `custom.py` adds the schemas of custom resources. To save memory, a document is built on first request,
and only the most recent ones are cached.

Start with: `schemas.py`.
"""

import hashlib
from dataclasses import dataclass
from email.utils import formatdate
from functools import lru_cache
from importlib import metadata

import orjson

from core.kubernetes.apiserver.http import discovery
from core.kubernetes.apiserver.http.openapi import custom, parameters
from core.kubernetes.apiserver.http.openapi.about import abouts, path_of
from core.kubernetes.apiserver.http.openapi.operations import DELETE_OPTIONS_KIND, PATCH_DEFINITION, Kind, paths_of
from core.kubernetes.apiserver.http.openapi.schemas import V2, V3, Schema, closure, kinds, references, schema_of
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import RELEASE, read_definitions
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import TABLE

__all__ = ["PROTOBUF", "PROTOBUF_ANSWERED", "V2", "V3", "Document", "documents", "index", "references", "v2", "v3"]

KEPT = 6  # documents in memory
PROTOBUF = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf"
PROTOBUF_ANSWERED = PROTOBUF.replace("@", ".")  # the name that clients ask for is no valid media type to Go
BEARER = {
    "BearerToken": {
        "description": "Bearer Token authentication",
        "type": "apiKey",
        "name": "authorization",
        "in": "header",
    }
}


@dataclass(frozen=True, slots=True)
class Document:
    """A serialized OpenAPI document with its ETag. `modified` is its build time, as an HTTP date."""

    body: bytes
    etag: str
    modified: str

    @classmethod
    def of(cls, content: Schema) -> Document:
        """Create a document by serializing `content` as JSON."""
        return cls.of_bytes(orjson.dumps(content))

    @classmethod
    def of_bytes(cls, body: bytes) -> Document:
        """Create a document from its bytes, and compute its ETag."""
        return cls(body, f'"{hashlib.sha512(body).hexdigest().upper()}"', formatdate(usegmt=True))


def documents() -> list[str]:
    """The documents of version 3, as paths below `/openapi/v3`."""
    return sorted(abouts())


def index(registry: Registry = BUILT_IN) -> Document:
    """Return the index at `/openapi/v3`. The hash in each URL changes with the schemas, so clients can cache documents."""
    states = dict(_built_in_states())
    for row in registry.custom:
        path = f"apis/{row.api_version}"
        states[path] = states.get(path, _schema_release()) + custom.digest(row)
    digests = {path: hashlib.sha512(state.encode()).hexdigest().upper() for path, state in sorted(states.items())}
    entries = {path: {"serverRelativeURL": f"/openapi/v3/{path}?hash={digest}"} for path, digest in digests.items()}
    return Document.of({"paths": entries})


@lru_cache(maxsize=1)
def _built_in_states() -> dict[str, str]:
    return {path: f"{_schema_release()}:{path}:{discovery.rows_of(*_group_version(path))}" for path in documents()}


@lru_cache(maxsize=1)
def _schema_release() -> str:
    return metadata.version("kubernetes-validate")


def _group_version(path: str) -> tuple[str, str]:
    """Return the API group and version that a document's path names, or empty strings for any other path."""
    match path.split("/"):
        case ("api", version):
            return "", version
        case ("apis", group, version):
            return group, version
        case _:
            return "", ""


def v3(path: str, registry: Registry = BUILT_IN) -> Document | None:
    """The document at a path below `/openapi/v3`, or None."""
    return _v3(path, tuple(row for row in registry.custom if path == f"apis/{row.api_version}"))


@lru_cache(maxsize=KEPT)
def _v3(path: str, custom_rows: tuple[CustomResource, ...]) -> Document | None:
    about = abouts().get(path)
    if about is None and not custom_rows:
        return None
    definitions = read_definitions()
    by_kind, added = _with_custom(definitions, custom_rows, V3)
    rows = (*discovery.rows_of(*_group_version(path)), *custom_rows)
    paths = {about.path: path_of(about, definitions, V3)} if about else {}
    paths |= {url: operations for row in rows for url, operations in paths_of(row, by_kind, V3)}
    names = closure(definitions, references({"paths": paths}, V3) | (custom.REFERENCED if added else set()))
    components: Schema = {"schemas": added | {name: schema_of(definitions, name, V3) for name in sorted(names)}}
    components["securitySchemes"] = BEARER
    return Document.of({**head("openapi", "3.0.0"), "paths": paths, "components": components})


def _with_custom(definitions: Schema, rows: tuple[CustomResource, ...], prefix: str) -> tuple[dict[Kind, str], Schema]:
    """Return the schema name of every kind, and the schemas of the custom resources."""
    by_kind = kinds(definitions)
    schemas: Schema = {}
    for row in rows:
        by_kind |= custom.names_of(row)
        schemas |= custom.schemas_of(row, definitions, prefix)
    return by_kind, schemas


def v2(registry: Registry = BUILT_IN) -> Document:
    """All groups in one document, as older clients fetch it."""
    return _v2(registry.custom)


@lru_cache(maxsize=1)
def _v2(custom_rows: tuple[CustomResource, ...]) -> Document:
    definitions = read_definitions()
    by_kind, added = _with_custom(definitions, custom_rows, V2)
    paths = {about.path: path_of(about, definitions, V2) for about in abouts().values()}
    paths |= {url: operations for row in (*TABLE, *custom_rows) for url, operations in paths_of(row, by_kind, V2)}
    bodies = (
        parameters.body(by_kind[DELETE_OPTIONS_KIND], required=False),
        parameters.body(PATCH_DEFINITION),
    )
    return Document.of(
        {
            **head("swagger", "2.0"),
            "paths": dict(sorted(paths.items())),
            "definitions": added | {name: schema_of(definitions, name, V2) for name in definitions},
            "parameters": parameters.shared(bodies),
            "securityDefinitions": BEARER,
            "security": [{"BearerToken": []}],
        }
    )


@lru_cache(maxsize=1)
def v2_protobuf() -> Document:
    """Return an OpenAPI v2 document in protobuf that has only `swagger` and `info`, and no paths.

    kubectl asks for it only when it meets a kind that no document of version 3 has, to see whether it might be a custom
    one. From the empty one it concludes what is true here, and names the unknown kind; from a refusal it concludes that
    the server is broken. The message is `openapi.v2.Document` of github.com/google/gnostic.
    """
    title, version = b"Kubernetes", RELEASE.encode()
    info = bytes([0x0A, len(title)]) + title + bytes([0x12, len(version)]) + version
    return Document.of_bytes(b"\x0a\x032.0" + bytes([0x12, len(info)]) + info + b"\x42\x00")


def head(name: str, version: str) -> Schema:
    """Return the top-level fields of an OpenAPI document. `name` is the version's key, `swagger` or `openapi`."""
    return {name: version, "info": {"title": "Kubernetes", "version": RELEASE}}
