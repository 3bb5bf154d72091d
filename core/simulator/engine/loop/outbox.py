"""Buffers the Events that components record, and sends them with the next batch of requests.

With the wall clock, a large batch goes first and its Events follow, as they do behind client-go's event queue.

The recorder is notified if an Event was not stored, so that it creates the Event again next time. Expected failures are not
logged, and other failures are logged once.
"""

import logging
from collections.abc import Callable, Iterable
from functools import partial

from core.kubernetes.apiserver.processing.in_flight import WebhookWait, is_awaited
from core.lib.kube.errors import (
    NAMESPACE_TERMINATING,
    AlreadyExists,
    ApiError,
    Conflict,
    NotFound,
    StoreFull,
    StoreTimeout,
    TooManyRequests,
    Unavailable,
)
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request

logger = logging.getLogger(__name__)

LARGE_BATCH = 30  # requests of control loops in one round; from here on, Events wait
WITH_LARGE_BATCH = 4  # Events that go along with a large batch, so that none waits forever
WITH_SMALL_BATCH = 120  # Events that go along with any other, so that new work soon gets its turn
WAITING_MAX = 2_000  # Events that may stay behind

NORMAL_REFUSALS = (StoreFull, StoreTimeout, Unavailable, AlreadyExists, Conflict, NotFound, TooManyRequests)
"""The expected reasons why an Event is not stored: etcd is full or down, the API server is down, an earlier
driver has stored it, or it or its namespace is gone. Real components ignore these too (client-go `tools/events`)."""


class Outbox:
    """A buffer of API requests whose senders do not wait for the response, such as Events.

    `adopt` takes over a request that has to wait for a webhook.
    """

    def __init__(self, adopt: Callable[[WebhookWait], None] = lambda wait: None) -> None:
        self._adopt = adopt
        self._waiting: list[tuple[Request, Callable[[], object]]] = []
        self._in_flight: list[tuple[Request, Callable[[], object]]] = []
        self._refused: set[tuple[str, str]] = set()  # (user, reason) of the refusals that were logged

    def __bool__(self) -> bool:
        return bool(self._waiting)

    def send(self, request: Request, failed: Callable[[], object]) -> None:
        """Put `request` into the next batch; `failed` is called if it is refused."""
        request.can_wait = True
        self._waiting.append((request, failed))

    def take(self, beside: int | None = None) -> list[Request]:
        """Remove and return the oldest requests, to send along with `beside` other requests; all of them if that is None.

        Pass their responses to `handle_responses`.
        """
        count = len(self._waiting)
        if beside is not None:
            count = max(count - WAITING_MAX, WITH_LARGE_BATCH if beside >= LARGE_BATCH else WITH_SMALL_BATCH)
        self._in_flight, self._waiting = self._waiting[:count], self._waiting[count:]
        return [request for request, _ in self._in_flight]

    def handle_responses(self, responses: Iterable[Obj | ApiError]) -> None:
        """Process the responses to the requests from `take`, in the same order, and notify the senders of those that
        failed.
        """
        for (request, failed), response in zip(self._in_flight, responses, strict=True):
            self._handle_response(request, failed, response)
        self._in_flight = []

    def _handle_response(self, request: Request, failed: Callable[[], object], response: Obj | ApiError) -> None:
        if isinstance(response, WebhookWait):
            response.on_answer = partial(self._handle_response, request, failed)
            self._adopt(response)
        elif isinstance(response, ApiError) and not is_awaited(response):
            failed()
            self._warn(request, response)

    def _warn(self, request: Request, response: ApiError) -> None:
        is_by_webhook = 'webhook "' in response.message
        if isinstance(response, NORMAL_REFUSALS) or response.has_cause(NAMESPACE_TERMINATING) or is_by_webhook:
            return
        user = request.user.name
        if (user, response.reason) not in self._refused:
            self._refused.add((user, response.reason))
            logger.warning("cannot record an Event from %s: %s; repeats are not logged", user, response.message)
