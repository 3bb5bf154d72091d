"""The generators of Namespaces, ResourceQuotas, PodDisruptionBudgets and PriorityClasses."""

from core.lib.apimachinery.labelselectors import parse_requirements
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.invocation import Failed, Invocation
from core.terminal.kubectl.cli.verbs.generators.common import int_or_string, new_object, non_empty, parse_pairs

NO_SELECTOR = "error: a selector must be specified"
NO_LIMIT = "error: one of min-available or max-unavailable must be specified"
TWO_LIMITS = "error: min-available and max-unavailable cannot be both specified"
BAD_SELECTOR = 'error: couldn\'t parse the selector string "{text}": {error}'
UNSUPPORTED_SIGNS = {
    "!=": 'error: "!=" is not a valid label selector operator',
    ">": 'error: "gt" isn\'t supported in label selectors',
    "<": 'error: "lt" isn\'t supported in label selectors',
}
LIMITS = {"min-available": "minAvailable", "max-unavailable": "maxUnavailable"}


def namespace(name: str, call: Invocation) -> Obj:
    """It has only a name."""
    return new_object("namespaces", name, spec={}, status={})


def quota(name: str, call: Invocation) -> Obj:
    """The limits of `--hard`, for the Pods in `--scopes`."""
    spec = non_empty(hard=dict(parse_pairs(call.values("hard"), "argument")), scopes=call.values("scopes"))
    return new_object("resourcequotas", name, spec=spec, status={})


def disruption_budget(name: str, call: Invocation) -> Obj:
    """A budget for the Pods that `--selector` matches."""
    if not call.command.value("selector"):
        raise Failed(NO_SELECTOR)
    limits = {field: int_or_string(value) for flag, field in LIMITS.items() if (value := call.command.value(flag))}
    if len(limits) != 1:
        raise Failed(TWO_LIMITS if limits else NO_LIMIT)
    selector = _parse_selector(call.command.value("selector"))
    status = dict.fromkeys(("currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods"), 0)
    return new_object("poddisruptionbudgets.policy", name, spec={"selector": selector, **limits}, status=status)


def _parse_selector(text: str) -> Obj:
    """Return a LabelSelector. Reference: apimachinery's `ParseToLabelSelector`."""
    try:
        requirements = parse_requirements(text)
    except BadRequest as error:
        raise Failed(BAD_SELECTOR.format(text=text, error=error)) from error
    labels: dict[str, str] = {}
    expressions = []
    for key, operator, values, sign in sorted(requirements, key=lambda each: each.key):
        if sign in UNSUPPORTED_SIGNS:
            raise Failed(UNSUPPORTED_SIGNS[sign])
        if sign in ("=", "=="):
            (labels[key],) = values
        else:
            expressions.append(non_empty(key=key, operator=operator, values=sorted(values)))
    return non_empty(matchLabels=labels, matchExpressions=expressions)


def priority_class(name: str, call: Invocation) -> Obj:
    """A name for the priority `--value`."""
    command = call.command
    return new_object(
        "priorityclasses.scheduling.k8s.io",
        name,
        value=call.integer("value", 0),
        preemptionPolicy=command.value("preemption-policy", "PreemptLowerPriority"),
        **non_empty(description=command.value("description"), globalDefault=command.has("global-default")),
    )
