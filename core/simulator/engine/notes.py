"""Buffers the journal events that components record between two transactions."""

from collections.abc import Callable
from dataclasses import replace

from core.journal.events import Decided, Reconciled, RuntimeCalled, WatchDelivered
from core.journal.events.base import JournalEvent
from core.kubernetes.etcd import Transaction


class Notes:
    """A buffer of journal events. `is_watched` returns whether a dashboard is open, which enables fine-grained events.

    handled     the key of the running reconciliation, and the revision that triggered it
    is_urgent   whether an event needs a transaction now; the others can wait for one that happens anyway
    """

    def __init__(self, is_watched: Callable[[], bool]) -> None:
        self.is_watched = is_watched
        self.handled = ("", 0)
        self.is_urgent = False
        self._events: list[JournalEvent] = []

    def __bool__(self) -> bool:
        return bool(self._events)

    def record(self, event: JournalEvent) -> None:
        """Buffer an event for the next transaction. A fine-grained event is dropped unless a dashboard is open."""
        if not event.fine or self.is_watched():
            self._events.append(self._with_cause(event))
            self.is_urgent = self.is_urgent or not _can_wait(event)

    def _with_cause(self, event: JournalEvent) -> JournalEvent:
        """Return the event with the revision that triggered the running reconciliation, which the loop does not know."""
        key, cause = self.handled
        match event:
            case RuntimeCalled():
                return replace(event, key=key, cause=cause)
            case Decided():
                return replace(event, cause=cause)
        return event

    def save(self, transaction: Transaction) -> None:
        """Write the buffered events to the journal, in order."""
        for event in self._events:
            transaction.record(event)
        self._events.clear()
        self.is_urgent = False


def _can_wait(event: JournalEvent) -> bool:
    """Whether the event only follows up on a write, so that no reader computes anything from its time."""
    if isinstance(event, Reconciled):
        return event.retry_after is None and (event.writes > 0 or not event.note)
    return isinstance(event, WatchDelivered)
