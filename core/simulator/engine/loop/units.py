"""The component processes that a host runs, each with its control loops.

If a loop cannot start, or raises outside a reconciliation, only that loop is stopped. It restarts after a backoff.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from django.db import DatabaseError, connection

from core.kubernetes.client import Agenda, Context, LeaderElection, LoopId, Phase, Reconciler
from core.models import Component
from core.simulator.engine.components import LoopFactory, Unit
from core.simulator.engine.loop.failures import Failures


@dataclass(slots=True)
class Running:
    """A started unit, whether it is served, and whether it leads: if not, none of its loops works but the election."""

    unit: Unit
    paused: bool
    leads: bool


class Units:
    """`context` makes what a loop is given."""

    def __init__(
        self, agenda: Agenda[Reconciler], failures: Failures, context: Callable[[Unit, LoopFactory], Context]
    ) -> None:
        self.agenda = agenda
        self.failures = failures
        self.loops: dict[LoopId, Reconciler] = {}
        self.changes = 0  # counts the changes of `loops`
        self.fresh: dict[str, int] = {}  # what is driven for the first time: which start it is, not noted yet
        self.exited: list[str] = []  # targets that lost their Lease, and whose restart is not stored yet
        self._running: dict[str, Running] = {}
        self._elections: dict[str, LeaderElection] = {}
        self._context = context
        agenda.on_crash = self.crash

    def __bool__(self) -> bool:
        return bool(self._running)

    def follow(self, wanted: Mapping[str, Unit]) -> None:
        """Stop what is not wanted or was started anew since, start what is missing, and let rest what is paused."""
        for target, running in list(self._running.items()):
            unit = wanted.get(target)
            if unit is None or unit.starts != running.unit.starts:
                self._stop(running.unit)
        for target, unit in wanted.items():
            if target in self._running:
                self._running[target].paused = unit.paused
                self._update_election(unit)
            else:
                self._start(unit)
            if not unit.paused:
                for loop in self._loops_of(unit):
                    if loop.queue.has_ready():
                        self.agenda.mark_ready(loop)

    def check_leases(self) -> None:
        """The API is away: have the leaders find that out now, so that their renew deadline begins."""
        for election in self._elections.values():
            if election.leads:
                election.check_now()

    def let_go(self, target: str) -> None:
        """Stop a unit without its having ended: `follow` starts it again, as if another process went on with it."""
        if target in self._running:
            self._stop(self._running[target].unit)

    @property
    def paused(self) -> frozenset[str]:
        """The targets that neither work nor hear: somebody paused them, or their node is cut off."""
        return frozenset(target for target, running in self._running.items() if running.paused)

    def is_served(self, loop: Reconciler) -> bool:
        """Whether the loop runs, and its process lives and is not paused. Of an earlier start of the same component there
        may still be timers and answers under way: they find nobody."""
        running = self._running.get(loop.target)
        return loop.phase is Phase.RUNNING and running is not None and not running.paused

    def crash(self, loop: Reconciler, error: Exception) -> None:
        """The loop raised outside of a reconcile: what it remembers may be half done. It starts over from a list."""
        if self.loops.get(loop.id) is not loop:
            return
        del self.loops[loop.id]
        self.changes += 1
        loop.stop()
        self._rest(self._running[loop.id.target].unit, type(loop), loop.id, error)

    def note_starts(self, cluster_id: int) -> None:
        """Write which starts were driven, inside a critical section: for the next process these are nothing new."""
        with connection.cursor() as cursor:
            cursor.executemany(
                f"UPDATE {Component._meta.db_table} SET driven = %s WHERE cluster_id = %s AND target = %s",
                [(starts, cluster_id, target) for target, starts in self.fresh.items()],
            )
        self.fresh.clear()

    def _loops_of(self, unit: Unit) -> list[Reconciler]:
        return [self.loops[loop_id] for factory in unit.loops if (loop_id := unit.loop_id(factory)) in self.loops]

    def _start(self, unit: Unit) -> None:
        waits = unit.is_contested or unit.lost_lease
        running = self._running[unit.target] = Running(unit, unit.paused, leads=not waits)
        if running.leads and not unit.is_driven:
            self.fresh[unit.target] = unit.starts
        for factory in unit.loops:
            if running.leads or issubclass(factory, LeaderElection):
                self._begin(unit, factory)

    def _join_election(self, unit: Unit, election: LeaderElection) -> None:
        self._elections[unit.target] = election
        election.leads = self._running[unit.target].leads
        election.has_rival, election.running_since = unit.is_contested, unit.since
        election.host, election.steady_from = unit.machine or election.host, unit.steady_from
        # Through a timer, because the election calls this while the driver hands out responses.
        election.on_turn = lambda leads: self.agenda.at(self.agenda.now, lambda: self._turn(unit, leads))

    def _update_election(self, unit: Unit) -> None:
        if (election := self._elections.get(unit.target)) is not None:
            if (unit.is_contested and not election.has_rival) or unit.steady_from != election.steady_from:
                election.check_now()
            election.steady_from = unit.steady_from
            election.has_rival, election.running_since = unit.is_contested, unit.since

    def _turn(self, unit: Unit, leads: bool) -> None:
        """The process was elected and starts its loops, or it lost the Lease and exits."""
        running = self._running.get(unit.target)
        if running is None or running.unit.starts != unit.starts:
            return
        if not leads:
            self._stop(unit)
            self.exited.append(unit.target)
            return
        running.leads = True
        if not unit.is_driven:
            self.fresh[unit.target] = unit.starts
        for factory in unit.loops:
            if not issubclass(factory, LeaderElection):
                self._begin(unit, factory)

    def _begin(self, unit: Unit, factory: LoopFactory) -> None:
        loop_id, loop = unit.loop_id(factory), None
        try:
            loop = factory(self._context(unit, factory))
            if isinstance(loop, LeaderElection):
                self._join_election(unit, loop)
            loop.start()
            loop.open()
        except DatabaseError:
            raise  # not the loop's own failure: nobody can be started
        except Exception as error:
            if loop is not None:
                loop.stop()
            self._rest(unit, factory, loop_id, error)
        else:
            self.loops[loop_id] = loop
            self.changes += 1
            self.failures.loop_runs(loop_id)

    def _rest(self, unit: Unit, factory: LoopFactory, loop_id: LoopId, error: Exception) -> None:
        rest = self.failures.loop_failed(loop_id, error, self.agenda.now)
        self.agenda.at(self.agenda.now + rest, lambda: self._begin_again(unit, factory, loop_id))

    def _begin_again(self, unit: Unit, factory: LoopFactory, loop_id: LoopId) -> None:
        running = self._running.get(unit.target)
        if running is None or running.unit.starts != unit.starts or loop_id in self.loops:
            return
        if running.leads or issubclass(factory, LeaderElection):
            self._begin(unit, factory)

    def _stop(self, unit: Unit) -> None:
        del self._running[unit.target]
        self._elections.pop(unit.target, None)
        for factory in unit.loops:
            self._end(unit, factory)

    def _end(self, unit: Unit, factory: LoopFactory) -> None:
        loop = self.loops.pop(unit.loop_id(factory), None)
        if loop is not None:
            self.changes += 1
            loop.stop()
        self.failures.forget(unit.loop_id(factory))
