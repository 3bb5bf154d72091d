"""The last check of a run, goal by goal, as its page and its post-mortem show it."""

from typing import NamedTuple

from core.labs.drills.goals import Goal
from core.labs.drills.session import DrillSession
from core.labs.drills.steps import Repair
from core.labs.mismatch import Mismatch
from core.labs.model.step import StepStatus
from core.language import marked, tr

NOT_LASTING = {
    "replaced": marked("It was met until the Pods were replaced."),
    "later": marked("It was met at first, but not some minutes later."),
}


class GoalState(NamedTuple):
    """`text` is Markdown in the reader's language."""

    number: int
    points: int
    status: StepStatus
    text: str = ""
    mismatch: Mismatch | None = None


def goal_states(session: DrillSession) -> list[GoalState]:
    """Return the state of each goal. A goal is open before the first check, and if a guard rail ended the check."""
    record, states = session.record(Repair.kind), []
    met = {index for index, is_met in enumerate(record.met) if is_met}
    for index, goal in enumerate(session.drill.repair.criteria.wants):
        state = GoalState(index + 1, goal.points, StepStatus.PASSED if index in met else StepStatus.OPEN)
        if missing := [str(each + 1) for each in goal.needs if str(each) in record.failures]:
            state = state._replace(text=tr("It counts only with goal {numbers}.", numbers=", ".join(missing)))
        elif str(index) in record.failures:
            stage, *details = record.failures[str(index)]
            mismatch = Mismatch(*details) if details and _may_explain(session, goal) else None
            state = state._replace(status=StepStatus.WRONG, text=_problem(session, goal, stage), mismatch=mismatch)
        states.append(state)
    return states


def _problem(session: DrillSession, goal: Goal, stage: str) -> str:
    text = session.drill.lab.translations.say(goal.say)
    return f"{text} {tr(NOT_LASTING[stage])}" if stage in NOT_LASTING and session.drill.card.is_task else text


def _may_explain(session: DrillSession, goal: Goal) -> bool:
    """In a class, an expected value could be the graded answer. A request shows only what the student could see."""
    if session.result.has_debrief:
        return True
    return session.exam_task is None and (bool(goal.request) or not session.is_assigned)
