"""Why a whole pod ends: its deletion was asked for, it is older than it may be, or nothing in it is to run any more.

Reference: kubelet `pod_workers.go` (SyncTerminatingPod), `active_deadline.go`.
"""

from dataclasses import dataclass

from core.kubernetes.kubelet.pod.look import Kind, Look
from core.kubernetes.kubelet.pod.rules.restart import restarts
from core.kubernetes.runtime.records import State
from core.lib.kube.leniencies import EVICTED_STATUS
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

EXPIRED, EXPIRED_MESSAGE = "DeadlineExceeded", "Pod was active on the node longer than the specified deadline"

EVICTION_GRACE = 1.0  # seconds; immediateEvictionGracePeriodSeconds


@dataclass(frozen=True, slots=True)
class End:
    """`grace`: seconds its containers have. `failure`: reason and message, if the pod has failed as such, whatever its
    containers say."""

    grace: float
    why: str
    failure: tuple[str, str] | None = None


def end_of(look: Look) -> End | None:
    """None while the pod is to live."""
    if is_deleting(look.pod):
        grace = look.pod["metadata"].get("deletionGracePeriodSeconds", look.grace)
        return End(float(grace), noted("the Pod is being deleted"))
    if look.sandbox is not None and look.sandbox.evicted is not None:
        grace = max(EVICTION_GRACE, min(look.sandbox.evicted.grace, look.grace))
        return End(grace, noted("the kubelet is evicting the Pod"), ("Evicted", look.sandbox.evicted.message))
    if (expires := expires_at(look)) is not None and expires <= look.now:
        return End(look.grace, noted("the Pod exceeded activeDeadlineSeconds"), (EXPIRED, EXPIRED_MESSAGE))
    if _is_through(look) or is_finished(look.pod):
        return End(look.grace, noted("its containers have exited and will not restart"))
    return None


def loses_containers(look: Look) -> bool:
    """Return whether the kubelet removes the Pod's containers as they exit, which it does in an eviction."""
    return look.sandbox is not None and look.sandbox.evicted is not None and not look.allows(EVICTED_STATUS)


def expires_at(look: Look) -> float | None:
    """When the pod's activeDeadlineSeconds end, counted from its start, which is now while it has not been told."""
    limit, started = look.pod["spec"].get("activeDeadlineSeconds"), (look.pod.get("status") or {}).get("startTime")
    if limit is None:
        return None
    return (parse_timestamp(started) if started else look.now) + float(limit)


def _is_through(look: Look) -> bool:
    """Whether no container of the spec will run again: all have ended, or initialization has failed."""
    for slot in look.slots:
        record = slot.record
        has_ended = record is not None and record.state(look.now) is State.EXITED and not restarts(look, slot)
        if slot.kind is Kind.MAIN and not has_ended:
            return False
        if slot.kind is Kind.INIT and has_ended and record is not None and record.code != 0 and look.is_current(record):
            return True
    return True
