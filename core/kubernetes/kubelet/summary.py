"""Builds the kubelet's `/stats/summary`, and the CPU and memory usage that metrics-server collects.

Upstream: `k8s.io/kubelet/pkg/apis/stats/v1alpha1`. Ours has no network statistics, lists only volumes whose files are
simulated, and counts all of a process's memory as its working set.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from core.kubernetes.kubelet.stats import Amount, NodeStats, window_stats
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.processor import counted
from core.kubernetes.runtime.records import Container, State
from core.kubernetes.runtime.stats import Usage
from core.kubernetes.runtime.volume_mounts import OWN
from core.kubernetes.runtime.volumes import Volumes
from core.lib.kube.consumption import WINDOW, NodeUse, Used
from core.lib.kube.objects import Obj
from core.lib.kube.times import timestamp


class ClaimedVolume(NamedTuple):
    """A Pod's persistent volume: its name in the Pod, the key of its claim, and its capacity in bytes."""

    volume: str
    claim: str
    capacity: int


ClaimsOf = Callable[[str], Mapping[str, ClaimedVolume]]
"""`namespace/name` of a Pod → its disks, by the keys of their volumes."""

NANO, NANOS_PER_MILLI = 1_000_000_000, 1_000_000


def use_of(disk: Disk, volumes: Volumes, now: float) -> NodeUse:
    """Return a node's CPU and memory usage for metrics-server, without containers younger than the metrics window."""
    stats = window_stats(disk, volumes, now)
    pods: dict[str, dict[str, Used]] = {}
    for container in disk.containers:
        if container.state(now) is State.RUNNING and now - (container.started_at or now) >= WINDOW:
            used = stats.containers[container.id]
            pods.setdefault(container.pod_uid, {})[container.name] = Used(used.cpu_millis, used.memory_bytes)
    return NodeUse(now, Used(stats.cpu_millis, stats.memory.used), pods)


def summary(disk: Disk, volumes: Volumes, now: float, claims: ClaimsOf = lambda pod: {}) -> Obj:
    """Return a node's `/stats/summary` response."""
    stats, stamp = window_stats(disk, volumes, now), timestamp(now)
    running = [container for container in disk.containers if container.state(now) is State.RUNNING]
    by_pod = groupby(sorted(running, key=lambda container: container.pod), key=lambda container: container.pod)
    return {
        "node": {
            "nodeName": disk.node,
            "cpu": {"time": stamp, "usageNanoCores": int(stats.cpu_millis * NANOS_PER_MILLI)},
            "memory": _memory(stats.memory.used, stamp) | {"availableBytes": stats.memory.available},
            "fs": _filesystem(stats, stamp),
            "runtime": {"imageFs": _filesystem(stats, stamp)},
            "rlimit": {"time": stamp, "maxpid": stats.processes.capacity, "curproc": stats.processes.used},
        },
        "pods": [
            _pod(pod, list(containers), stats, now, list(_disks(claims(pod), volumes, now)))
            for pod, containers in by_pod
        ],
    }


def _disks(claims: Mapping[str, ClaimedVolume], volumes: Volumes, now: float) -> Iterator[Obj]:
    """Yield the VolumeStats of each of a Pod's PersistentVolumeClaims."""
    for key, claimed in claims.items():
        space = Amount(claimed.capacity, volumes.size(key))
        namespace, _, name = claimed.claim.partition("/")
        reference = {"pvcRef": {"name": name, "namespace": namespace}}
        yield {"name": claimed.volume} | _space(space, timestamp(now)) | {"usedBytes": space.used} | reference


def _pod(pod: str, containers: list[Container], stats: NodeStats, now: float, disks: list[Obj]) -> Obj:
    namespace, _, name = pod.partition("/")
    used = [_since_start(each, stats.containers[each.id], now) for each in containers]
    stamp, uid = timestamp(now), containers[0].pod_uid
    sizes = {key: size for key, size in stats.volumes.items() if f"/{uid}/" in key}
    on_disk = sum(size for key, size in sizes.items() if key.startswith(OWN))
    volumes = [*(_volume(key, size, stats, stamp) for key, size in sizes.items()), *disks]
    return {
        "podRef": {"name": name, "namespace": namespace, "uid": uid},
        "startTime": timestamp(min(container.started_at or now for container in containers)),
        "containers": list(_containers(containers, used, stats, now)),
        "cpu": {"time": stamp, "usageNanoCores": int(sum(each.cpu_millis for each in used) * NANOS_PER_MILLI)},
        "memory": _memory(sum(each.memory_bytes for each in used), stamp),
        "ephemeral-storage": _space(stats.disk, stamp) | {"usedBytes": on_disk + sum(each.disk_bytes for each in used)},
        **({"volume": volumes} if volumes else {}),
        "process_stats": {"process_count": sum(each.processes for each in used)},
    }


def _since_start(container: Container, used: Usage, now: float) -> Usage:
    """Return `used`, with the CPU averaged since the container's start if it is younger than the metrics window."""
    age = now - (container.started_at or now)
    if not 0 < age < WINDOW:
        return used
    millis = round(counted(container, now).used / age * 1000, 3)
    return replace(used, cpu_millis=min(millis, container.config.cpu_limit or millis))


def _volume(key: str, size: int, stats: NodeStats, stamp: str) -> Obj:
    """Return the VolumeStats of a Pod's local volume, whose capacity is that of the node's disk or memory."""
    space = stats.disk if key.startswith(OWN) else stats.memory
    return {"name": key.rpartition("/")[2]} | _space(space, stamp) | {"usedBytes": size}


def _containers(containers: list[Container], used: list[Usage], stats: NodeStats, now: float) -> Iterator[Obj]:
    stamp = timestamp(now)
    for container, each in zip(containers, used, strict=True):
        yield {
            "name": container.name,
            "startTime": timestamp(container.started_at or now),
            "cpu": {
                "time": stamp,
                "usageNanoCores": int(each.cpu_millis * NANOS_PER_MILLI),
                "usageCoreNanoSeconds": int(counted(container, now).used * NANO),
            },
            "memory": _memory(each.memory_bytes, stamp),
            "rootfs": _space(stats.disk, stamp) | {"usedBytes": each.layer_bytes},
            "logs": _space(stats.disk, stamp) | {"usedBytes": each.log_bytes},
        }


def _memory(used: int, stamp: str) -> Obj:
    return {"time": stamp, "usageBytes": used, "workingSetBytes": used, "rssBytes": used}


def _space(disk: Amount, stamp: str) -> Obj:
    return {"time": stamp, "availableBytes": disk.available, "capacityBytes": disk.capacity}


def _filesystem(stats: NodeStats, stamp: str) -> Obj:
    files = {"inodes": stats.inodes.capacity, "inodesFree": stats.inodes.available, "inodesUsed": stats.inodes.used}
    return _space(stats.disk, stamp) | {"usedBytes": stats.disk.used} | files
