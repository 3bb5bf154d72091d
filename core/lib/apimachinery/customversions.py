"""Converts custom objects between the version of a request and the version in which they are stored.

The strategy `None` changes only `apiVersion`, and prunes the object with the schema of the new version. The strategy
`Webhook` works inside `converting`. The argument is never changed, and shares its metadata with the result if that is equal.
Reference: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar

from core.lib.apimachinery.customresources import default, prune
from core.lib.kube.customresources import CustomResource, has_conversion_webhook
from core.lib.kube.errors import ApiError, TooLarge
from core.lib.kube.objects import Obj, clone, revision_of
from core.lib.kube.resources import Resource

WEBHOOK_FAILED = "conversion webhook for {api_version}, Kind={kind} failed: {why}"
NO_WEBHOOK = "cluster-viz calls a conversion webhook only for the resource of a request"
UNKNOWN_VERSION = "request to convert CR from an invalid group/version: {api_version}"

Converter = Callable[[CustomResource, Sequence[Obj]], list[Obj]]
_converter: ContextVar[Converter | None] = ContextVar("converter", default=None)


class NeedsWebhook(ApiError):
    """The conversion needs a webhook, which cannot be called here. Send a read again as you send a write."""


@contextmanager
def converting(converter: Converter) -> Iterator[None]:
    """Let `converter` call the conversion webhooks that the block needs."""
    token = _converter.set(converter)
    try:
        yield
    finally:
        _converter.reset(token)


def uses_webhook(row: Resource) -> bool:
    """Return whether a webhook converts between the versions of a resource."""
    return isinstance(row, CustomResource) and has_conversion_webhook(row.definition)


def from_storage(row: CustomResource, stored: Obj) -> Obj:
    """Return a stored object as `row` serves it. One that is older than the definition gets today's defaults."""
    return convert(row, _defaulted(row, stored))


def all_from_storage(row: CustomResource, stored: Iterable[Obj]) -> list[Obj]:
    """Return `from_storage` of each object, with at most one call of a webhook."""
    objects = [_defaulted(row, each) for each in stored]
    others = [each for each in objects if each["apiVersion"] != row.api_version]
    converted = iter(_convert_all(row, others) if others else ())
    return [each if each["apiVersion"] == row.api_version else next(converted) for each in objects]


def _defaulted(row: CustomResource, stored: Obj) -> Obj:
    is_current = revision_of(stored) > row.revision and stored["kind"] == row.kind
    if is_current and stored["apiVersion"] == row.api_version:
        return with_default_status(row, stored)
    source = row.versions.get(stored["apiVersion"].rpartition("/")[2])
    if source is None:
        raise ApiError(UNKNOWN_VERSION.format(api_version=stored["apiVersion"]))
    obj = _copy(stored) | {"kind": row.kind}
    prune(source, obj)
    defaulted = _copy(obj)
    with suppress(TooLarge):  # served without its defaults, so that you can still read and delete it
        default(source, defaulted)
        obj = defaulted
    return obj


def with_default_status(row: CustomResource, obj: Obj) -> Obj:
    """Return `obj` with the default of an absent status. With the status subresource, a create stores none."""
    if "status" in obj or "default" not in row.schema.get("properties", {}).get("status", {}):
        return obj
    defaulted = _copy(obj)
    try:
        default(row, defaulted)
    except TooLarge:
        return obj
    return defaulted


def convert(row: CustomResource, obj: Obj) -> Obj:
    """Return `obj` in the version of `row`. Raises ApiError if its webhook fails."""
    return obj if obj["apiVersion"] == row.api_version else _convert_all(row, [obj])[0]


def _convert_all(row: CustomResource, objects: Sequence[Obj]) -> list[Obj]:
    if not uses_webhook(row):
        converted = [_copy(each) | {"apiVersion": row.api_version} for each in objects]
    elif (converter := _converter.get()) is not None:
        converted = converter(row, objects)
    else:
        raise NeedsWebhook(WEBHOOK_FAILED.format(api_version=objects[0]["apiVersion"], kind=row.kind, why=NO_WEBHOOK))
    for each in converted:
        prune(row, each)
    return converted


def _copy(obj: Obj) -> Obj:
    return clone(obj | {"metadata": {}}) | {"metadata": obj["metadata"]}
