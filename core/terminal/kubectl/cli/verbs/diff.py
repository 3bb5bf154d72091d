"""`kubectl diff`: compares the stored objects with the result of a dry run of `kubectl apply`."""

from difflib import unified_diff

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.language import tr
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, error_text, raise_all
from core.terminal.kubectl.cli.verbs import applying
from core.terminal.kubectl.manifest.serialization import LINES_MAX, TOO_LONG
from core.terminal.kubectl.printers.formats import print_yaml, without_managed_fields
from core.terminal.kubectl.target import Target

DIFFERENT, TROUBLE = 1, 2  # exit statuses, as of diff(1)
MASK = "***"


def diff(call: Invocation) -> Output:
    """Print a unified diff for each object that would change."""
    dry_run = call.with_flag("dry-run", "server").with_flag("validate", "warn")
    different: list[Target] = []

    def compare(path: str, target: Target, obj: Obj) -> Output:
        if not target.name:
            raise Failed(f"error: {applying.EMPTY_NAME}")
        live = applying.stored(dry_run, path, target)
        if call.command.has("server-side"):
            merged = applying.apply_on_server(dry_run, target, obj)
        else:
            merged, _ = applying.apply_on_client(dry_run, path, target, keeping_annotation(obj, live), live)
        if text := difference(
            call, target, live or {}, {"apiVersion": obj["apiVersion"], "kind": obj["kind"], **merged}
        ):
            different.append(target)
            yield text

    try:
        if call.command.has("force-conflicts") and not call.command.has("server-side"):
            raise Failed(applying.ONLY_SERVER_SIDE)
        raise_all((yield from applying.for_each_document(call, compare)))
    except (Failed, ApiError) as error:
        raise Failed(error_text(error), TROUBLE) from None
    if different:
        raise Failed("", DIFFERENT)


def keeping_annotation(obj: Obj, live: Obj | None) -> Obj:
    """Return a manifest that leaves the last-applied annotation as it is, which would otherwise repeat every change."""
    given, stored = obj["metadata"].get("annotations"), (live or {}).get("metadata", {}).get("annotations") or {}
    if LAST_APPLIED not in stored:
        return obj
    annotations = (given if isinstance(given, dict) else {}) | {LAST_APPLIED: stored[LAST_APPLIED]}
    return obj | {"metadata": obj["metadata"] | {"annotations": annotations}}


def difference(call: Invocation, target: Target, live: Obj, merged: Obj) -> str:
    """Return the diff of one object, or an empty string. `live` is empty for a new object. Raises Failed."""
    if not call.command.has("show-managed-fields"):
        live, merged = without_managed_fields(live), without_managed_fields(merged)
    if target.row.name == "secrets":
        live, merged = masked(live, merged, "before"), masked(merged, live, "after")
    before, after = (print_yaml(obj).splitlines(keepends=True) if obj else [] for obj in (live, merged))
    if before == after:
        return ""
    if max(len(before), len(after)) > LINES_MAX:
        raise Failed(f"error: {target}: {tr(TOO_LONG)}")
    row = target.row
    name = f"{row.api_version.replace('/', '.')}.{row.kind}.{target.namespace}.{target.name}"
    paths = f"/tmp/LIVE/{name}", f"/tmp/MERGED/{name}"
    return f"diff -u -N {' '.join(paths)}\n{''.join(unified_diff(before, after, *paths))}"


def masked(secret: Obj, other: Obj, side: str) -> Obj:
    """Hide the values of a Secret, and mark those that differ in the other version."""
    if not secret.get("data"):
        return secret
    others = other.get("data") or {}
    data = {
        key: MASK if others.get(key, value) == value else f"{MASK} ({side})" for key, value in secret["data"].items()
    }
    return secret | {"data": data}
