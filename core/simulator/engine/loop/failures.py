"""Tracks the failing control loops of one host, and their backoff.

A loop fails as a whole if it cannot start, or if a handler or timer raises. It fails for one object if `reconcile`
raises. Either failure is logged once, retried after each backoff, and stored as a `core.models.Failure` while it lasts.
The other loops keep running. The rows are written in the host's next fenced transaction.
"""

import logging
import traceback
from dataclasses import dataclass
from pathlib import Path

from core.journal.events import Before, LoopChanged
from core.kubernetes.client import LoopId
from core.kubernetes.etcd import Transaction
from core.lib.kube.backoff import backoff
from core.models import Failure
from core.models.store import store
from core.simulator.engine.roles import accepts_roles, role_of

logger = logging.getLogger(__name__)

REST_FIRST, REST_MAX = 1.0, 300.0  # virtual seconds; doubling, as a kubelet restarts a container that crashes
FORGIVEN_AFTER = 2 * REST_MAX  # virtual seconds a loop has to run before its failures are forgotten
ERROR_MAX = 500  # characters

SHOWN = ("key", "keys", "error", "since", "tries", "next_try")
ID = ("component", "node", "loop")


@dataclass(slots=True)
class Failing:
    """One run of failures; times in virtual seconds. See `core.models.Failure` for what each says."""

    error: str
    since: float
    tries: int
    next_try: float
    key: str = ""
    keys: int = 0


class Failures:
    """What fails among the loops of `roles`. Memory that may be lost: a new process starts every loop, and sees."""

    @accepts_roles(2)
    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self.changed: set[LoopId] = set()
        self._loops: dict[LoopId, Failing] = {}
        self._keys: dict[LoopId, dict[str, Failing]] = {}
        self._past: dict[LoopId, Failing] = {}  # of loops that run again, until that is forgiven
        self._noted: set[LoopId] = set()  # what has a row
        for row in Failure.objects.filter(cluster_id=cluster_id).exclude(loop=""):
            loop_id = LoopId(row.component, row.node, row.loop)
            self._noted.add(loop_id)
            self.changed.add(loop_id)  # a row of a loop that will not even be started now is taken away
            if not row.key:
                self._past[loop_id] = Failing(row.error, row.since, row.tries, row.next_try)

    @accepts_roles(2)
    def loop_failed(self, loop_id: LoopId, error: Exception, now: float) -> float:
        """The loop does not run. Answers how many seconds it rests before it is started again."""
        store.check()
        before = self._loops.get(loop_id) or self._past.pop(loop_id, None)
        if before is not None and now > before.next_try + FORGIVEN_AFTER:
            before = None
        tries = before.tries + 1 if before is not None else 1
        rest = backoff(REST_FIRST, REST_MAX, tries)
        if loop_id not in self._loops:
            logger.error("%s crashed: %s; restarting it in %g s", loop_id, words(error), rest)
            logger.debug("%s crashed", loop_id, exc_info=error)
        self._loops[loop_id] = Failing(words(error), before.since if before is not None else now, tries, now + rest)
        self._keys.pop(loop_id, None)
        self.changed.add(loop_id)
        return rest

    def loop_runs(self, loop_id: LoopId) -> None:
        """The loop was started, and all its watches have begun."""
        failing = self._loops.pop(loop_id, None)
        if failing is not None:
            self._past[loop_id] = failing
            self.changed.add(loop_id)
            logger.warning("%s has recovered", loop_id)

    @accepts_roles(2)
    def key_failed(self, loop_id: LoopId, key: str, error: Exception, now: float, rest: float) -> None:
        """`reconcile(key)` raised, and is tried again after `rest` seconds."""
        store.check()
        failing = self._keys.setdefault(loop_id, {})
        before = failing.get(key)
        if not failing:
            logger.error("%s failed to reconcile %s: %s", loop_id, key, words(error))
            logger.debug("%s failed to reconcile %s", loop_id, key, exc_info=error)
        since, tries = (before.since, before.tries) if before is not None else (now, 0)
        failing[key] = Failing(words(error), since, tries + 1, now + rest, key)
        self.changed.add(loop_id)

    def key_handled(self, loop_id: LoopId, key: str) -> None:
        """`reconcile(key)` came to an end that is foreseen."""
        failing = self._keys.get(loop_id)
        if failing is not None and failing.pop(key, None) is not None:
            self.changed.add(loop_id)
            if not failing:
                del self._keys[loop_id]

    def forget(self, loop_id: LoopId) -> None:
        """Its process was stopped or starts anew: that a loop of it failed is the past."""
        for table in (self._loops, self._keys, self._past):
            table.pop(loop_id, None)
        if loop_id in self._noted:
            self.changed.add(loop_id)

    def of(self, loop_id: LoopId) -> Failing | None:
        """What is told of the loop: that it does not run, else what it has failed on the longest. None: all is well."""
        if loop_id in self._loops:
            return self._loops[loop_id]
        keys = self._keys.get(loop_id)
        if not keys:
            return None
        oldest = next(iter(keys.values()))
        return Failing(oldest.error, oldest.since, oldest.tries, oldest.next_try, oldest.key, len(keys))

    def save(self, section: Transaction) -> None:
        """Write the rows that changed, and journal which loop failed or runs again."""
        rows = []
        for loop_id in sorted(self.changed):
            failing = self.of(loop_id)
            if (failing is not None) != (loop_id in self._noted):
                record(section, loop_id, failing)
            if failing is not None:
                of_loop = dict(zip(ID, loop_id, strict=True))
                shown = {name: getattr(failing, name) for name in SHOWN}
                rows.append(Failure(cluster_id=self.cluster_id, role=role_of(loop_id.node), **of_loop, **shown))
            elif loop_id in self._noted:
                Failure.objects.filter(cluster_id=self.cluster_id, **dict(zip(ID, loop_id, strict=True))).delete()
            if (failing is not None) != (loop_id in self._noted):
                self._noted ^= {loop_id}
        Failure.objects.bulk_create(
            rows, update_conflicts=True, unique_fields=["cluster", *ID], update_fields=["role", *SHOWN]
        )
        self.changed.clear()


def record(section: Transaction, loop_id: LoopId, failing: Failing | None) -> None:
    """Journal that a loop (or a role) fails from now on, or no longer does; before its row is written or deleted."""
    rows = Failure.objects.filter(cluster=section.cluster, **dict(zip(ID, loop_id, strict=True))).values()
    section.record(Before("failure", {"/".join(filter(None, loop_id)): next(map(dict, rows), None)}))
    error, key = (failing.error, failing.key) if failing is not None else ("", "")
    section.record(LoopChanged(loop_id.target, loop_id.loop, failing is not None, error, key))


def words(error: Exception) -> str:
    """An error on one line, with the place it comes from: `KeyError: 'spec' (deployment.py:97)`."""
    frames = traceback.extract_tb(error.__traceback__)
    place = f" ({Path(frames[-1].filename).name}:{frames[-1].lineno})" if frames else ""
    return f"{type(error).__name__}: {' '.join(str(error).split())}"[: ERROR_MAX - len(place)] + place
