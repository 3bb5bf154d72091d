"""Work that a handler needs done outside the cluster's transaction: users' expressions and patterns, and webhook calls.

A handler calls `Batch.outside(function, *arguments)`. The first time, that raises `Deferred`. The API server discards
what the request staged, ends the transaction, calls the function, and decides the request again. This time the call
returns the result, provided that the arguments are equal. If the cluster changed them meanwhile, the work is redone.

`Batch.call_webhooks` works the same way, but its calls can take virtual time (`webhook_calls.py`).
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Any

from core.kubernetes.apiserver.processing.webhook_calls import PendingCall
from core.lib.apimachinery.steps import STEPS_MAX, StepCounter, counting
from core.lib.kube.errors import ApiError, ServerTimeout, TooManyRequests
from core.lib.kube.unreadable import ControlFlow
from core.lib.kube.webhooks import Outcome, Post

BATCH_STEPS = 2 * STEPS_MAX  # after which a batch starts no more calls, because its thread also serves other clusters
TOO_MUCH_WORK = "Too many requests, please try again later."
WRITE_TIMEOUT = 34.0  # virtual seconds that kube-apiserver gives a write
TIMED_OUT = "Timeout: request did not complete within requested timeout - context deadline exceeded"


@dataclass(slots=True, eq=False)
class Call:
    """One call of a function, and what it returned or raised."""

    function: Callable[..., Any]
    arguments: tuple[Any, ...]
    result: Any = None
    error: Exception | None = None

    def run(self, pause: Callable[[], None]) -> int:
        """Call the function, store its result or exception, and return its cost in evaluation steps."""
        counter = StepCounter(pause)
        try:
            with counting(counter):
                self.result = self.function(*self.arguments)
        except Exception as error:
            self.error = error
        return counter.spent


class Deferred(ControlFlow):
    """Raised to suspend a request until these calls have run outside the transaction. Handlers must not catch it."""

    def __init__(self, *calls: Call | PendingCall) -> None:
        super().__init__()
        self.calls = calls


@dataclass(slots=True)
class Work:
    """The state that a request keeps between attempts, while its webhooks and expressions run outside the transaction.

    seed, now   every attempt draws the same names and reads the same time, so that it passes the same arguments
    pending     the calls to run before the next attempt
    done        the calls that have run
    webhook_calls   those that have ended;  waited  the virtual seconds that they took
    timeout     the most that they may take
    attempts    how often it was deferred with no earlier request of its batch waiting
    refusal     its answer, if it may not be deferred again
    """

    seed: str
    now: float
    pending: tuple[Call | PendingCall, ...] = ()
    done: list[Call] = field(default_factory=list)
    webhook_calls: dict[Post, PendingCall] = field(default_factory=dict)
    waited: float = 0.0
    attempts: int = 0
    refusal: ApiError | None = None
    timeout: float = WRITE_TIMEOUT

    def result_of(self, function: Callable[..., Any], arguments: tuple[Any, ...]) -> Any:
        """Return the stored result of `function(*arguments)`, or raise its exception. Raises Deferred if it has not run."""
        for call in reversed(self.done):
            if call.function == function and call.arguments == arguments:
                if call.error is not None:
                    raise call.error
                return call.result
        raise Deferred(Call(function, arguments))

    def outcomes_of(self, posts: Sequence[Post]) -> list[Outcome]:
        """Return the outcomes of webhook calls. Raises Deferred if some have not been made."""
        if missing := [PendingCall(post) for post in posts if post not in self.webhook_calls]:
            raise Deferred(*missing)
        return [outcome for post in posts if (outcome := self.webhook_calls[post].outcome) is not None]

    def take_webhook_calls(self, timeout: float = WRITE_TIMEOUT) -> list[PendingCall]:
        """Remove and return the pending webhook calls, with their timeouts capped at the time that the request has left."""
        calls = [call for call in self.pending if isinstance(call, PendingCall)]
        self.pending, self.timeout = (), min(timeout, WRITE_TIMEOUT)
        for call in calls:
            call.shorten(ceil(self.timeout - self.waited))
        return calls

    def record(self, calls: Sequence[PendingCall]) -> None:
        """Store the outcomes of parallel webhook calls, and fail the request if they have used up its timeout."""
        self.webhook_calls |= {call.requested or call.post: call for call in calls}
        self.waited += max((call.outcome.seconds for call in calls if call.outcome is not None), default=0.0)
        if self.waited >= self.timeout:
            self.refusal = ServerTimeout(TIMED_OUT)

    def run(self, allowed: int, pause: Callable[[], None]) -> int:
        """Run the pending functions within a budget of `allowed` evaluation steps, and return the steps spent.

        A request that has functions left when the budget is spent gets status 429. Do not hold the cluster's lock.
        """
        spent = 0
        for call in (each for each in self.pending if isinstance(each, Call)):
            if spent >= allowed:
                self.refusal = TooManyRequests(TOO_MUCH_WORK, retry_after=1)
                break
            spent += call.run(pause)
            self.done.append(call)
        self.pending = tuple(each for each in self.pending if isinstance(each, PendingCall) and self.refusal is None)
        return spent
