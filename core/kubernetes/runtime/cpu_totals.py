"""The CPU time of Pods and of a node. As in a parent cgroup, it does not fall when a container is removed."""

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.processor import counted
from core.kubernetes.runtime.records import Container, RemovedCpuTime


def keep_cpu_time(disk: Disk, container: Container, now: float) -> None:
    """Store the CPU time of a container that is about to be removed."""
    stored = disk.containers.get(container.id)
    if stored is None or not (seconds := counted(stored, now).used):
        return
    before = disk.note(RemovedCpuTime) or RemovedCpuTime()
    pods = before.pods | {container.pod_uid: before.pods.get(container.pod_uid, 0.0) + seconds}
    present = {each.pod_uid for each in disk.sandboxes}
    disk.notes.put(RemovedCpuTime(before.node + seconds, {uid: used for uid, used in pods.items() if uid in present}))


def pod_cpu_seconds(disk: Disk, pod: str, uid: str, now: float) -> float:
    """Return what the containers of the Pod `namespace/name` have used."""
    removed = disk.note(RemovedCpuTime) or RemovedCpuTime()
    own = (each for each in disk.containers.of_pod(pod) if each.pod_uid == uid)
    return removed.pods.get(uid, 0.0) + sum(counted(each, now).used for each in own)


def node_cpu_seconds(disk: Disk, now: float) -> float:
    """Return what all containers of the node have used."""
    removed = disk.note(RemovedCpuTime) or RemovedCpuTime()
    return removed.node + sum(counted(each, now).used for each in disk.containers)
