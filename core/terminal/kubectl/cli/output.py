"""`-o`, `--dry-run` and `--field-manager`: how the built-in verbs send changes and print their results."""

from typing import Any

from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.objects import Obj
from core.lib.kube.requests import DRY_RUN, PatchType
from core.terminal.kubectl.cli.invocation import Failed, Invocation
from core.terminal.kubectl.manifest.threeway import create_patch, patch_type_of
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.printers import formats
from core.terminal.kubectl.target import Target

NO_PRINTER = 'error: unable to match a printer suitable for the output format "{form}", allowed formats are: {forms}'
BAD_DRY_RUN = 'error: Invalid dry-run value ({value}). Must be "none", "server", or "client".'
DRY_RUNS = {"none": "", "false": "", "server": "server", "client": "client", "unchanged": "client", "true": "client"}
SUFFIXES = {"": "", "client": " (dry run)", "server": " (server dry run)"}
TABLE_FORMATS = ("custom-columns", "custom-columns-file", "wide")


def object_printer(call: Invocation, more_formats: tuple[str, ...] = ()) -> formats.ObjectPrinter:
    """Return the printer that `-o` selects. Raises Failed, TemplateError."""
    output = call.command.value("output")
    form, _, template = output.partition("=")
    if form in formats.TEMPLATE_FORMATS:
        return formats.template_printer(form, template)
    if output not in formats.PLAIN:
        files = ("go-template-file", "jsonpath-file", "templatefile")
        allowed = sorted((*formats.PLAIN, *formats.TEMPLATE_FORMATS, *files, *more_formats))
        raise Failed(NO_PRINTER.format(form=output, forms=",".join(allowed)))
    if call.command.has("show-managed-fields"):
        return formats.PLAIN[output]
    return lambda obj: formats.PLAIN[output](formats.without_managed_fields(obj))


def dry_run(call: Invocation) -> str:
    """Return `client`, `server` or an empty string. Raises Failed."""
    value = call.command.value("dry-run", "none")
    if value not in DRY_RUNS:
        raise Failed(BAD_DRY_RUN.format(value=value))
    return DRY_RUNS[value]


def write_options(call: Invocation, manager: str = "") -> dict[str, Any]:
    """Return the options of a write request. It checks `-o` first, so that a typing error changes nothing."""
    if call.command.value("output"):
        object_printer(call)
    options = {"fieldManager": call.command.value("field-manager") or manager or f"kubectl-{call.command.verb}"}
    return options | (DRY_RUN if dry_run(call) == "server" else {})


def report(call: Invocation, obj: Obj, operation: str, *, has_suffix: bool = True) -> str:
    """Return `pod/web created`, or the object in the format of `-o`. A suffix marks a dry run."""
    if call.command.value("output"):
        return object_printer(call)(obj)
    return f"{formats.name_of(obj)} {operation}{SUFFIXES[dry_run(call)] * has_suffix}\n"


def send_patch(call: Invocation, target: Target, current: Obj, patch: Any, kind: PatchType) -> Obj:
    """Patch an object and return the result. A client dry run patches `current` locally. Raises ApiError."""
    options, subresource = write_options(call), call.command.value("subresource")
    if dry_run(call) == "client":
        return apply_patch(target.row, kind, current, patch)
    return call.client.ask(
        "patch", *place(target), body=patch, patch_type=kind, options=options, subresource=subresource
    )


def send_difference(call: Invocation, target: Target, current: Obj, changed: Obj) -> Obj:
    """Patch an object with the difference between two versions of it. Raises ApiError."""
    patch = create_patch(target.row, current, changed, current)
    return send_patch(call, target, current, patch, patch_type_of(target.row))
