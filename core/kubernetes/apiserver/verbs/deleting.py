"""delete and deletecollection: graceful deletion, finalizers, propagation.

Deleting happens in up to three steps, each its own revision: a deletion timestamp with a grace period (pods), then
finalizers that must be taken off by those who put them there, then the removal. The cascade to dependents is not done
here: `Foreground` and `Orphan` are finalizers that the garbage collector acts upon; `Background` lets it find out later.
Reference: apiserver `pkg/registry/rest/delete.go` and `generic/registry/store.go`.
"""

from typing import Any

from core.kubernetes.apiserver import admission
from core.kubernetes.apiserver.admission import Attempt
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.deferred import Call, Deferred
from core.kubernetes.apiserver.processing.webhook_calls import PendingCall
from core.kubernetes.apiserver.store import listing
from core.kubernetes.apiserver.strategies import strategy_of
from core.kubernetes.apiserver.strategies.base import Strategy
from core.kubernetes.apiserver.verbs.reading import find
from core.lib.kube.errors import Conflict, success
from core.lib.kube.objects import Obj, finalizers_of, is_deleting, with_own_metadata
from core.lib.kube.requests import ACCEPTED, Request
from core.lib.kube.resources import CRDS, Resource
from core.lib.kube.times import parse_timestamp, timestamp
from core.lib.kube.wellknown import FOREGROUND, ORPHAN

POLICIES = {
    # propagation policy → (finalizer it puts on, finalizers it takes off)
    "Orphan": (ORPHAN, (FOREGROUND,)),
    "Foreground": (FOREGROUND, (ORPHAN,)),
    "Background": (None, (ORPHAN, FOREGROUND)),
}

UID_MISMATCH = (
    "the UID in the precondition ({given}) does not match the UID in record ({actual}). The object might have been"
    " deleted and then recreated"
)
VERSION_MISMATCH = (
    "the ResourceVersion in the precondition ({given}) does not match the ResourceVersion in record ({actual}). The"
    " object might have been modified"
)


def delete(row: Resource, request: Request, batch: Batch) -> Obj:
    """Remove the object, or mark it when a grace period, finalizers or dependents keep it for a while."""
    options = request.options
    _warn(row, request)
    old = find(row, request, batch)
    check_wanted(row, old, options.get("preconditions") or {})
    strategy = strategy_of(row)
    user = request.user
    attempt = Attempt("delete", row, "", request.namespace, request.name, user, None, old, request.is_dry_run)
    admission.mutate(attempt, batch)
    admission.validate(attempt, batch)
    new = with_own_metadata(old)
    strategy.clean_up(new, batch, request)
    grace = strategy.grace_seconds(old, options)
    pending = _mark(new, _policy(strategy, old, options), grace, options, batch)
    removed = not pending and not _finalizers_left(new)
    if not removed and new["metadata"] != old["metadata"]:
        strategy.prepare_delete(new)
        if strategy.has_generation and not is_deleting(old) and row.name != CRDS:
            new["metadata"]["generation"] = old["metadata"].get("generation", 0) + 1
    if removed:
        _remove(row, request, batch, old)
        return strategy.as_deleted(old, batch) if strategy.returns_deleted else _success(row, old)
    if options.get("orphanDependents") is False:
        request.code = ACCEPTED  # for other ways to wait the real server keeps to 200, which old clients expect
    return new if new == old else batch.put(row, new, old, request)


def delete_collection(row: Resource, request: Request, batch: Batch) -> Obj:
    """Delete every object that the request selects, and return them as a list, in their previous state."""
    _warn(row, request)
    found = listing.answer(row, request, batch)
    calls: list[Call | PendingCall] = []  # of all objects, so that the request is not deferred once for each
    for obj in found["items"]:
        meta = obj["metadata"]
        one = Request(
            "delete",
            row.name,
            meta.get("namespace", ""),
            meta["name"],
            options=request.options,
            user=request.user,
            cause=request.cause,
            version=request.version,
        )
        try:
            delete(row, one, batch)
        except Deferred as deferred:
            calls += deferred.calls
    if calls:
        raise Deferred(*calls)
    return found


