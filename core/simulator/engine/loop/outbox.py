"""Buffers the Events that components record, and sends them with the next batch of requests.

With the wall clock, a large batch goes first and its Events follow, as they do behind client-go's event queue.

The recorder is told if an Event was not stored, so that it creates the Event again next time. Expected failures are not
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
"""Why an Event may not be stored though nobody made a mistake: etcd is full or down, the API server is down, an earlier
driver has stored it, or it or its namespace is gone. Real components ignore these too (client-go `tools/events`)."""


class Outbox:
    """Requests that nobody awaits, each with whom to tell when it failed.

    adopt   follows up on a request that waits for a webhook
    """

    def __init__(self, adopt: Callable[[WebhookWait], None] = lambda wait: None) -> None:
        self._adopt = adopt
        self._waiting: list[tuple[Request, Callable[[], object]]] = []
        self._under_way: list[tuple[Request, Callable[[], object]]] = []
        self._refused: set[tuple[str, str]] = set()  # (speaker, reason) of refused Events that were warned of

    def __bool__(self) -> bool:
        return bool(self._waiting)

    def send(self, request: Request, failed: Callable[[], object]) -> None:
        """Put `request` into the next batch; `failed` is called if it is refused."""
        request.can_wait = True
        self._waiting.append((request, failed))

    def take(self, beside: int | None = None) -> list[Request]:
        """Return the oldest requests for a batch of `beside` other requests, or all of them. `hear` their answers."""
        count = len(self._waiting)
        if beside is not None:
            count = max(count - WAITING_MAX, WITH_LARGE_BATCH if beside >= LARGE_BATCH else WITH_SMALL_BATCH)
        self._under_way, self._waiting = self._waiting[:count], self._waiting[count:]
        return [request for request, _ in self._under_way]

    def hear(self, answers: Iterable[Obj | ApiError]) -> None:
        """The answers to what was taken, in its order."""
        for (request, failed), answer in zip(self._under_way, answers, strict=True):
            self._hear(request, failed, answer)
        self._under_way = []

    def _hear(self, request: Request, failed: Callable[[], object], answer: Obj | ApiError) -> None:
        if isinstance(answer, WebhookWait):
            answer.on_answer = partial(self._hear, request, failed)
            self._adopt(answer)
        elif isinstance(answer, ApiError) and not is_awaited(answer):
            failed()
            self._warn(request, answer)

    def _warn(self, request: Request, answer: ApiError) -> None:
        is_by_webhook = 'webhook "' in answer.message
        if isinstance(answer, NORMAL_REFUSALS) or answer.has_cause(NAMESPACE_TERMINATING) or is_by_webhook:
            return
        speaker = request.user.name
        if (speaker, answer.reason) not in self._refused:
            self._refused.add((speaker, answer.reason))
            logger.warning("cannot record an Event from %s: %s; repeats are not logged", speaker, answer.message)
