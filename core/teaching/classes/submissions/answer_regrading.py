"""Judges stored answers again for a regrade, in the steps whose lab lists the correct answer.

Other steps depend on the cluster's history, which a submission does not have.
"""

from typing import Any

from django.db.models import QuerySet

from core.models import ArchivedRun, Assignment, FrozenSubmission, LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps.order import Arrange
from core.teaching.exercise_format.steps.write import Write
from core.teaching.runs.records import has_passed


def judge_again(assignment: Assignment, earlier: Lab, lab: Lab) -> None:
    """Update the passes of every run and submission. The caller computes the scores in the same transaction."""
    works = assignment.students.all()
    tables: list[QuerySet[Any]] = [
        LabRun.objects.filter(cluster__in=works.values("cluster")),
        ArchivedRun.objects.filter(student__in=works),
        FrozenSubmission.objects.filter(student__in=works),
    ]
    for rows in tables:
        for pk, records in list(rows.select_for_update().values_list("pk", "steps")):
            if (judged := judged_records(records, earlier, lab)) != records:
                rows.filter(pk=pk).update(steps=judged)  # `save` would score it as new work


def judged_records(records: dict[str, Any], earlier: Lab, lab: Lab) -> dict[str, Any]:
    """Return a run's records with the passes that its answers earn in `lab`."""
    earlier_steps = {step.id: step for step in earlier.steps}
    judged = dict(records)
    for step in lab.steps:
        before = earlier_steps.get(step.id)
        if step.id in records and isinstance(step, Write | Arrange) and isinstance(before, type(step)):
            judged[step.id] = records[step.id] | _changes(records[step.id], before, step)
    return judged


def _changes(record: dict[str, Any], before: Write | Arrange, step: Write | Arrange) -> dict[str, Any]:
    """A pass stays if the answer that earned it is no longer stored."""
    dated = record.get("answers", ())
    answers = [record[name] for name in ("given", "passing_answer", "first") if record.get(name) is not None]
    answers += [answer for _, answer in dated]
    accepted = [answer for answer in answers if step.accepts(answer)]
    gains = [[time, 1.0] for time, answer in dated if step.accepts(answer)][:1]
    if accepted and not has_passed(record):
        return {"passed": record["began"]["time"], "passing_answer": accepted[0], "gains": gains}
    if not accepted and any(map(before.accepts, answers)):
        return {"passed": None, "has_earlier_pass": False, "gains": []}
    return {"gains": gains} if gains and record.get("gains") else {}
