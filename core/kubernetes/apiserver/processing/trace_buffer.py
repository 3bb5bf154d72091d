"""What happens without the cluster's lock: reads, new watches, logs, what the door refused, and whom watches told outside.

A read must stay cheap and writes nothing. So these are remembered here, and journaled with the next transaction, or
with one of their own when somebody watches and nothing is written.
"""

import threading

from core.journal.events import Dropped, RequestAnswered, WatchDelivered
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.apiserver.store.watchcache import Event
from core.kubernetes.etcd import Transaction

TRACES_MAX = 50  # between two transactions; of more only the number is told


class TraceBuffer:
    """Those that no transaction has journaled yet."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._traces: list[Trace] = []
        self._dropped = 0
        self._delivered: dict[str, Event] = {}  # client → the newest change that a watch told it

    def __bool__(self) -> bool:
        return bool(self._traces or self._delivered)

    def add(self, trace: Trace) -> None:
        """Remember an answered request."""
        with self._lock:
            if len(self._traces) < TRACES_MAX:
                self._traces.append(trace)
            else:
                self._dropped += 1

    def add_watch_event(self, client: str, event: Event) -> None:
        """Remember that a watch told the user `client` of a change, and of all it watches before."""
        with self._lock:
            self._delivered[client] = event

    def flush(self, transaction: Transaction, *, watched: bool) -> None:
        """Have them journaled if somebody watches; they are nobody's news later."""
        with self._lock:
            traces, self._traces = self._traces, []
            dropped, self._dropped = self._dropped, 0
            delivered, self._delivered = self._delivered, {}
        if not watched:
            return
        for trace in traces:
            transaction.record(trace.journal_event())
        if dropped:
            transaction.record(Dropped(RequestAnswered.kind, dropped))
        for client, event in delivered.items():
            transaction.record(WatchDelivered(event.revision, event.resource, clients=(client,)))
