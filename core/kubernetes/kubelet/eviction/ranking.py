"""Whom an eviction meets first: who uses more than it requested, then the least important, then by how much it is more.

Its quality of service never decides by itself: a pod that keeps within its requests outlives all that do not.
Reference: kubelet `eviction/helpers.go` (rankMemoryPressure, rankDiskPressureFunc, rankPIDPressure).
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

from core.kubernetes.kubelet.eviction.thresholds import MEMORY, PIDS, STORAGE
from core.kubernetes.runtime.stats import Usage
from core.kubernetes.runtime.volume_mounts import OWN
from core.lib.kube.objects import Obj
from core.lib.kube.pods import requests_of


@dataclass(frozen=True, slots=True)
class Candidate:
    """A pod on the node, what each of its containers uses, by name, and the bytes in each of its own volumes, by key."""

    pod: Obj
    containers: dict[str, Usage]
    volumes: dict[str, int] = field(default_factory=dict)

    def uses(self, resource: str) -> int:
        """All of it together. Files in memory are counted with the container that wrote them."""
        on_disk = sum(size for key, size in self.volumes.items() if key.startswith(OWN))
        own = sum(used_of(each, resource) for each in self.containers.values())
        return own + (on_disk if resource not in (MEMORY, PIDS) else 0)

    @property
    def priority(self) -> int:
        """That of its PriorityClass."""
        return int(self.pod["spec"].get("priority") or 0)


def used_of(usage: Usage, resource: str) -> int:
    """What a container uses of `resource`, bytes or processes; files are judged by their bytes."""
    return {MEMORY: usage.memory_bytes, PIDS: usage.processes}.get(resource, usage.disk_bytes)


def ranked(candidates: Iterable[Candidate], resource: str) -> list[Candidate]:
    """The first to go first."""
    if resource == PIDS:
        return sorted(candidates, key=lambda each: (each.priority, -each.uses(PIDS)))

    def key(each: Candidate) -> tuple[bool, int, int]:
        above = each.uses(resource) - requests_of(each.pod).get(MEMORY if resource == MEMORY else STORAGE, 0)
        return above <= 0, each.priority, -above

    return sorted(candidates, key=key)
