"""The handlers for create, update and patch, which take an authorized request to a staged write.

decode → mutating admission → defaulting → the resource's strategy → validation → validating admission → stage. An update
that changes nothing still passes admission, but makes no revision, as in the real server. What is compared, owned,
answered and stored is the `completed` object; what is validated is the one before, which says what was left out.
"""

from collections.abc import Callable

import orjson

from core.kubernetes.apiserver import admission
from core.kubernetes.apiserver.access.authorization import attributes_of, authorize
from core.kubernetes.apiserver.admission import Attempt
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.store.encryption import record_key
from core.kubernetes.apiserver.strategies import strategy_of
from core.kubernetes.apiserver.strategies.secrets import key_pair_warnings
from core.kubernetes.apiserver.verbs import (
    chaos_experiments,
    decoding,
    effectless,
    ownership,
    podlimit,
    stand_in_controllers,
)
from core.kubernetes.apiserver.verbs.customresources import check_create, finalizer_warnings
from core.kubernetes.apiserver.verbs.deleting import finish_if_released
from core.kubernetes.apiserver.verbs.reading import find
from core.kubernetes.apiserver.verbs.timerecords import record_counted_pods, record_writer, update_record
from core.lib.apimachinery.causes import WARNING, invalid_value
from core.lib.apimachinery.conversion import from_stored, spoken_row
from core.lib.apimachinery.customversions import convert
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.patches import apply_patch
from core.lib.apimachinery.structs import completed
from core.lib.apimachinery.validation import Cause, can_be_slow, invalid, validate_create, validate_update
from core.lib.apimachinery.warnings import warnings_for
from core.lib.kube.aliases import aliases_of
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest, UnsupportedMediaType, already_exists, conflict
from core.lib.kube.gateways.classes import gateway_warnings
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES, controller_warnings
from core.lib.kube.names import generated
from core.lib.kube.objects import Obj, clone, take_over
from core.lib.kube.requests import CREATED, PatchType, Request
from core.lib.kube.resources import LEASES, RBAC, Resource
from core.lib.kube.timerecord import without_record
from core.lib.kube.times import timestamp
from core.lib.kube.users import users_warnings
from core.lib.language import noted

GENERATE_TRIES = 8

VERSION_ON_CREATE = "resourceVersion should not be set on objects to be created"
VERSION_ON_UPDATE = "must be specified for an update"
NO_NAME = "the name of the object ({name} based on URL) was undeterminable: name must be provided"
DONE, VALID = noted("done"), noted("valid")
UID_PRECONDITION = (
    "StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed:"
    " UID in precondition: {given}, UID in object meta: {actual}"
)

CREATED_BY_UPDATE = frozenset(
    {"endpoints", "events", "limitranges", "services", LEASES, "runtimeclasses.node.k8s.io"}
    | {f"{plural}.{RBAC}" for plural in ("roles", "rolebindings", "clusterroles", "clusterrolebindings")}
)
"""The resources of which a PUT creates a missing object, if the user may also create it."""

SYSTEM_FIELDS = (
    "uid",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "selfLink",  # holds the time record
    "generation",
)


def create(row: Resource, request: Request, batch: Batch) -> Obj:
    """Create the object in the request's body. Raises AlreadyExists, or Invalid with all validation errors."""
    obj = decoded(row, request, batch)
    _warn(row, request, batch, obj, None)
    return _create(row, request, batch, obj)


