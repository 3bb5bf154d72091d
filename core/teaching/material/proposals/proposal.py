"""Applies all rules to a recorded step, and decides which goals start checked. Pure."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import islice
from typing import NamedTuple

from core.kubernetes.apiserver.access.authorization import CLUSTER_ROLES, ROLES, SOURCES
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES
from core.linux.network.objects import POLICIES
from core.teaching.drills.goals import GOALS_MAX
from core.teaching.material.proposals.connection_goals import connection_goals
from core.teaching.material.proposals.effect_goals import effect_candidates, log_candidates
from core.teaching.material.proposals.goal_fields import ANY, Goal, GoalField, fields_of, with_any
from core.teaching.material.proposals.journal_goals import fault_candidates, reading_candidates
from core.teaching.material.proposals.object_goals import name_pattern, object_candidates
from core.teaching.material.proposals.permission_goals import permission_goals, role_candidates
from core.teaching.material.proposals.recorded_step import (
    Candidate,
    Change,
    RecordedStep,
    Weight,
    candidates,
    goal_about,
)
from core.teaching.material.proposals.route_goals import route_goals
from core.teaching.material.proposals.rows import with_added

CANDIDATES_MAX = 120
ACCESS_RULES = {connection_goals: (POLICIES,), permission_goals: tuple(SOURCES), route_goals: (INGRESSES, HTTP_ROUTES)}
"""Each rule, and the resources whose fields its goals replace."""


class Proposed(NamedTuple):
    """`goals` start checked. `optional` has the fields that start unchecked, and repeats the others beside them."""

    goals: list[Goal]
    optional: list[Goal]


@dataclass(frozen=True, slots=True)
class Tests:
    """Whether a goal holds when the step begins and after the solution, and whether it has a confidential value."""

    holds_before: Callable[[Goal], bool]
    holds_after: Callable[[Goal], bool]
    is_confidential: Callable[[Goal], bool]


def propose_goals(step: RecordedStep, tests: Tests, *, namespace: str = "default", is_repair: bool = False) -> Proposed:
    """Return goals that all hold after the step. Unless none is checked, the checked ones do not all hold before it.

    `namespace` is the default of the exercise's goals. The check of a repair has no history, and accepts any way.
    """
    found = _confirmed(_candidates(step, tests), tests, is_repair=is_repair)
    checked = _checked(found, tests, is_repair=is_repair)
    if not checked and not is_repair:
        reading = _confirmed(reading_candidates(step), tests, is_repair=False)
        found, checked = [*reading, *found], _checked(reading, tests, is_repair=False)
    goals = _goals(checked)[: GOALS_MAX if is_repair else None]
    keys = {field.key for goal in goals for field in fields_of(goal)}
    optional = [goal for goal in _goals(found) if any(field.key not in keys for field in fields_of(goal))]
    return Proposed(*([_in_default(goal, namespace) for goal in each] for each in (goals, optional)))


def _candidates(step: RecordedStep, tests: Tests) -> Iterator[Candidate]:
    effects = list(effect_candidates(step)) if step.changes or any(fault_candidates(step)) else []
    replaced: set[str] = set()
    for rule, resources in ACCESS_RULES.items():
        goals = list(rule(step, tests.holds_after)) if step.changes_of(*resources) else []
        if any(not tests.holds_before(goal) for goal in goals):
            replaced.update(resources)
            effects += (each for goal in goals for each in candidates(goal, Weight.EFFECT))
    settings: list[Candidate] = [] if ROLES in replaced else list(role_candidates(step))
    for change in step.changes:
        if change.resource in replaced:
            settings += _beside_access_goal(step, change)
        elif change.new is None or change.resource not in (ROLES, CLUSTER_ROLES):
            settings += object_candidates(step, change)
    yield from fault_candidates(step)
    yield from _within_limit(settings, CANDIDATES_MAX - len(effects))
    yield from islice(effects, CANDIDATES_MAX)
    yield from log_candidates(step)


def _within_limit(found: list[Candidate], limit: int) -> list[Candidate]:
    """A step that installs a whole application has too many fields to show, so the incidental ones go first."""
    if len(found) <= limit:
        return found
    return [each for each in found if each.weight > Weight.INCIDENTAL][: max(limit, 0)]


def _beside_access_goal(step: RecordedStep, change: Change) -> Iterator[Candidate]:
    """Yield what an access goal does not test: a name that the text requires, and the TLS of an Ingress."""
    if change.new is None:
        return
    if change.old is None:
        weight = Weight.INCIDENTAL if name_pattern(step, change) == ANY else Weight.CHOSEN
        yield from candidates(goal_about("exists", change.resource, change.new), weight)
    yield from (each for each in object_candidates(step, change) if "tls" in each.field.path)


def _confirmed(found: Iterable[Candidate], tests: Tests, *, is_repair: bool) -> list[Candidate]:
    """Return the candidates that hold, each once and with its greatest weight."""
    confirmed: dict[str, Candidate] = {}
    for candidate in filter(None, (_public(each, tests) for each in found)):
        key, goal = candidate.field.key, candidate.field.goal
        if key in confirmed:
            confirmed[key] = replace(confirmed[key], weight=max(candidate.weight, confirmed[key].weight))
        elif not (is_repair and _reads_history(goal)) and tests.holds_after(goal):
            confirmed[key] = candidate
    return list(confirmed.values())


def _public(candidate: Candidate, tests: Tests) -> Candidate | None:
    """Return a candidate with any value in place of a confidential one, or None if that is not enough."""
    field = candidate.field
    if not tests.is_confidential(field.goal):
        return candidate
    if field.path[:1] != ("has",) or tests.is_confidential(freed := with_any(field.goal, field)):
        return None
    return replace(candidate, field=GoalField(freed, field.path, ANY))


def _reads_history(goal: Goal) -> bool:
    return any(name in goal for name in ("once", "replaced", "that"))


def _checked(found: list[Candidate], tests: Tests, *, is_repair: bool) -> list[Candidate]:
    """Return the weightiest candidates that together tell the solution from the start."""
    for least in (Weight.EFFECT, Weight.CHOSEN) if is_repair else (Weight.CHOSEN,):
        checked = [each for each in found if each.weight >= least]
        if not all(tests.holds_before(each.field.goal) for each in checked):
            return checked
    changed = [each for each in found if not tests.holds_before(each.field.goal)]
    return [each for each in found if changed and (each.weight >= Weight.CHOSEN or each in changed)]


def _goals(found: list[Candidate]) -> list[Goal]:
    goals: list[Goal] = []
    for candidate in found:
        goals = with_added(goals, candidate.field, candidate.source)
    return goals


def _in_default(goal: Goal, namespace: str) -> Goal:
    return {name: value for name, value in goal.items() if (name, value) != ("namespace", namespace)}
