"""`kubectl apply`, `create -f` and `replace`: send the objects of manifests.

Without `--server-side`, apply works as in kubectl: it keeps the manifest in an annotation, and patches the object with
the difference between that annotation, the new manifest and the stored object.
"""

from collections.abc import Callable, Generator
from contextlib import suppress
from typing import Any

from core.lib.apimachinery.templates.govalues import go_json
from core.lib.kube import nesting
from core.lib.kube.errors import ApiError, Conflict, Invalid, NotFound
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.requests import PatchType
from core.lib.kube.wellknown import LAST_APPLIED
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, Step, raise_all
from core.terminal.kubectl.cli.output import dry_run, object_printer, report, write_options
from core.terminal.kubectl.cli.verbs.deleting import await_deletion
from core.terminal.kubectl.client import AGENT
from core.terminal.kubectl.manifest.migration import take_over_fields
from core.terminal.kubectl.manifest.threeway import create_patch, patch_type_of
from core.terminal.kubectl.object_actions import delete, place
from core.terminal.kubectl.printers.formats import as_list
from core.terminal.kubectl.target import Target

VALIDATION = {"strict": "Strict", "true": "Strict", "warn": "Warn", "ignore": "Ignore", "false": "Ignore"}
BAD_VALIDATION = 'error: invalid - validate option "{value}"; must be one of: strict (or true), warn, ignore (or false)'
NO_ANNOTATION = (
    "Warning: resource {resource}/{name} is missing the {annotation} annotation which is required by kubectl apply. "
    "kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or "
    "kubectl apply. The missing annotation will be patched automatically.\n"
)
PATCH_FAILED = (
    'error when applying patch:\n{patch}\nto:\nResource: "{group}/{version}, Resource={plural}", GroupVersionKind: '
    '"{group}/{version}, Kind={kind}"\nName: "{name}", Namespace: "{namespace}"\nfor: "{path}": error when patching "{path}"'
)
GET_FAILED = (
    'error when retrieving current configuration of:\nResource: "{group}/{version}, Resource={plural}", GroupVersionKind: '
    '"{group}/{version}, Kind={kind}"\nName: "{name}", Namespace: "{namespace}"\nfrom server for: "{path}"'
)
CONFLICT_ADVICE = (
    "\nOther managers own these fields. Use --force-conflicts to take ownership, or remove the fields from your manifest."
    "\nSee https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"
)
BEING_DELETED = "Warning: Detected changes to resource {name} which is currently being deleted.\n"
NOT_MIGRATED = "Warning: failed to migrate the fields of client-side apply; the next apply tries again: {why}\n"
EMPTY_NAME = "resource name may not be empty"
GENERATED_NAME = "error: from {prefix}: cannot use generate name with apply"
ONLY_SERVER_SIDE = "error: --force-conflicts only works with --server-side"
NO_CLIENT_DRY_RUN = "error: --dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)"
NO_FORCE_ON_SERVER = "error: --force cannot be used with --server-side"
NO_FORCED_SERVER_DRY_RUN = "error: --dry-run=server cannot be used with --force"
NO_FORCED_DRY_RUN = "error: --dry-run can not be used when --force is set"


def apply(call: Invocation) -> Output:
    """Create or update each object. With `-o`, several objects are printed as one List."""
    is_server_side = call.command.has("server-side")
    if call.command.has("force-conflicts") and not is_server_side:
        raise Failed(ONLY_SERVER_SIDE)
    if is_server_side and dry_run(call) == "client":
        raise Failed(NO_CLIENT_DRY_RUN)
    if call.command.has("force") and (is_server_side or dry_run(call) == "server"):
        raise Failed(NO_FORCE_ON_SERVER if is_server_side else NO_FORCED_SERVER_DRY_RUN)
    is_listed = call.command.value("output") not in ("", "name")
    results: list[Obj] = []

    def apply_one(path: str, target: Target, obj: Obj) -> Output:
        if not target.name and (prefix := obj["metadata"].get("generateName")):
            raise Failed(GENERATED_NAME.format(prefix=prefix))
        if is_server_side:
            result, operation = apply_on_server(call, target, obj), "serverside-applied"
            if not dry_run(call):
                result = yield from migrate(call, target, obj, result)
        else:
            current = stored(call, path, target)
            if current and LAST_APPLIED not in annotations_of(current):
                warning = NO_ANNOTATION.format(resource=target.row.plural, name=target.name, annotation=LAST_APPLIED)
                yield Notice(warning)
            obj = with_configuration(obj)
            try:
                result, operation = apply_on_client(call, path, target, obj, current)
            except Conflict, Invalid:
                if current is None or not call.command.has("force"):
                    raise
                delete(call.client, target)
                yield from await_deletion(call, {target: current})
                result, operation = create_or_restore(call, path, target, obj, current), "configured"
        if is_deleting(result):
            yield Notice(BEING_DELETED.format(name=target.name))
        results.append(result)
        yield "" if is_listed else report(call, result, operation)

    errors = yield from for_each_document(call, apply_one)
    raise_all(errors)
    if is_listed:
        yield object_printer(call)(as_list(results) if results[1:] else results[0])