def _create(row: Resource, request: Request, batch: Batch, obj: Obj) -> Obj:
    meta = obj["metadata"]
    if meta.get("resourceVersion"):
        raise BadRequest(VERSION_ON_CREATE)
    for name in SYSTEM_FIELDS:
        meta.pop(name, None)
    # Mutating admission sees no generated name. Drawing it first keeps the names that each seed has always given.
    prefix = None if meta.get("name") else meta.get("generateName")
    drawn = generate_name(row, request, batch, prefix) if prefix else ""
    if not request.is_apply:
        _record_created(row, request, batch, obj)
    if isinstance(row, CustomResource):
        check_create(row, meta.get("name", ""))
    attempt = Attempt(
        "create", row, "", request.namespace, meta.get("name", ""), request.user, obj, None, request.is_dry_run
    )
    admission.mutate(attempt, batch)
    if not meta.get("name") and (admitted := meta.get("generateName")):
        meta["name"] = drawn if admitted == prefix else generate_name(row, request, batch, admitted)
    attempt.name = meta.get("name", "")
    apply_defaults(row, obj)
    chaos_experiments.admit(attempt, request, batch)
    batch.trace.note(Stage.DEFAULTING, DONE)
    strategy = strategy_of(row)
    strategy.prepare_create(obj, batch)
    _validate(batch, validate_create, row, obj)
    _warn_as_kubernetes(row, request, obj, None)
    _warn_about_images(row, request, batch, obj, None)
    meta["creationTimestamp"] = timestamp(batch.now)
    if strategy.has_generation:
        meta["generation"] = 1
    admission.validate(attempt, batch)
    if batch.find(row.name, request.namespace, meta["name"]) is not None:
        raise already_exists(row.name, meta["name"])
    obj = completed(row, obj)
    if "uid" not in meta:  # a strategy may have needed it already
        meta["uid"] = batch.new_uid()
    update_record(row, request, None, obj, batch.now)
    record_writer(attempt, request, obj)
    request.code = CREATED
    stored = batch.put(row, obj, None, request)
    strategy.settle(stored, None, batch, request)
    stand_in_controllers.report(row, request, batch, stored)
    return strategy.as_created(stored)


def _record_created(row: Resource, request: Request, batch: Batch, obj: Obj) -> None:
    """Set a new object's `managedFields`. The client owns its fields and their defaults, but not what admission adds."""
    if request.is_component and "managedFields" not in obj["metadata"]:
        return
    full = clone(obj)
    apply_defaults(row, full)
    if strategy_of(row).has_status:
        full.pop("status", None)  # a client may send one, but what is created begins with the server's
    ownership.record(row, request, None, full, batch)
    if "managedFields" in full["metadata"]:
        obj["metadata"]["managedFields"] = full["metadata"]["managedFields"]


def update(row: Resource, request: Request, batch: Batch) -> Obj:
    """Replace an object with the request's body. Raises Conflict if it has changed since the client read it."""
    new = decoded(row, request, batch)
    is_new = is_unversioned(new) and "uid" not in new["metadata"]
    if is_new and row.name in CREATED_BY_UPDATE and batch.find(row.name, request.namespace, request.name) is None:
        return create_by_update(row, request, batch, new)
    old = find(row, request, batch)
    check_preconditions(row, request, new, old)
    return replace(row, request, batch, old, new)


def create_by_update(row: Resource, request: Request, batch: Batch, obj: Obj) -> Obj:
    """Create the object that an update names, if the user may also create it."""
    _check_name(request, obj)
    authorize(batch.authorizer, request.user, attributes_of(request)._replace(verb="create"))
    _warn(row, request, batch, obj, None)
    return _create(row, request, batch, obj)


def _check_name(request: Request, obj: Obj) -> None:
    name = obj["metadata"].get("name")
    if not name and not request.is_apply and not request.subresource:
        raise BadRequest(NO_NAME.format(name=request.name))
    if name and name != request.name:
        raise BadRequest(ownership.NAME_MISMATCH.format(given=name, wanted=request.name))


def patch(row: Resource, request: Request, batch: Batch) -> Obj:
    """Apply the request's patch to an object. A server-side apply also creates a missing object."""
    if request.is_apply and batch.find(row.name, request.namespace, request.name) is None:
        return _create_by_apply(row, request, batch)
    old = find(row, request, batch)
    new = patched(row, request, old, batch)
    check_preconditions(row, request, new, old)
    return replace(row, request, batch, old, new)


def _create_by_apply(row: Resource, request: Request, batch: Batch) -> Obj:
    """Create a missing object from a server-side apply, which needs the `create` permission."""
    authorize(batch.authorizer, request.user, attributes_of(request)._replace(verb="create"))
    obj = ownership.applied(row, request, None, batch)
    _warn(row, request, batch, obj, None)
    batch.trace.note(Stage.DECODE, noted("applied as a new {kind}", kind=row.kind))
    return _create(row, request, batch, obj)


