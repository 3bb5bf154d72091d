"""What the lesson shows below the goals of a step."""

import re
from dataclasses import replace
from typing import NamedTuple

from core.teaching.labs.attribution import has_acted
from core.teaching.labs.clauses import Must
from core.teaching.labs.model.step import StepResult, StepStatus
from core.teaching.labs.observations import is_about_status
from core.teaching.labs.recent_traffic import WINDOW, recent_traffic
from core.teaching.labs.runs.lab_run import LabSession
from core.teaching.labs.steps import ActStep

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
    findings = (each if is_about_status(each.reason) else replace(each, reason="") for each in verdict.findings)
    return replace(verdict, findings=tuple(findings))


def with_useful_reasons(session: LabSession, verdict: StepResult) -> StepResult:
    """Keep each reason once. Keep none before the student has acted, because nothing can be a mistake yet."""
    reasons, record = [each.reason for each in verdict.findings], session.record(session.step)
    if record is None or not any(reasons):
        return verdict
    has_begun = has_acted(session.run.cluster, record.began.revision, record.began.seq)
    session.inputs.has_actions |= not has_begun
    findings = (
        each if has_begun and each.reason not in reasons[:index] else replace(each, reason="")
        for index, each in enumerate(verdict.findings)
    )
    return replace(verdict, findings=tuple(findings))
