"""Decides whether a Pod terminates: it was deleted or evicted, has exceeded its deadline, or has finished.

Upstream: kubelet `pod_workers.go` (SyncTerminatingPod), `active_deadline.go`.
"""

from dataclasses import dataclass

from core.kubernetes.kubelet.pod.context import Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.restart import should_restart
from core.kubernetes.runtime.records import State
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

EXPIRED, EXPIRED_MESSAGE = "DeadlineExceeded", "Pod was active on the node longer than the specified deadline"

EVICTION_GRACE = 1.0  # seconds; immediateEvictionGracePeriodSeconds


@dataclass(frozen=True, slots=True)
class Termination:
    """Why a Pod terminates, and its grace period. `failure` is a Pod-level reason, such as Evicted, with its message."""

    grace: float
    why: str
    failure: tuple[str, str] | None = None


def termination_of(sync: SyncContext) -> Termination | None:
    """Return why and how a Pod has to terminate, or None if it should keep running."""
    if is_deleting(sync.pod):
        grace = sync.pod["metadata"].get("deletionGracePeriodSeconds", sync.grace)
        return Termination(float(grace), noted("the Pod is being deleted"))
    if sync.sandbox is not None and sync.sandbox.evicted is not None:
        grace = max(EVICTION_GRACE, min(sync.sandbox.evicted.grace, sync.grace))
        return Termination(grace, noted("the kubelet is evicting the Pod"), ("Evicted", sync.sandbox.evicted.message))
    if (expires := expires_at(sync)) is not None and expires <= sync.now:
        return Termination(sync.grace, noted("the Pod exceeded activeDeadlineSeconds"), (EXPIRED, EXPIRED_MESSAGE))
    if _has_completed(sync) or is_finished(sync.pod):
        return Termination(sync.grace, noted("its containers have exited and will not restart"))
    return None


def loses_containers(sync: SyncContext) -> bool:
    """Return whether the kubelet removes the Pod's containers as they exit, which it does in an eviction."""
    return sync.sandbox is not None and sync.sandbox.evicted is not None


def expires_at(sync: SyncContext) -> float | None:
    """Return when a Pod exceeds its `activeDeadlineSeconds`, or None if it has no deadline."""
    limit, started = sync.pod["spec"].get("activeDeadlineSeconds"), (sync.pod.get("status") or {}).get("startTime")
    if limit is None:
        return None
    return (parse_timestamp(started) if started else sync.now) + float(limit)


def _has_completed(sync: SyncContext) -> bool:
    """Return whether all main containers have exited for good, or an init container has failed for good."""
    for info in sync.containers:
        record = info.record
        has_ended = record is not None and record.state(sync.now) is State.EXITED and not should_restart(sync, info)
        if info.kind is Kind.MAIN and not has_ended:
            return False
        if info.kind is Kind.INIT and has_ended and record is not None and record.code != 0 and sync.is_current(record):
            return True
    return True
