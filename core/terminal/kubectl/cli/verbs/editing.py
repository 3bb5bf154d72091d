"""`kubectl edit`: runs an editor on a temporary file, and patches the objects with what has changed.

If the API server rejects the result as invalid, the file opens again with the reasons on top. If you then leave it
unchanged, it stays in /tmp.
"""

from collections.abc import Generator
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.errors import ApiError, Invalid
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.wellknown import LAST_APPLIED
from core.terminal.kubectl.cli.invocation import ErrorNotice, Failed, Invocation, Notice, Output
from core.terminal.kubectl.cli.verbs.applying import manifest_options, with_configuration
from core.terminal.kubectl.cli.verbs.edited_file import EditedFile
from core.terminal.kubectl.manifest.documents import parse
from core.terminal.kubectl.manifest.threeway import create_patch, patch_type_of
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.printers import formats
from core.terminal.kubectl.target import Target

HEADER = """\
# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
"""
BAD_FORMAT = "error: the flag 'output' must be one of yaml|json"
NO_OBJECTS = "error: edit cancelled, no objects found"
UNCHANGED, EMPTY = "Edit cancelled, no changes made.\n", "Edit cancelled, saved file was empty.\n"
KEPT = 'A copy of your changes has been stored to "{path}"\nerror: {why}'
STILL_INVALID = "Edit cancelled, no valid changes were saved."
RENAMED = "At least one of apiVersion, kind and name was changed"
DECODING_ERRORS = ("strict decoding error", "cannot unmarshal")
RETRY = "You can run `kubectl replace -f {path}` to try this update again."


@dataclass(slots=True)
class Attempt:
    """`reasons` are the lines for the top of the file. An attempt that `has_failed` does not open it again."""

    reasons: list[str] = field(default_factory=list)
    has_failed: bool = False


def edit(call: Invocation) -> Output:
    """Edit the objects until the API server accepts them, or you give up."""
    form = call.command.value("output", "yaml")
    if form not in ("yaml", "json"):
        raise Failed(BAD_FORMAT)
    originals = {target: formats.without_managed_fields(call.get(target)) for target in _targets(call)}
    if not (objects := list(originals.values())):
        raise Failed(NO_OBJECTS)
    text = original = formats.PLAIN[form](formats.as_list(objects) if objects[1:] else objects[0])
    fits_panel = len(objects) == 1 and not call.command.has("as") and not call.command.has("subresource")
    file, attempt = EditedFile(form, next(iter(originals)).subject if fits_panel else ""), Attempt()
    while True:
        reasons = "".join(f"# {line}".rstrip() + "\n" for reason in attempt.reasons for line in reason.split("\n"))
        file.text = HEADER + reasons + text if form == "yaml" else text
        yield file.edit
        if file.is_in_panel:
            break
        before, text = text, _without_comments(file.text)
        if attempt.reasons and text == before:
            raise Failed(KEPT.format(path=file.path, why=STILL_INVALID))
        if text == original or not text.strip():
            yield Notice(UNCHANGED if text.strip() else EMPTY)
            break
        attempt = yield from _save(call, originals, file)
        if attempt.has_failed:
            raise Failed(RETRY.format(path=file.path))
        if not attempt.reasons:
            break
    yield file.remove


def _targets(call: Invocation) -> list[Target]:
    """A type without a name stands for all its objects."""
    is_named = "filename" in call.command.flags or any(names for _, names in call.rows())
    return (call if is_named else call.with_flag("all", "true")).targets()


def _save(call: Invocation, originals: dict[Target, Obj], file: EditedFile) -> Generator[str, None, Attempt]:
    documents, faults = parse(file.text)
    attempt = Attempt([f"The edited file had a syntax error: line {line}: {message}\n" for line, message in faults])
    for document in () if faults else documents:
        target = next((key for key, obj in originals.items() if _identity(obj) == _identity(document.obj)), None)
        if target is None:
            raise Failed(KEPT.format(path=file.path, why=RENAMED))
        name = f'{target.row.plural}{"." * bool(target.row.group)}{target.row.group} "{target.name}"'
        try:
            yield _patch(call, target, originals[target], document.obj)
        except ApiError as error:
            if causes := _causes(error):
                attempt.reasons += [f"{name} was not valid:", *causes, ""]
                yield Notice(f"error: {name} is invalid\n")
            else:
                attempt.has_failed = True
                yield ErrorNotice(f"error: {name} could not be patched: {error.message}\n")
    return attempt


def _causes(error: ApiError) -> list[str]:
    """Return what is wrong with the text, or nothing if the request has failed for another reason."""
    if not isinstance(error, Invalid) and not any(sign in error.message for sign in DECODING_ERRORS):
        return []
    causes = (error.details or {}).get("causes", ())
    return [f"* {each.get('field', '')}: {each['message']}" for each in causes] or [f"* {error.message}"]


def _patch(call: Invocation, target: Target, original: Obj, edited: Obj) -> str:
    """Return the line that reports the result. Raises ApiError."""
    if edited == original:
        return f"{formats.name_of(original)} skipped\n"
    if call.command.has("save-config") and LAST_APPLIED in annotations_of(original):
        edited = with_configuration(edited)
    call.client.ask(
        "patch",
        *place(target),
        body=create_patch(target.row, original, edited, original),
        patch_type=patch_type_of(target.row),
        options=manifest_options(call),
        subresource=call.command.value("subresource"),
    )
    return f"{formats.name_of(original)} edited\n"


def _identity(obj: Obj) -> tuple[Any, ...]:
    meta = obj["metadata"] if isinstance(obj.get("metadata"), dict) else {}
    return obj.get("apiVersion"), obj.get("kind"), meta.get("name")


def _without_comments(text: str) -> str:
    """An indented `#` can be part of a value, such as a script in a ConfigMap."""
    return "\n".join(line for line in text.split("\n") if not line.startswith("#"))
