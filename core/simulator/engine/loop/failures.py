"""Tracks the failing control loops of one host, and their backoff.

A loop fails as a whole if it cannot start, or if a timer raises. It fails for one object if `reconcile`
raises. Either failure is logged once, retried after each backoff, and stored as a `core.models.Failure` while it lasts.
The other loops keep running. The rows are written in the host's next fenced transaction.
"""

import logging
from dataclasses import dataclass

from core.journal.events import Before, LoopChanged
from core.kubernetes.client import LoopId
from core.kubernetes.etcd import Transaction
from core.lib.kube import unreadable
from core.lib.kube.backoff import backoff
from core.lib.kube.unreadable import format_error
from core.models import Failure
from core.models.store import store

logger = logging.getLogger(__name__)

INITIAL_BACKOFF, MAX_BACKOFF = 1.0, 300.0  # virtual seconds; doubling, as a kubelet restarts a container that crashes
BACKOFF_RESET_AFTER = 2 * MAX_BACKOFF  # virtual seconds a loop has to run before its failures are forgotten

SHOWN = ("key", "keys", "error", "since", "tries", "next_try")
ID = ("component", "node", "loop")


@dataclass(slots=True)
class Failing:
    """The consecutive failures of a control loop or of one key, with the fields of `core.models.Failure`.

    Times are in virtual seconds.
    """

    error: str
    since: float
    tries: int
    next_try: float
    key: str = ""
    keys: int = 0


class Failures:
    """Tracks which control loops of a cluster are failing, and stores that for display.

    Losing this state is harmless, because a new worker tries to start every loop.
    """

    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self.changed: set[LoopId] = set()
        self._loops: dict[LoopId, Failing] = {}
        self._keys: dict[LoopId, dict[str, Failing]] = {}
        self._past: dict[LoopId, Failing] = {}  # of recovered loops, until their backoff resets
        self._stored: set[LoopId] = set()  # the loops that have a `Failure` row
        for row in Failure.objects.filter(cluster_id=cluster_id).exclude(loop=""):
            loop_id = LoopId(row.component, row.node, row.loop)
            self._stored.add(loop_id)
            self.changed.add(loop_id)  # so that the row is deleted if the loop no longer exists
            if not row.key:
                self._past[loop_id] = Failing(row.error, row.since, row.tries, row.next_try)

    def loop_failed(self, loop_id: LoopId, error: Exception, now: float) -> float:
        """Record that a control loop crashed or could not start. Return the virtual seconds until its restart."""
        store.check()
        before = self._loops.get(loop_id) or self._past.pop(loop_id, None)
        if before is not None and now > before.next_try + BACKOFF_RESET_AFTER:
            before = None
        tries = before.tries + 1 if before is not None else 1
        delay = backoff(INITIAL_BACKOFF, MAX_BACKOFF, tries)
        if loop_id not in self._loops:
            logger.error("%s crashed: %s; restarting it in %g s", loop_id, format_error(error), delay)
            logger.debug("%s crashed", loop_id, exc_info=error)
        self._loops[loop_id] = Failing(format_error(error), before.since if before else now, tries, now + delay)
        self._keys.pop(loop_id, None)
        self.changed.add(loop_id)
        return delay

    def loop_runs(self, loop_id: LoopId) -> None:
        """Record that a control loop has started with all its watches, which ends its failure."""
        failing = self._loops.pop(loop_id, None)
        if failing is not None:
            self._past[loop_id] = failing
            self.changed.add(loop_id)
            logger.warning("%s has recovered", loop_id)

    def key_failed(self, loop_id: LoopId, key: str, error: Exception, now: float, delay: float) -> None:
        """Record that `reconcile(key)` raised an unexpected error, and is retried after `delay` seconds."""
        store.check()
        unreadable.note(key)
        failing = self._keys.setdefault(loop_id, {})
        before = failing.get(key)
        if not failing:
            logger.error("%s failed to reconcile %s: %s", loop_id, key, format_error(error))
            logger.debug("%s failed to reconcile %s", loop_id, key, exc_info=error)
        since, tries = (before.since, before.tries) if before is not None else (now, 0)
        failing[key] = Failing(format_error(error), since, tries + 1, now + delay, key)
        self.changed.add(loop_id)

    def key_handled(self, loop_id: LoopId, key: str) -> None:
        """Clear the failure of a key, because `reconcile(key)` has returned or raised an ordinary API error."""
        failing = self._keys.get(loop_id)
        if failing is not None and failing.pop(key, None) is not None:
            self.changed.add(loop_id)
            if not failing:
                del self._keys[loop_id]

    def forget(self, loop_id: LoopId) -> None:
        """Clear all failures and the backoff of a control loop, because its component has stopped or restarted."""
        for table in (self._loops, self._keys, self._past):
            table.pop(loop_id, None)
        if loop_id in self._stored:
            self.changed.add(loop_id)

    def of(self, loop_id: LoopId) -> Failing | None:
        """Return the failure to show for a loop: its crash, or else that of its longest-failing key. None if it is
        healthy.
        """
        if loop_id in self._loops:
            return self._loops[loop_id]
        keys = self._keys.get(loop_id)
        if not keys:
            return None
        oldest = next(iter(keys.values()))
        return Failing(oldest.error, oldest.since, oldest.tries, oldest.next_try, oldest.key, len(keys))

    def save(self, transaction: Transaction) -> None:
        """Write the `Failure` rows that have changed, and journal each loop that has failed or recovered."""
        rows = []
        for loop_id in sorted(self.changed):
            failing = self.of(loop_id)
            if (failing is not None) != (loop_id in self._stored):
                record(transaction, loop_id, failing)
            if failing is not None:
                of_loop = dict(zip(ID, loop_id, strict=True))
                shown = {name: getattr(failing, name) for name in SHOWN}
                rows.append(Failure(cluster_id=self.cluster_id, **of_loop, **shown))
            elif loop_id in self._stored:
                Failure.objects.filter(cluster_id=self.cluster_id, **dict(zip(ID, loop_id, strict=True))).delete()
            if (failing is not None) != (loop_id in self._stored):
                self._stored ^= {loop_id}
        Failure.objects.bulk_create(rows, update_conflicts=True, unique_fields=["cluster", *ID], update_fields=SHOWN)
        self.changed.clear()


def record(transaction: Transaction, loop_id: LoopId, failing: Failing | None) -> None:
    """Journal that a loop or a whole cluster has failed, or has recovered if `failing` is None.

    Call this before you write or delete the `Failure` row, because the journal keeps its previous value.
    """
    rows = Failure.objects.filter(cluster=transaction.cluster, **dict(zip(ID, loop_id, strict=True))).values()
    transaction.record(Before("failure", {"/".join(filter(None, loop_id)): next(map(dict, rows), None)}))
    error, key = (failing.error, failing.key) if failing is not None else ("", "")
    transaction.record(LoopChanged(loop_id.target, loop_id.loop, failing is not None, error, key))
