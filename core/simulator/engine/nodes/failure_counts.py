"""Counts failed calls until they are written to the journal with the request counts."""

from collections import Counter
from math import inf

from core.journal.events import FailuresCounted
from core.kubernetes.etcd import Transaction
from core.lib.kube.failed_calls import FailedCall

ROWS_MAX, ROWS_PER_CLIENT = 60, 12  # in one entry


class FailureCounts:
    """The failed calls since the last entry. A client that tries many names or ports leaves room for the others."""

    def __init__(self) -> None:
        self._calls: dict[FailedCall, float] = {}
        self._rows: Counter[str] = Counter()
        self._start, self._end = inf, -inf

    def __bool__(self) -> bool:
        return bool(self._calls)

    def add(self, call: FailedCall, calls: float, start: float, end: float) -> None:
        """Add the calls between two virtual times. Steady load can add a fraction."""
        if call not in self._calls:
            if len(self._calls) >= ROWS_MAX or self._rows[call.client] >= ROWS_PER_CLIENT:
                return
            self._rows[call.client] += 1
        self._calls[call] = self._calls.get(call, 0.0) + calls
        self._start, self._end = min(self._start, start), max(self._end, end)

    def save(self, transaction: Transaction) -> None:
        """Write the counts, rounded to whole calls."""
        rows = [call._replace(cause=str(call.cause), calls=round(calls)) for call, calls in self._calls.items()]
        if whole := sorted(row for row in rows if row.calls):
            transaction.record(FailuresCounted(self._start, self._end, tuple(whole)))
        self._calls.clear()
        self._rows.clear()
        self._start, self._end = inf, -inf
