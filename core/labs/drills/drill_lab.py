"""Typed access to the parts of a lab that is a drill."""

from typing import cast

from core.labs.drills.drill import Drill
from core.labs.drills.steps import Cause, Debrief, Repair, Ticket
from core.labs.drills.verdict import Expectations
from core.labs.model.lab import Lab


class DrillLab:
    """`lab` must be a drill."""

    def __init__(self, lab: Lab) -> None:
        assert lab.drill is not None, "callers pass only drills"
        self.card: Drill = lab.drill
        self.lab, self.scripts = lab, self.card.scripts
        self.ticket, self.cause, self.repair, self.debrief = cast("tuple[Ticket, Cause, Repair, Debrief]", lab.steps)

    def expectations(self, opened: float) -> Expectations:
        """Return what a check needs, for a run that opened at this virtual time."""
        return Expectations(self.repair.criteria, self.lab.beginning.objects, self.card.namespace, opened)
