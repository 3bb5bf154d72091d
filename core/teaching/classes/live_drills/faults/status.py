"""Reports what has become of each added fault in the teams' clusters, for the console."""

from collections import defaultdict
from dataclasses import dataclass

from core.models import LiveDrill, Team, TimedFault
from core.teaching.classes.live_drills.board.rows import clock_text
from core.teaching.classes.live_drills.faults.added import AddedFault, added_faults
from core.teaching.classes.live_drills.teams import name_of

State = TimedFault.State


@dataclass(frozen=True, slots=True)
class AddedFaultStatus:
    """`state` is that of the cluster that is furthest behind. `skipped` has the names of the teams for each reason."""

    fault: AddedFault
    state: str
    applied: int
    skipped: list[tuple[str, list[str]]]

    @property
    def start(self) -> str:
        """When it starts, on the board's clock."""
        return clock_text(self.fault.seconds)


def statuses(live: LiveDrill) -> list[AddedFaultStatus]:
    """Return the status of each added fault, oldest first."""
    faults = added_faults(live)
    rows = TimedFault.objects.filter(cluster__team__live_drill=live).order_by("cluster__team__number")
    by_key = defaultdict(list)
    for key, state, refusal, number in rows.values_list("key", "state", "refusal", "cluster__team__number"):
        by_key[key].append((state, refusal, number))
    return [_status(fault, by_key[fault.key]) for fault in faults]


def _status(fault: AddedFault, rows: list[tuple[str, str, int]]) -> AddedFaultStatus:
    states = [state for state, _, _ in rows]
    skipped = defaultdict(list)
    for state, refusal, number in rows:
        if state == State.SKIPPED:
            skipped[refusal].append(name_of(Team(number=number)))
    slowest = next((state for state in State.values if state in states), State.SKIPPED.value)
    applied = states.count(State.ACTIVE) + states.count(State.ENDED)
    return AddedFaultStatus(fault, slowest, applied, list(skipped.items()))
