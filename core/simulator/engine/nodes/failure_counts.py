"""Counts failed calls until they are written to the journal with the request counts."""

from collections import Counter
from math import inf

from core.journal.events import CallTyped, FailuresCounted
from core.kubernetes.etcd import Transaction
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.kube.stops import OF_COMMANDS
from core.linux.kernel.interfaces import ICMP
from core.linux.programs import dns_messages

ROWS_MAX, ROWS_PER_CLIENT = 60, 12  # in one entry
LOOP_SECONDS = 5  # typed calls that follow each other sooner count as one command
LOOKUP_SECONDS = 45  # for which a resolver can wait after a query has failed


class FailureCounts:
    """The failed calls since the last entry. A client that tries many names or ports leaves room for the others."""

    def __init__(self) -> None:
        self._calls: dict[FailedCall, float] = {}
        self._rows: Counter[str] = Counter()
        self._start, self._end = inf, -inf
        self._typed: CallTyped | None = None
        self._last_typed, self._typed_at = FailedCall("", Cause.NONE, ""), -inf
        self._queries: dict[str, tuple[FailedCall, float]] = {}  # each client's last failed DNS query, and its time

    def __bool__(self) -> bool:
        return bool(self._calls or self._typed)

    def add(self, call: FailedCall, calls: float, start: float, end: float) -> None:
        """Add the calls between two virtual times. Steady load can add a fraction."""
        call = self._with_query(call, end)
        if call.is_exec:
            self._add_typed(call, start, end)
        call = call._replace(node="", request="")  # steady load reports the same calls without these
        if call not in self._calls:
            if not (call.cause and calls and self._has_room_for(call)):
                return
            self._rows[call.client] += 1
        self._calls[call] = self._calls.get(call, 0.0) + calls
        self._start, self._end = min(self._start, start), max(self._end, end)

    def _has_room_for(self, call: FailedCall) -> bool:
        """Calls that a working program can make leave half of the rows to the others."""
        share = 0.5 if call.is_incidental else 1
        return len(self._calls) < share * ROWS_MAX and self._rows[call.client] < share * ROWS_PER_CLIENT

    def _with_query(self, call: FailedCall, now: float) -> FailedCall:
        """Give a lookup that got no answer, or an error, what stopped its query."""
        if call.port == dns_messages.PORT and call.stop:
            self._queries.pop(call.client, None)
            self._queries[call.client] = call, now
            if len(self._queries) > ROWS_MAX:
                del self._queries[next(iter(self._queries))]
        elif call.cause in (Cause.DNS_TIMEOUT, Cause.DNS_ERROR) and call.client in self._queries:
            query, sent = self._queries.pop(call.client)
            if now - sent < LOOKUP_SECONDS:
                stopped = call._replace(stop=query.stop, stop_detail=query.stop_detail)
                return stopped._replace(policy=query.policy, address=query.address, pod=query.pod)
        return call

    def _add_typed(self, call: FailedCall, start: float, now: float) -> None:
        last, is_loop = self._last_typed, now - self._typed_at < LOOP_SECONDS
        has_failed_call = last.cause and last.client == call.client and self._typed_at >= start
        if call.stop in OF_COMMANDS and has_failed_call:  # that call says more than the exit code
            return
        if call.cause:
            self._typed = CallTyped((_stored(call, 1),))
        elif not _replaces(call, last, is_loop=is_loop):
            return
        elif last.cause or not is_loop:
            self._typed = CallTyped()
        self._last_typed, self._typed_at = call, now

    def save(self, transaction: Transaction) -> None:
        """Write the counts, rounded to whole calls, and the result of the last typed call."""
        rows = [_stored(call, round(calls)) for call, calls in self._calls.items()]
        if whole := sorted(row for row in rows if row.calls):
            transaction.record(FailuresCounted(self._start, self._end, tuple(whole)))
        if self._typed:
            transaction.record(self._typed)
        self._typed = None
        self._calls.clear()
        self._rows.clear()
        self._start, self._end = inf, -inf


def _replaces(success: FailedCall, last: FailedCall, *, is_loop: bool) -> bool:
    """A loop keeps one endpoint's refusal. A successful lookup or ping has no port, and replaces only a failed one."""
    if success.address or success.stop in OF_COMMANDS:  # it may have failed, but in a way that has no explanation
        return True
    is_other_endpoint = last.target and last.pod and success.target == last.target and success.pod != last.pod
    is_same_call = last.cause == Cause.BAD_CERTIFICATE and not success.status  # the client closes the connection
    if is_loop and (is_other_endpoint or is_same_call) and not last.status:
        return False
    return bool(success.port) or last.cause in LOOKUPS or last.protocol == success.protocol == ICMP


def _stored(call: FailedCall, calls: int) -> FailedCall:
    return call._replace(cause=str(call.cause), stop=str(call.stop), calls=calls)