def apply_on_server(call: Invocation, target: Target, obj: Obj) -> Obj:
    """Let the API server merge the object. Raises Failed, ApiError."""
    if not target.name:
        raise Failed(f"error: {EMPTY_NAME}")
    options = manifest_options(call, AGENT) | {"force": call.command.has("force-conflicts")}
    try:
        return call.client.ask("patch", *place(target), body=obj, patch_type=PatchType.APPLY, options=options)
    except Conflict as error:
        raise Failed(f"error: {error.message}{CONFLICT_ADVICE}") from None


def migrate(call: Invocation, target: Target, obj: Obj, result: Obj) -> Generator[str, None, Obj]:
    """Take over the fields of client-side apply, and apply again to remove those that the manifest no longer has."""
    try:
        if take_over_fields(call.client, target, result, call.command.value("field-manager") or AGENT):
            return apply_on_server(call, target, obj)
    except (Failed, ApiError) as error:
        yield Notice(NOT_MIGRATED.format(why=error))
    return result


def apply_on_client(call: Invocation, path: str, target: Target, obj: Obj, current: Obj | None) -> tuple[Obj, str]:
    """Return the resulting object and what happened to it. Raises ApiError."""
    options = manifest_options(call, "kubectl-client-side-apply")
    if current is None:
        return send_new(call, path, target, obj, options), "created"
    try:
        original = nesting.loads(annotations_of(current).get(LAST_APPLIED, "{}"))
    except ValueError:
        original = {}
    patch = create_patch(target.row, original, obj, current)
    if not patch or dry_run(call) == "client":
        return current, "configured" if patch else "unchanged"
    try:
        result = call.client.ask(
            "patch", *place(target), body=patch, patch_type=patch_type_of(target.row), options=options
        )
    except ApiError as error:
        raise with_context(error, PATCH_FAILED.format(patch=go_json(patch), path=path, **fields_of(target))) from None
    return result, "configured"


def create_or_restore(call: Invocation, path: str, target: Target, obj: Obj, deleted: Obj) -> Obj:
    """Create an object in place of a deleted one. If that fails, create the deleted one again and raise ApiError."""
    options = manifest_options(call, "kubectl-client-side-apply")
    try:
        return send_new(call, path, target, obj, options)
    except ApiError:
        send_new(call, path, target, deleted, options)
        raise


def stored(call: Invocation, path: str, target: Target) -> Obj | None:
    """Return the stored object, or None. Raises Failed, ApiError."""
    if not target.name:
        raise Failed(f"error: {GET_FAILED.format(path=path, **fields_of(target))}: {EMPTY_NAME}")
    try:
        return call.get(target)
    except NotFound:
        return None
    except ApiError as error:
        raise with_context(error, GET_FAILED.format(path=path, **fields_of(target))) from None


def create(call: Invocation) -> Output:
    """Create each object, which must not exist yet."""

    def create_one(path: str, target: Target, obj: Obj) -> Output:
        obj = with_configuration(obj) if call.command.has("save-config") else obj
        yield report(call, send_new(call, path, target, obj, manifest_options(call)), "created")

    raise_all((yield from for_each_document(call, create_one)))


