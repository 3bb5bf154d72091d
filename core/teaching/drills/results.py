"""The outcome of a drill run. It needs only the run's row, so it outlives a drill that is changed or removed."""

from dataclasses import dataclass
from typing import Any

from core.models import LabRun
from core.teaching.drills.steps import Cause, Debrief, Repair, Ticket
from core.teaching.drills.verdict import Verdict


@dataclass(frozen=True, slots=True)
class DrillResult:
    """`is_diagnosed` and `is_repaired` are what earns points. `checks` counts the verdicts.

    Only a task has a `maximum`. `earned` is what its best check has earned of it.
    """

    is_answered: bool
    is_diagnosed: bool
    is_repaired: bool
    has_debrief: bool
    hints: int
    checks: int
    earned: int = 0
    maximum: int = 0
    is_abandoned: bool = False
    is_repair_waived: bool = False

    @property
    def is_repair_decided(self) -> bool:
        """Whether the repair has passed or is waived, or the learner has given it up."""
        return self.is_repaired or self.is_abandoned or self.is_repair_waived

    @property
    def is_task(self) -> bool:
        """Whether the run has goals with points, and no diagnosis."""
        return self.maximum > 0

    @property
    def is_complete(self) -> bool:
        """Whether nothing is left to earn, so that the debrief costs nothing."""
        return self.is_repair_decided and (self.is_task or self.is_answered)

    @property
    def is_finished(self) -> bool:
        """Whether the result can no longer change."""
        return self.is_complete or self.has_debrief


def is_drill(run: LabRun) -> bool:
    """Return whether a run is that of a drill or a task."""
    return bool(_record(run, Cause.kind).get("offered") or _record(run, Repair.kind).get("maximum"))


def result_of(run: LabRun) -> DrillResult:
    """Return the outcome of a drill run so far."""
    cause, repair = _record(run, Cause.kind), _record(run, Repair.kind)
    return DrillResult(
        is_answered=cause.get("given") is not None,
        is_diagnosed=cause.get("passed") is not None,
        is_repaired=repair.get("passed") is not None,
        has_debrief=Debrief.kind in run.steps,
        hints=_record(run, Ticket.kind).get("hints", 0),
        checks=repair.get("tries", 0),
        earned=repair.get("earned", 0),
        maximum=repair.get("maximum", 0),
        is_abandoned=repair.get("is_abandoned", False),
        is_repair_waived=repair.get("is_waived", False),
    )


def queued_checkpoint(run: LabRun) -> int:
    """Return the ID of the checkpoint that a student's unfinished check judges, or 0."""
    return int(_record(run, Repair.kind).get("kept", 0)) if is_drill(run) else 0


def goal_fields(record: dict[str, Any], verdict: Verdict, *, counts: bool) -> dict[str, Any]:
    """Return what a verdict changes about the goals in the repair's record. The best check counts."""
    maximum = record.get("maximum", 0)  # the author may have changed the points since the run started
    earned = maximum * verdict.earned // verdict.maximum if verdict.stage else maximum
    return {
        "met": list(verdict.met),
        "failures": {str(each.goal): [each.stage] for each in verdict.failures},
        "reasons": {str(each.goal): [each.condition, each.reason] for each in verdict.failures},
        "notes": list(verdict.notes),
        "earned": max(record.get("earned", 0), earned if counts else 0),
    }


def _record(run: LabRun, kind: str) -> dict[str, Any]:
    found: dict[str, Any] = run.steps.get(kind, {})
    return found
