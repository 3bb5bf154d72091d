"""Sends the API requests of a fix, to a copy or to the cluster itself."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from core.analysis.incidents.fixes.model import Edit, Fix, Operation, Verb
from core.lib.kube.errors import AlreadyExists, ApiError, Conflict, NotAuthorized, NotFound
from core.lib.kube.manifests import configuration_of, manifest_of
from core.lib.kube.objects import Key, Obj, clone, is_deleting, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import DRY_RUN, PatchType, Request
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.lib.language import tr
from core.simulator.faults import NothingToDo

Execute = Callable[[Request], Obj]
SELF_CONFLICTING = ("services", "priorityclasses.scheduling.k8s.io")
"""A dry run cannot create these while the old object holds a node port, or is the default."""


def apply_fix(fix: Fix, execute: Execute) -> None:
    """Perform a fix's operations. Raises ApiError, or NothingToDo before any write if an object has changed since."""
    are_independent = all(each.verb in (Verb.PATCH, Verb.RESTART) and each.edit.namespace for each in fix.operations)
    for operation in fix.operations:
        if not _deletes_pod(operation):
            _check_unchanged(operation.edit, execute)
        if original := operation.edit.original:  # you can copy only what you may read
            _check_unchanged(Edit(operation.edit.resource, *key_of(original), original, original), execute)
        for request in _requests(operation, **DRY_RUN):
            try:
                execute(request)
            except ApiError as error:  # other requests can depend on earlier ones
                if are_independent or isinstance(error, NotAuthorized):
                    raise
    for operation in fix.operations:
        perform(operation, execute)


def perform(operation: Operation, execute: Execute) -> None:
    """Send the requests of one operation. If a replacement is rejected, create the old object again. Raises ApiError."""
    first, *creation = _requests(operation)
    if creation and operation.edit.resource not in SELF_CONFLICTING:
        with suppress(AlreadyExists):  # admission comes first, and what rejects the new object may reject the old one
            execute(_requests(operation, **DRY_RUN)[-1])
    with suppress(*((NotFound, Conflict) if _deletes_pod(operation) else ())):
        execute(first)
    for request in creation:
        if request.resource in (CLAIMS, VOLUMES):  # it is unbound, and a paused cluster would keep its finalizer
            patch = {"metadata": {"finalizers": None}}
            with suppress(NotFound):
                execute(Request("patch", *operation.edit[:3], body=patch, patch_type=PatchType.MERGE))
        try:
            execute(request)
        except ApiError:
            execute(Request("create", *operation.edit[:2], body=recreation_manifest(operation.edit.before or {})))
            raise


def recreation_manifest(obj: Obj) -> Obj:
    """Return an object's manifest, with its owners and a node that the user has chosen."""
    manifest = manifest_of(obj)
    if owners := obj["metadata"].get("ownerReferences"):
        manifest["metadata"]["ownerReferences"] = owners
    specs = (each.get("fieldsV1", {}).get("f:spec", {}) for each in obj["metadata"].get("managedFields", ()))
    if obj["kind"] == "Pod" and node_of(obj) and any("f:nodeName" in each for each in specs):
        manifest["spec"]["nodeName"] = node_of(obj)
    return manifest


def _requests(operation: Operation, **options: Any) -> list[Request]:
    verb, edit, body, patch_type = operation
    body = body and clone(body)
    if verb in (Verb.PATCH, Verb.RESTART):
        return [Request("patch", *edit[:3], body=body, patch_type=patch_type, options=options)]
    create = Request("create", *edit[:2], body=body, options=options)
    if edit.before is None:
        return [create]
    options = options | {"propagationPolicy": "Background", "preconditions": {"uid": edit.before["metadata"]["uid"]}}
    if verb == Verb.DELETE:
        return [Request("delete", *edit[:3], options=options)]
    return [Request("delete", *edit[:3], options=options | {"gracePeriodSeconds": 0}), create]


def _deletes_pod(operation: Operation) -> bool:
    """Such a Pod has a controller, which may have replaced it already."""
    return operation.verb == Verb.DELETE and operation.edit.resource == "pods"


def _check_unchanged(edit: Edit, execute: Execute) -> None:
    if _has_changed(edit, execute):
        name = Key(edit.namespace, edit.name)
        raise NothingToDo(tr("{name} has changed since this fix was tried; find a fix again", name=name))


def _has_changed(edit: Edit, execute: Execute) -> bool:
    try:
        current = execute(Request("get", *edit[:3]))
    except NotFound:
        return edit.before is not None
    return edit.before is None or _version(current) != _version(edit.before)


def _version(obj: Obj) -> object:
    return obj["metadata"]["uid"], obj["metadata"].get("generation"), is_deleting(obj), configuration_of(obj)
