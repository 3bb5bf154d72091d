"""Reads the free-text answers of a run, and stores the points that an instructor awards for them."""

from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from django.db import transaction

from core.lib.language import tr
from core.models import ArchivedRun, LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Write
from core.teaching.runs.points import awaits_grading, step_points


class BadAward(ValueError):
    """The points were not stored. The message says why, in the reader's language."""


@dataclass(frozen=True, slots=True)
class WrittenAnswer:
    """`answered` is a wall-clock time. `points` is what the answer earns now, `awarded` what an instructor gave."""

    step: Write
    text: str
    answered: float
    points: float
    awarded: float | None
    awaits_grading: bool

    @property
    def digest(self) -> str:
        """Identifies the text that the instructor has read."""
        return _digest(self.text)


def written_answers(run: LabRun | ArchivedRun, lab: Lab) -> list[WrittenAnswer]:
    """Return the free-text answers of a run, in the order of the steps."""
    records = ((step, run.steps.get(step.id, {})) for step in lab.steps if isinstance(step, Write))
    return [_answer(step, record) for step, record in records if record.get("given") is not None]


def _answer(step: Write, record: dict[str, Any]) -> WrittenAnswer:
    points, is_waiting = step_points(step, record), awaits_grading(step, record)
    return WrittenAnswer(step, record["given"], record["answered"], points, record["awarded"], is_waiting)


def award(run: LabRun | ArchivedRun, step: Write, points: float | None, digest: str) -> None:
    """Store the points for the answer with this digest, and lock it. None withdraws them. Raises BadAward."""
    if points is not None and not 0 <= points <= step.points:
        raise BadAward(tr("Enter a number from 0 to {most:g}.", most=float(step.points)))
    with transaction.atomic():
        run.steps = type(run).objects.select_for_update().get(pk=run.pk).steps
        record = run.steps.get(step.id, {})
        if _digest(record.get("given") or "") != digest:
            raise BadAward(tr("The student has changed this answer. Read it again."))
        record["awarded"] = None if points is None else round(points, 2)
        run.save(update_fields=["steps"])


def _digest(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:16]
