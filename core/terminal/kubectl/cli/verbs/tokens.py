"""`kubectl create token`: requests a token of a ServiceAccount."""

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.streams import Open
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, UsageError
from core.terminal.kubectl.cli.output import object_printer
from core.terminal.kubectl.cli.verbs.creating import ONE_NAME
from core.terminal.kubectl.process import Process

BAD_KIND = "error: supported --bound-object-kind values are Node, Pod, Secret"
NO_KIND = "error: --bound-object-{field} can only be set if --bound-object-kind is provided"
NO_NAME = "error: --bound-object-name is required if --bound-object-kind is provided"


def create_token(call: Invocation) -> Output:
    """Print the token, or with `-o` the TokenRequest."""
    if len(call.command.names) != 1:
        raise UsageError("create token", ONE_NAME.format(count=len(call.command.names)))
    (name,) = call.command.names
    fields = {
        "audiences": list(call.command.flags.get("audience", ())),
        "expirationSeconds": int(call.seconds("duration")),
        "boundObjectRef": _bound_object(call),
    }
    spec = {field: value for field, value in fields.items() if value}
    body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec}
    try:
        issued = call.client.ask("create", "serviceaccounts", call.namespace, name, body, subresource="token")
    except ApiError as error:
        raise Failed(f"error: failed to create token: {error.message}") from None
    if call.command.value("output"):
        yield object_printer(call)(issued)
    else:
        yield issued["status"]["token"]
        yield _end_line


async def _end_line(process: Process, open_stream: Open) -> None:
    if process.is_stdout_terminal:
        await process.write(b"\n")


def _bound_object(call: Invocation) -> Obj:
    given = {
        field: value for field in ("kind", "name", "uid") if (value := call.command.value(f"bound-object-{field}"))
    }
    if not given:
        return {}
    if "kind" not in given:
        raise Failed(NO_KIND.format(field=next(iter(given))))
    if given["kind"] not in ("Node", "Pod", "Secret"):
        raise Failed(BAD_KIND)
    if "name" not in given:
        raise Failed(NO_NAME)
    return {"apiVersion": "v1", **given}
