"""Runs a step of the clock past the Lease renewals, which would otherwise take most of a user's clicks."""

from core.kubernetes.apiserver.processing.in_flight import is_awaited
from core.kubernetes.client import Reconciler
from core.kubernetes.client.leaderelection import LeaderElection
from core.kubernetes.kubelet.heartbeat import NodeHeartbeat
from core.lib.kube.errors import ApiError, Conflict
from core.lib.kube.requests import Request
from core.lib.kube.resources import LEASES
from core.models import Cluster
from core.simulator.engine.loop.drive import Driven, Driver, LoopWrite
from core.simulator.engine.loop.reconciles import Reconcile

QUIET_SECONDS = 60.0  # virtual; longer than a node's grace period, so that one step reaches its end
SKIPPED_MAX = 300  # each has a transaction of its own, and a cluster can have a thousand nodes


def drive_step(driver: Driver, until: float) -> tuple[Driven, int]:
    """Run up to the next write that is no routine renewal. Return it, and the revision before it.

    If the cluster does nothing else for `QUIET_SECONDS`, a renewal is the step.
    """
    host = driver.host
    quiet_until = host.now() + QUIET_SECONDS
    for _ in range(SKIPPED_MAX):
        before = Cluster.read(host.cluster_id).revision
        driven = driver.drive(until=until, steps=1)
        if not driven.step_writes or not all(map(_is_routine, driven.step_writes)) or host.now() >= quiet_until:
            break
    return driven, before


def next_writer(driver: Driver) -> Reconcile | None:
    """Send the renewals that are due now, and return the reconciliation that writes next, as `Driver.look_ahead` does."""
    for _ in range(SKIPPED_MAX):
        found = driver.look_ahead()
        if found is None or not all(map(_is_renewal, found.pending_writes)):
            return found
        driver.send_pending()
    return driver.look_ahead()


def renews_lease(loop: Reconciler) -> bool:
    """Return whether a control loop's timer is that of a Lease."""
    return isinstance(loop, LeaderElection | NodeHeartbeat)


def _is_renewal(request: Request) -> bool:
    """An update that acquires a Lease is none."""
    if (request.verb, request.resource) != ("update", LEASES):
        return False
    spec = request.body["spec"]
    return bool(spec.get("acquireTime") != spec["renewTime"])


def _is_routine(write: LoopWrite) -> bool:
    """A renewal that fails can cost its holder the Lease. After a conflict, the holder only reads it again."""
    response = write.answer
    has_failed = isinstance(response, ApiError) and not isinstance(response, Conflict) and not is_awaited(response)
    return _is_renewal(write.request) and not has_failed
