"""The text and the verdicts of a submission, as JSON. A report has a verdict for each step, with those of its goals.

`text`, `problems`, and a goal's `name` and `feedback` are Markdown. The rest is plain text, and can come from the student.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from core.lib.language import LANGUAGES, speaking, tr, translate_noted
from core.models import FrozenSubmission, LabRun
from core.teaching.drills.goal_list import goal_states
from core.teaching.drills.session import NOT_EVALUATED
from core.teaching.drills.steps import Cause, Repair
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Finding, Step, StepStatus
from core.teaching.exercise_format.steps.act import ActStep
from core.teaching.frozen_submissions.session import FrozenSession
from core.teaching.runs.points import points_on_scale
from core.teaching.runs.records import counts_as_supplied, has_passed

Json = dict[str, Any]
Findings = Mapping[str, Sequence[Finding]]


def in_each_language[T](render: Callable[[], T]) -> dict[str, T]:
    """Return what a function renders, by language."""
    rendered = {}
    for code in LANGUAGES:
        with speaking(code):
            rendered[code] = render()
    return rendered


def reports_of(submission: FrozenSubmission, lab: Lab, findings: Findings | None = None) -> dict[str, Json]:
    """Return the report in each language. `findings` has the goals of a lab's open steps, by step id."""
    if lab.drill:
        session = FrozenSession(submission, lab)
        return in_each_language(lambda: _drill_report(submission, lab, session))
    return in_each_language(lambda: _lab_report(submission, lab, findings or {}))


def step_score(submission: FrozenSubmission, lab: Lab, step_id: str) -> Json:
    """Return the points and the maximum of a step, on the assignment's scale."""
    scale = submission.student.classroom.scale or {step.id: step.points for step in lab.steps}
    maximum = scale.get(step_id, 0)
    return {"points": points_on_scale(LabRun(steps=submission.steps), lab, {step_id: maximum}), "maximum": maximum}


def _lab_report(submission: FrozenSubmission, lab: Lab, findings: Findings) -> Json:
    say, verdicts = lab.translations.say, []
    for step in lab.steps:
        if step.id not in submission.steps and not step.points:
            continue
        verdict = _step_verdict(submission, lab, step)
        goals = findings.get(step.id) or _stored_findings(step, is_met=verdict["met"])
        verdict["goals"] = [
            _goal(say(each.say), each.standing, translate_noted(each.reason or each.output)) for each in goals
        ]
        verdicts.append(verdict | {"text": say(step.text)})
    return {"title": say(lab.title), "verdicts": verdicts}


def _stored_findings(step: Step, *, is_met: bool) -> list[Finding]:
    status = StepStatus.PASSED if is_met else StepStatus.OPEN
    return [Finding(clause.say, status) for clause in step.wants] if isinstance(step, ActStep) else []


def _drill_report(submission: FrozenSubmission, lab: Lab, session: FrozenSession) -> Json:
    drill, say = session.drill, lab.translations.say
    goals = [
        _goal(goal.name, goal.status, goal.reason)
        | {"feedback": goal.text, "points": goal.points if drill.card.is_task else 0}
        for goal in goal_states(session)
    ]
    verdicts = [_step_verdict(submission, lab, drill.repair) | {"goals": goals, "problems": _problems(session)}]
    if drill.card.is_task:
        verdicts[0]["name"] = tr("Goals")
    if session.has_diagnosis:
        verdicts.append(_step_verdict(submission, lab, drill.cause))
    return {"title": say(lab.title), "text": say(drill.ticket.text), "verdicts": verdicts}


def _problems(session: FrozenSession) -> list[str]:
    """Return what the check has found apart from the goals, such as a broken guard rail."""
    stage, *problems = session.record(Repair.kind).verdict or [""]
    if stage in ("", NOT_EVALUATED):
        return [tr("No check has a result for this work.")]
    of_goals = {goal.say for goal in session.drill.repair.criteria.conditions}
    return [translate_noted(each) for each in problems if each not in of_goals]


def _step_verdict(submission: FrozenSubmission, lab: Lab, step: Step) -> Json:
    record = submission.steps.get(step.id, {})
    return {
        "step": step.id,
        "name": lab.translations.say(step.heading),
        "met": has_passed(record),
        "is_supplied": counts_as_supplied(record),
        "answer": _answer(lab, step, record.get("given")),
        "passing_answer": _answer(lab, step, record.get("passing_answer")),
        **step_score(submission, lab, step.id),
    }


def _answer(lab: Lab, step: Step, given: Any) -> str:
    if given is None:
        return ""
    if isinstance(step, Cause):
        choice, cause = step.chosen(given, lab.drill.seed)
        return f"{choice}: {lab.translations.say(cause)}"
    if step is lab.experiment:
        return tr("The best run spent {percent}% of the error budget.", percent=given)
    question = getattr(step, "question", None)
    try:
        return str(question.answer.tell(given, lab.translations.say) if question else given)
    except KeyError, TypeError, ValueError:  # the author has changed the question since the answer
        return str(given)


def _goal(name: str, status: StepStatus, reason: str) -> Json:
    return {"name": name, "status": status.value, "reason": reason}
