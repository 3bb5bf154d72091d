"""`kubectl create KIND NAME` and `expose`: generate a manifest, then send or print it."""

from core.lib.kube.errors import ApiError, qualified
from core.lib.kube.objects import Obj
from core.lib.kube.resources import BY_KIND
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, UsageError
from core.terminal.kubectl.cli.output import dry_run, report, write_options
from core.terminal.kubectl.cli.verbs.applying import with_configuration
from core.terminal.kubectl.cli.verbs.generators import GENERATORS
from core.terminal.kubectl.cli.verbs.generators.network import EXPOSABLE, NOT_EXPOSABLE, exposing_service
from core.terminal.kubectl.target import Target

ONE_NAME = "error: exactly one NAME is required, got {count}"


def create(kind: str, call: Invocation) -> Output:
    """`kind` is a key of GENERATORS, such as `deployment` or `secret generic`."""
    generator, names = GENERATORS[kind], call.command.names
    if len(names) != 1:
        raise UsageError(f"create {kind}", ONE_NAME.format(count=len(names)))
    manifest = generator.make(names[0], call)
    try:
        created = create_object(call, manifest)
    except ApiError as error:
        if not generator.failure:
            raise
        raise Failed(f"error: {generator.failure}{error.message}") from None
    yield report(call, created, "created")


def expose(call: Invocation) -> Output:
    """Create a Service for the Pods of each object."""

    def expose_one(_: Invocation, target: Target) -> Output:
        obj = call.get(target)
        if target.row.name not in EXPOSABLE:
            raise Failed(NOT_EXPOSABLE.format(kind=qualified(target.row.kind, target.row.group)))
        yield report(call, create_object(call, exposing_service(obj, call)), "exposed")

    yield from call.with_flag("selector", "").for_each(expose_one)  # here, --selector is that of the Service


def create_object(call: Invocation, manifest: Obj) -> Obj:
    """Create a generated object and return it. A client dry run sends nothing. Raises Failed, ApiError."""
    row, options = BY_KIND[manifest["apiVersion"], manifest["kind"]], write_options(call)
    if row.namespaced and "namespace" in call.command.flags:
        manifest["metadata"]["namespace"] = call.namespace
    if call.command.has("save-config"):
        manifest = with_configuration(manifest)
    if dry_run(call) == "client":
        return manifest
    return call.client.ask("create", row.name, call.namespace_of(row), body=manifest, options=options)
