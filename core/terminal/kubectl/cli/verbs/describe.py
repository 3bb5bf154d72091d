"""`kubectl describe`: finds the objects, and prints each with the describer of its kind."""

from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import key_of
from core.terminal.kubectl.cli.invocation import Invocation, Output, raise_all
from core.terminal.kubectl.describers import describe_object
from core.terminal.kubectl.describers.common import Context


def describe(call: Invocation) -> Output:
    """Describe the named objects, or all of a kind. A name that does not exist is used as a prefix."""
    command = call.command
    context = Context(call.client, shows_events=command.value("show-events") != "false")
    is_all = bool(command.names) and not call.rows()[0][1]
    targets = (call.with_flag("all", "true") if is_all else call).targets()
    errors: list[ApiError] = []
    separator = ""
    for target in targets:
        try:
            yield separator + describe_object(context, target.row, call.get(target))
            separator = "\n\n"
        except NotFound as error:
            found = [obj for obj in call.listed(target.row) if key_of(obj).name.startswith(target.name)]
            if not found or targets[1:] or "filename" in command.flags:
                errors.append(error)
            else:
                yield from (f"{describe_object(context, target.row, obj)}\n" for obj in found)
        except ApiError as error:
            errors.append(error)
    if not targets:
        yield call.nothing_found
    raise_all(errors)
