"""Selects the container that the kernel's OOM killer ends when a node runs out of memory.

The OOM score is the memory usage in thousandths of the node's memory, plus `oom_score_adj`, which the kubelet derives
from the Pod's QoS class.

Upstream: `pkg/kubelet/qos/policy.go`, and `mm/oom_kill.c` in Linux.
"""

from collections.abc import Iterable

from core.kubernetes.kubelet.eviction.ranking import Candidate
from core.kubernetes.kubelet.stats import NodeStats
from core.kubernetes.runtime.cgroups import limits_of
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Container, State
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import BEST_EFFORT, GUARANTEED, containers_of, qos_class

GUARANTEED_ADJUSTMENT, BEST_EFFORT_ADJUSTMENT = -997, 1000
BURSTABLE_MIN = 1000 + GUARANTEED_ADJUSTMENT  # the score of a Guaranteed container that uses all memory


def oom_score_adjust(pod: Obj, name: str, memory: int) -> int:
    """Return the `oom_score_adj` for the container `name`, on a node with `memory` bytes."""
    spec = pod["spec"]
    quality = qos_class(spec)
    if quality == GUARANTEED or spec.get("priorityClassName") == "system-node-critical":
        return GUARANTEED_ADJUSTMENT
    if quality == BEST_EFFORT:
        return BEST_EFFORT_ADJUSTMENT
    container = next((each for each in containers_of(spec) if each["name"] == name), {})  # or ephemeral
    request = limits_of(container).memory_request
    if container in spec.get("initContainers", ()) and container.get("restartPolicy") == "Always":
        request = max(request, min(limits_of(each).memory_request for each in spec["containers"]))
    return min(max(1000 - 1000 * request // memory, BURSTABLE_MIN), BEST_EFFORT_ADJUSTMENT - 1)


def adjustment_of(container: Container, pod: Obj, memory: int) -> int:
    """Return the `oom_score_adj` that a container was created with. A resize does not change it."""
    stored = container.config.oom_score_adj
    return oom_score_adjust(pod, container.name, memory) if stored is None else stored


def victim_of(
    candidates: Iterable[Candidate], disk: Disk, stats: NodeStats, now: float
) -> tuple[Obj, Container] | None:
    """Return the Pod and the running container with the highest OOM score, or None if no container runs."""
    memory = stats.memory.capacity
    scored = []
    for each in candidates:
        for container in disk.containers.of_pod(str(key_of(each.pod))):
            if container.state(now) is State.RUNNING and container.name in each.containers:
                share = 1000 * each.containers[container.name].memory_bytes // memory
                try:
                    adjustment = adjustment_of(container, each.pod, memory)
                except Exception as error:
                    unreadable.report(error, each.pod)
                    adjustment = 0
                scored.append((share + adjustment, each, container))
    if not scored:
        return None
    _, found, container = max(scored, key=lambda row: row[0])
    return found.pod, container
