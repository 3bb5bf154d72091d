"""Writes that wait in virtual time: for a webhook, or for etcd to commit them over slow links or disks.

The request is answered with an `Awaited`. Its sender passes that to `ApiServer.follow_up` until it gets the real answer,
or until a commit is overdue. Then the `InFlight` is the answer: a timeout of a write that may still be committed.
"""

from collections.abc import Callable, Sequence
from concurrent.futures import Future
from typing import NamedTuple

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.decisions import Decision, apply_outcome
from core.kubernetes.apiserver.processing.webhook_calls import PendingCall
from core.kubernetes.etcd import Op, Outcome, Pending, Transaction
from core.lib.kube.errors import ApiError, StoreTimeout
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request

REQUEST_TIMEOUT = 7.0  # seconds; etcd gives a request 5 s plus two election timeouts
EVALUATION_CHECK = 0.5  # virtual seconds between two checks whether an evaluation has ended
CALL_LOST_AFTER = 60.0  # virtual seconds past a webhook's timeout, which the cluster's worker normally reports


class Proposal(NamedTuple):
    """One operation of a request, the object that it puts, and its outcome when it was proposed."""

    op: Op
    obj: Obj | None
    outcome: Outcome


class Awaited(StoreTimeout):
    """A placeholder response to a request that is still waiting. Poll it with `ApiServer.follow_up`.

    check_at     the virtual time at which to follow up at the latest
    is_overdue   the request has timed out, and this is its answer
    """

    request: Request
    check_at: float
    is_overdue = False


class WebhookWait(Awaited):
    """A placeholder response to a request that waits for webhook `calls`, and runs again when they have ended.

    on_answer   receives the final answer if the host follows up, for a sender that cannot
    """

    def __init__(self, request: Request, calls: Sequence[PendingCall], now: float) -> None:
        super().__init__("the request is still waiting for an admission webhook")
        self.request, self.calls = request, calls
        self.check_at = now + max((call.post.timeout for call in calls), default=0) + CALL_LOST_AFTER
        self.on_answer: Callable[[Obj | ApiError], None] = lambda answer: None

    @property
    def is_over(self) -> bool:
        """Whether every webhook call has returned, failed or timed out."""
        return all(call.outcome is not None for call in self.calls)


class EvaluationWait(WebhookWait):
    """A placeholder response to a request that waits for a background thread to evaluate its expressions."""

    def __init__(self, request: Request, future: Future[int], now: float) -> None:
        super().__init__(request, (), now)
        self._future = future
        self.check_again(now)

    @property
    def is_over(self) -> bool:
        """Whether the background evaluation has finished."""
        return self._future.done()

    def check_again(self, now: float) -> None:
        """Schedule the next poll, because the background thread does not notify the caller when it finishes."""
        self.check_at = now + EVALUATION_CHECK


class InFlight(Awaited):
    """A placeholder response to a write that etcd has not committed yet. It times out at the virtual time `deadline`."""

    def __init__(self, decision: Decision, proposals: Sequence[Proposal], now: float) -> None:
        super().__init__()
        self.decision, self.request = decision, decision.request
        self.deadline = now + min(REQUEST_TIMEOUT, self.request.timeout)
        self.check_at = now
        self._proposals = proposals
        self._answer = decision.answer

    def update(self, transaction: Transaction) -> bool:
        """Return whether etcd has finished the write. If so, set the final response; otherwise schedule the next poll."""
        outcomes = [transaction.outcome(each) if isinstance(each, Pending) else each for _, _, each in self._proposals]
        if any(isinstance(outcome, Pending) for outcome in outcomes):
            self.decision.answer = self
            self.check_at = min(transaction.next_event, self.deadline)
            self.is_overdue = transaction.now >= self.deadline
            return False
        self.decision.answer = self._answer
        self.decision.trace.reopen()
        for (op, obj, _), outcome in zip(self._proposals, outcomes, strict=True):
            is_view_of_obj = obj is not None and _version(self._answer) == _version(obj)  # such as a Scale
            apply_outcome(self.decision, op, obj, outcome)
            if is_view_of_obj and obj is not None and not isinstance(self._answer, ApiError):
                self._answer["metadata"]["resourceVersion"] = _version(obj)
        return True


def is_awaited(answer: Obj | ApiError) -> bool:
    """Return whether a response is only a placeholder, which the caller must poll with `ApiServer.follow_up`."""
    return isinstance(answer, Awaited) and not answer.is_overdue


def track(decisions: Sequence[Decision], batch: Batch, outcomes: Sequence[Outcome]) -> None:
    """Set the response of each write in a batch: the final one if etcd has finished it, and otherwise an `InFlight`."""
    proposals = [Proposal(*each) for each in zip(batch.ops, batch.written, outcomes, strict=True)]
    start = 0
    for decision in decisions:
        if decision.writes:
            own = proposals[start : start + decision.writes]
            InFlight(decision, own, batch.transaction.now).update(batch.transaction)
        start += decision.writes


def _version(answer: Obj | ApiError) -> str | None:
    return None if isinstance(answer, ApiError) else answer.get("metadata", {}).get("resourceVersion")
