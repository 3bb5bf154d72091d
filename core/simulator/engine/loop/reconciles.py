"""Reconciliations in progress. Each is a coroutine that runs until it awaits an API response.

The result of a reconciliation decides when its key is requeued, and an error uses the queue's backoff. While etcd is
unavailable, keys are retried every second, so that recovery does not wait for long backoffs.
"""

from collections.abc import Coroutine
from dataclasses import dataclass

from core.journal.events import Compared, Reconciled
from core.kubernetes.client import Call, LoopId, Phase, Reconciler, Result, again
from core.lib.kube.errors import ApiError, StoreTimeout
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.simulator.engine.loop.failures import Failures, words
from core.simulator.engine.loop.units import Units
from core.simulator.engine.notes import Notes

STORE_RETRY = 1.0  # virtual seconds
REMEMBERED = 1000  # keys of which is known what was found the last time


@dataclass(slots=True)
class Reconcile:
    """One of them. `cause` is the newest revision that asked for it; `requests` are what it awaits the answers to."""

    loop: Reconciler
    key: str
    cause: int
    coroutine: Coroutine[Call, list[Obj | ApiError], Result | None]
    requests: tuple[Request, ...] = ()
    writes: int = 0
    began: float = 0.0  # virtual time
    response: tuple[float, bool] | None = None  # on an impaired link: when it resumes, and whether with a timeout
    has_queued: bool = False  # its requests have waited in the queue of an overloaded API server

    @property
    def writes_wanted(self) -> list[Request]:
        """What it awaits that would change something."""
        return [request for request in self.requests if not request.is_read]


class Reconciles:
    """Those of one host. They outlive a slice of driving: `pending` stand at an `await`."""

    def __init__(self, units: Units, failures: Failures, notes: Notes) -> None:
        self.units = units
        self.failures = failures
        self.notes = notes
        self.pending: list[Reconcile] = []
        self._found: dict[tuple[LoopId, str], tuple[Compared, ...]] = {}

    def begin(self, loop: Reconciler, key: str, cause: int) -> None:
        """Have `loop` handle a key that its queue gave out."""
        self._resume(Reconcile(loop, key, cause, loop.reconcile(key), began=loop.now), None)

    def take(self) -> list[Reconcile]:
        """Return those that await a response, unless their loop has ended. Call `go_on` with each response."""
        taken, self.pending = self.pending, []
        return [one for one in taken if one.loop.phase is Phase.RUNNING or one.coroutine.close()]

    def go_on(self, one: Reconcile, answers: list[Obj | ApiError]) -> None:
        """Its requests were answered."""
        one.writes += sum(not request.is_read for request in one.requests)
        self._resume(one, answers)

    def _resume(self, one: Reconcile, answers: list[Obj | ApiError] | None) -> None:
        """Run it to its next `await` or to its end."""
        if not self.units.is_served(one.loop):
            one.coroutine.close()  # its process was killed meanwhile
            return
        loop_id = one.loop.id
        self.notes.handled = (one.key, one.cause)
        try:
            call = one.coroutine.send(answers)  # type: ignore[arg-type]  # None starts it
        except StopIteration as stop:
            self.failures.key_handled(loop_id, one.key)
            self._end(one, stop.value)
        except StoreTimeout as error:
            self._end(one, again(STORE_RETRY, error.message))
        except ApiError as error:
            self.failures.key_handled(loop_id, one.key)
            self._back_off(one, error.message)
        except Exception as error:
            rest = self._back_off(one, words(error))
            self.failures.key_failed(loop_id, one.key, error, one.loop.now, rest)
        else:
            one.requests = tuple(call.requests)
            for request in one.requests:
                request.cause, request.can_wait, request.timeout = one.cause, True, one.loop.request_timeout
            self.pending.append(one)
        finally:
            self.notes.handled = ("", 0)

    def _end(self, one: Reconcile, result: Result | None) -> None:
        queue = one.loop.queue
        queue.done(one.key)
        queue.forget(one.key)
        if result is not None and result.after is not None:
            queue.add_after(one.key, result.after, one.cause)
        self._journal(one, result.note if result else "")

    def _back_off(self, one: Reconcile, message: str) -> float:
        """Answers in how many seconds the key comes back."""
        one.loop.queue.done(one.key)
        delay = one.loop.queue.add_rate_limited(one.key, one.cause)
        self._journal(one, message, retry_after=delay)
        return delay

    def _journal(self, one: Reconcile, note: str, retry_after: float | None = None) -> None:
        """Only what did something, failed, or found something else than the last time is worth a line, and is built only for
        somebody who watches."""
        found = one.loop.found.pop(one.key, ())
        if not self.notes.is_watched():
            return
        if self._is_news(one, found) or note or retry_after is not None or one.writes:
            target, loop = one.loop.id.target, one.loop.id.loop
            user = one.loop.user.name
            self.notes.record(Reconciled(target, loop, one.key, one.writes, note, one.cause, retry_after, user, found))

    def _is_news(self, one: Reconcile, found: tuple[Compared, ...]) -> bool:
        """Whether it found something else than the last time. What was not asked for lately is forgotten."""
        key = one.loop.id, one.key
        before = self._found.pop(key, ())
        if found:
            self._found[key] = found
            if len(self._found) > REMEMBERED:
                del self._found[next(iter(self._found))]
        return found != before and bool(found)
