"""What the lesson shows in a step that describes another state of the cluster than the diagram has."""

from core.lib.language import phrase
from core.teaching.exercise_format.model.step import StepResult, StepStatus
from core.teaching.exercise_format.steps import ActStep, Diagnose, Observe
from core.teaching.runs.lab_run import CHANGED_LATER, WENT_BACK, LabSession
from core.teaching.runs.step_position import has_gone_back, has_moved_on

MOVED_ON = phrase("Your cluster has changed since this step, so the diagram may no longer match the text.")
GONE_BACK = phrase("Your cluster has returned to an earlier step, so the diagram may not match the text.")


def revisit_notice(session: LabSession, verdict: StepResult) -> str:
    """Return why the step's text can differ from the diagram, or "" if it does not or the verdict says so."""
    run, lab, record = session.run, session.lab, session.record(session.step)
    if record is None or any(each.say in (CHANGED_LATER, WENT_BACK) for each in verdict.findings):
        return ""
    if has_gone_back(run, lab):
        return GONE_BACK
    is_open_task = isinstance(session.step, ActStep | Diagnose) and not record.has_work()
    if is_open_task or not any(step.id in run.steps for step in lab.steps[run.step + 1 :]):
        return ""
    session.inputs.has_actions = True
    return MOVED_ON if has_moved_on(run, lab) else ""


def as_it_was_left(session: LabSession, verdict: StepResult) -> StepResult:
    """Return the verdict of a step that the cluster has moved on from. Later changes do not reopen a passed step."""
    record = session.record(session.step)
    if record is None or verdict.standing == StepStatus.PASSED or not isinstance(session.step, ActStep | Observe):
        return verdict
    is_task_done = isinstance(session.step, ActStep) and record.has_earlier_pass
    has_same_answer = record.passed is not None and record.passing_answer in (None, record.given)
    return StepResult(StepStatus.PASSED) if record.has_work() and (is_task_done or has_same_answer) else verdict
