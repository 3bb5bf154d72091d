"""When no page is left the kernel ends a process: the one with the highest score, of which the kubelet decides a part.

A thousand points are all the memory of the machine; on top of what a process uses comes `oom_score_adj`, by the quality
of service of its pod. Reference: kubelet `qos/policy.go`, Linux `mm/oom_kill.c`.
"""

from collections.abc import Iterable

from core.kube.objects import Obj, key_of
from core.kube.pods import BEST_EFFORT, GUARANTEED, containers_of, qos_class
from core.kubelet.eviction.ranking import Candidate
from core.kubelet.stats import NodeStats
from core.runtime.cgroups import limits_of
from core.runtime.disk import Disk
from core.runtime.records import Container, State

GUARANTEED_ADJUSTMENT, BEST_EFFORT_ADJUSTMENT = -997, 1000


def adjustment(pod: Obj, name: str, memory: int) -> int:
    """`oom_score_adj` of a container, on a machine with so many bytes of `memory`."""
    quality = qos_class(pod["spec"])
    if quality in (GUARANTEED, BEST_EFFORT):
        return GUARANTEED_ADJUSTMENT if quality == GUARANTEED else BEST_EFFORT_ADJUSTMENT
    container = next((each for each in containers_of(pod["spec"]) if each["name"] == name), {})  # or ephemeral
    return min(max(1000 - 1000 * limits_of(container).memory_request // memory, 2), 999)


def victim_of(
    candidates: Iterable[Candidate], disk: Disk, stats: NodeStats, now: float
) -> tuple[Obj, Container] | None:
    """The pod and its container whose process has the highest score; None when no container runs."""
    memory = stats.memory.capacity
    scored = [
        (
            1000 * each.containers[container.name].memory_bytes // memory
            + adjustment(each.pod, container.name, memory),
            each,
            container,
        )
        for each in candidates
        for container in disk.containers.of_pod(str(key_of(each.pod)))
        if container.state(now) is State.RUNNING and container.name in each.containers
    ]
    if not scored:
        return None
    _, found, container = max(scored, key=lambda row: row[0])
    return found.pod, container
