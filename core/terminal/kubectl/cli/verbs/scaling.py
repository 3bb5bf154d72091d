"""`kubectl scale` and `autoscale`."""

from core.lib.kube.errors import NotFound
from core.lib.kube.requests import PatchType
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Output
from core.terminal.kubectl.cli.output import dry_run, report, write_options
from core.terminal.kubectl.cli.verbs.autoscale_metrics import metrics_of
from core.terminal.kubectl.cli.verbs.creating import create_object
from core.terminal.kubectl.cli.verbs.generators.common import NOT_SET, new_object
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target

NEGATIVE = "error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"
NO_OBJECTS = "error: no objects passed to scale"
OTHER_COUNT = "error: Expected replicas to be {expected}, was {actual}"
BAD_MAX = "error: --max=MAXPODS is required and must be at least 1, max: {most}"
BAD_RANGE = "error: --max=MAXPODS must be larger or equal to --min=MINPODS, max: {most}, min: {least}"
NOT_SCALABLE = "error: cannot autoscale a {kind}: {resource} has no scale subresource"


def scale(call: Invocation) -> Output:
    """Set the number of replicas through the scale subresource."""
    if "replicas" not in call.command.flags:
        raise Failed(NOT_SET.format(flag="replicas"))
    if call.integer("replicas", 0) < 0:
        raise Failed(NEGATIVE)
    if not call.targets():
        raise Failed(NO_OBJECTS)
    yield from call.for_each(scale_one)


def scale_one(call: Invocation, target: Target) -> Output:
    """Scale one object. With `--timeout`, wait until it has that many replicas."""
    replicas, expected, seconds = (
        call.integer("replicas", 0),
        call.integer("current-replicas", -1),
        call.seconds("timeout"),
    )
    try:
        obj = call.get(target)
    except NotFound as error:
        raise Failed(f"{NO_OBJECTS} {error.message}") from None
    options = {key: value for key, value in write_options(call).items() if key != "fieldManager"}
    if dry_run(call) != "client":
        patch = {"spec": {"replicas": replicas}}
        if expected >= 0:
            current = call.client.ask("get", *place(target), subresource="scale")
            if (actual := current["spec"].get("replicas", 0)) != expected:
                raise Failed(OTHER_COUNT.format(expected=expected, actual=actual))
            patch["metadata"] = {"resourceVersion": current["metadata"]["resourceVersion"]}
        call.client.ask(
            "patch", *place(target), body=patch, patch_type=PatchType.MERGE, options=options, subresource="scale"
        )
    if seconds and not dry_run(call):
        is_late = call.timer(seconds)
        while call.client.ask("get", *place(target), subresource="scale")["status"].get("replicas", 0) != replicas:
            if is_late():
                raise Failed(TIMED_OUT)
            yield None
    yield report(call, obj, "scaled")


def autoscale(call: Invocation) -> Output:
    """Create a HorizontalPodAutoscaler for each object."""
    if "max" not in call.command.flags:
        raise Failed(NOT_SET.format(flag="max"))
    least, most = call.integer("min", -1), call.integer("max", -1)
    if most < max(least, 1):
        raise Failed((BAD_MAX if most < 1 else BAD_RANGE).format(most=most, least=least))
    yield from call.for_each(autoscale_one)


def autoscale_one(call: Invocation, target: Target) -> Output:
    """Create one autoscaler, in version 1 of the API as kubectl 1.32 does, unless its targets need version 2."""
    row, least, percent = target.row, call.integer("min", -1), call.integer("cpu-percent", -1)
    call.get(target)
    if "scale" not in row.subresources:
        raise Failed(NOT_SCALABLE.format(kind=row.kind, resource=row.title))
    spec = {
        "scaleTargetRef": {"apiVersion": row.api_version, "kind": row.kind, "name": target.name},
        "maxReplicas": call.integer("max", -1),
        **({"minReplicas": least} if least > 0 else {}),
    }
    name, status = call.command.value("name") or target.name, {"currentReplicas": 0, "desiredReplicas": 0}
    if metrics := metrics_of(call):
        autoscaler = new_object("horizontalpodautoscalers.autoscaling", name, spec=spec | {"metrics": metrics})
    else:
        spec |= {"targetCPUUtilizationPercentage": percent} if percent >= 0 else {}
        autoscaler = new_object("horizontalpodautoscalers.v1.autoscaling", name, spec=spec, status=status)
    yield report(call, create_object(call, autoscaler), "autoscaled")
