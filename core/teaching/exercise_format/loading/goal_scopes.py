"""Applies the fields `namespace` and `broken_references`, and reports them where they have no effect."""

from collections.abc import Iterator
from dataclasses import replace

from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.steps import ActStep, Broken, Step
from core.teaching.exercise_format.steps.act import read_namespace
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab, Problems
from core.web.dashboard.application.objects import path_patterns

NO_GOAL = "'namespace' has no effect; it applies to `that` goals that read namespaced objects and name no namespace"
NO_SUBJECT = "'broken_references' has no effect, because the step's focus and highlights name no object"


def with_goal_scopes(steps: tuple[Step, ...], card: Fields, problems: Problems) -> tuple[Step, ...]:
    """Return the steps with the namespace of each goal."""
    namespace = read_namespace(card)
    tasks = [step for step in steps if isinstance(step, ActStep)]
    for step in tasks:
        problems.extend(BadLab(LESSON, step.line_of(name), problem) for name, problem in _unused(step))
    is_complete = steps and not any(isinstance(step, Broken) for step in steps)
    if namespace and is_complete and not any(takes_namespace(step) and not step.namespace for step in tasks):
        card.report(NO_GOAL, "namespace")
    return tuple(_scoped(step, namespace) if isinstance(step, ActStep) else step for step in steps)


def _scoped(step: ActStep, default: str) -> ActStep:
    namespace = (step.namespace or default or "default").strip("*")
    wants = tuple(replace(goal, namespace=namespace) if isinstance(goal, Must) else goal for goal in step.wants)
    return replace(step, wants=wants, namespace=namespace)


def has_object_subject(step: ActStep) -> bool:
    """Return whether the step's focus or highlights name an object, whose references it then checks."""
    return any(path_patterns(step.subjects))


def takes_namespace(step: ActStep) -> bool:
    """Return whether a goal of the step reads namespaced objects without naming their namespace."""
    return any(isinstance(goal, Must) and goal.that.takes_namespace for goal in step.wants)


def _unused(step: ActStep) -> Iterator[tuple[str, str]]:
    if step.namespace and not takes_namespace(step):
        yield "namespace", NO_GOAL
    if step.broken_references and not has_object_subject(step):
        yield "broken_references", NO_SUBJECT
