"""The checks of a request that differ between custom and built-in resources.

Reference: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`.
"""

import orjson

from core.lib.apimachinery.causes import invalid, invalid_value
from core.lib.apimachinery.decode import SHOWN_BYTES
from core.lib.apimachinery.validation.common import STANDARD_FINALIZERS
from core.lib.apimachinery.warnings import WARNINGS_MAX
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest, Forbidden, UnsupportedMediaType, not_found
from core.lib.kube.objects import Obj, finalizers_of
from core.lib.kube.requests import PatchType, Request

UNKNOWN_FORMAT = "the body of the request was in an unknown format - accepted media types include: "
PATCH_TYPES = UNKNOWN_FORMAT + ", ".join((PatchType.JSON, PatchType.MERGE, PatchType.APPLY))
OBJECT_TYPES = UNKNOWN_FORMAT + "application/json, application/yaml"
TERMINATING = '{resource} "{name}" is forbidden: create not allowed while custom resource definition is terminating'
NO_KIND = "the object provided is unrecognized (must be of type {kind}): Object 'Kind' is missing in '{body}' ({start})"
NO_DOMAIN = (
    'metadata.finalizers: "{name}": prefer a domain-qualified finalizer name to avoid accidental conflicts with other'
    " finalizer writers"
)
WRONG_VERSION = "the API version in the data ({given}) does not match the expected API version ({wanted})"


def check_request(row: CustomResource, request: Request) -> None:
    """Raises NotFound for a subresource that the version lacks, and UnsupportedMediaType for a strategic merge patch."""
    if request.subresource and request.subresource not in row.subresources:
        raise not_found(row.name, request.name)
    if request.patch_type is PatchType.STRATEGIC:
        raise UnsupportedMediaType(PATCH_TYPES)


def check_create(row: CustomResource, name: str) -> None:
    """Raises Forbidden while the definition is being deleted."""
    if row.is_terminating:
        details = ({"name": name} if name else {}) | {"group": row.group, "kind": row.plural}
        raise Forbidden(TERMINATING.format(resource=row.name, name=name), details=details)


def finalizer_warnings(new: Obj, old: Obj | None) -> list[str]:
    """Return a warning for each new finalizer without a domain."""
    added = set(finalizers_of(new)) - set(finalizers_of(old) if old else ()) - set(STANDARD_FINALIZERS)
    return [NO_DOMAIN.format(name=name) for name in sorted(added) if "/" not in name][:WARNINGS_MAX]


def check_kind(row: CustomResource, obj: Obj) -> None:
    """A custom object has to state its kind and version. Raises BadRequest or Invalid."""
    kind, version = obj.get("kind"), obj.get("apiVersion", "")
    if not kind or not isinstance(kind, str):
        body = orjson.dumps(obj).decode()
        start = body if len(body) <= SHOWN_BYTES else f"{body[:SHOWN_BYTES]} ..."
        raise BadRequest(NO_KIND.format(kind=row.kind, body=body, start=start))
    if version != row.api_version:
        raise BadRequest(WRONG_VERSION.format(given=version, wanted=row.api_version))
    if kind != row.kind:
        name = obj["metadata"].get("name", "") if isinstance(obj.get("metadata"), dict) else ""
        raise invalid(f"{kind}.{row.group}", str(name), [invalid_value("kind", kind, f"must be {row.kind}")])