def decoded(row: Resource, request: Request, batch: Batch) -> Obj:
    """The object in the request's body."""
    obj = decoding.decode(row, request)
    note_decoded(row, batch)
    return obj


def note_decoded(row: Resource, batch: Batch) -> None:
    """Add the line of the decoding stage to the trace."""
    if batch.trace.is_recorded:
        batch.trace.note(Stage.DECODE, noted("decoded as {kind}", kind=row.kind))


def patched(row: Resource, request: Request, current: Obj, batch: Batch) -> Obj:
    """A new object: `current` with the request's patch applied."""
    batch.trace.at = Stage.DECODE
    new = _patched(row, request, without_record(current), batch)
    batch.trace.note(Stage.DECODE, noted("patched: {patch_type}", patch_type=request.patch_type))
    return new


def _patched(row: Resource, request: Request, current: Obj, batch: Batch) -> Obj:
    if request.patch_type is None:
        raise UnsupportedMediaType
    if request.is_apply:
        return ownership.applied(row, request, current, batch)
    spoken = spoken_row(row, request)
    decoding.check_size(orjson.dumps(request.body))
    # Copied, because a patch shares with the current object what it leaves alone, and the stages after it change in place.
    made = apply_patch(spoken, request.patch_type, from_stored(spoken, current), request.body)
    new = decoding.unpack(orjson.dumps(made))
    if isinstance(row, CustomResource):
        return decoding.accept(row, request, new)
    if request.patch_type is PatchType.STRATEGIC:  # patches fields of the type that is there, whatever it says it is
        new |= {"kind": spoken.kind, "apiVersion": spoken.api_version}
    return decoding.accept_patched(row, request, new)


def check_preconditions(row: Resource, request: Request, new: Obj, old: Obj) -> None:
    """Check that an update's name matches the URL, and that its UID and resourceVersion match the stored object.

    The strategy decides whether a resourceVersion is required (registry/generic/registry/store.go, Update).
    """
    meta, current = new["metadata"], old["metadata"]
    _check_name(request, new)
    if meta.get("uid", current["uid"]) != current["uid"]:
        key = row.storage_key(request.namespace, request.name)
        raise conflict(
            row.name, request.name, UID_PRECONDITION.format(key=key, given=meta["uid"], actual=current["uid"])
        )
    if is_unversioned(new):
        if not strategy_of(row).unconditional_update:
            # The real server knows only the resource there, so the resource stands where else the kind would.
            raise invalid(row.title, request.name, [invalid_value("metadata.resourceVersion", 0, VERSION_ON_UPDATE)])
    elif meta["resourceVersion"] != current["resourceVersion"]:
        raise conflict(row.name, request.name)


def is_unversioned(obj: Obj) -> bool:
    """Return whether an object's resourceVersion is missing, empty or `0`, which makes an update unconditional."""
    return obj["metadata"].get("resourceVersion") in (None, "", "0")


