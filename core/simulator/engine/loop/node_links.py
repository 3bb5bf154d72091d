"""Delays the API requests of a node's kubelet and kube-proxy while the node's link to the API server is impaired.

A request and its response each take the link's delay, plus the time of TCP's retransmissions. A client that times out
does not know whether its write arrived. Simplified: watch events and recorded Events reach their receivers at once.

The requests of all components also wait in the queue of an overloaded API server.
"""

import random
from collections.abc import Callable, Sequence
from functools import partial

from core.kubernetes.client import Phase
from core.lib.impairments.links import combined
from core.lib.kube.errors import ApiError, Unavailable
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import LEASES
from core.linux.network.retransmission import segment_time
from core.simulator.engine.loop.host import Host
from core.simulator.engine.loop.reconciles import Reconcile, Reconciles

HEARTBEATS = frozenset({LEASES, "nodes"})
HEARTBEAT_TIMEOUT = 10.0  # seconds; the kubelet's nodeStatusUpdateFrequency
CONNECTION_TIMEOUT = 45.0  # after which client-go's HTTP/2 health check closes a silent connection
TIMED_OUT = "net/http: request canceled (Client.Timeout exceeded while awaiting headers)"
PAUSED_RETRY = 1.0

Answers = list[Obj | ApiError]


class NodeLinks:
    """The requests that are on their way over an impaired link."""

    def __init__(self, host: Host, reconciles: Reconciles) -> None:
        self.host = host
        self.reconciles = reconciles

    def send(self, waiting: list[Reconcile]) -> list[Reconcile]:
        """Return those whose requests reach the API server now. The others become pending again when theirs do."""
        waiting = [one for one in waiting if not self._hold_if_paused(one)]
        if waiting and (seconds := self.host.network.api_wait(self.host.agenda.now)):
            waiting = [one for one in waiting if not self._queue(one, seconds)]
        if not self.host.links:
            return waiting
        return [one for one in waiting if one.response is not None or not self._delay(one)]

    def respond(self, one: Reconcile, answers: Answers) -> None:
        """Resume a reconcile when its responses have crossed the link."""
        trip, one.response = one.response, None
        one.has_queued = False
        if trip is None:
            self.reconciles.go_on(one, answers)
        else:
            self._at(trip[0], one, partial(self.reconciles.go_on, one, _timeouts(one) if trip[1] else answers))

    def _hold_if_paused(self, one: Reconcile) -> bool:
        """Any component can be paused or cut off after a reconciliation has started. Its key stays in progress."""
        if self.host.units.is_served(one.loop):
            return False
        self._at(self.host.agenda.now + PAUSED_RETRY, one, lambda: self.reconciles.pending.append(one))
        return True

    def _queue(self, one: Reconcile, seconds: float) -> bool:
        """Leases and heartbeats do not wait, because API Priority and Fairness gives them their own priority levels."""
        if one.has_queued or one.response or any(request.resource in HEARTBEATS for request in one.requests):
            return False
        one.has_queued = True
        self._at(self.host.agenda.now + seconds, one, lambda: self.reconciles.pending.append(one))
        return True

    def _delay(self, one: Reconcile) -> bool:
        node, now = one.loop.id.node, self.host.agenda.now
        link = combined(self.host.links.api_faults(node)) if node else None
        if link is None or not (link.delay or link.loss):
            return False
        draw = random.Random(f"{self.host.cluster.seed}:{one.loop.id}:{one.key}:{now}:{one.writes}")
        there, back = (segment_time(link.delay, link.loss, draw) for _ in range(2))
        limit = _timeout(one.requests)
        if there >= limit:
            self._at(now + limit, one, partial(self.reconciles.go_on, one, _timeouts(one)))
        elif there + back:
            self._at(now + there, one, partial(self._arrive, one, now + min(there + back, limit), there + back > limit))
        return bool(there + back)

    def _arrive(self, one: Reconcile, resumes: float, is_too_late: bool) -> None:
        one.response = resumes, is_too_late
        self.reconciles.pending.append(one)

    def _at(self, due: float, one: Reconcile, action: Callable[[], None]) -> None:
        """Run `action` at `due`, or once the paused component runs again. Drop it if the component has ended."""

        def fire() -> None:
            if self.host.units.is_served(one.loop):
                one.began = self.host.agenda.now
                action()
            elif one.loop.phase is Phase.RUNNING:
                self._at(self.host.agenda.now + PAUSED_RETRY, one, action)
            else:
                one.coroutine.close()

        self.host.agenda.at(due, fire)


def _timeout(requests: Sequence[Request]) -> float:
    return HEARTBEAT_TIMEOUT if any(request.resource in HEARTBEATS for request in requests) else CONNECTION_TIMEOUT


def _timeouts(one: Reconcile) -> Answers:
    return [Unavailable(TIMED_OUT) for _ in one.requests]
