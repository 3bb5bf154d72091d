"""The `exhaust` fault: a process outside any Pod uses so much of a node that the kubelet must reclaim resources.

The amount is fixed when the fault starts: it leaves slightly less free than the eviction threshold. The pressure
therefore ends when the kubelet has reclaimed the difference, for example by evicting a Pod.
"""

from collections.abc import Callable, Mapping

from core.kubernetes.kubelet.eviction.thresholds import excess_of
from core.kubernetes.kubelet.stats import node_stats
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Taken
from core.kubernetes.runtime.volumes import Volumes
from core.models import SHORTAGE, Fault


def carry_out(
    cluster_id: int, now: float, disks: Mapping[str, Disk], volumes: Volumes, wake: Callable[[str], None]
) -> None:
    """Apply the active faults to each disk, and `wake` the kubelets of the nodes that changed."""
    wanted: dict[str, set[str]] = {}
    for fault in Fault.active(cluster_id, SHORTAGE):
        wanted.setdefault(fault.target.removeprefix("node/"), set()).add(fault.peer)
    for node, disk in disks.items():
        noted, resources = disk.note(Taken), wanted.get(node, set())
        taken = noted.amounts if noted else {}
        if taken.keys() == resources:
            continue
        stats = node_stats(disk, volumes, now)
        amounts = {
            name: taken[name] if name in taken else excess_of(stats, name, disk.settings) for name in sorted(resources)
        }
        if amounts:
            disk.notes.put(Taken(amounts))
        elif noted:
            disk.notes.delete(noted)
        wake(node)
