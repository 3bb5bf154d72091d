"""Calls admission webhooks in the cluster's worker, for its own API server and for those of other processes."""

from collections import deque
from collections.abc import Callable, Sequence
from math import inf
from time import monotonic

import orjson

from core.journal import announce
from core.kubernetes.apiserver.processing.webhook_calls import WEBHOOK_CALLS, PendingCall
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Transaction
from core.lib.kube.webhooks import Post
from core.linux.kernel.scheduler import Kernel
from core.models import WebhookCall
from core.models.store import store
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.nodes.webhook_connection import WebhookConnection

STALE_AFTER = 3600.0  # virtual seconds after which a row is deleted, because its caller must have been killed


class WebhookClient:
    """Implements `Dispatcher`. A call ends at once unless the webhook or the network takes virtual time.

    save     runs in each transaction;  budget  wall seconds that the processes may run at once
    """

    def __init__(
        self,
        server: ApiServer,
        kernel: Kernel,
        network: ClusterNetwork,
        agenda: Agenda[Reconciler],
        now: Callable[[], float],
        save: Callable[[Transaction], None],
        budget: float = inf,
    ) -> None:
        self._server, self._kernel, self._network, self._agenda = server, kernel, network, agenda
        self._now, self._save, self._budget = now, save, budget
        self._queued: deque[PendingCall] = deque()
        self._open: dict[PendingCall, WebhookConnection] = {}
        self._stored: dict[int, PendingCall] = {}  # the calls of other processes, by row
        self._had_webhooks = False

    def send(self, calls: Sequence[PendingCall]) -> None:
        """Connect now. The calls for a Pod's own request have to wait until the kernel returns."""
        self._queued += calls
        if not self._kernel.is_running:
            self._connect()

    def poll(self, calls: Sequence[PendingCall]) -> None:
        """Do nothing, because `catch_up` sets the outcomes."""

    def finish(self, calls: Sequence[PendingCall]) -> None:
        """No virtual time can pass, so what has not ended yet times out."""
        if not self._kernel.is_running:
            self.cancel(calls)

    def cancel(self, calls: Sequence[PendingCall]) -> None:
        """Close the connections too."""
        for call in calls:
            call.expire()
            if (connection := self._open.pop(call, None)) is not None:
                connection.close()

    @property
    def is_calling(self) -> bool:
        """Whether a call waits for its response."""
        return bool(self._open)

    @property
    def has_news(self) -> bool:
        """Whether `catch_up` has something to do."""
        return bool(self._queued) or (bool(self._open) and any(each.has_news for each in self._open.values()))

    def catch_up(self) -> None:
        """Begin the new calls, and end those that have a response or have timed out."""
        had_webhooks, self._had_webhooks = self._had_webhooks, self._server.has_webhooks
        if had_webhooks or self._had_webhooks:
            self._load()
        for call in list(self._open):
            self._receive(call)
        self._connect()
        if self._stored:
            self._store()

    def _connect(self) -> None:
        """Make one call after the other, so that a server that is fast enough needs only one thread."""
        stop_at = monotonic() + self._budget
        should_stop = store.releasing(lambda: monotonic() > stop_at)
        while self._queued:
            call = self._queued.popleft()
            if call.outcome is not None:
                continue
            self._kernel.run(self._now(), should_stop)
            connection = self._open[call] = WebhookConnection(self._kernel, self._network, call.post, self._now())
            while call.outcome is None:
                self._kernel.run(self._now(), should_stop)
                if not self._receive(call):
                    self._agenda.at(connection.due, lambda: None)
                    break

    def _receive(self, call: PendingCall) -> bool:
        """Return whether the connection had news."""
        connection = self._open[call]
        if not connection.has_news:
            return False
        call.outcome = connection.receive()
        if call.outcome is not None:
            self._open.pop(call).close()
        return True

    def _load(self) -> None:
        rows = WebhookCall.objects.filter(cluster_id=self._server.cluster_id, outcome=None).exclude(pk__in=self._stored)
        for row, post in rows.order_by("pk").values_list("pk", "post"):
            self._stored[row] = PendingCall(Post(*orjson.loads(post)))
            self._queued.append(self._stored[row])

    def _store(self) -> None:
        """Store the outcomes together with what the webhooks' containers did."""
        ended = {row: call.outcome for row, call in self._stored.items() if call.outcome is not None}
        if not ended:
            return
        rows = WebhookCall.objects.filter(cluster_id=self._server.cluster_id)
        with self._server.group.transaction() as transaction:
            self._save(transaction)
            for row, outcome in ended.items():
                rows.filter(pk=row).update(outcome=orjson.dumps(tuple(outcome)))
                del self._stored[row]
            rows.filter(time__lt=transaction.now - STALE_AFTER).delete()
        announce(transaction, also=frozenset({WEBHOOK_CALLS}))
