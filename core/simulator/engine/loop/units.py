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
    """The state of a started component process. Unless it `leads`, it runs only its leader election loop."""

    unit: Unit
    paused: bool
    leads: bool


class Units:
    """Starts, pauses and stops the component processes (units) of a cluster. `context` builds a loop's dependencies."""

    def __init__(
        self, agenda: Agenda[Reconciler], failures: Failures, context: Callable[[Unit, LoopFactory], Context]
    ) -> None:
        self.agenda = agenda
        self.failures = failures
        self.loops: dict[LoopId, Reconciler] = {}
        self.changes = 0  # counts the changes of `loops`
        self.fresh: dict[str, int] = {}  # target → start number, of new processes that are not stored yet
        self.exited: list[str] = []  # targets that lost their Lease, and whose restart is not stored yet
        self._running: dict[str, Running] = {}
        self._elections: dict[str, LeaderElection] = {}
        self._context = context
        agenda.on_crash = self.crash

    def __bool__(self) -> bool:
        return bool(self._running)

    def sync(self, desired: Mapping[str, Unit]) -> None:
        """Match the running processes to `desired`: stop the removed and restarted ones, start the new, and apply pauses."""
        for target, running in list(self._running.items()):
            unit = desired.get(target)
            if unit is None or unit.starts != running.unit.starts:
                self._stop(running.unit)
        for target, unit in desired.items():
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
        """Make each leader try to renew its Lease. Call it when the API fails, so that the renew deadline starts."""
        for election in self._elections.values():
            if election.leads:
                election.check_now()

    def unload(self, target: str) -> None:
        """Remove a component's loops from memory. The next `sync` creates them again, which does not count as a restart."""
        if target in self._running:
            self._stop(self._running[target].unit)

    @property
    def paused(self) -> frozenset[str]:
        """The names of the components that are paused, or whose node cannot reach the API server."""
        return frozenset(target for target, running in self._running.items() if running.paused)

    def is_served(self, loop: Reconciler) -> bool:
        """Return whether a control loop may run now: it has not stopped, and its component is not paused.

        Timers and responses check this, because they can arrive after their component has restarted.
        """
        running = self._running.get(loop.target)
        return loop.phase is Phase.RUNNING and running is not None and not running.paused

    def crash(self, loop: Reconciler, error: Exception) -> None:
        """Stop a loop that raised an error outside `reconcile`, and restart it with fresh state after a backoff."""
        if self.loops.get(loop.id) is not loop:
            return
        del self.loops[loop.id]
        self.changes += 1
        loop.stop()
        self._back_off(self._running[loop.id.target].unit, type(loop), loop.id, error)

    def save_starts(self, cluster_id: int) -> None:
        """Store which component processes have started up, so that the next worker does not repeat their startup.

        Call this inside a transaction.
        """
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
                self._start_loop(unit, factory)

    def _join_election(self, unit: Unit, election: LeaderElection) -> None:
        self._elections[unit.target] = election
        election.leads = self._running[unit.target].leads
        election.has_rival, election.running_since = unit.is_contested, unit.since
        election.host, election.steady_from = unit.machine or election.host, unit.steady_from
        # Through a timer, because the election calls this while the driver hands out responses.
        election.on_turn = lambda leads: self.agenda.at(self.agenda.now, lambda: self._set_leading(unit, leads))

    def _update_election(self, unit: Unit) -> None:
        if (election := self._elections.get(unit.target)) is not None:
            if (unit.is_contested and not election.has_rival) or unit.steady_from != election.steady_from:
                election.check_now()
            election.steady_from = unit.steady_from
            election.has_rival, election.running_since = unit.is_contested, unit.since

    def _set_leading(self, unit: Unit, leads: bool) -> None:
        """Start a component's loops when it becomes the leader, or make it exit when it loses the Lease."""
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
                self._start_loop(unit, factory)

    def _start_loop(self, unit: Unit, factory: LoopFactory) -> None:
        loop_id, loop = unit.loop_id(factory), None
        try:
            loop = factory(self._context(unit, factory))
            if isinstance(loop, LeaderElection):
                self._join_election(unit, loop)
            loop.start()
            loop.open()
        except DatabaseError:
            raise  # not the loop's own failure: no other loop could start either
        except Exception as error:
            if loop is not None:
                loop.stop()
            self._back_off(unit, factory, loop_id, error)
        else:
            self.loops[loop_id] = loop
            self.changes += 1
            self.failures.loop_runs(loop_id)

    def _back_off(self, unit: Unit, factory: LoopFactory, loop_id: LoopId, error: Exception) -> None:
        delay = self.failures.loop_failed(loop_id, error, self.agenda.now)
        self.agenda.at(self.agenda.now + delay, lambda: self._restart_loop(unit, factory, loop_id))

    def _restart_loop(self, unit: Unit, factory: LoopFactory, loop_id: LoopId) -> None:
        running = self._running.get(unit.target)
        if running is None or running.unit.starts != unit.starts or loop_id in self.loops:
            return
        if running.leads or issubclass(factory, LeaderElection):
            self._start_loop(unit, factory)

    def _stop(self, unit: Unit) -> None:
        del self._running[unit.target]
        self._elections.pop(unit.target, None)
        for factory in unit.loops:
            self._stop_loop(unit, factory)

    def _stop_loop(self, unit: Unit, factory: LoopFactory) -> None:
        loop = self.loops.pop(unit.loop_id(factory), None)
        if loop is not None:
            self.changes += 1
            loop.stop()
        self.failures.forget(unit.loop_id(factory))
