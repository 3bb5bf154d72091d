"""Calls of admission webhooks: deferred work that takes virtual time.

Only the process that runs a cluster's nodes can reach its Pods. There, the engine installs a `Dispatcher` that connects to
them. Every other process passes its calls to that one through the database, with a `StoredDispatcher`.
"""

import time
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

import orjson
from django.db.transaction import atomic

from core.journal import announce
from core.kubernetes.apiserver.processing.host_delay import BUSY_WAIT, has_workers
from core.kubernetes.etcd import Group
from core.lib.kube.webhooks import DEADLINE_EXCEEDED, Outcome, Post
from core.models import Cluster, WebhookCall
from core.models.turns import turn

WEBHOOK_CALLS = "webhook calls"  # stands among the resources of an announcement, to wake the other side
POLL_EVERY = 0.02  # wall seconds


@dataclass(slots=True, eq=False)
class PendingCall:
    """One call. `row` is the primary key of its `WebhookCall`, if it has one."""

    post: Post
    outcome: Outcome | None = None
    row: int | None = None
    requested: Post | None = None  # the post before `shorten`

    def shorten(self, seconds: int) -> None:
        """Time out after `seconds` at the latest."""
        if seconds < self.post.timeout:
            self.requested, self.post = self.post, self.post._replace(timeout=seconds)

    def expire(self) -> None:
        """Time out, unless there is an outcome."""
        self.outcome = self.outcome or Outcome(self.post.timeout, DEADLINE_EXCEEDED)


class Dispatcher(Protocol):
    """Takes calls to the webhooks' Pods, and sets their outcomes. The cluster must not be locked."""

    def send(self, calls: Sequence[PendingCall]) -> None:
        """Begin the calls. Some may end at once."""

    def poll(self, calls: Sequence[PendingCall]) -> None:
        """Set the outcomes that have arrived."""

    def finish(self, calls: Sequence[PendingCall]) -> None:
        """End the calls now if that is possible here, because their sender cannot be suspended."""

    def cancel(self, calls: Sequence[PendingCall]) -> None:
        """Let the calls that have no outcome time out now."""


class StoredDispatcher:
    """With `may_block`, the thread may sleep until a call ends. A worker may not, because it serves other clusters."""

    def __init__(self, group: Group, *, may_block: bool = False) -> None:
        self._group, self._may_block = group, may_block

    def send(self, calls: Sequence[PendingCall]) -> None:
        """Store the calls, and wake the cluster's worker."""
        with self._group.transaction() as transaction:
            rows = [
                WebhookCall(
                    cluster_id=transaction.cluster.pk, time=transaction.now, post=orjson.dumps(tuple(call.post))
                )
                for call in calls
            ]
            WebhookCall.objects.bulk_create(rows)
        for call, row in zip(calls, rows, strict=True):
            call.row = row.pk
        announce(transaction, also=frozenset({WEBHOOK_CALLS}))

    def poll(self, calls: Sequence[PendingCall]) -> None:
        """Read the stored outcomes, and delete their rows."""
        waiting = {call.row: call for call in calls if call.outcome is None and call.row is not None}
        rows = WebhookCall.objects.filter(pk__in=list(waiting), outcome__isnull=False)
        ended = dict(rows.values_list("pk", "outcome"))
        for row, outcome in ended.items():
            waiting[row].outcome = Outcome(*orjson.loads(outcome or b""))
        _delete(list(ended))

    def finish(self, calls: Sequence[PendingCall]) -> None:
        """Wait for as many wall seconds as the longest timeout has virtual ones, and longer for a worker.

        A worker reports a timeout itself, so if it has not, it is late.
        """
        if not self._may_block:
            return
        deadline = time.monotonic() + max(call.post.timeout for call in calls)
        if has_workers(Cluster.read(self._group.cluster_id)):
            deadline += BUSY_WAIT
        while any(call.outcome is None for call in calls) and time.monotonic() < deadline:
            time.sleep(POLL_EVERY)  # noqa: TID251
            self.poll(calls)
        self.cancel(calls)

    def cancel(self, calls: Sequence[PendingCall]) -> None:
        """Delete the rows too."""
        _delete([call.row for call in calls if call.outcome is None and call.row is not None])
        for call in calls:
            call.expire()


def _delete(rows: Sequence[int]) -> None:
    if rows:
        with turn(), atomic():
            WebhookCall.objects.filter(pk__in=rows).delete()
