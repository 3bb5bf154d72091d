"""Completes the goals with what their lab and step decide, and reports the fields that have no effect."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from core.lib.kube.objects import Obj
from core.teaching.exercise_format.clauses import AccessClause, Clause, Must, in_scope
from core.teaching.exercise_format.declared_goals.compiling import GoalScope
from core.teaching.exercise_format.declared_goals.reading import ON_COMPONENTS, read_namespace
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.steps import ActStep, Broken, Predict, Step
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab, Problems
from core.web.dashboard.application.objects import path_patterns

NO_GOAL = "'namespace' has no effect; it applies to goals that read namespaced objects and name no namespace"
NO_SUBJECT = "'broken_references' has no effect, because the step's focus and highlights name no object"


def with_goal_scopes(
    steps: tuple[Step, ...], card: Fields, manifests: Sequence[Obj], problems: Problems
) -> tuple[Step, ...]:
    """Return the steps with the namespace, the expression and the sentence of each goal."""
    namespace = read_namespace(card)
    tasks = [step for step in steps if isinstance(step, ActStep)]
    for step in tasks:
        problems.extend(BadLab(LESSON, step.line_of(name), problem) for name, problem in _unused(step))
    is_complete = steps and not any(isinstance(step, Broken) for step in steps)
    if namespace and is_complete and not any(takes_namespace(step) and not step.namespace for step in tasks):
        card.report(NO_GOAL, "namespace")
    scope = GoalScope(namespace or "default", manifests)
    return tuple(_scoped(step, scope, problems) for step in steps)


def _scoped(step: Step, of_lab: GoalScope, problems: Problems) -> Step:
    scope = of_lab._replace(namespace=(getattr(step, "namespace", "") or of_lab.namespace).strip("*"))

    def completed(goal: Clause) -> Clause:
        with problems.collecting():
            return in_scope(goal, scope, hides_values=step.hides_values, hides_cause=step.is_puzzle)
        return goal

    if isinstance(step, ActStep):
        return replace(step, wants=tuple(map(completed, step.wants)), namespace=scope.namespace)
    if isinstance(step, Predict) and step.shown_by:
        return replace(step, shown_by=completed(step.shown_by))
    return step


def has_object_subject(step: ActStep) -> bool:
    """Return whether the step's focus or highlights name an object, whose references it then checks."""
    return any(path_patterns(step.subjects))


def takes_namespace(step: ActStep) -> bool:
    """Return whether a goal of the step reads namespaced objects without naming their namespace."""
    return any(map(_takes_namespace, step.wants))


def _takes_namespace(goal: Clause) -> bool:
    if not isinstance(goal, Must):
        return isinstance(goal, AccessClause)
    if goal.declared:
        return goal.declared.verb not in ON_COMPONENTS and not goal.declared.namespace
    return goal.that.takes_namespace


def _unused(step: ActStep) -> Iterator[tuple[str, str]]:
    if step.namespace and not takes_namespace(step):
        yield "namespace", NO_GOAL
    if step.broken_references and not has_object_subject(step):
        yield "broken_references", NO_SUBJECT
