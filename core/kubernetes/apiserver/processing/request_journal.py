"""Requests that wait: each is told once when it begins to wait and once when it is answered, however often it is tried.

The door (`batcher`) asks again for a request that found no leader, several times a second, and the control loops of
components do the same every second. Those tries are nobody's requests: neither counts nor the picture know them.
"""

from dataclasses import replace

from core.journal.events import RequestAnswered
from core.kubernetes.apiserver.processing.in_flight import REQUEST_TIMEOUT, InFlight
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.etcd import Transaction
from core.lib.kube.errors import ApiError, StoreTimeout
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request, Waiting
from core.lib.language import noted

CONTROLLER_TIMEOUT = 1.0  # wall seconds for what a controller is about to make; admission tries ten times, every 100 ms
WAITING_MAX = 500  # requests of components that wait; beyond, the oldest are forgotten

RequestKey = tuple[str, ...]


def wait_reason(answer: Obj | ApiError) -> str:
    """What a request with this answer waits for, if it may wait: etcd, or a controller; nothing: the answer is final."""
    if isinstance(answer, StoreTimeout):
        return "etcd"
    return noted("a controller") if isinstance(answer, ApiError) and answer.premature else ""


class RequestJournal:
    """Of one API server: which requests wait, and what is journaled of requests."""

    def __init__(self) -> None:
        self._of_components: dict[RequestKey, Waiting] = {}

    def record(self, transaction: Transaction, trace: Trace, answer: Obj | ApiError) -> bool:
        """Journal, for whoever watches, that a request was answered, or that it waits. Whether it was answered."""
        waiting = self._waiting(trace.request, answer)
        if waiting is None or not (reason := wait_reason(answer)):
            if waiting is not None and waiting.entry:
                record_end_of_wait(transaction, trace.journal_event(), waiting)
            elif trace.is_recorded:
                transaction.record(trace.journal_event())
            return True
        if waiting.began is None:
            waiting.began = transaction.now
        if trace.is_recorded or waiting.entry:
            waiting.told = trace.journal_event()
        if trace.is_recorded and not waiting.entry:
            seconds = waiting.seconds if isinstance(answer, StoreTimeout) else min(CONTROLLER_TIMEOUT, waiting.seconds)
            transaction.record(replace(waiting.told, waits=reason, patience=seconds, code=0, message="", refused=""))
            waiting.entry = transaction.cluster.journal_seq
        return False

    def _waiting(self, request: Request, answer: Obj | ApiError) -> Waiting | None:
        """A component does not say that it will ask again, but it does: the same request is known by its name."""
        if request.waiting is not None:
            return request.waiting
        user = request.user.name
        name = (user, request.verb, request.resource, request.subresource, request.namespace, request.name)
        if isinstance(answer, StoreTimeout) and answer.is_untouched:
            while len(self._of_components) >= WAITING_MAX:
                del self._of_components[next(iter(self._of_components))]
            return self._of_components.setdefault(name, Waiting())
        if isinstance(answer, InFlight):
            request.waiting = self._of_components.pop(name, None) or Waiting(REQUEST_TIMEOUT)
            return request.waiting
        return self._of_components.pop(name, None)


def record_end_of_wait(transaction: Transaction, event: RequestAnswered, waiting: Waiting) -> None:
    """Journal the answer to a request that was told to wait."""
    began = transaction.now if waiting.began is None else waiting.began
    transaction.record(replace(event, of=waiting.entry, waited=round(transaction.now - began, 3)))
