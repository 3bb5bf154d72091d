"""Maintains `managedFields` for writes, and implements server-side apply.

What a client sends over HTTPS is recorded under its `fieldManager`, or what its user agent calls itself. The cluster's own
components write in-process and without a user agent: they are recorded only where a record exists already, so that the
thousands of pods, events and leases they write carry none. The rules are `core.lib.apimachinery.fields`.
"""

import orjson

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.options import MANAGER_MAX
from core.kubernetes.apiserver.verbs import decoding
from core.lib.apimachinery import customresources
from core.lib.apimachinery.conversion import from_stored, spoken_row, to_stored
from core.lib.apimachinery.fields import Author, apply, update
from core.lib.apimachinery.fields.created import first_entries
from core.lib.apimachinery.fields.typed import Malformed
from core.lib.apimachinery.structs import completed
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import Definition, definition_of
from core.lib.kube.errors import BadRequest, TooLarge, conflict
from core.lib.kube.nesting import is_too_deep
from core.lib.kube.objects import Obj, annotations_of, clone, take_over
from core.lib.kube.requests import NODE, Request
from core.lib.kube.resources import CRDS, Resource
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import LAST_APPLIED

KUBECTL = "kubectl"
"""Kept up to date for a client-side `kubectl apply` that may come after a server-side one."""

NAME_MISMATCH = "the name of the object ({given}) does not match the name on the URL ({wanted})"
FIELDS_MAX = 20_000
"""Fields of an object whose owners are told apart, about a second's work under the cluster's lock; more are not recorded."""
TOO_MANY_FIELDS = "server-side apply supports objects with at most {most} fields"

MANAGED = "metadata.managedFields must be nil"
MALFORMED = "failed to create typed patch object ({namespace}/{name}; {version}, Kind={kind}): {why}"
NO_SUCH_UID = "uid mismatch: the provided object specified uid {uid}, and no existing object was found"


def record(row: Resource, request: Request, old: Obj | None, new: Obj, batch: Batch) -> None:
    """Update `managedFields` in `new` with the fields that this request changed.

    A server-side apply has already done so, except one to `scale`, which counts as an update of the replicas.
    """
    if request.is_apply and request.subresource != "scale":
        return
    if request.subresource and old is not None:  # only a request to the main resource can rewrite the record
        take_over(new["metadata"], old["metadata"], ("managedFields",))
    given = new["metadata"].get("managedFields") or (old is not None and old["metadata"].get("managedFields"))
    if not given and request.is_component:
        return
    if request.is_component and request.subresource == "status":
        return
    if _fields(row, new) > FIELDS_MAX:
        new["metadata"].pop("managedFields", None)
        return
    if old is None and not (given or request.subresource) and not isinstance(row, CustomResource):
        if entries := first_entries(row, new, _manager(request), timestamp(batch.now)):
            new["metadata"]["managedFields"] = entries
        return
    author = Author(_manager(request), "Update", row.api_version, request.subresource)
    before, after = completed(row, old or {"metadata": {}}), completed(row, new)
    update(before, after, _schema(row), author, timestamp(batch.now))
    new["metadata"] = after["metadata"]


def applied(row: Resource, request: Request, current: Obj | None, batch: Batch) -> Obj:
    """Return the result of a server-side apply to `current`, which is None for a new object. Raises ApiError."""
    spoken = spoken_row(row, request)
    wanted = to_stored(spoken, _wanted(spoken, request))
    if _fields(row, wanted) + _fields(row, current or {}) > FIELDS_MAX:
        raise TooLarge(TOO_MANY_FIELDS.format(most=FIELDS_MAX))
    if current is None:
        if uid := wanted["metadata"].get("uid"):
            raise conflict(row.name, request.name, NO_SUCH_UID.format(uid=uid))
        current = {"apiVersion": row.api_version, "kind": row.kind, "metadata": {}}
    author = Author(request.options["fieldManager"], "Apply", "", request.subresource)
    force = bool(request.options.get("force"))
    last_applied = _last_applied(row, current) if author.manager == KUBECTL else None
    try:
        new = apply(current, wanted, _schema(row), author, timestamp(batch.now), force=force, last_applied=last_applied)
    except Malformed as error:
        # The real server answers 500 here; but it is the client who is to blame.
        version = row.api_version if row.group else f"/{row.version}"
        name, namespace = request.name, (request.body.get("metadata") or {}).get("namespace", "")
        raise BadRequest(
            MALFORMED.format(namespace=namespace, name=name, version=version, kind=row.kind, why=error)
        ) from None
    new = clone(new)
    annotations = new["metadata"].get("annotations") or {}
    if author.manager == KUBECTL and LAST_APPLIED in annotations:
        annotations[LAST_APPLIED] = orjson.dumps(wanted, option=orjson.OPT_SORT_KEYS).decode() + "\n"
    return decoding.accept(row, request, from_stored(spoken, new))


def _last_applied(row: Resource, obj: Obj) -> Obj | None:
    """Return the manifest of the last client-side apply, or None if the annotation is absent or unusable."""
    try:
        manifest = orjson.loads(annotations_of(obj).get(LAST_APPLIED, ""))
    except orjson.JSONDecodeError:
        return None
    if not isinstance(manifest, dict) or is_too_deep(manifest) or _fields(row, manifest) > FIELDS_MAX:
        return None
    return decoding.without_nulls(manifest) if manifest.get("apiVersion") == row.api_version else None


def _wanted(row: Resource, request: Request) -> Obj:
    """Return the apply configuration in the request's body, after checking that it matches the URL."""
    body = request.body
    if not isinstance(body, dict) or not isinstance(body.get("metadata", {}), dict):
        raise BadRequest(decoding.NOT_AN_OBJECT.format(kind=row.kind))
    wanted: Obj = decoding.without_nulls(body)
    meta = wanted.setdefault("metadata", {})
    if isinstance(row, CustomResource) or row.name == CRDS:  # a null can be a value here
        wanted = clone(body) | {"metadata": meta}
    if "managedFields" in meta:
        raise BadRequest(MANAGED)
    if meta.setdefault("name", request.name) != request.name:
        raise BadRequest(NAME_MISMATCH.format(given=meta["name"], wanted=request.name))
    decoding.accept_kind(row, wanted)
    decoding.accept_place(row, request, meta)
    if request.subresource == "status":
        return {name: wanted[name] for name in ("apiVersion", "kind", "metadata", "status") if name in wanted}
    if "status" in row.subresources:
        wanted.pop("status", None)
    return wanted


def _schema(row: Resource) -> Definition:
    return customresources.definition_of(row) if isinstance(row, CustomResource) else definition_of(row)


def _fields(row: Resource, obj: Obj) -> int:
    """About how many fields an object has. The versions of a CustomResourceDefinition have one owner, and count as one."""
    if row.name == CRDS and isinstance(obj.get("spec"), dict):
        obj = obj | {"spec": obj["spec"] | {"versions": None}}
    # Any list of a custom resource can be a set, whose items have owners too.
    return orjson.dumps(obj).count(b"," if isinstance(row, CustomResource) else b'":')


def _manager(request: Request) -> str:
    """Return a request's field manager: the `fieldManager` option, the user agent's program, or the component's name."""
    named = request.options.get("fieldManager") or request.user_agent.partition("/")[0]
    if not named and request.is_component:
        user = request.user.name
        named = "kubelet" if user.startswith(NODE) else user.rpartition(":")[2]
    return "".join(filter(str.isprintable, str(named)))[:MANAGER_MAX] or "unknown"
