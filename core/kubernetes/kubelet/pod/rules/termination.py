"""Why a whole pod ends: its deletion was asked for, it is older than it may be, or nothing in it is to run any more.

Reference: kubelet `pod_workers.go` (SyncTerminatingPod), `active_deadline.go`.
"""

from dataclasses import dataclass

from core.kubernetes.kubelet.pod.context import Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.restart import should_restart
from core.kubernetes.runtime.records import State
from core.lib.kube.leniencies import EVICTED_STATUS
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

EXPIRED, EXPIRED_MESSAGE = "DeadlineExceeded", "Pod was active on the node longer than the specified deadline"

EVICTION_GRACE = 1.0  # seconds; immediateEvictionGracePeriodSeconds


@dataclass(frozen=True, slots=True)
class Termination:
    """`grace`: seconds its containers have. `failure`: reason and message, if the pod has failed as such, whatever its
    containers say."""

    grace: float
    why: str
    failure: tuple[str, str] | None = None


def termination_of(sync: SyncContext) -> Termination | None:
    """None while the pod is to live."""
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
    return sync.sandbox is not None and sync.sandbox.evicted is not None and not sync.allows(EVICTED_STATUS)


def expires_at(sync: SyncContext) -> float | None:
    """When the pod's activeDeadlineSeconds end, counted from its start, which is now while it has not been told."""
    limit, started = sync.pod["spec"].get("activeDeadlineSeconds"), (sync.pod.get("status") or {}).get("startTime")
    if limit is None:
        return None
    return (parse_timestamp(started) if started else sync.now) + float(limit)


def _has_completed(sync: SyncContext) -> bool:
    """Whether no container of the spec will run again: all have ended, or initialization has failed."""
    for info in sync.containers:
        record = info.record
        has_ended = record is not None and record.state(sync.now) is State.EXITED and not should_restart(sync, info)
        if info.kind is Kind.MAIN and not has_ended:
            return False
        if info.kind is Kind.INIT and has_ended and record is not None and record.code != 0 and sync.is_current(record):
            return True
    return True