def replace(call: Invocation) -> Output:
    """Replace each object. With `--force`, delete it and create it again."""
    options = manifest_options(call)
    if call.command.has("force"):
        if dry_run(call):
            raise Failed(NO_FORCED_DRY_RUN)
        existing = {each: obj for each in call.targets() if each.name and (obj := stored(call, "", each))}
        for target in existing:
            yield f"{delete(call.client, target)}\n"
        yield from await_deletion(call, existing)

    def replace_one(path: str, target: Target, obj: Obj) -> Output:
        if call.command.has("force"):
            obj = call.client.ask("create", target.row, target.namespace, body=unversioned(obj), options=options)
        elif dry_run(call) != "client":
            if not target.name:
                raise Failed(f'error: error when replacing "{path}": {EMPTY_NAME}')
            try:
                if not obj["metadata"].get("resourceVersion"):
                    with suppress(NotFound):  # an update creates some kinds
                        obj["metadata"]["resourceVersion"] = call.get(target)["metadata"]["resourceVersion"]
                subresource = call.command.value("subresource")
                obj = call.client.ask("update", *place(target), body=obj, options=options, subresource=subresource)
            except ApiError as error:
                raise with_context(error, f'error when replacing "{path}"') from None
        yield report(call, obj, "replaced")

    raise_all((yield from for_each_document(call, replace_one)))


def for_each_document(
    call: Invocation, action: Callable[[str, Target, Obj], Output]
) -> Generator[str | Step | None, None, list[Exception]]:
    """Run an action on each object of the manifests, with its namespace filled in, and return the errors."""
    documents, errors = call.mapped_documents()
    for path, document in documents:
        try:
            target, meta = call.target_of(document), document.obj.get("metadata")
            meta = {**(meta if isinstance(meta, dict) else {}), "namespace": target.namespace}
            if not target.namespace:
                del meta["namespace"]
            yield from action(path, target, {**document.obj, "metadata": meta})
        except (Failed, ApiError) as error:
            errors.append(error)
    return errors


def send_new(call: Invocation, path: str, target: Target, obj: Obj, options: dict[str, Any]) -> Obj:
    """Create an object, except in a client dry run. Raises ApiError."""
    if dry_run(call) == "client":
        return obj
    try:
        return call.client.ask("create", target.row, target.namespace, body=unversioned(obj), options=options)
    except ApiError as error:
        raise with_context(error, f'error when creating "{path}"') from None


def unversioned(obj: Obj) -> Obj:
    """Return an object without its resourceVersion, which a create request must not have."""
    return obj | {"metadata": {name: value for name, value in obj["metadata"].items() if name != "resourceVersion"}}


def with_configuration(obj: Obj) -> Obj:
    """Return an object with its own JSON in the last-applied annotation."""
    given = obj["metadata"].get("annotations")
    annotations = {key: value for key, value in given.items() if key != LAST_APPLIED} if isinstance(given, dict) else {}
    bare = obj | {"metadata": obj["metadata"] | {"annotations": annotations}}
    return obj | {"metadata": obj["metadata"] | {"annotations": annotations | {LAST_APPLIED: f"{go_json(bare)}\n"}}}


def manifest_options(call: Invocation, manager: str = "") -> dict[str, Any]:
    """Return the options of a write, with the field validation that `--validate` selects. Raises Failed."""
    value = call.command.value("validate", "strict")
    if value not in VALIDATION:
        raise Failed(BAD_VALIDATION.format(value=value))
    return write_options(call, manager) | {"fieldValidation": VALIDATION[value]}


def fields_of(target: Target) -> dict[str, str]:
    """Return the placeholders of PATCH_FAILED and GET_FAILED."""
    row = target.row
    kind = {"group": row.group, "version": row.version, "plural": row.plural, "kind": row.kind}
    return kind | {"name": target.name, "namespace": target.namespace}


def with_context(error: ApiError, context: str) -> ApiError:
    """Return a copy of an error whose message starts with what kubectl was doing."""
    kind = next((each for each in (Conflict, Invalid) if isinstance(error, each)), ApiError)  # those that callers match
    return kind(f"{context}: {error.message}", code=error.code, reason=error.reason, details=error.details)
