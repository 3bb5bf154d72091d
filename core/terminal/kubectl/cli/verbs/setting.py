"""`kubectl set image`, `resources`, `serviceaccount` and `selector`. `environment.py` has `set env`."""

from collections.abc import Callable, Iterator
from fnmatch import fnmatchcase

from core.lib.kube import quantities
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, clone
from core.lib.kube.pods import containers_of, template_of
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, raise_all
from core.terminal.kubectl.cli.output import dry_run, report, send_difference
from core.terminal.kubectl.cli.verbs.generators.common import parse_pairs
from core.terminal.kubectl.target import Target

NO_IMAGE = "error: at least one image update is required"
NO_CONTAINER = 'error: unable to find container named "{name}"'
NO_TEMPLATE = (
    "error: {row.plural}/{name} the object is not a pod or does not have a pod template: *{row.version}.{row.kind}"
)
NO_RESOURCES = "error: you must specify an update to requests or limits (in the form of --requests/--limits)"
NO_ACCOUNT = "error: serviceaccount is required"
NO_SELECTOR = "error: one selector expression is required"
ONLY_SERVICES = "error: setting a selector is only supported for Services"


def pod_spec(target: Target, obj: Obj) -> Obj:
    """Return the spec of a Pod or of a workload's template. Raises Failed."""
    spec: Obj = template_of(obj)["spec"]
    if "containers" not in spec:
        raise Failed(NO_TEMPLATE.format(row=target.row, name=target.name))
    return spec


def update_pod_specs(
    call: Invocation, change: Callable[[Obj], object], operation: str, failure: str, *, always: bool = False
) -> Output:
    """Apply a change to the Pod spec of each object. An object that does not change is reported only with `always`.

    `failure` names the change in kubectl's message about an error of the API server.
    """

    def update(call: Invocation, target: Target) -> Output:
        before = call.get(target)
        change(pod_spec(target, after := clone(before)))
        if always or after != before or dry_run(call) == "client":
            try:
                result = send_difference(call, target, before, after)
            except ApiError as error:
                raise Failed(f"error: failed to patch {failure}{error.message}") from None
            yield report(call, result, operation)

    yield from call.for_each(update)


def selected_containers(call: Invocation, spec: Obj) -> Iterator[Obj]:
    """Yield the containers that `--containers` matches. Raises Failed if there are none."""
    pattern = call.command.value("containers", "*")
    found = [container for container in containers_of(spec) if fnmatchcase(container["name"], pattern)]
    if not found:
        raise Failed(f"error: unable to find container named {pattern}")
    yield from found


def set_image(call: Invocation) -> Output:
    """`set image deployment/web nginx=nginx:1.28`. The name `*` means every container."""
    words = call.command.names
    images = parse_pairs([word for word in words if "=" in word], "image")
    if not images:
        raise Failed(NO_IMAGE)
    errors = []

    def change(spec: Obj) -> None:
        for name, image in images:
            containers = [container for container in containers_of(spec) if name in ("*", container["name"])]
            errors.extend([] if containers else [Failed(NO_CONTAINER.format(name=name))])
            for container in containers:
                container["image"] = image

    resources = [word for word in words if "=" not in word]
    yield from update_pod_specs(call.with_names(resources), change, "image updated", "image update to pod template: ")
    raise_all(errors)


def set_resources(call: Invocation) -> Output:
    """Set the requests and limits of containers."""
    try:
        changes = {
            field: {name: quantities.canonical(value) for name, value in parse_pairs(call.values(field), "argument")}
            for field in ("limits", "requests")
            if call.values(field)
        }
    except quantities.BadQuantity as error:
        raise Failed(f"error: {error}") from None
    if not changes:
        raise Failed(NO_RESOURCES)

    def change(spec: Obj) -> None:
        for container in selected_containers(call, spec):
            for field, amounts in changes.items():
                container.setdefault("resources", {}).setdefault(field, {}).update(amounts)

    yield from update_pod_specs(call, change, "resource requirements updated", "resources update to pod template ")


def set_service_account(call: Invocation) -> Output:
    """`set serviceaccount deployment/web NAME`"""
    if not call.command.names:
        raise Failed(NO_ACCOUNT)
    *words, name = call.command.names
    yield from update_pod_specs(
        call.with_names(words),
        lambda spec: spec.update(serviceAccountName=name),
        "serviceaccount updated",
        "ServiceAccountName ",
        always=True,
    )


def set_selector(call: Invocation) -> Output:
    """`set selector service/web app=web,tier=front`"""
    *words, expression = call.command.names or ("",)
    if "=" not in expression:
        raise Failed(NO_SELECTOR)
    selector = dict(parse_pairs(expression.split(","), "selector"))

    def update(call: Invocation, target: Target) -> Output:
        if target.row.name != "services":
            raise Failed(ONLY_SERVICES)
        before = call.get(target)
        after = before | {"spec": before["spec"] | {"selector": selector}}
        yield report(call, send_difference(call, target, before, after), "selector updated")

    yield from call.with_names(words).for_each(update)
