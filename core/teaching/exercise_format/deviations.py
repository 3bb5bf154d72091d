"""The field `instead`: what a student may do in place of a task or of a question's experiment."""

from collections.abc import Sequence
from dataclasses import dataclass

from core.journal.events import ComponentChanged
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression
from core.teaching.expressions.inputs import TRACKED
from core.teaching.parsing.fields import Fields

COMPONENT_VARIABLES = frozenset({"parts", "members", "roles", "cuts", "fsync"})
HAS_FAULT = Expression("journal.exists(e, e.kind == 'fault')")


@dataclass(frozen=True, slots=True)
class Deviation:
    """A condition, and the text that reports it."""

    that: Expression
    say: str


def read_deviations(fields: Fields) -> tuple[Deviation, ...]:
    """Read the optional field `instead`. Raises BadLab."""
    return tuple(map(_deviation, fields.inner("instead", [])))


def first_deviation(deviations: Sequence[Deviation], context: CelContext) -> str:
    """Return the text of the first entry that holds, or "". Raises BadExpression."""
    return next((each.say for each in deviations if _holds(each.that, context)), "")


def _holds(condition: Expression, context: CelContext) -> bool:
    """A step that reads the components is judged every second. For an entry, that starts with the first fault."""
    was_volatile = context.inputs.is_volatile
    result = context.holds(condition)
    untracked = condition.names - TRACKED
    if untracked and untracked <= COMPONENT_VARIABLES and not context.holds(HAS_FAULT):
        context.inputs.is_volatile = was_volatile
        context.inputs.kinds.add(ComponentChanged.kind)
    return result


def _deviation(fields: Fields) -> Deviation:
    deviation = Deviation(fields.expression("that"), fields.take("say", str).strip())
    if not deviation.say:
        fields.report("'say' must report what the student has done", "say")
    fields.end()
    return deviation
