"""The last check of a run, goal by goal, as its page, its post-mortem and an exam's results show it."""

import re
from typing import NamedTuple

from core.lib.language import Phrase, marked, tr, translate_noted
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.goal_points import CHANGED_GOALS, CheckedGoals, Score
from core.teaching.drills.goals import Goal
from core.teaching.drills.session import PASSED, DrillSession
from core.teaching.drills.steps import Repair
from core.teaching.drills.verdict import RAILS
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.goals.observations import is_about_status

EXTRA_CHANGE = marked("It does not count, because of a change that the ticket does not need.")
UNNAMED_GOAL = marked("A goal of the repair is not met.")
NOT_LASTING = {
    "replaced": marked("It was met until the Pods were replaced."),
    "later": marked("It was met at first, but not some minutes later."),
}


class GoalState(NamedTuple):
    """`name` and `text` are Markdown, and `reason` is plain text, all in the reader's language.

    `say` is that of the unmet condition, as the verdict has it.
    """

    number: int
    points: int
    status: StepStatus
    text: str = ""
    name: str = ""
    reason: str = ""
    say: str = ""


def goal_names(drill: DrillLab) -> list[str]:
    """Return the name of each goal as Markdown. The `say` of a goal without one could give away the solution."""
    say, wants = drill.lab.translations.say, drill.repair.criteria.wants
    return [say(goal.name) if goal.name else _default_name(goal, number) for number, goal in enumerate(wants, 1)]


def goal_states(session: DrillSession) -> list[GoalState]:
    """Return the state of each goal. A goal is open before the first check, and if a guard rail ended the check."""
    record, names, states = session.record(Repair.kind), goal_names(session.drill), []
    met = {index for index, is_met in enumerate(record.met) if is_met}
    for index, goal in enumerate(session.drill.repair.criteria.wants):
        status = StepStatus.PASSED if index in met else StepStatus.OPEN
        state = GoalState(index + 1, goal.points, status, name=names[index])
        if missing := [names[each] for each in goal.needs if str(each) in record.failures]:
            state = state._replace(text=tr("It counts only with “{name}”.", name=missing[0]))
        elif str(index) in record.failures:
            state = _failed(session, goal, state)
        states.append(state)
    return states


def task_score(session: DrillSession, states: list[GoalState]) -> Score:
    """Return how the points of a task follow from the states of its goals."""
    record, weights = session.record(Repair.kind), [each.points for each in states]
    goals = CheckedGoals(weights, [each.status == StepStatus.PASSED for each in states], record.verdict[:1] == [PASSED])
    if session.exam_task:
        return goals.exam_score(session.exam_task)
    return goals.score(record.maximum, record.earned, "" if record.maximum == sum(weights) else CHANGED_GOALS)


def is_diagnosis_open(session: DrillSession) -> bool:
    """Return whether the learner can still earn the point for naming the faulty object."""
    return session.has_diagnosis and not (session.result.is_answered or session.result.has_debrief)


def without_faulty_objects(state: GoalState, drill: DrillLab) -> GoalState:
    """Drop the reason of an unmet goal if it names an object that the diagnosis asks for."""
    return state._replace(reason="") if _names_faulty_object(state.reason, drill) else state


def unmet_text(session: DrillSession, goal: Goal) -> str:
    """Return the `say` of a condition in the reader's language. A generated one must not give away the diagnosis."""
    names_object = isinstance(goal.say, Phrase) and not goal.request
    if names_object and is_diagnosis_open(session) and _names_faulty_object(goal.say, session.drill):
        return tr(UNNAMED_GOAL)
    return session.drill.lab.translations.say(goal.say)


def _names_faulty_object(text: str, drill: DrillLab) -> bool:
    names = (each.partition(" -n ")[0].rpartition("/")[2] for each in drill.faulty_objects)
    return any(re.search(rf"\b{re.escape(name)}\b", text) for name in names)


def _default_name(goal: Goal, number: int) -> str:
    if goal.request and not goal.also:
        return tr("Requests to `{url}` succeed", url=goal.request)
    return tr("Goal {number}", number=number)


def _failed(session: DrillSession, goal: Goal, state: GoalState) -> GoalState:
    record, key = session.record(Repair.kind), str(state.number - 1)
    stage = record.failures[key][0]
    position, reason = record.reasons.get(key, (0, ""))
    if stage == RAILS:
        return state._replace(status=StepStatus.WRONG, text=tr(EXTRA_CHANGE), reason=translate_noted(reason))
    condition = goal.conditions[position] if position < len(goal.conditions) else goal  # its author can remove one
    state = state._replace(status=StepStatus.WRONG, text=_problem(session, condition, stage), say=condition.say)
    if not _may_explain(session, condition, reason):
        return state
    return state._replace(reason=translate_noted(reason))


def _problem(session: DrillSession, goal: Goal, stage: str) -> str:
    text = unmet_text(session, goal)
    return f"{text} {tr(NOT_LASTING[stage])}" if stage in NOT_LASTING and session.drill.card.is_task else text


def _may_explain(session: DrillSession, goal: Goal, reason: str) -> bool:
    """In a class, a reason could name the graded answer. A response or a status is only what the student can see."""
    if session.result.has_debrief:
        return True
    return session.exam_task is None and (bool(goal.request) or is_about_status(reason) or not session.is_assigned)
