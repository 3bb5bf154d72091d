"""Writes the records of a run, which parallel requests and jobs share."""

from collections.abc import Callable
from dataclasses import asdict
from typing import Any

from django.db import transaction

from core.models import LabRun
from core.models.turns import turn
from core.teaching.labs.records import Record
from core.teaching.labs.steps import Diagnose, Predict, Step, Write


def store_changes(run: LabRun, step: Step, record: Record, limits_answers: Callable[[], bool]) -> None:
    """Store only the changed fields, because a parallel request may have stored an answer in the meantime."""
    known = run.steps.get(step.id, {})
    new = {name: value for name, value in asdict(record).items() if name not in known or known[name] != value}
    with turn(), transaction.atomic():
        row = LabRun.objects.select_for_update().get(pk=run.pk)
        stored = row.steps.setdefault(step.id, {})
        is_attempt_taken = 0 < new.get("tries", 0) <= stored.get("tries", 0) and limits_answers()
        if not is_attempt_taken and not _is_too_late(step, stored, new):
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


def _is_too_late(step: Step, stored: dict[str, Any], new: dict[str, Any]) -> bool:
    """Whether a parallel request has locked the answer that `new` would change, or has supplied the step."""
    if stored.get("is_supplied") and any(new.get(name) is not None for name in ("passed", "given")):
        return True
    if isinstance(step, Predict):
        return bool(stored.get("truth") and new.keys() & {"given", "truth"})
    if isinstance(step, Write):
        return stored.get("awarded") is not None and "given" in new
    return isinstance(step, Diagnose) and None not in (stored.get("given"), new.get("given"))
