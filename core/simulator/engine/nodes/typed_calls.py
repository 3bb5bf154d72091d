"""Keeps the result of the last call that a user typed, until it is written to the journal."""

from math import inf

from core.journal.events import CallTyped
from core.kubernetes.etcd import Transaction
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall

LOOP_SECONDS = 5  # calls that follow each other sooner count as one command


class TypedCalls:
    """A loop writes only its first success, and keeps the failure of one endpoint although the others respond."""

    def __init__(self) -> None:
        self.pending: CallTyped | None = None
        self._last, self._time = FailedCall("", Cause.NONE, ""), -inf

    def add(self, call: FailedCall, now: float) -> None:
        """Take a failure or a success. A successful lookup, which has no port, replaces only a failed lookup."""
        last, is_loop = self._last, now - self._time < LOOP_SECONDS
        is_other_endpoint = last.target and last.pod and call.target == last.target and call.pod != last.pod
        if call.cause:
            self.pending = CallTyped((call._replace(cause=str(call.cause), calls=1),))
        elif (is_loop and is_other_endpoint) or not (call.port or last.cause in LOOKUPS):
            return
        elif last.cause or not is_loop:
            self.pending = CallTyped()
        self._last, self._time = call, now

    def save(self, transaction: Transaction) -> None:
        """Write the result, if it is new."""
        if self.pending:
            transaction.record(self.pending)
        self.pending = None
