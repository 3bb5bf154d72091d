"""A forecast: a copy of a cluster in which the fault is done, driven ahead of its time, and what that cost there.

The same components run on the same state with the same seed, so what comes of it is what will come of it, as long as nobody
does anything else. Whoever calls this chooses the database: `core.processes.oracle` has one in memory, in a process of its
own, so that nothing real is touched.
"""

import time
from dataclasses import dataclass

from core.cost import Cost
from core.engine import checkpoint
from core.engine.checkpoint import Checkpoint
from core.engine.clock import ManualClock
from core.engine.costs import cost_of
from core.engine.drive import Driver
from core.engine.host import Host
from core.engine.roles import ROLES
from core.faults import act
from core.journal.events import Intervened
from core.journal.reading import since
from core.models import Cluster

NAME = "forecast"
DEEDS_MAX = 1000  # of a copy
AHEAD = 360.0  # virtual seconds: a node's death is noticed, and five minutes later its pods leave


@dataclass(frozen=True, slots=True)
class Wish:
    """What somebody thinks of doing."""

    verb: str
    target: str
    peer: str = ""

    def is_done_by(self, deed: Intervened) -> bool:
        """Whether that was it; a wire may be named from either end."""
        return deed.verb == self.verb and {deed.target, deed.peer} == {self.target, self.peer}


def foretell(state: Checkpoint, wish: Wish, *, ahead: float = AHEAD, budget: float | None = None) -> Cost:
    """What it would cost in the next `ahead` virtual seconds, or in as many as can be had in `budget` wall seconds. Raises
    core.faults.UnknownTarget, NothingToDo, as doing it would."""
    copy = checkpoint.put(state, NAME)
    Cluster.objects.filter(pk=copy.pk).update(watched_until=float("inf"))  # its requests are counted
    clock = ManualClock(state.time, time.time)
    driver = Driver(Host(copy.pk, ROLES, clock, NAME))
    driver.drive(until=state.time)  # whoever takes a cluster over asks a few things first
    act(copy, wish.verb, wish.target, wish.peer, now=clock.now)
    driver.drive(until=state.time + ahead, budget=budget)
    copy.refresh_from_db()
    done = since(copy.pk, state.time, clock.time, [Intervened], DEEDS_MAX)
    fault = next(one for one in done if wish.is_done_by(one.event))  # a chaos programme may have done more
    return cost_of(copy, fault.seq, clock.time)
