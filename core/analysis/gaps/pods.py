"""Finds the Pods that wait for the scheduler or for a kubelet, grouped by workload and node."""

from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.gaps.inventory import Inventory
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, Reason, keys_of
from core.analysis.readmodel.pod_states import queue_of
from core.kubernetes.controllers.pods.podstate import is_active
from core.kubernetes.kubelet.pod_workers import PodWorkers
from core.kubernetes.scheduler.queue import SubQueue
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.controlplane import SCHEDULER
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_mirror, node_of, phase_of


class Progress(NamedTuple):
    """How far the Pods of one controller have come.

    waiting  the Pods that wait, by the kind of gap and their node
    active   the number of active Pods on each node; those without a node are under the empty string
    """

    waiting: dict[tuple[GapKind, str], list[Obj]]
    active: Counter[str]


def pod_gaps(inventory: Inventory, memo: Memo) -> Iterator[Gap]:
    """Yield the gaps of the kinds BINDING, START and STOP."""
    by_workload: dict[str, list[Progress]] = {}
    for uid, pods in inventory.by_controller("pods").items():
        progress = memo.call(uid, _progress, pods)
        if workload := inventory.top_owner(pods[0]):
            by_workload.setdefault(workload, []).append(progress)
            continue
        for waiting in progress.waiting.values():
            for pod in waiting:
                yield from _gaps(f"pods/{key_of(pod)}", [_progress([pod])])
    for workload, parts in by_workload.items():
        yield from _gaps(workload, parts)


def _progress(pods: list[Obj]) -> Progress:
    waiting: dict[tuple[GapKind, str], list[Obj]] = {}
    for pod in pods:
        if kind := _waits_for(pod):
            waiting.setdefault((kind, node_of(pod)), []).append(pod)
    return Progress(waiting, Counter(node_of(pod) for pod in pods if is_active(pod)))


def _waits_for(pod: Obj) -> GapKind | None:
    """A mirror Pod only reports a static Pod, so it asks nothing of the kubelet."""
    if not node_of(pod):
        is_schedulable = is_active(pod) and queue_of(pod) and not pod["spec"].get("schedulingGates")
        return GapKind.BINDING if is_schedulable else None
    if is_mirror(pod):
        return None
    if is_deleting(pod):  # after the kubelet has set the grace period to 0, only a finalizer keeps the Pod
        return GapKind.STOP if pod["metadata"].get("deletionGracePeriodSeconds") != 0 else None
    return GapKind.START if phase_of(pod) == "Pending" else None


def _gaps(address: str, parts: list[Progress]) -> Iterator[Gap]:
    resource, _, key = address.partition("/")
    for kind, node in sorted({place for part in parts for place in part.waiting}):
        pods = [pod for part in parts for pod in part.waiting.get((kind, node), ())]
        desired = sum(part.active[node] if node else part.active.total() for part in parts)
        is_unschedulable = all(queue_of(pod) == SubQueue.UNSCHEDULABLE for pod in pods)
        yield Gap(
            kind=kind,
            loop=PodWorkers.name if node else Scheduler.name,
            component=f"kubelet/{node}" if node else SCHEDULER,
            node=node,
            resource=resource,
            key=key,
            workload="" if resource == "pods" else address,
            desired=0 if kind is GapKind.STOP else desired,
            actual=len(pods) if kind is GapKind.STOP else desired - len(pods),
            missing=keys_of(pods),
            reason=Reason.UNSCHEDULABLE if is_unschedulable else Reason.COUNT,
        )
