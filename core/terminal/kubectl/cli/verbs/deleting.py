"""`kubectl delete`. Reference: kubectl `pkg/cmd/delete`."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from core.lib.kube.errors import ApiError, Forbidden, NotFound, is_status
from core.lib.kube.objects import Obj
from core.lib.kube.requests import DRY_RUN
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Notice, Output, raise_all
from core.terminal.kubectl.cli.output import SUFFIXES, dry_run
from core.terminal.kubectl.cli.verbs.wait import WEEK, find
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target

POLICIES = {"background": "Background", "true": "Background", "foreground": "Foreground"}
POLICIES |= {"orphan": "Orphan", "false": "Orphan"}
BAD_CASCADE = 'error: invalid cascade value ({value}). Must be "background", "foreground", or "orphan"'
BAD_OUTPUT = "error: unexpected -o output mode: {output}. We only support '-o name'"
NOW_AND_GRACE = "error: --now and --grace-period cannot be specified together"
FORCE_AND_GRACE = "error: --force and --grace-period greater than 0 cannot be specified together"
IMMEDIATE = (
    "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The "
    "resource may continue to run on the cluster indefinitely.\n"
)


def delete(call: Invocation) -> Output:
    """Delete the objects, and wait until they are gone."""
    command, options, mode = call.command, delete_options(call), dry_run(call)
    if (output := command.value("output")) not in ("", "name"):
        raise Failed(BAD_OUTPUT.format(output=output))
    call.seconds("timeout")
    is_forced = options.get("gracePeriodSeconds") == 0
    if is_forced:
        yield Notice(IMMEDIATE)
    is_quiet = command.has("ignore-not-found") or command.has("all") or bool(call.selection)
    documents, errors = call.mapped_documents() if "filename" in command.flags else ([], [])
    paths = {call.target_of(document): path for path, document in documents}
    targets = list(paths) if "filename" in command.flags else call.targets()
    pending: dict[Target, Obj] = {}
    for target in targets:
        try:
            response = (
                call.get(target) if mode == "client" else call.client.ask("delete", *place(target), options=options)
            )
        except ApiError as error:
            if target in paths:
                error.message = f'error when deleting "{paths[target]}": {error.message}'
            errors += [] if is_quiet and isinstance(error, NotFound) else [error]
            continue
        if not is_status(response):
            pending[target] = response
        yield f"{target}\n" if output else f"{target.quoted} {'force ' * is_forced}deleted{SUFFIXES[mode]}\n"
    raise_all(errors)
    if not targets and not command.has("ignore-not-found"):
        yield "No resources found\n"
    if not mode and ("wait" not in command.flags or command.has("wait")):
        with suppress(Forbidden):  # a user may be allowed to delete what they cannot read
            yield from await_deletion(call, pending)


def delete_options(call: Invocation) -> dict[str, Any]:
    """Return the options of the request. Raises Failed."""
    command, grace = call.command, call.integer("grace-period", -1)
    if (cascade := command.value("cascade", "background")) not in POLICIES:
        raise Failed(BAD_CASCADE.format(value=cascade))
    if command.has("now") and grace != -1:
        raise Failed(NOW_AND_GRACE)
    if command.has("force") and grace > 0:
        raise Failed(FORCE_AND_GRACE)
    if command.has("now") or (grace == 0 and not command.has("force")):
        grace = 1
    elif command.has("force"):
        grace = 0
    options: dict[str, Any] = {"propagationPolicy": POLICIES[cascade]}
    return options | ({"gracePeriodSeconds": grace} if grace >= 0 else {}) | (DRY_RUN if dry_run(call) else {})


def await_deletion(call: Invocation, objects: Mapping[Target, Obj]) -> Output:
    """Wait until the objects are gone. A new object with the same name does not count. Raises Failed at `--timeout`."""
    is_late = call.timer(call.seconds("timeout") or WEEK)
    for target, deleted in objects.items():
        while (obj := find(call, target)) and obj["metadata"]["uid"] == deleted["metadata"]["uid"]:
            if is_late():
                raise Failed(f"{TIMED_OUT} on {target.row.plural}/{target.name}")
            yield None
