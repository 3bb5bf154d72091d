"""Repeats a typed call on an unchanged copy. Its success after a change proves nothing unless it fails there."""

from dataclasses import replace
from typing import NamedTuple

from core.analysis.incidents.fixes.description import NOT_RECURRING, PARTIAL, UNREPEATABLE
from core.analysis.incidents.fixes.goals import CallGoal
from core.analysis.incidents.fixes.repeats.sending import with_password
from core.lib.language import tr
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner


class Reproduction(NamedTuple):
    """The `goal` of a call that has failed again, or else the sentence that explains why the call stays `untested`."""

    goal: CallGoal | None = None
    untested: str = ""


def reproduce(state: Checkpoint, goal: CallGoal) -> Reproduction:
    """Repeat the call. If a copy can send only a part of it, that part must fail in the same way as the whole did."""
    copy, typed = Runner.restore(state), goal.repeat.call
    goal = replace(goal, repeat=with_password(copy, goal.repeat))
    failure = goal.failure(copy)
    is_same = failure is not None and (failure.cause, failure.status) == (typed.cause, typed.status)
    if goal.repeat.is_partial and not is_same:
        return Reproduction(untested=f"{tr(PARTIAL)} {tr('That call has not been tested.')}")
    if failure is None:
        return Reproduction(untested=tr(NOT_RECURRING if goal.is_met(copy) else UNREPEATABLE))
    return Reproduction(goal)
