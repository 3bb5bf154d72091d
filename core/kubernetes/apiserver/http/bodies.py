"""Checks the content type of a request body, and decodes it.

Bytes become JSON values within the decoder's limits (`apimachinery.decode`), and the pipeline checks the kind later.
Compressed bodies are rejected, because no client requires them. Protobuf is accepted, but never used for responses.
"""

from typing import Any

from core.kubernetes.apiserver.http import protobuf
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.verbs.customresources import OBJECT_TYPES, PATCH_TYPES
from core.lib.apimachinery.decode import decode_body, unreadable
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest, UnsupportedMediaType
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.resources import Resource, subresource

ENCODED = "the server does not accept bodies with Content-Encoding: {encoding}"
END = "json parse error: unexpected end of JSON input"
STRICT = '{kind} in version "{version}" cannot be handled as a {kind}: strict decoding error: {faults}'
WITHOUT_BODY = ("get", "list", "watch")
OPTIONAL = ("delete", "deletecollection")
PATCHES = frozenset(PatchType)


def decode_into(request: Request, row: Resource, incoming: Incoming) -> tuple[str, ...]:
    """Set the request's body and patch type, and return warnings. Raises BadRequest, TooLarge or UnsupportedMediaType."""
    if request.verb in WITHOUT_BODY:
        return ()
    encoding = incoming.header(b"content-encoding")
    if encoding and encoding.lower() != "identity":
        raise UnsupportedMediaType(ENCODED.format(encoding=encoding))
    content_type = incoming.header(b"content-type")
    media_type = content_type.partition(";")[0].strip().lower()
    if request.verb == "patch":
        if media_type not in PATCHES:
            raise UnsupportedMediaType(PATCH_TYPES) if isinstance(row, CustomResource) else UnsupportedMediaType
        request.patch_type = PatchType(media_type)
    elif media_type in PATCHES:
        raise UnsupportedMediaType
    kind = "DeleteOptions" if request.verb in OPTIONAL else _kind(row, request)
    if not incoming.body:
        if request.verb in OPTIONAL:
            return ()
        raise unreadable(b"", media_type, kind, END)
    if media_type == protobuf.MEDIA_TYPE and request.verb != "patch":
        if isinstance(row, CustomResource) and kind == row.kind:
            raise UnsupportedMediaType(OBJECT_TYPES)
        _take(request, protobuf.decode(incoming.body))
        return ()
    level = request.options.get("fieldValidation", "Warn")
    decoded = decode_body(incoming.body, content_type, kind=kind, find_duplicates=level in ("Warn", "Strict"))
    _take(request, decoded.value)
    if kind == row.kind:  # reported together with unknown fields, once the object is decoded
        request.duplicates = decoded.warnings
        request.field_order = decoded.order if request.verb != "patch" else ()  # a patch's own errors come first
        return ()
    if decoded.warnings and level == "Strict":
        version = row.version
        raise BadRequest(STRICT.format(kind=kind, version=version, faults=", ".join(decoded.warnings)))
    return decoded.warnings if level == "Warn" else ()


def _take(request: Request, value: Any) -> None:
    """Store a decoded body in the request. The body of a delete holds options, which the query string overrides."""
    if request.verb not in OPTIONAL:
        request.body = value
    elif isinstance(value, dict):
        request.options = value | request.options


def _kind(row: Resource, request: Request) -> str:
    if request.subresource in row.subresources:
        return subresource(row, request.subresource).kind
    return row.kind
