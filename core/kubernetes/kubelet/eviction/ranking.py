"""Ranks Pods for eviction: by whether their usage exceeds their requests, then by priority, then by the excess.

The QoS class is not a criterion by itself.

Upstream: `rankMemoryPressure`, `rankDiskPressureFunc` and `rankPIDPressure` in `pkg/kubelet/eviction/helpers.go`.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

from core.kubernetes.kubelet.admission import CRITICAL
from core.kubernetes.kubelet.eviction.thresholds import MEMORY, PIDS, STORAGE
from core.kubernetes.runtime.stats import Usage
from core.kubernetes.runtime.volume_mounts import OWN
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_static, requests_of


@dataclass(frozen=True, slots=True)
class Candidate:
    """A Pod that could be evicted, with the usage of each container and the bytes in each local volume."""

    pod: Obj
    containers: dict[str, Usage]
    volumes: dict[str, int] = field(default_factory=dict)

    def uses(self, resource: str) -> int:
        """Return the Pod's total usage of `resource`. Memory-backed volumes are part of its containers' usage."""
        on_disk = sum(size for key, size in self.volumes.items() if key.startswith(OWN))
        own = sum(used_of(each, resource) for each in self.containers.values())
        return own + (on_disk if resource not in (MEMORY, PIDS) else 0)

    @property
    def priority(self) -> int:
        """The Pod's `spec.priority`, or 0."""
        return int(self.pod["spec"].get("priority") or 0)

    @property
    def is_critical(self) -> bool:
        """Whether the Pod is static or has a system-critical priority. The kubelet never evicts such a Pod."""
        return self.priority >= CRITICAL or is_static(self.pod)


def used_of(usage: Usage, resource: str) -> int:
    """Return a container's usage of `resource`, in bytes or processes. For inodes, return its disk bytes."""
    return {MEMORY: usage.memory_bytes, PIDS: usage.processes}.get(resource, usage.disk_bytes)


def ranked(candidates: Iterable[Candidate], resource: str) -> list[Candidate]:
    """Sort Pods in the order in which the kubelet evicts them when `resource` is low."""
    if resource == PIDS:
        return sorted(candidates, key=lambda each: (each.priority, -each.uses(PIDS)))

    def key(each: Candidate) -> tuple[bool, int, int]:
        above = each.uses(resource) - _request(each.pod, MEMORY if resource == MEMORY else STORAGE)
        return above <= 0, each.priority, -above

    return sorted(candidates, key=key)


def _request(pod: Obj, resource: str) -> int:
    """An unreadable Pod requests nothing. If it were left out, the kubelet would evict others for its usage."""
    try:
        return requests_of(pod).get(resource, 0)
    except Exception as error:
        unreadable.report(error, pod)
        return 0
