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
    """Delays the API requests of reconciliations over a slow or lossy node link, or at an overloaded API server."""

    def __init__(self, host: Host, reconciles: Reconciles) -> None:
        self.host = host
        self.reconciles = reconciles

    def send(self, waiting: list[Reconcile]) -> list[Reconcile]:
        """Return the reconciliations whose requests reach the API server now. The others become pending again on arrival."""
        waiting = [reconcile for reconcile in waiting if not self._hold_if_paused(reconcile)]
        if waiting and (seconds := self.host.network.api_wait(self.host.agenda.now)):
            waiting = [reconcile for reconcile in waiting if not self._queue(reconcile, seconds)]
        if not self.host.links:
            return waiting
        return [reconcile for reconcile in waiting if reconcile.response is not None or not self._delay(reconcile)]

    def respond(self, reconcile: Reconcile, responses: Answers) -> None:
        """Resume a reconcile when its responses have crossed the link."""
        trip, reconcile.response = reconcile.response, None
        reconcile.has_queued = False
        if trip is None:
            self.reconciles.respond(reconcile, responses)
        else:
            resumes, is_too_late = trip
            responses = _timeouts(reconcile) if is_too_late else responses
            self._at(resumes, reconcile, partial(self.reconciles.respond, reconcile, responses))

    def _hold_if_paused(self, reconcile: Reconcile) -> bool:
        """Postpone a reconciliation if its component is paused or cut off, and return whether it was postponed.

        Its key stays in progress in the work queue.
        """
        if self.host.units.is_served(reconcile.loop):
            return False
        self._at(self.host.agenda.now + PAUSED_RETRY, reconcile, lambda: self.reconciles.pending.append(reconcile))
        return True

    def _queue(self, reconcile: Reconcile, seconds: float) -> bool:
        """Delay a reconciliation's requests by `seconds` at an overloaded API server, and return whether they were delayed.

        Leases and heartbeats do not wait, because API Priority and Fairness gives them their own priority levels.
        """
        if reconcile.has_queued or reconcile.response or _has_heartbeat(reconcile.requests):
            return False
        reconcile.has_queued = True
        self._at(self.host.agenda.now + seconds, reconcile, lambda: self.reconciles.pending.append(reconcile))
        return True

    def _delay(self, reconcile: Reconcile) -> bool:
        node, now = reconcile.loop.id.node, self.host.agenda.now
        link = combined(self.host.links.api_faults(node)) if node else None
        if link is None or not (link.delay or link.loss):
            return False
        draw = random.Random(f"{self.host.cluster.seed}:{reconcile.loop.id}:{reconcile.key}:{now}:{reconcile.writes}")
        there, back = (segment_time(link.delay, link.loss, draw) for _ in range(2))
        limit = HEARTBEAT_TIMEOUT if _has_heartbeat(reconcile.requests) else CONNECTION_TIMEOUT
        if there >= limit:
            self._at(now + limit, reconcile, partial(self.reconciles.respond, reconcile, _timeouts(reconcile)))
        elif there + back:
            arrive = partial(self._arrive, reconcile, now + min(there + back, limit), there + back > limit)
            self._at(now + there, reconcile, arrive)
        return bool(there + back)

    def _arrive(self, reconcile: Reconcile, resumes: float, is_too_late: bool) -> None:
        reconcile.response = resumes, is_too_late
        self.reconciles.pending.append(reconcile)

    def _at(self, due: float, reconcile: Reconcile, action: Callable[[], None]) -> None:
        """Run `action` at `due`, or once the paused component runs again. Drop it if the component has ended."""

        def fire() -> None:
            if self.host.units.is_served(reconcile.loop):
                reconcile.began = self.host.agenda.now
                action()
            elif reconcile.loop.phase is Phase.RUNNING:
                self._at(self.host.agenda.now + PAUSED_RETRY, reconcile, action)
            else:
                reconcile.coroutine.close()

        self.host.agenda.at(due, fire)


def _has_heartbeat(requests: Sequence[Request]) -> bool:
    return any(request.resource in HEARTBEATS for request in requests)


def _timeouts(reconcile: Reconcile) -> Answers:
    return [Unavailable(TIMED_OUT) for _ in reconcile.requests]
