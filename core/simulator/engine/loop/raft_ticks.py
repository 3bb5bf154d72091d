"""Ticks the Raft members of a cluster while they have work to do, such as an election.

A stable etcd cluster needs no ticks. A fault or a recovery starts the ticker, which stops by itself.
"""

from collections.abc import Callable

from core.kubernetes.client import Agenda, Reconciler


class RaftTicker:
    """`catch_up` lets the ticks pass that are due, and answers in how many virtual seconds the next one is; None: never."""

    def __init__(self, agenda: Agenda[Reconciler], catch_up: Callable[[], float | None]) -> None:
        self._agenda = agenda
        self._catch_up = catch_up
        self._is_ticking = False

    def go_on(self) -> None:
        """Something may have happened to the group: let its time pass until it has settled."""
        wait = self._catch_up()
        if wait is not None and not self._is_ticking:
            self._is_ticking = True
            self._agenda.at(self._agenda.now + wait, self._tick)

    def _tick(self) -> None:
        self._is_ticking = False
        self.go_on()
