"""What the lesson shows below the goals of a step."""

import logging
import re
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from core.lib.kube import unreadable
from core.lib.language import phrase
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.model.step import Finding, StepResult, StepStatus
from core.teaching.exercise_format.steps import ActStep
from core.teaching.exercise_format.steps.observe import EARLY, OTHERWISE
from core.teaching.expressions.compiling import BadExpression
from core.teaching.expressions.last_command import last_command
from core.teaching.expressions.recent_traffic import WINDOW, recent_traffic
from core.teaching.goals.advice.advisor import Advisor
from core.teaching.goals.advice.commands import Commands
from core.teaching.runs.lab_run import LabSession

logger = logging.getLogger(__name__)

NO_MATCH = phrase("That does not match your cluster. Check again.")
SERVICE = re.compile(r"""\btraffic\[['"]([^'"]+)['"]\]""")


class Measurement(NamedTuple):
    """`percent` of the `rate` requests a second to a Service have succeeded, over `seconds`."""

    service: str
    percent: int
    rate: int
    seconds: int = WINDOW


def measurements(session: LabSession, verdict: StepResult) -> tuple[Measurement, ...]:
    """Return the traffic that the goals of an open step read."""
    step, record = session.step, session.record(session.step)
    if record is None or not isinstance(step, ActStep) or verdict.standing != StepStatus.OPEN:
        return ()
    services = {name for goal in step.wants if isinstance(goal, Must) for name in SERVICE.findall(goal.that.text)}
    traffic = recent_traffic(session.cluster_view, record.began.time) if services else {}
    return tuple(
        Measurement(name.removeprefix("default/"), round(100 - 100 * figures["failed"]), round(figures["rate"]))
        for name, figures in sorted(traffic.items())
        if name in services
    )


def without_answers(verdict: StepResult) -> StepResult:
    """Keep only the reasons that cannot give away a graded answer."""
    findings = (replace(each, reason=each.public_reason) for each in verdict.findings)
    return replace(verdict, findings=tuple(findings))


def with_useful_reasons(session: LabSession, verdict: StepResult) -> StepResult:
    """Add what the goals have found, unless the step is passed or something else blocks it."""
    step, texts = session.step, [each.say for each in verdict.findings]
    if texts == [OTHERWISE]:  # it does not fit a value that you read, but the scripts of existing labs expect it
        return replace(verdict, findings=(replace(verdict.findings[0], say=NO_MATCH),))
    goals = [goal.say for goal in step.wants] if isinstance(step, ActStep) else [EARLY]
    if session.run.steps[step.id]["passed"] is not None or texts[: len(goals)] != goals:
        return verdict
    if deviation := _deviation(session):
        return _with_deviation(verdict, deviation)
    advisor = _advisor(session, session.run.step)
    if isinstance(step, ActStep) and not session.is_read_only:
        history = session.shell_history()
        if command := last_command(history, advisor.opened):
            lesson = "\n".join((step.text, *step.hints))
            error = session.inputs.command.error if session.inputs.command else ""  # a script has no terminal
            advisor.commands = Commands(advisor.context, command, history, lesson, advisor.opened, error)
    return replace(verdict, findings=tuple(advisor.with_reasons(verdict.findings)))


def with_reasons(session: LabSession, place: int, findings: Sequence[Finding]) -> list[Finding]:
    """Add reasons to the findings of the step with the index `place`."""
    return _advisor(session, place).with_reasons(findings)


def _advisor(session: LabSession, place: int) -> Advisor:
    context = session.cel_context(place, session.cluster_view)
    return Advisor(session.lab, session.run, place, context, is_visitor=session.is_read_only)


def _deviation(session: LabSession) -> str:
    """Return the task's own text for what the student has done. A faulty entry must not block the step."""
    step = session.step
    if not isinstance(step, ActStep) or not step.instead:
        return ""
    try:
        return step.deviation(session.cel_context(session.run.step, session.cluster_view))
    except BadExpression as error:
        logger.warning("The lab %s has a faulty entry in 'instead': %s", session.lab.name, error)
    except Exception as error:  # an unreadable object must not hide the goals
        unreadable.report(error, f"the feedback for the step {step.id}")
    return ""


def _with_deviation(verdict: StepResult, text: str) -> StepResult:
    """Put the text below the first goal that is not met."""
    findings = list(verdict.findings)
    for index, finding in enumerate(findings):
        if finding.standing != StepStatus.PASSED and not finding.holds_so_far:
            findings[index] = replace(finding, deviation=text)
            break
    return replace(verdict, findings=tuple(findings))
