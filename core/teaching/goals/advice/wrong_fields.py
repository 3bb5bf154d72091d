"""Describes a field that differs from a goal, without a value that the reader may not see."""

import re
from collections.abc import Callable, Sequence

from core.analysis.references.model import Address
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.language import noted
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression
from core.teaching.goals.advice import differences
from core.teaching.goals.advice.changes import with_remedy
from core.teaching.goals.advice.near_misses import Advice, find, is_stated, mistaken_object
from core.teaching.goals.advice.targets import Target, targets_of

NOT_SELECTED = noted("The Service {target} selects “{verbatim}”, but the Pod {name} has the labels “{found}”.")
FREE_TEXT = {"data", "binaryData", "env", "value", "args", "command", "annotations"}  # can hold a password


def describe(found: differences.Difference, obj: Obj, lesson: str, *, is_visitor: bool, hides_goals: bool) -> Advice:
    """`obj` is empty for a difference in the number of objects."""
    sentence, kind = found.sentence, obj.get("kind", "")
    is_private = (kind == "Secret" or is_visitor) and not FREE_TEXT.isdisjoint(found.path)
    if is_private and sentence in (differences.VALUE, differences.UNMET, differences.NO_ENTRY):
        sentence = differences.OTHER_VALUE
    if sentence == differences.NO_FIELD and found.path[-1].lower() not in "".join(lesson.lower().split()):
        sentence = differences.NO_SETTING  # "a readiness probe" states `readinessProbe`
    parents = [each for each in found.path[-2:-1] if each not in ("spec", "metadata", "containers")]
    field, name = ".".join([*parents, *found.path[-1:]]), key_of(obj).name if obj else ""
    variable = found.variable if is_stated(found.variable, lesson) else ""
    words = {"kind": kind, "name": name, "target": variable or field, "found": found.found, "verbatim": found.expected}
    text, fallback = sentence.format(**words), differences.WITHOUT_EXPECTED.get(sentence, sentence).format(**words)
    if not hides_goals:
        text, fallback = (with_remedy(each, obj, found.path) for each in (text, fallback))
    key = "" if sentence in (differences.NO_KEY, differences.SUBJECT) else "".join(found.path[-1:]) or name
    reveals = tuple(filter(None, (key, variable, found.expected.strip("…"))))
    return Advice(text, reveals, bool(obj) and not controller_of(obj), found.expected, fallback)


def unselected_pod(
    context: CelContext, goal: Expression, strays: Sequence[Address], is_changed: Callable[[Obj], bool]
) -> Advice | None:
    """Compare a Pod that the goal expects among the endpoints of a Service with that Service's selector."""
    targets = targets_of(goal, context.namespace)
    name = re.search(r"targetRef\.name == .([\w.-]+)", goal.text)
    service = next((find(context, each) for each in targets if each.resource == "services"), None)
    if not name or not service or re.search(r"!(?!=|has)", goal.text):
        return None
    target, selector = Target("pods", key_of(service).namespace, name[1]), service["spec"].get("selector", {})
    if (pod := find(context, target)) is None:
        return mistaken_object(context, target, strays)
    if selector.items() <= labels_of(pod).items() or not is_changed(pod):
        return None
    expected, found = differences.as_text(selector), differences.as_text(labels_of(pod))
    text = NOT_SELECTED.format(target=key_of(service).name, verbatim=expected, name=name[1], found=found)
    fallback = differences.UNMET.format(kind="Pod", name=name[1], target="labels", found=found)
    return Advice(text, (expected,), expected=expected, fallback=fallback)
