"""Suspends the reconciliations whose writes wait for a webhook or an etcd commit, until all their responses arrive."""

from collections.abc import Callable
from dataclasses import dataclass
from math import inf

from core.kubernetes.apiserver.processing.in_flight import Awaited, WebhookWait, is_awaited
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Phase, Reconciler
from core.kubernetes.etcd import Transaction
from core.lib.kube.errors import ApiError, StoreTimeout
from core.lib.kube.objects import Obj
from core.simulator.engine.loop.units import Units

Answers = list[Obj | ApiError]


@dataclass(slots=True)
class Suspended:
    """A reconciliation that waits for a webhook or an etcd commit, with its responses so far.

    `loop` is None for a request that no control loop waits for, such as an Event.
    """

    loop: Reconciler | None
    answers: Answers
    resume: Callable[[Answers], None]


class SlowWrites:
    """Tracks the writes that wait for a webhook or an etcd commit. `also` saves the host's state in each transaction."""

    def __init__(
        self, server: ApiServer, agenda: Agenda[Reconciler], units: Units, also: Callable[[Transaction], None]
    ) -> None:
        self._server, self._agenda, self._units, self._also = server, agenda, units, also
        self._suspended: list[Suspended] = []
        self._revision = 0  # of the watch cache at the last follow-up
        self._timer = inf
        self._is_due = False

    def suspend(self, loop: Reconciler | None, answers: Answers, resume: Callable[[Answers], None]) -> None:
        """Hold a reconciliation whose writes are still in flight, and call `resume` when all have a final response."""
        if not self._suspended:
            self._revision = self._server.revision
        self._suspended.append(Suspended(loop, answers, resume))
        self._set_timer(min(each.check_at for each in answers if isinstance(each, Awaited)))

    def adopt(self, wait: WebhookWait) -> None:
        """Take over a request that waits for a webhook, so that it completes although its sender does not wait for it."""
        wait.request.can_wait = True
        self.suspend(None, [wait], lambda answers: wait.on_answer(answers[0]))

    @property
    def has_news(self) -> bool:
        """Whether a waiting write may have completed: a webhook has responded, a timer has fired, or etcd has committed."""
        if not self._suspended:
            return False
        has_outcome = any(wait.is_over for wait in self._webhook_waits())
        return has_outcome or self._is_due or self._server.revision != self._revision

    def catch_up(self) -> None:
        """Check the waiting writes, and resume the reconciliations that have all their responses.

        Call this right before the informers deliver. A loop relies on getting a response before the watch event of its
        write, and that event before its next reconciliation.
        """
        if self._suspended and (waits := self._webhook_waits()):
            self._server.webhooks.poll([call for wait in waits for call in wait.calls])
        if self.has_news:
            self._follow_up()
        if self._suspended:
            self._resume()

    def _webhook_waits(self) -> list[WebhookWait]:
        return [answer for one in self._suspended for answer in one.answers if isinstance(answer, WebhookWait)]

    def _follow_up(self) -> None:
        places = [
            (one.answers, position, answer)
            for one in self._suspended
            for position, answer in enumerate(one.answers)
            if isinstance(answer, Awaited) and not answer.is_overdue
        ]
        found = self._server.follow_up([write for _, _, write in places], self._also) if places else []
        self._revision, self._is_due = self._server.revision, False
        for (answers, position, write), answer in zip(places, found, strict=True):
            answers[position] = answer
            if isinstance(answer, Awaited) and not answer.is_overdue:
                self._set_timer(answer.check_at)
            elif isinstance(answer, StoreTimeout):
                self._server.conclude(write.request, answer)

    def _resume(self) -> None:
        """Resume the reconciliations that have all their responses, except those of paused components."""
        suspended, self._suspended = self._suspended, []
        for one in suspended:
            loop = one.loop
            is_paused = loop is not None and loop.phase is Phase.RUNNING and not self._units.is_served(loop)
            if is_paused or any(map(is_awaited, one.answers)):
                self._suspended.append(one)
            else:
                one.resume(one.answers)

    def _set_timer(self, time: float) -> None:
        if time < self._timer:
            self._timer = time
            self._agenda.at(time, lambda: self._fire(time))

    def _fire(self, time: float) -> None:
        if time == self._timer:
            self._timer, self._is_due = inf, True
