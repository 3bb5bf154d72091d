"""Applies the fields `namespace` and `broken_references`, and reports them where they have no effect."""

from collections.abc import Iterator
from dataclasses import replace

from core.lib.releases import is_at_least
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.steps import ActStep, Broken, Step
from core.teaching.exercise_format.steps.act import read_namespace
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab, Problems
from core.web.dashboard.application.objects import path_patterns

RELEASE = "0.5.0"
NEEDS_RELEASE = f"{{!r}} needs `release: {RELEASE}` or later in lab.yaml"
NO_GOAL = "'namespace' has no effect; it applies to `that` goals that read namespaced objects and name no namespace"
NO_SUBJECT = "'broken_references' has no effect, because the step's focus and highlights name no object"


def with_goal_scopes(steps: tuple[Step, ...], card: Fields, release: str, problems: Problems) -> tuple[Step, ...]:
    """Return the steps with the goals that the lab's release gives them."""
    namespace, is_current = read_namespace(card), is_at_least(release, RELEASE)
    tasks = [step for step in steps if isinstance(step, ActStep)]
    for step in tasks:
        problems.extend(BadLab(LESSON, step.line_of(name), problem) for name, problem in _unused(step, is_current))
    is_complete = steps and not any(isinstance(step, Broken) for step in steps)
    if namespace and not is_current:
        card.report(NEEDS_RELEASE.format("namespace"), "namespace")
    elif namespace and is_complete and not any(_takes_namespace(step) and not step.namespace for step in tasks):
        card.report(NO_GOAL, "namespace")
    return tuple(_scoped(step, namespace) if is_current and isinstance(step, ActStep) else step for step in steps)


def _scoped(step: ActStep, default: str) -> ActStep:
    namespace = (step.namespace or default or "default").strip("*")
    wants = tuple(replace(goal, namespace=namespace) if isinstance(goal, Must) else goal for goal in step.wants)
    return replace(step, wants=wants, namespace=namespace, checks_references=not step.broken_references)


def _takes_namespace(step: ActStep) -> bool:
    return any(isinstance(goal, Must) and goal.that.takes_namespace for goal in step.wants)


def _unused(step: ActStep, is_current: bool) -> Iterator[tuple[str, str]]:
    if not is_current:
        names = [name for name in ("namespace", "broken_references") if name in step.lines]
        yield from ((name, NEEDS_RELEASE.format(name)) for name in names)
        return
    if step.namespace and not _takes_namespace(step):
        yield "namespace", NO_GOAL
    if step.broken_references and not any(path_patterns(step.subjects)):
        yield "broken_references", NO_SUBJECT