def finish_if_released(row: Resource, request: Request, batch: Batch, old: Obj, new: Obj) -> bool:
    """Remove an object whose deletion waited for the finalizers that this update takes off."""
    meta = new["metadata"]
    if not is_deleting(new) or _finalizers_left(new) or meta.get("deletionGracePeriodSeconds"):
        return False
    _remove(row, request, batch, old)
    return True


def _remove(row: Resource, request: Request, batch: Batch, old: Obj) -> None:
    """Stage an object's removal from etcd, and let its strategy clean up related objects."""
    batch.remove(row, old, request)
    strategy_of(row).settle(None, old, batch, request)


def check_wanted(row: Resource, old: Obj, wanted: dict[str, Any]) -> None:
    """Raise Conflict unless `old` meets the UID and resourceVersion preconditions of a deletion."""
    for name, text in (("uid", UID_MISMATCH), ("resourceVersion", VERSION_MISMATCH)):
        given, actual = wanted.get(name), old["metadata"][name]
        if given is not None and given != actual:
            details = (
                {"name": old["metadata"]["name"]} | ({"group": row.group} if row.group else {}) | {"kind": row.kind}
            )
            kind = f"{row.kind}.{row.group}" if row.group else row.kind
            why = text.format(given=given, actual=actual)
            raise Conflict(
                f'Operation cannot be fulfilled on {kind} "{old["metadata"]["name"]}": {why}', details=details
            )


def _mark(new: Obj, policy: str, grace: int, options: dict[str, Any], batch: Batch) -> bool:
    """Set the finalizers and the deletion timestamp that a delete needs. Return whether a grace period remains."""
    meta = new["metadata"]
    finalizers = list(meta.get("finalizers") or ())
    add, take_off = POLICIES.get(policy, (None, ()))
    if policy:
        finalizers = [name for name in finalizers if name not in take_off]
        if add is not None and add not in finalizers:
            finalizers.append(add)
    if finalizers:
        meta["finalizers"] = finalizers
    else:
        meta.pop("finalizers", None)
    if is_deleting(new):
        left = meta.get("deletionGracePeriodSeconds") or 0
        if not left:
            return False
        if grace >= left or (options.get("gracePeriodSeconds") is None and grace):
            return True
        asked_at = parse_timestamp(meta["deletionTimestamp"]) - left
        if asked_at < parse_timestamp(meta["creationTimestamp"]):
            asked_at = batch.now  # the grace period was longer than any time that can be written
        meta["deletionTimestamp"] = timestamp(asked_at + grace)
        meta["deletionGracePeriodSeconds"] = grace
        return grace > 0
    if grace or _finalizers_left(new):
        meta["deletionTimestamp"] = timestamp(batch.now + grace)
        meta["deletionGracePeriodSeconds"] = grace
    return grace > 0


def _warn(row: Resource, request: Request) -> None:
    warning = strategy_of(row).deletion_warning
    if warning and not _requested_policy(request.options):
        request.warnings.append(warning)


def _policy(strategy: Strategy, obj: Obj, options: dict[str, Any]) -> str:
    """Return the propagation policy to apply to a deletion, or '' to leave the finalizers as they are.

    The request's policy goes first, then a finalizer that the object already has, then the default of the kind.
    """
    if not strategy.collects_dependents:
        return ""
    has_finalizer = not {ORPHAN, FOREGROUND}.isdisjoint(finalizers_of(obj))
    return _requested_policy(options) or ("" if has_finalizer else strategy.default_propagation)


def _requested_policy(options: dict[str, Any]) -> str:
    """Return the propagation policy from DeleteOptions, including the legacy `orphanDependents`, or ''."""
    if options.get("orphanDependents") is not None:
        return "Orphan" if options["orphanDependents"] else "Background"
    return options.get("propagationPolicy") or ""


def _finalizers_left(obj: Obj) -> bool:
    """Return whether an object has finalizers, including the `spec.finalizers` of a Namespace."""
    return bool(obj["metadata"].get("finalizers")) or (
        (obj["apiVersion"], obj["kind"]) == ("v1", "Namespace") and bool((obj.get("spec") or {}).get("finalizers"))
    )


def _success(row: Resource, old: Obj) -> Obj:
    meta = old["metadata"]
    details = (
        {"name": meta["name"]} | ({"group": row.group} if row.group else {}) | {"kind": row.plural, "uid": meta["uid"]}
    )
    return success(details=details)
