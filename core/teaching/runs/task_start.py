"""Where the history of a task starts if the student opens it before they finish an earlier task.

The work that passes the earlier task belongs to that task, so the later one starts at that pass. A task that the
student has already attempted keeps its start: to refuse honest work is worse than to count other work twice.
"""

from dataclasses import replace

from core.models import LabRun
from core.teaching.attribution import authors
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import ActStep, Step
from core.teaching.expressions.cel_context import Mark
from core.teaching.runs.records import Record
from core.teaching.runs.step_position import after_earlier_tasks


def after_leaving(run: LabRun, step: Step, record: Record) -> Record:
    """Return the record of a step that the student leaves, with a note if they have attempted it during this visit."""
    if not _can_start_later(step, record):
        return record
    since = record.revisited or record.began
    return replace(record, is_attempted=authors.has_acted(run.cluster, since.revision, since.seq))


def after_returning(run: LabRun, lab: Lab, record: Record, here: Mark) -> Record:
    """Return the record of the current step, which the student has just opened again at the position `here`."""
    if not _can_start_later(lab.steps[run.step], record):
        return record
    return replace(record, began=after_earlier_tasks(run, lab, record.began), revisited=here)


def _can_start_later(step: Step, record: Record) -> bool:
    has_result = record.passed is not None or record.is_supplied or bool(record.check)
    return isinstance(step, ActStep) and not has_result and not record.is_attempted
