"""Exponential back-off for a cluster that cannot be driven at all.

`core.simulator.engine.loop.units` contains the failure of a single control loop. An error that still ends a drive comes
from the driver or the database, and stops all loops. Wake-ups are then ignored until the back-off ends. Each attempt
logs one line, and a `Failure` row shows the error to users.
"""

import logging
from math import inf
from typing import Any, NamedTuple

from core.journal import announce
from core.kubernetes.client import LoopId
from core.kubernetes.etcd import Group
from core.lib.kube.backoff import backoff
from core.lib.kube.unreadable import format_error
from core.models import Cluster, Failure
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop.failures import INITIAL_BACKOFF, MAX_BACKOFF, SHOWN, Failing, record

logger = logging.getLogger(__name__)

WORKER = "worker"  # the component of the `Failure` row


class Backoff(NamedTuple):
    """The cluster's consecutive failures, the time of the first, and the end of its back-off (virtual seconds).

    `retry_at` is the end in wall seconds. That one counts, because cluster time waits for a cluster that is not driven.
    """

    tries: int
    since: float
    until: float
    retry_at: float


class ClusterBackoffs:
    """The clusters that are backing off in this process."""

    def __init__(self) -> None:
        self._backoffs: dict[int, Backoff] = {}

    def left(self, cluster_id: int) -> float:
        """Wall seconds until the cluster is tried again; 0 if it is not backing off, infinite while paused."""
        current = self._backoffs.get(cluster_id)
        if current is None:
            return 0.0
        return _wall_seconds_left(Cluster.read(cluster_id), current)

    def begin(self, cluster_id: int, error: Exception) -> float:
        """Record that a drive of the cluster raised `error`. Return the wall seconds until the next attempt."""
        before = self._backoffs.get(cluster_id)
        tries = before.tries + 1 if before is not None else 1
        seconds = backoff(INITIAL_BACKOFF, MAX_BACKOFF, tries)
        logger.error("cannot run cluster %s: %s; retrying in %g s", cluster_id, format_error(error), seconds)
        logger.debug("cannot run cluster %s", cluster_id, exc_info=error)
        try:
            cluster = Cluster.read(cluster_id)
            now = WallClock().now(cluster)
            retry_at = WallClock().wall() + seconds / cluster.speed
            current = Backoff(tries, before.since if before is not None else now, now + seconds, retry_at)
            self._backoffs[cluster_id] = current
            _store(cluster_id, Failing(format_error(error), current.since, tries, current.until))
            return _wall_seconds_left(cluster, current)
        except Cluster.DoesNotExist:
            self._backoffs.pop(cluster_id, None)
        except Exception as unwritten:
            # The same error can prevent writing the row. Then only the log reports it.
            logger.debug("cannot record the failure: %s", unwritten)
        return seconds

    def end(self, cluster_id: int) -> None:
        """Clear the cluster's failure after a successful drive, even if another process recorded it."""
        if self._backoffs.pop(cluster_id, None) is not None:
            logger.warning("cluster %s has recovered", cluster_id)
        if Failure.objects.filter(cluster_id=cluster_id, loop="").exists():
            _store(cluster_id, None)


def _wall_seconds_left(cluster: Cluster, current: Backoff) -> float:
    return inf if cluster.stands else max(0.0, current.retry_at - WallClock().wall())


def _store(cluster_id: int, failing: Failing | None) -> None:
    """Write or delete the cluster's `Failure` row, and journal it if the cluster began or stopped failing."""
    key: dict[str, Any] = {"cluster_id": cluster_id, "component": WORKER, "node": "", "loop": ""}
    with Group(cluster_id, WallClock().now).transaction() as transaction:
        rows = Failure.objects.filter(**key)
        if rows.exists() != (failing is not None):
            record(transaction, LoopId(WORKER, "", ""), failing)
        if failing is None:
            rows.delete()
        else:
            shown = {name: getattr(failing, name) for name in SHOWN}
            Failure.objects.update_or_create(defaults=shown, **key)
    announce(transaction)
