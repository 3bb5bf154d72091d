"""Ticks the Raft members of a cluster while they have work to do, such as an election.

A stable etcd cluster needs no ticks. A fault or a recovery starts the ticker, which stops by itself.
"""

from collections.abc import Callable

from core.kubernetes.client import Agenda, Reconciler


class RaftTicker:
    """Schedules the Raft ticks of a cluster's etcd members.

    `catch_up` runs the ticks that are due, and returns the virtual seconds until the next one, or None if etcd is
    stable.
    """

    def __init__(self, agenda: Agenda[Reconciler], catch_up: Callable[[], float | None]) -> None:
        self._agenda = agenda
        self._catch_up = catch_up
        self._is_ticking = False

    def advance(self) -> None:
        """Run the Raft ticks that are due, and keep ticking until etcd is stable. Call this after a fault or a recovery."""
        wait = self._catch_up()
        if wait is not None and not self._is_ticking:
            self._is_ticking = True
            self._agenda.at(self._agenda.now + wait, self._tick)

    def _tick(self) -> None:
        self._is_ticking = False
        self.advance()
