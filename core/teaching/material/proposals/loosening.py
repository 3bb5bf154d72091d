"""*Solve it another way*: keeps of a step's goals what a second solution also meets."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest

from core.lib.language import tr
from core.models import Cluster
from core.teaching.history_scripts import jobs
from core.teaching.history_scripts.jobs import Refused
from core.teaching.material.proposals.goal_fields import Goal, fields_of, with_any, without_field
from core.teaching.material.proposals.proposing import recording_of
from core.teaching.material.proposals.settled_copy import Recording, settled

Test = Callable[[Goal], bool]


def loosened(
    request: HttpRequest,
    cluster: Cluster,
    mark: dict[str, Any],
    script: str,
    wants: list[Goal],
    *,
    namespace: str = "default",
) -> list[Goal]:
    """Return the goals that accept the solution since `mark` too. Raises Refused, also if they would need no work."""
    shared = jobs.call(request, loosened_in_copy, recording_of(request, cluster, mark, script, namespace), wants)
    if not shared:
        raise Refused(
            tr(
                "The two solutions share no goal that is unmet when the step opens, so the goals stay as they are. "
                "Check that both do the same task."
            )
        )
    return shared


def loosened_in_copy(recording: Recording, wants: list[Goal]) -> list[Goal]:
    """In a job: return `shared_goals` for a settled copy."""
    with settled(recording) as copy:
        return shared_goals(wants, copy.holds_before, copy.holds_after)


def shared_goals(wants: list[Goal], holds_before: Test, holds_after: Test) -> list[Goal]:
    """Return the goals without the fields that the second solution fails, or none if the rest holds from the start."""
    shared = [rest for goal in wants if (rest := _shared(goal, holds_before, holds_after)) is not None]
    return [] if all(map(holds_before, shared)) else shared


def _shared(goal: Goal, holds_before: Test, holds_after: Test) -> Goal | None:
    """A field that both solutions add with different values stays, with any value."""
    if holds_after(goal):
        return goal
    rest: Goal | None = goal
    for field in fields_of(goal):
        if rest is None or holds_after(field.goal) or field not in fields_of(rest):
            continue
        freed = with_any(field.goal, field) if field.path[:1] == ("has",) else None
        if freed and holds_after(freed) and not holds_before(freed):
            rest = with_any(rest, field)
        else:
            rest = without_field(rest, field)
    if rest is None and "exists" in goal:
        rest = {name: value for name, value in goal.items() if name not in ("has", "say")}
        return rest if holds_after(rest) and not holds_before(rest) else None
    return {name: value for name, value in rest.items() if name != "say"} if rest and holds_after(rest) else None
