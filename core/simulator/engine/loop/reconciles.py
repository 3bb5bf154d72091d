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
from core.lib.kube.unreadable import format_error
from core.simulator.engine.loop.failures import Failures
from core.simulator.engine.loop.units import Units
from core.simulator.engine.notes import Notes

STORE_RETRY = 1.0  # virtual seconds
REMEMBERED = 1000  # keys whose last cause and counts are kept


@dataclass(slots=True)
class Reconcile:
    """One running call of a control loop's `reconcile(key)`.

    `cause` is the newest revision that enqueued the key, and `requests` are the API requests that the call is waiting
    for.
    """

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
    def pending_writes(self) -> list[Request]:
        """The write requests among the API requests that this reconciliation is waiting for."""
        return [request for request in self.requests if not request.is_read]


class Reconciles:
    """Runs the reconciliations of one cluster. Those in `pending` have API requests to send, possibly in a later drive."""

    def __init__(self, units: Units, failures: Failures, notes: Notes) -> None:
        self.units = units
        self.failures = failures
        self.notes = notes
        self.pending: list[Reconcile] = []
        self._found: dict[tuple[LoopId, str], tuple[Compared, ...]] = {}
        self._causes: dict[tuple[LoopId, str], int] = {}

    def begin(self, loop: Reconciler, key: str, cause: int) -> None:
        """Start to reconcile a key from the work queue of `loop`, and run up to the first API request."""
        self._resume(Reconcile(loop, key, cause, loop.reconcile(key), began=loop.now), None)

    def take(self) -> list[Reconcile]:
        """Remove and return the reconciliations that have API requests to send. Call `respond` for each of them.

        Those whose loop has stopped are canceled instead.
        """
        taken, self.pending = self.pending, []
        return [each for each in taken if each.loop.phase is Phase.RUNNING or each.coroutine.close()]

    def respond(self, reconcile: Reconcile, responses: list[Obj | ApiError]) -> None:
        """Resume a reconciliation with the responses to its API requests."""
        reconcile.writes += sum(not request.is_read for request in reconcile.requests)
        self._resume(reconcile, responses)

    def _resume(self, reconcile: Reconcile, responses: list[Obj | ApiError] | None) -> None:
        """Run a reconciliation up to its next API request or its end. If it raises an error, requeue its key."""
        if not self.units.is_served(reconcile.loop):
            reconcile.coroutine.close()  # its process was killed meanwhile
            return
        loop_id = reconcile.loop.id
        self.notes.handled = (reconcile.key, reconcile.cause)
        try:
            call = reconcile.coroutine.send(responses)  # type: ignore[arg-type]  # None starts it
        except StopIteration as stop:
            self.failures.key_handled(loop_id, reconcile.key)
            self._finish(reconcile, stop.value)
        except StoreTimeout as error:
            self._finish(reconcile, again(STORE_RETRY, error.message))
        except ApiError as error:
            self.failures.key_handled(loop_id, reconcile.key)
            self._back_off(reconcile, error.message)
        except Exception as error:
            delay = self._back_off(reconcile, format_error(error))
            self.failures.key_failed(loop_id, reconcile.key, error, reconcile.loop.now, delay)
        else:
            reconcile.requests = tuple(call.requests)
            for request in reconcile.requests:
                request.cause, request.can_wait, request.timeout = reconcile.cause, True, reconcile.loop.request_timeout
            self.pending.append(reconcile)
        finally:
            self.notes.handled = ("", 0)

    def _finish(self, reconcile: Reconcile, result: Result | None) -> None:
        queue = reconcile.loop.queue
        queue.done(reconcile.key)
        queue.forget(reconcile.key)
        if result is not None and result.after is not None:
            queue.add_after(reconcile.key, result.after, reconcile.cause)
        self._journal(reconcile, result.note if result else "")

    def _back_off(self, reconcile: Reconcile, message: str) -> float:
        """Requeue the key of a failed reconciliation with rate limiting, and return the delay in seconds."""
        reconcile.loop.queue.done(reconcile.key)
        delay = reconcile.loop.queue.add_rate_limited(reconcile.key, reconcile.cause)
        self._journal(reconcile, message, retry_after=delay)
        return delay

    def _journal(self, reconcile: Reconcile, note: str, retry_after: float | None = None) -> None:
        """Journal a finished reconciliation if it wrote, failed, left a note or counted something new.

        This happens only while a dashboard is open.
        """
        found = reconcile.loop.found.pop(reconcile.key, ())
        if not self.notes.is_watched():
            return
        requeued = self._is_requeued(reconcile) or None
        if self._has_new_counts(reconcile, found) or note or retry_after is not None or reconcile.writes:
            target, loop = reconcile.loop.id.target, reconcile.loop.id.loop
            user, key, cause = reconcile.loop.user.name, reconcile.key, reconcile.cause
            writes = reconcile.writes
            self.notes.record(Reconciled(target, loop, key, writes, note, cause, retry_after, user, found, requeued))

    def _is_requeued(self, reconcile: Reconcile) -> bool:
        """Return whether an earlier reconciliation of the key has handled this cause or a newer one, and remember it."""
        if not reconcile.cause:
            return False
        key = reconcile.loop.id, reconcile.key
        handled = self._causes.pop(key, 0)
        self._causes[key] = max(handled, reconcile.cause)
        if len(self._causes) > REMEMBERED:
            del self._causes[next(iter(self._causes))]
        return reconcile.cause <= handled

    def _has_new_counts(self, reconcile: Reconcile, found: tuple[Compared, ...]) -> bool:
        """Return whether the observed and desired counts differ from the key's last reconciliation, and remember them."""
        key = reconcile.loop.id, reconcile.key
        before = self._found.pop(key, ())
        if found:
            self._found[key] = found
            if len(self._found) > REMEMBERED:
                del self._found[next(iter(self._found))]
        return found != before and bool(found)
