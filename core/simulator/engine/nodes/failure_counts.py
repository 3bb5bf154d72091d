"""Counts failed calls until they are written to the journal with the request counts."""

from collections import Counter
from math import inf

from core.journal.events import CallTyped, FailuresCounted
from core.kubernetes.etcd import Transaction
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall

ROWS_MAX, ROWS_PER_CLIENT = 60, 12  # in one entry
LOOP_SECONDS = 5  # typed calls that follow each other sooner count as one command


class FailureCounts:
    """The failed calls since the last entry. A client that tries many names or ports leaves room for the others."""

    def __init__(self) -> None:
        self._calls: dict[FailedCall, float] = {}
        self._rows: Counter[str] = Counter()
        self._start, self._end = inf, -inf
        self._typed: CallTyped | None = None
        self._last_typed, self._typed_at = FailedCall("", Cause.NONE, ""), -inf

    def __bool__(self) -> bool:
        return bool(self._calls or self._typed)

    def add(self, call: FailedCall, calls: float, start: float, end: float) -> None:
        """Add the calls between two virtual times. Steady load can add a fraction."""
        if call.is_exec:
            self._add_typed(call, end)
        call = call._replace(node="")  # steady load reports the same calls without one
        if call not in self._calls:
            if not call.cause or len(self._calls) >= ROWS_MAX or self._rows[call.client] >= ROWS_PER_CLIENT:
                return
            self._rows[call.client] += 1
        self._calls[call] = self._calls.get(call, 0.0) + calls
        self._start, self._end = min(self._start, start), max(self._end, end)

    def _add_typed(self, call: FailedCall, now: float) -> None:
        """A loop keeps one endpoint's refusal. A successful lookup, which has no port, replaces only a failed one."""
        last, is_loop = self._last_typed, now - self._typed_at < LOOP_SECONDS
        is_other_endpoint = last.target and last.pod and call.target == last.target and call.pod != last.pod
        is_same_call = last.cause == Cause.BAD_CERTIFICATE and not call.status  # the client closes the connection
        if call.cause:
            self._typed = CallTyped((call._replace(cause=str(call.cause), calls=1),))
        elif (is_loop and (is_other_endpoint or is_same_call) and not last.status) or not (
            call.port or last.cause in LOOKUPS
        ):
            return
        elif last.cause or not is_loop:
            self._typed = CallTyped()
        self._last_typed, self._typed_at = call, now

    def save(self, transaction: Transaction) -> None:
        """Write the counts, rounded to whole calls, and the result of the last typed call."""
        rows = [call._replace(cause=str(call.cause), calls=round(calls)) for call, calls in self._calls.items()]
        if whole := sorted(row for row in rows if row.calls):
            transaction.record(FailuresCounted(self._start, self._end, tuple(whole)))
        if self._typed:
            transaction.record(self._typed)
        self._typed = None
        self._calls.clear()
        self._rows.clear()
        self._start, self._end = inf, -inf
