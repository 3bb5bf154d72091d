"""`kubectl wait`. Reference: kubectl `pkg/cmd/wait`."""

import re
from collections.abc import Callable
from functools import partial

from core.lib.apimachinery.templates import jsonpath
from core.lib.apimachinery.templates.budget import Budget
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Output
from core.terminal.kubectl.cli.output import report
from core.terminal.kubectl.target import Target

Condition = Callable[[Obj], bool]

WEEK = 7 * 86_400  # what a negative time-out means
EQUALS = re.compile(r"(?<!=)=(?!=)")
NO_CONDITION = 'error: unrecognized condition: "{text}"'
NO_MATCH = "error: no matching resources found"
BAD_JSONPATH = (
    "error: jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or "
    "--for=jsonpath='{.status.readyReplicas}'"
)
MANY_VALUES = "error: given jsonpath expression matches more than one value"
NOT_SCALAR = "error: jsonpath leads to a nested object or list which is not supported"


def wait(call: Invocation) -> Output:
    """Wait until each object meets the condition of `--for`. All objects share one time-out."""
    text, seconds = call.command.value("for"), call.seconds("timeout", "30s")
    condition = None if text.lower() == "delete" else parse_condition(text)
    is_late = call.timer(WEEK if seconds < 0 else seconds)
    if text.lower() == "create":
        while not (targets := call.targets()) or any(find(call, target) is None for target in targets):
            if is_late():
                raise Failed(TIMED_OUT)
            yield None
    if condition and not call.targets():
        raise Failed(NO_MATCH)
    yield from call.for_each(partial(wait_for, condition, is_late))


def wait_for(condition: Condition | None, is_late: Callable[[], bool], call: Invocation, target: Target) -> Output:
    """Wait for one object. Without a condition, wait until it is deleted."""
    first = call.get(target) if condition else find(call, target)
    if first is None:
        return
    while True:
        obj = find(call, target)
        if condition is None and (obj is None or obj["metadata"]["uid"] != first["metadata"]["uid"]):
            yield report(call, first, "condition met")
            return
        if condition and obj and condition(obj):
            yield report(call, obj, "condition met")
            return
        if is_late():
            raise Failed(f"{TIMED_OUT} on {target.row.plural}/{target.name}")
        yield None


def find(call: Invocation, target: Target) -> Obj | None:
    """Return the object, or None if it does not exist."""
    try:
        return call.get(target)
    except NotFound:
        return None


def parse_condition(text: str) -> Condition:
    """Parse `create`, `condition=TYPE[=STATUS]` or `jsonpath=PATH[=VALUE]`. Raises Failed, TemplateError."""
    kind, equals, rest = text.partition("=")
    if text.lower() == "create":
        return bool
    if equals and kind.lower() == "condition":
        name, _, status = rest.partition("=")
        return partial(has_condition, name.lower(), (status or "true").lower())
    if not equals or kind != "jsonpath":
        raise Failed(NO_CONDITION.format(text=text))
    path, *values = EQUALS.split(rest)
    if values[1:] or values == [""]:
        raise Failed(BAD_JSONPATH)
    return partial(has_value, jsonpath.parse_relaxed(path), values[0].strip("'\"") if values else None)


def has_condition(name: str, status: str, obj: Obj) -> bool:
    """Report whether a condition has the status, and is not about an older generation of the object."""
    state = obj.get("status") or {}
    for condition in state.get("conditions") or ():
        if condition.get("type", "").lower() == name:
            generation = obj["metadata"].get("generation", 0)
            observed = condition.get("observedGeneration", state.get("observedGeneration", generation))
            return bool(observed >= generation and condition.get("status", "").lower() == status)
    return False


def has_value(path: jsonpath.Path, expected: str | None, obj: Obj) -> bool:
    """Report whether a path leads to the expected value, or to any value if it is None. Raises Failed."""
    values = jsonpath.find(path, obj, Budget())
    if values[1:]:
        raise Failed(MANY_VALUES)
    if not values or expected is None:
        return bool(values)
    if isinstance(values[0], dict | list):
        raise Failed(NOT_SCALAR)
    return go_text(values[0]).strip() == expected.strip()
