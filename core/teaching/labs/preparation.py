"""What the lab column shows about preparing a step, and the action that requests it."""

from typing import Any

from core.teaching.authoring.solutions import preparation
from core.teaching.exercise_format.steps import ActStep
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import Record, has_passed


def request(session: LabSession, versions: list[str], *, completes: bool) -> None:
    """Request a preparation, unless the page was rendered before the last one. Raises BadAnswer."""
    if all(version in ("", _version(session)) for version in versions):
        preparation.request_preparation(session, completes=completes)


def context_of(session: LabSession, record: Record) -> dict[str, Any]:
    """Return the offers and their costs, and what has been supplied."""
    if not session.lab.prepares:
        return {}
    step, records = session.step, session.run.steps
    earlier = (each for each in session.lab.steps[: session.run.step] if each.id in records and each.worth)
    answer, question = record.revealed, getattr(step, "question", None)
    if question and answer is not None:
        answer = question.answer.tell(answer, session.lab.translations.say)
    return {
        "version": _version(session),
        "can_start": not preparation.refusal(session, completes=False),
        "can_complete": not preparation.refusal(session, completes=True),
        "is_task": isinstance(step, ActStep),
        "can_stay_in_place": preparation.can_stay_in_place(session),
        "is_earned": has_passed(records[step.id]),
        "is_done": record.is_supplied and (record.has_work() or record.revealed is not None),
        "open_steps": [each for each in earlier if _is_open(records[each.id])],
        "answer": answer,
    }


def _is_open(record: dict[str, Any]) -> bool:
    return not (has_passed(record) or record.get("is_supplied") or record.get("truth"))


def _version(session: LabSession) -> str:
    return str(max(record.get("prepared", 0) for record in session.run.steps.values()))
