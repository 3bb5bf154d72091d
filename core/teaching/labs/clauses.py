"""The goals of a step: conditions that must become true, and things that must never happen."""

from dataclasses import dataclass, replace

from core.teaching.labs.cel_context import CelContext
from core.teaching.labs.expressions import Expression, NotYet
from core.teaching.labs.model.step import Finding, StepStatus
from core.teaching.labs.observations import observation
from core.teaching.labs.parsing.fields import Fields


@dataclass(frozen=True, slots=True)
class Must:
    """Something that has to become true. `unreachable` says when it no longer can, so the student must start over."""

    say: str
    that: Expression
    unreachable: Expression | None = None

    def check(self, context: CelContext) -> Finding:
        """Open until it is so; wrong once it is unreachable."""
        if _holds(context, self.that):
            return Finding(self.say, StepStatus.PASSED)
        is_lost = self.unreachable is not None and _holds(context, self.unreachable)
        found = None if "traffic" in self.that.names else context.explain(self.that)  # it would change every second
        reason = observation(found, context.list_objects) if found and not found.is_absent else ""
        return Finding(self.say, StepStatus.WRONG if is_lost else StepStatus.OPEN, reason=reason)


def _holds(context: CelContext, expression: Expression) -> bool:
    try:
        return context.ask(expression) is True
    except NotYet:
        return False


@dataclass(frozen=True, slots=True)
class Never:
    """Something that must not happen while the step lasts: a list of what of `history` or `journal` would break it."""

    say: str
    what: Expression

    def check(self, context: CelContext) -> Finding:
        """Fail once the expression has a match, and report the time of the first one."""
        try:
            found = replace(context, is_invariant=True).ask(self.what)
        except NotYet:
            found = []
        return (
            Finding(self.say, StepStatus.WRONG, found[0].get("at")) if found else Finding(self.say, StepStatus.PASSED)
        )


Clause = Must | Never


def read_clause(fields: Fields) -> Clause:
    """`say`, and either `never` or `that` with an optional `unreachable`. Raises BadLab."""
    say = fields.take("say", str)
    clause: Clause
    if fields.has("never"):
        clause = Never(say, fields.expression("never"))
    else:
        that = fields.expression("that")
        clause = Must(say, that, fields.expression("unreachable") if fields.has("unreachable") else None)
    fields.end()
    return clause
