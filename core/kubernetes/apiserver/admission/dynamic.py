"""The base of the plugins for policies and webhooks, and the AdmissionRequest that they see.

Reference: `admission.k8s.io/v1`, and apiserver `pkg/admission/plugin/webhook/request/admissionreview.go`.
"""

from functools import lru_cache

from core.kubernetes.apiserver.admission.base import CONNECT, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.verbs.decoding import NAMESPACE_MISMATCH, WITH_SPEC
from core.lib.apimachinery.causes import invalid, invalid_value
from core.lib.apimachinery.conversion import from_stored, spoken_row, to_stored
from core.lib.apimachinery.customversions import convert
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.structs import completed
from core.lib.apimachinery.validation.common import IMMUTABLE
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj, clone, take_over
from core.lib.kube.resources import ADMISSION, SUBRESOURCES, Resource
from core.lib.kube.timerecord import without_record

PROTECTED = (
    *("namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp"),
    *("deletionGracePeriodSeconds", "selfLink"),  # selfLink holds the time record
)
"""The metadata that a mutation cannot change."""
OPTIONS = {
    "create": ("dryRun", "fieldManager", "fieldValidation"),
    "update": ("dryRun", "fieldManager", "fieldValidation"),
    "delete": ("dryRun", "gracePeriodSeconds", "orphanDependents", "preconditions", "propagationPolicy"),
    CONNECT: (),
}


class DynamicPlugin(Plugin):
    """An admission plugin that is configured by API objects: policies or webhook configurations."""

    writes_trace = True

    @classmethod
    def handles(cls, resource: str, subresource: str, verb: str) -> bool:
        """Handle every resource except policies and webhook configurations, so that you can always remove a faulty one."""
        return not resource.endswith(f".{ADMISSION}")

    def configurations(self, attempt: Attempt, batch: Batch) -> list[Obj]:
        """Return the configuring objects by name."""
        if _is_indirect(attempt, batch):
            return []
        found = sorted(batch.all(self.configured_by), key=lambda obj: obj["metadata"]["name"])
        if batch.write_filter is None:
            return found
        skips, request = batch.write_filter.skips_admission, batch.trace.request
        return [obj for obj in found if not skips(self.configured_by, obj["metadata"]["name"], request)]


def admission_request(attempt: Attempt, batch: Batch, row: Resource) -> Obj:
    """Return the AdmissionRequest without its `uid`, in the version `row` that a rule matched."""
    request = batch.trace.request
    requested = spoken_row(attempt.row, request)
    options = {name: request.options[name] for name in OPTIONS[attempt.verb] if request.options.get(name) is not None}
    options = {"kind": f"{attempt.verb.title()}Options", "apiVersion": "meta.k8s.io/v1", **options}
    hides_dry_run = batch.write_filter is not None and batch.write_filter.hides_dry_run(request)
    if hides_dry_run:
        options.pop("dryRun", None)
    optional = {
        "subResource": attempt.subresource,
        "requestSubResource": attempt.subresource,
        "name": attempt.name,
        "namespace": attempt.name if row.name == "namespaces" else attempt.namespace,
    }
    return {
        "kind": _kind(row, attempt.subresource),
        "resource": _resource(row),
        "requestKind": _kind(requested, attempt.subresource),
        "requestResource": _resource(requested),
        **{name: value for name, value in optional.items() if value},
        "operation": attempt.verb.upper(),
        "userInfo": attempt.user.info,
        "object": versioned(attempt, attempt.obj, row),
        "oldObject": versioned(attempt, attempt.old, row),
        "dryRun": attempt.is_dry_run and not hides_dry_run,
        "options": None if attempt.verb == CONNECT else options,
    }


def versioned(attempt: Attempt, obj: Obj | None, row: Resource) -> Obj | None:
    """Return a copy of the request's new or old object with its defaults, in the version `row`."""
    if obj is None or has_own_kind(attempt.subresource):
        return obj and clone(obj)
    copy = clone(without_record(obj))
    apply_defaults(attempt.row, copy)
    copy = completed(attempt.row, copy)
    return convert(row, copy) if isinstance(row, CustomResource) else from_stored(row, copy)


def replace_object(attempt: Attempt, mutated: Obj, row: Resource) -> None:
    """Make `attempt.obj` equal to `mutated`, which has the version `row`. Raises ApiError if it moved.

    The object and its metadata change in place, because the handler holds both.
    """
    obj, new = attempt.obj, clone(mutated)
    assert obj is not None
    if not has_own_kind(attempt.subresource):
        new = convert(attempt.row, new) if isinstance(attempt.row, CustomResource) else to_stored(row, new)
    metadata, new_metadata = obj["metadata"], new.get("metadata") or {}
    if attempt.row.namespaced and (new_metadata.get("namespace") or attempt.namespace) != attempt.namespace:
        raise BadRequest(NAMESPACE_MISMATCH)
    if attempt.old is not None and new_metadata.get("name") != metadata.get("name"):
        cause = invalid_value("metadata.name", new_metadata.get("name", ""), IMMUTABLE)
        raise invalid(attempt.row, attempt.name, [cause])
    take_over(new_metadata, metadata, PROTECTED)
    if attempt.row.name in WITH_SPEC and not has_own_kind(attempt.subresource):
        new.setdefault("spec", {})
    metadata.clear()
    metadata.update(new_metadata)
    obj.clear()
    obj.update(new, metadata=metadata)
    attempt.is_mutated = True


def has_own_kind(subresource: str) -> bool:
    """Whether the body of a request for the subresource is an object such as a Scale or an Eviction."""
    return bool(subresource and SUBRESOURCES[subresource].kind)


@lru_cache(maxsize=256)
def _own_row(parent: str, subresource: str) -> Resource:
    part = SUBRESOURCES[subresource]
    kind = part.kind.format(kind=parent)
    return Resource(part.group, part.version, kind, f"{kind.lower()}s")


def body_row(row: Resource, subresource: str) -> Resource:
    """Return the row that describes the object of a request for a subresource of `row`, or for `row` itself."""
    return _own_row(row.kind, subresource) if has_own_kind(subresource) else row


def _is_indirect(attempt: Attempt, batch: Batch) -> bool:
    """Whether this is the write that follows from a Scale or an Eviction, which was admitted in its place."""
    subresource = batch.trace.request.subresource
    return has_own_kind(subresource) and (attempt.obj or {}).get("kind") != body_row(attempt.row, subresource).kind


def _kind(row: Resource, subresource: str) -> Obj:
    source = body_row(row, subresource)
    return {"group": source.group, "version": source.version, "kind": source.kind}


def _resource(row: Resource) -> Obj:
    return {"group": row.group, "version": row.version, "resource": row.plural}