def replace(
    row: Resource,
    request: Request,
    batch: Batch,
    old: Obj,
    new: Obj,
    prepare: Callable[[Obj, Obj, Batch], None] | None = None,
) -> Obj:
    """Admit, validate and stage an update from `old` to `new`. `prepare` overrides the strategy's `prepare_update`."""
    strategy = strategy_of(row)
    meta, current = new["metadata"], old["metadata"]
    take_over(meta, current, SYSTEM_FIELDS)
    meta["name"] = request.name
    if row.namespaced:
        meta["namespace"] = request.namespace
    _warn(row, request, batch, new, old)
    subresource, user = request.subresource, request.user
    attempt = Attempt("update", row, subresource, request.namespace, request.name, user, new, old, request.is_dry_run)
    admission.mutate(attempt, batch)
    apply_defaults(row, new)
    chaos_experiments.admit(attempt, request, batch)
    managed = meta.get("managedFields")
    (prepare or strategy.prepare_update)(new, old, batch)
    meta = new["metadata"]
    if managed is not None:
        meta["managedFields"] = managed
    draft, new = new, completed(row, new)
    meta = new["metadata"]
    if strategy.has_generation and subresource != "status" and strategy.content(new) != strategy.content(old):
        meta["generation"] = current.get("generation", 0) + 1
    meta["resourceVersion"] = current["resourceVersion"]
    ownership.record(row, request, old, new, batch)
    update_record(row, request, old, new, batch.now)
    record_writer(attempt, request, new)
    if row.name == "jobs.batch" and subresource == "status":
        record_counted_pods(new, batch.all("pods", request.namespace))
    record_key(batch.configuration, row, new)
    if new == old and not _needs_rewrite(row, request, batch, new):
        admission.validate(attempt, batch)
        return old
    _validate(batch, validate_update, row, draft, old, subresource, new)
    _warn_as_kubernetes(row, request, new, old)
    _warn_about_images(row, request, batch, new, old)
    admission.validate(attempt, batch)
    if finish_if_released(row, request, batch, old, new):
        return new
    stored = batch.put(row, new, old, request)
    strategy.settle(stored, old, batch, request)
    stand_in_controllers.report(row, request, batch, stored)
    return stored


def _needs_rewrite(row: Resource, request: Request, batch: Batch, obj: Obj) -> bool:
    """Whether an unchanged custom object is stored in an earlier version, or without the defaults that it is read with."""
    if not isinstance(row, CustomResource):
        return False
    return convert(row.storage_version, obj) != batch.find(row.name, request.namespace, request.name)


def _warn(row: Resource, request: Request, batch: Batch, new: Obj, old: Obj | None) -> None:
    """Warn an external client of fields that have no effect, and of more pods than the cluster may have."""
    if not request.is_component:
        request.warnings += effectless.no_effect_warnings(row.name, new, old)
        request.warnings += podlimit.warnings(row.name, new, batch.transaction.cluster.limits.pods)


def _warn_as_kubernetes(row: Resource, request: Request, new: Obj, old: Obj | None) -> None:
    """Add Kubernetes' own warnings for a valid object. Components skip the checks."""
    if not request.is_component and request.subresource != "status":
        request.warnings += warnings_for(row.name, new, old)
        if isinstance(row, CustomResource):
            request.warnings += finalizer_warnings(new, old)
        elif row.name == "secrets":
            request.warnings += key_pair_warnings(new)


def _warn_about_images(row: Resource, request: Request, batch: Batch, new: Obj, old: Obj | None) -> None:
    """Warn an external client of unknown images and invalid image descriptions in a valid object."""
    if not request.is_component and batch.kubelets is not None:
        if row.name == INGRESSES:
            request.warnings += controller_warnings(
                new, lambda name: batch.find(INGRESS_CLASSES, "", name), aliases_of(batch.find)
            )
        request.warnings += gateway_warnings(batch.find, row.name, new)
        request.warnings += users_warnings(row.name, new)
        request.warnings += batch.kubelets.image_warnings(row.name, new, old, batch.find)


def _validate(batch: Batch, check: Callable[..., list[Cause]], row: Resource, obj: Obj, *more: object) -> None:
    """Run the validation function `check` on an object, and raise Invalid with all its errors."""
    causes = batch.outside(check, row, obj, *more) if can_be_slow(row, obj) else check(row, obj, *more)
    if causes:
        batch.trace.request.warnings += [str(cause) for cause in causes if cause.reason == WARNING]
        causes = [cause for cause in causes if cause.reason != WARNING]
    if causes:
        error = invalid(row, obj["metadata"].get("name", ""), causes)
        batch.trace.refuse(Stage.VALIDATION, error.message)
        raise error
    batch.trace.note(Stage.VALIDATION, VALID)


def generate_name(row: Resource, request: Request, batch: Batch, prefix: str) -> str:
    """Return a name for `generateName`: the prefix and five random characters, retrying if it is taken."""
    for _ in range(GENERATE_TRIES):
        name = generated(prefix, batch.random)
        if batch.find(row.name, request.namespace, name) is None:
            return name
    return name
