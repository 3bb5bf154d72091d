"""`kubectl label` and `annotate`."""

from functools import partial

from core.lib.apimachinery.formats import label_value
from core.lib.kube.requests import PatchType
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.output import report, send_patch
from core.terminal.kubectl.target import Target

NO_UPDATE = "error: at least one {what} update is required"
IS_SET = {
    "labels": "error: '{key}' already has a value ({value}), and --overwrite is false",
    "annotations": "error: --overwrite is false but found the following declared annotation(s): "
    "'{key}' already has a value ({value})",
}


def update_metadata(field: str, call: Invocation) -> Output:
    """Set `key=value` and remove `key-` in `labels` or `annotations`."""
    words = call.command.names
    pairs = [word for word in words if "=" in word or word.endswith("-")]
    if not pairs and not call.command.has("list"):
        raise Failed(NO_UPDATE.format(what=field.removesuffix("s")))
    changes: dict[str, str | None] = {}
    for key, equals, value in (pair.partition("=") for pair in pairs):
        if field == "labels" and (fault := label_value(value)):
            raise Failed(f'error: invalid label value: "{key}={value}": {fault}')
        changes[key if equals else key[:-1]] = value if equals else None
    yield from call.with_names(word for word in words if word not in pairs).for_each(partial(update, field, changes))


def update(field: str, changes: dict[str, str | None], call: Invocation, target: Target) -> Output:
    """Change one object, and print the result or, with `--list`, all its entries."""
    obj = call.get(target)
    before = obj["metadata"].get(field) or {}
    for key, value in changes.items():
        if value is None and key not in before and field == "labels":
            yield f'label "{key}" not found.\n'
        if value is not None and before.get(key, value) != value and not call.command.has("overwrite"):
            raise Failed(IS_SET[field].format(key=key, value=before[key]))
    after = {key: value for key, value in (before | changes).items() if value is not None}
    if changes:
        version = {"resourceVersion": given} if (given := call.command.value("resource-version")) else {}
        obj = send_patch(call, target, obj, {"metadata": {field: changes, **version}}, PatchType.MERGE)
    if call.command.has("list"):
        yield "".join(f"{key}={value}\n" for key, value in sorted(after.items()))
    elif field == "annotations":
        yield report(call, obj, "annotated")
    elif before and after == before:  # kubectl counts a new, empty map as a change
        yield report(call, obj, "not labeled")
    else:
        is_removal = len(after) < len(before) and not call.command.has("overwrite")
        yield report(call, obj, "unlabeled" if is_removal else "labeled")
