"""Writes the records of a run, which parallel requests and jobs share."""

from collections.abc import Callable
from dataclasses import asdict, replace
from typing import Any

from django.db import transaction

from core.models import LabRun, SavedCheckpoint
from core.models.turns import turn
from core.teaching.exercise_format.steps import ActStep, Diagnose, Predict, Step, Write
from core.teaching.runs.records import Record, counts_as_supplied, record_of


def store_changes(run: LabRun, step: Step, record: Record, limits_answers: Callable[[], bool]) -> None:
    """Store only the changed fields, because a parallel request may have stored an answer in the meantime."""
    known = run.steps.get(step.id, {})
    new = {name: value for name, value in asdict(record).items() if name not in known or known[name] != value}
    with turn(), transaction.atomic():
        row = LabRun.objects.select_for_update().get(pk=run.pk)
        stored = row.steps.setdefault(step.id, {})
        is_attempt_taken = 0 < new.get("tries", 0) <= stored.get("tries", 0) and limits_answers()
        is_undone = new.get("passed") is not None and is_blocked(row, step)
        if not (is_attempt_taken or is_undone or _is_too_late(step, stored, new)):
            stored.update(new)
        row.save(update_fields=["steps"])
    run.steps = row.steps


def store_if(run: LabRun, step_id: str, name: str, request: dict[str, Any], fields: dict[str, Any]) -> bool:
    """Update the step's record if its field `name` still has this `request`. Return whether it did."""
    with turn(), transaction.atomic():
        row = LabRun.objects.select_for_update().filter(pk=run.pk).first()
        if row is None or row.steps[step_id].get(name, {}) != request:
            return False
        row.steps[step_id] |= fields
        row.save(update_fields=["steps"])
    run.steps = row.steps
    return True


def store_check_result(run: LabRun, step_id: str, checkpoint_id: int, result: dict[str, Any]) -> None:
    """End the step's check of this checkpoint, unless the step has started over since."""
    with turn(), transaction.atomic():
        row = LabRun.objects.select_for_update().filter(pk=run.pk).first()
        check = row.steps[step_id].get("check", {}) if row else {}
        if check.get("checkpoint") != checkpoint_id:
            return
        if "work_changes" in result:  # `store_restore` has kept the stored request up to date
            result = result | {"work_changes": check["earned"]["work_changes"]}
        store_if(run, step_id, "check", check, result | {"check": {}})


def is_blocked(run: LabRun, step: Step) -> bool:
    """Return whether the cluster lacks the work of the step that this one names in `after`."""
    if not isinstance(step, ActStep) or step.after not in run.steps:
        return False
    needed = record_of(run.steps[step.after])
    return not (needed.has_work() or needed.is_waived)


def with_work(run: LabRun, record: Record, has_work: bool) -> Record:
    """Return the record with a note of whether the cluster has the step's work from now on."""
    if has_work == (len(record.work_changes) % 2 == 1):
        return record
    newest = max(run.cluster.checkpoints.values_list("pk", flat=True), default=0)
    return replace(record, work_changes=[*record.work_changes, newest])


def store_restore(saved: SavedCheckpoint) -> None:
    """Note whose work a restored checkpoint has, in the transaction of the restore. It can supply a step again."""
    for run in LabRun.objects.select_for_update().filter(cluster=saved.cluster_id):
        for stored in (each for each in run.steps.values() if each.get("work_changes")):
            record = record_of(stored)
            stored["work_changes"] = with_work(run, record, record.has_work(saved.pk)).work_changes
            stored["is_supplied"] |= counts_as_supplied(stored) and record.has_work(saved.pk)
        for stored in run.steps.values():
            earned = stored.get("check", {}).get("earned", {})  # what an unfinished check will store if it passes
            if earned.get("work_changes"):
                record = replace(record_of(stored), work_changes=earned["work_changes"])
                earned["work_changes"] = with_work(run, record, record.has_work(saved.pk)).work_changes
        run.save(update_fields=["steps"])


def _is_too_late(step: Step, stored: dict[str, Any], new: dict[str, Any]) -> bool:
    """Whether a parallel request has locked the answer that `new` would change, or has supplied the step."""
    if stored.get("is_supplied") and any(new.get(name) is not None for name in ("passed", "given")):
        return True
    if isinstance(step, Predict):
        return bool(stored.get("truth") and new.keys() & {"given", "truth"})
    if isinstance(step, Write):
        return stored.get("awarded") is not None and "given" in new
    return isinstance(step, Diagnose) and None not in (stored.get("given"), new.get("given"))
