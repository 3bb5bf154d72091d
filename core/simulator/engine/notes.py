"""Buffers the journal events that components record between two transactions."""

from collections.abc import Callable
from dataclasses import replace

from core.journal.events import Decided, Reconciled, RuntimeCalled, WatchDelivered
from core.journal.events.base import JournalEvent
from core.kubernetes.etcd import Transaction


class Notes:
    """`is_watched`: whether somebody looks at the cluster, so that fine detail is wanted.

    handled   the key and the cause of the reconcile that runs: what it does follows from these
    is_urgent   whether an event needs a transaction now; the others can wait for one that happens anyway
    """

    def __init__(self, is_watched: Callable[[], bool]) -> None:
        self.is_watched = is_watched
        self.handled = ("", 0)
        self.is_urgent = False
        self._taken: list[JournalEvent] = []

    def __bool__(self) -> bool:
        return bool(self._taken)

    def record(self, happening: JournalEvent) -> None:
        """Have it journaled with the next transaction; fine detail only while it is wanted."""
        if not happening.fine or self.is_watched():
            self._taken.append(self._caused(happening))
            self.is_urgent = self.is_urgent or not _can_wait(happening)

    def _caused(self, happening: JournalEvent) -> JournalEvent:
        """With its cause, which whoever did it does not know: a control loop is woken by a key."""
        key, cause = self.handled
        match happening:
            case RuntimeCalled():
                return replace(happening, key=key, cause=cause)
            case Decided():
                return replace(happening, cause=cause)
        return happening

    def save(self, transaction: Transaction) -> None:
        """Journal them, in their order."""
        for happening in self._taken:
            transaction.record(happening)
        self._taken.clear()
        self.is_urgent = False


def _can_wait(happening: JournalEvent) -> bool:
    """Whether the event only follows up on a write, so that no reader computes anything from its time."""
    if isinstance(happening, Reconciled):
        return happening.retry_after is None and (happening.writes > 0 or not happening.note)
    return isinstance(happening, WatchDelivered)
