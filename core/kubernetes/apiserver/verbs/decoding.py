"""Decodes a request's body into an object of the resource's kind, with strict or lenient field validation.

The HTTP layer has already parsed the bytes. The body must match the kind, version, namespace and name of the URL. As in
Kubernetes, a missing kind or version defaults to that of the URL.
"""

from typing import Any

import orjson

from core.kubernetes.apiserver.verbs.customresources import check_kind
from core.lib.apimachinery.causes import invalid, invalid_value
from core.lib.apimachinery.conversion import spoken_row, to_stored
from core.lib.apimachinery.decode import BODY_BYTES_MAX, without_nul
from core.lib.apimachinery.fieldorder import strict_errors
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest, TooLarge
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.resources import Resource

NAMESPACE_MISMATCH = "the namespace of the provided object does not match the namespace sent on the request"
WRONG_KIND = '{kind} in version "{version}" cannot be handled as a {wanted}: '
NO_CONVERSION = "converting ({short}.{kind}) to ({group}.{wanted}): unknown conversion"
NOT_REGISTERED = 'no kind "{kind}" is registered for version "{version}" in scheme "pkg/api/legacyscheme/scheme.go:30"'
WITH_SPEC = frozenset({"deployments.apps", "nodes", "pods", "replicasets.apps", "replicationcontrollers", "services"})
"""Kinds whose spec may be left out of a body but is there, empty, for the stages that follow."""
VALUE_MAX = 1_572_864  # bytes; etcd's --max-request-bytes
TOO_LARGE = "etcdserver: request is too large"
DUPLICATE_OWNERS = (
    ".metadata.ownerReferences contains duplicate entries{when}; API server dedups owner references in 1.20+, and may reject"
    " such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: {uids}"
)
STRICT = "strict decoding error: "
METADATA = "metadata is not an object"
NOT_AN_OBJECT = (
    "the object provided is unrecognized (must be of type {kind}): couldn't get version/kind; json parse error"
)


def decode(row: Resource, request: Request) -> Obj:
    """Return a checked copy of the request's body, converted to the resource's storage version. Raises BadRequest."""
    if not isinstance(request.body, dict):
        raise BadRequest(NOT_AN_OBJECT.format(kind=row.kind))
    try:
        packed = orjson.dumps(request.body)
    except TypeError as error:
        raise BadRequest(f"{NOT_AN_OBJECT.format(kind=row.kind)}: {error}") from None
    return accept(row, request, unpack(packed))


def check_size(packed: bytes) -> None:
    """Raise TooLarge if a serialized object exceeds etcd's size limit."""
    if len(packed) > VALUE_MAX:
        raise TooLarge(TOO_LARGE)


def unpack(packed: bytes) -> Obj:
    """Parse a JSON body into a new object. Raises TooLarge if it exceeds the request size limit."""
    if len(packed) > BODY_BYTES_MAX:
        raise TooLarge(TOO_LARGE)
    obj: Obj = orjson.loads(without_nul(packed))
    return obj


def accept(stored: Resource, request: Request, obj: Obj) -> Obj:
    """Check a submitted or patched object against the request's URL, and fill in omitted values from it.

    Return the object in its storage version, which can differ from the client's. Raises BadRequest.
    """
    row = spoken_row(stored, request)
    accept_kind(row, obj)
    if obj.get("metadata") is None:
        obj["metadata"] = {}
    check_fields(row, request, obj)
    if row.name in WITH_SPEC:
        obj.setdefault("spec", {})
    meta = obj["metadata"]
    if not isinstance(meta, dict):
        raise BadRequest(WRONG_KIND.format(kind=row.kind, version=row.version, wanted=row.kind) + METADATA)
    accept_place(row, request, meta)
    if len(meta.get("ownerReferences") or ()) > 1:
        _drop_duplicate_owners(request, meta)
    if row is stored:
        return obj
    converted = to_stored(row, obj)
    conform(stored, converted)  # what rode along in annotations was not looked at yet
    return converted


def accept_patched(stored: Resource, request: Request, obj: Obj) -> Obj:
    """As `accept`, for the result of a patch. If that cannot be decoded, the patch is Invalid."""
    text = orjson.dumps(obj, option=orjson.OPT_SORT_KEYS)
    try:
        return accept(stored, request, obj)
    except BadRequest as error:
        _, is_undecodable, rest = error.message.partition(" cannot be handled as a ")
        if not is_undecodable:
            raise
        shown = go_text(request.body) if request.patch_type is PatchType.STRATEGIC else text.decode()
        raise invalid("", "", [invalid_value("patch", shown, rest.partition(": ")[2])]) from None


def _drop_duplicate_owners(request: Request, meta: Obj) -> None:
    unique: dict[bytes, Obj] = {}
    repeated = []
    for reference in meta["ownerReferences"]:
        if unique.setdefault(orjson.dumps(reference, option=orjson.OPT_SORT_KEYS), reference) is not reference:
            repeated.append(reference.get("uid", ""))
    if repeated:
        meta["ownerReferences"] = list(unique.values())
        when = " after mutating admission happens" if request.verb == "patch" else ""
        request.warnings.append(DUPLICATE_OWNERS.format(when=when, uids=", ".join(repeated)))


def accept_place(row: Resource, request: Request, meta: Obj) -> None:
    """Set an object's namespace from the URL. Raises BadRequest if the body names another."""
    if row.namespaced:
        if meta.get("namespace", request.namespace) != request.namespace:
            raise BadRequest(NAMESPACE_MISMATCH)
        meta["namespace"] = request.namespace
    else:
        meta.pop("namespace", None)


def check_fields(row: Resource, request: Request, obj: Obj) -> None:
    """Check the types of an object's fields, and drop unknown fields.

    Unknown and duplicate fields cause an error, a warning or nothing, as `fieldValidation` says: Strict, Warn or Ignore.
    """
    unknown = conform(row, obj)
    mode = request.options.get("fieldValidation") or "Warn"
    problems = strict_errors(request.duplicates, unknown, request.field_order) if unknown or request.duplicates else []
    if not problems or mode == "Ignore":
        return
    if mode == "Strict":
        raise BadRequest(
            WRONG_KIND.format(kind=row.kind, version=row.version, wanted=row.kind) + STRICT + ", ".join(problems)
        )
    request.warnings += problems


def without_nulls(value: Any) -> Any:
    """A copy in which fields that are null are absent, as they are once the object is decoded."""
    if isinstance(value, dict):
        return {key: without_nulls(child) for key, child in value.items() if child is not None}
    if isinstance(value, list):
        return [without_nulls(child) for child in value if child is not None]
    return value


def accept_kind(row: Resource, obj: Obj) -> None:
    """Check an object's `kind` and `apiVersion` against the resource, and fill them in if omitted. Raises BadRequest."""
    if isinstance(row, CustomResource):
        check_kind(row, obj)
    kind, version = obj.get("kind") or row.kind, obj.get("apiVersion") or row.api_version
    if version != row.api_version:
        raise BadRequest(
            WRONG_KIND.format(kind=row.kind, version=row.version, wanted=row.kind)
            + NOT_REGISTERED.format(kind=kind, version=version)
        )
    if kind != row.kind:
        raise BadRequest(
            WRONG_KIND.format(kind=kind, version=row.version, wanted=row.kind)
            + NO_CONVERSION.format(short=row.version, kind=kind, group=row.group or "core", wanted=row.kind)
        )
    obj["kind"], obj["apiVersion"] = kind, version
