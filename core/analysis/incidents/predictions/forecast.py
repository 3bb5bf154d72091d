"""Estimates the impact of a fault by injecting it into a copy of the cluster and running the copy ahead.

The copy runs the same components on the same state with the same seed. The result is still an estimate: the original
moves on before the fault is injected there, and the copy's controllers start from the stored state alone. The caller
chooses the database. `core.analysis.incidents.predictions.prediction_client` uses an in-memory one in a separate process.
"""

import time
from collections.abc import Iterator
from dataclasses import dataclass

from core.analysis.incidents.impact import Impact
from core.analysis.incidents.impact.queries import impact_of
from core.analysis.incidents.impact.serialization import ImpactReport, is_recovered, report_of
from core.journal.events import Intervened
from core.journal.reading import since
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.faults import NothingToDo, UnknownTarget, act
from core.simulator.jobs.runner import Runner

NAME = "forecast"
ACTIONS_MAX = 1000  # that are read from a copy's journal
AHEAD = 360.0  # virtual seconds: a node's death is noticed, and five minutes later its pods leave
AHEAD_MAX = 1800.0  # virtual seconds after which a copy that has not recovered is given up
# Recovery is checked at these times. The early steps are short because a dead node's pods are often ready just after AHEAD.
HORIZONS = (AHEAD, 375.0, 420.0, 600.0, 900.0, AHEAD_MAX)


@dataclass(frozen=True, slots=True)
class PlannedFault:
    """A fault that has not been injected yet."""

    verb: str
    target: str
    peer: str = ""

    def is_done_by(self, event: Intervened) -> bool:
        """Return whether the event records this fault. A link can be named from either end."""
        return event.verb == self.verb and {event.target, event.peer} == {self.target, self.peer}


def predict(state: Checkpoint, fault: PlannedFault, ahead: float | None, budget: float) -> Iterator[ImpactReport | str]:
    """Yield the impact report of each estimate, or a message that explains why the fault cannot be injected."""
    try:
        yield from map(report_of, estimates(state, fault, ahead=ahead, budget=budget))
    except (NothingToDo, UnknownTarget) as error:
        yield str(error)


def estimates(
    state: Checkpoint, fault: PlannedFault, *, ahead: float | None = None, budget: float | None = None
) -> Iterator[Impact]:
    """The impact of the fault at each of HORIZONS, until the copy has recovered or `budget` wall seconds are spent.

    With `ahead`, there is one estimate, after that many virtual seconds. Raises core.simulator.faults.UnknownTarget and
    NothingToDo, as injecting the fault would.
    """
    copy = Runner.restore(state, NAME, is_watched=True)  # the impact report counts its API requests
    act(copy.cluster, fault.verb, fault.target, fault.peer, now=copy.clock.now)
    actions = since(copy.cluster.pk, state.time, copy.now(), [Intervened], ACTIONS_MAX)
    injected = next(each for each in actions if fault.is_done_by(each.event))  # a chaos experiment may have acted too
    began = time.monotonic()
    for horizon in HORIZONS if ahead is None else (ahead,):
        left = None if budget is None else budget - (time.monotonic() - began)
        is_reached = copy.run_until(state.time + horizon, left)
        copy.cluster.refresh_from_db()
        impact = impact_of(copy.cluster, injected.seq, copy.now())
        yield impact
        if not is_reached or is_recovered(report_of(impact)):
            return
