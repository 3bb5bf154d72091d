"""Buffers the traces of work that needs no transaction: reads, watches, logs, and requests that the HTTP layer rejects.

A read must stay cheap, so it does not write to the journal. The next transaction journals its trace. If a dashboard is
open and nothing writes, `ApiServer.flush_traces` opens a transaction for that.
"""

import threading

from core.journal.events import Dropped, RequestAnswered, WatchDelivered
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.apiserver.store.watchcache import Event
from core.kubernetes.etcd import Transaction

TRACES_MAX = 50  # between two transactions; further ones are only counted


class TraceBuffer:
    """A thread-safe buffer of request traces and watch deliveries that are not in the journal yet."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._traces: list[Trace] = []
        self._dropped = 0
        self._delivered: dict[str, Event] = {}  # client → the newest change that a watch sent to it

    def __bool__(self) -> bool:
        return bool(self._traces or self._delivered)

    def add(self, trace: Trace) -> None:
        """Buffer the trace of a completed request. If the buffer is full, only count the request."""
        with self._lock:
            if len(self._traces) < TRACES_MAX:
                self._traces.append(trace)
            else:
                self._dropped += 1

    def add_watch_event(self, client: str, event: Event) -> None:
        """Record the latest event that a watch has delivered to the user `client`."""
        with self._lock:
            self._delivered[client] = event

    def flush(self, transaction: Transaction, *, watched: bool) -> None:
        """Empty the buffer: into the journal if a dashboard is open (`watched`), and otherwise by discarding it."""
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
