"""Tells an author why a step is not passed. A student's page does not show the errors of expressions."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from core.lib.language import phrase
from core.teaching.exercise_format.clauses import AccessClause, Must
from core.teaching.exercise_format.model.step import Finding, StepStatus
from core.teaching.exercise_format.steps import ActStep
from core.teaching.exercise_format.steps.act import command_goals
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import BadExpression, Expression, NotYet
from core.teaching.goals.advice.advisor import Advisor
from core.teaching.runs.lab_run import LabSession

UNMET_GOAL = phrase("After the solution, this goal is not met: {goal}")


def unmet_findings(session: LabSession) -> list[Finding]:
    """Return what keeps the current step open. Those of a task have the feedback that a student would get."""
    findings, place = list(session.judge().findings), session.run.step
    goals = [goal.say for goal in session.step.wants] if isinstance(session.step, ActStep) else []
    if goals and [each.say for each in findings[: len(goals)]] == goals:
        context = session.cel_context(place, session.cluster_view)
        findings = Advisor(session.lab, session.run, place, context, is_visitor=False).with_reasons(findings)
    return [each for each in findings if each.standing != StepStatus.PASSED and not each.holds_so_far]


def goal_messages(task: ActStep, unmet: Iterable[Finding]) -> Iterator[str]:
    """Yield the same for the editor. A finding that is no goal is a sentence, such as that of a broken reference."""
    goals = {goal.say for goal in task.wants}
    for finding in unmet:
        yield UNMET_GOAL.format(goal=finding.say) if finding.say in goals else finding.say
        yield from filter(None, (finding.reason, finding.output))


def reasons(session: LabSession, place: int) -> Iterator[str]:
    """Yield a line for each goal of the step at `place` that is false or has an error, and for the correct answer."""
    step, context = session.lab.steps[place], session.cel_context(place, session.cluster_view)
    question = getattr(step, "question", None)
    expressions: list[Expression] = []
    if isinstance(step, ActStep):
        expressions = [goal.that for goal in step.wants if isinstance(goal, Must)]
        yield from (f"{goal.say} {output}" for goal in command_goals(step) if (output := goal.check(context).output))
        for goal in (each for each in step.wants if isinstance(each, AccessClause)):
            if difference := replace(goal, hides_values=False).check(context).reason:
                yield f"{goal.say} {difference}"
        if reference := step.broken_reference(context):
            source = "/".join(filter(None, reference.source.address))
            yield f"{source}: {reference.reason} If the step is meant to end like this, set `broken_references: true`."
        context = replace(context, namespace=step.namespace)
    elif question:
        expressions = [each for each in (question.when, question.truth) if each]
    for expression in expressions:
        if expression.is_generated:
            yield from _unmet_declared_goal(expression, context)
            continue
        subject = f"{expression.place}: `{' '.join(expression.text.split())}`"
        try:
            value = context.ask(expression)
        except (NotYet, BadExpression) as error:
            yield f"{subject} cannot be evaluated: {error}"
            continue
        if question and expression is question.truth:
            yield f"{subject} gives the answer {value!r}"
        elif value is not True:
            yield f"{subject} is {'false' if value is False else repr(value)}"
            if context.namespace and expression.takes_namespace:
                yield f"it sees only the namespace {context.namespace}; the field `namespace` changes that"
            if found := context.explain(expression):
                yield "{}: found {!r}, expected {!r}".format(*found.mismatch)


def _unmet_declared_goal(expression: Expression, context: CelContext) -> Iterator[str]:
    """Leave out the expression, which the author has not written."""
    if not context.holds(expression):
        yield f"{expression.place}: this goal is not met"
        if found := context.explain(expression):
            yield "{}: found {!r}, expected {!r}".format(*found.mismatch)
