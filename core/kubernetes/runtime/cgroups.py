"""cgroup v2: what a container's requests and limits become in the kernel, and where its group lies.

Reference: kubelet `cm/helpers_linux.go`, runc `ConvertCPUSharesToCgroupV2Value`. A cpu request is a share of what is
contended, a cpu limit a quota per period of 100 ms, a memory limit the point at which the kernel kills.
"""

from dataclasses import dataclass
from typing import Any

import orjson

from core.kubernetes.runtime.records import Config
from core.lib.kube.objects import Obj
from core.lib.kube.packing import packed
from core.lib.kube.quantities import count
from core.lib.kube.remembering import remembered
from core.linux.kernel.throttling import PERIOD

PAGE = 4096  # bytes
TOO_SMALL = 2 << 20  # the highest memory limit under which `make compare NAME=nodes` has seen runc fail
PIDS_MAX = 4096  # podPidsLimit of this cluster's kubelets
SLICES = {
    "Guaranteed": "kubepods.slice",
    "Burstable": "kubepods-burstable.slice",
    "BestEffort": "kubepods-besteffort.slice",
}


@dataclass(frozen=True, slots=True)
class Limits:
    """A container's resources in millicores and bytes; None: no limit."""

    cpu_request: int = 0
    cpu_limit: int | None = None
    memory_request: int = 0
    memory_limit: int | None = None

    @property
    def shares(self) -> int:
        """cgroup v1 shares, the unit in which the OCI spec still speaks."""
        wanted = self.cpu_request or self.cpu_limit or 0
        return min(max(wanted * 1024 // 1000, 2), 262_144)

    @property
    def quota(self) -> int:
        """Microseconds a period; -1 without a limit."""
        return -1 if self.cpu_limit is None else max(self.cpu_limit * PERIOD // 1000, 1000)

    def files(self) -> dict[str, str]:
        """The control files of the container's group and what stands in them."""
        weight = 1 + (self.shares - 2) * 9999 // 262_142
        return {
            "cpu.max": f"{'max' if self.quota < 0 else self.quota} {PERIOD}",
            "cpu.weight": str(weight),
            "memory.max": "max" if self.memory_limit is None else str(self.memory_limit // PAGE * PAGE),
            "pids.max": str(PIDS_MAX),
        }


def is_too_small_to_start(memory_limit: int | None) -> bool:
    """Return whether runc's own process exceeds a limit before it runs the command."""
    return 0 < (memory_limit or 0) <= TOO_SMALL


def applied_limits(config: Config) -> Limits:
    """Return what a container's cgroup enforces. A memory request is not part of that."""
    return Limits(config.cpu_request, config.cpu_limit, memory_limit=config.memory_limit)


def limits_of(container: Obj) -> Limits:
    """Of a container of a pod's spec."""
    return _limits(packed(container.get("resources") or {}))


@remembered(256)
def _limits(text: bytes) -> Limits:
    resources: dict[str, Any] = orjson.loads(text)
    requests, limits = resources.get("requests") or {}, resources.get("limits") or {}

    def read(source: dict[str, Any], name: str) -> int | None:
        return count(name, str(source[name])) if name in source else None

    return Limits(
        cpu_request=read(requests, "cpu") or 0,
        cpu_limit=read(limits, "cpu"),
        memory_request=read(requests, "memory") or 0,
        memory_limit=read(limits, "memory"),
    )


def pod_slice(qos: str, pod_uid: str) -> str:
    """The pod's slice under that of its quality of service: `kubepods-burstable-pod….slice`."""
    parent = SLICES[qos].removesuffix(".slice")
    return f"{parent}-pod{pod_uid.replace('-', '_')}.slice"


def oci_path(qos: str, pod_uid: str, container_id: str) -> str:
    """`cgroupsPath` in the systemd driver's form: slice, prefix, name."""
    return f"{pod_slice(qos, pod_uid)}:cri-containerd:{container_id}"


def filesystem_path(qos: str, pod_uid: str, container_id: str) -> str:
    """Where the group can be looked at on the node."""
    middle = "" if qos == "Guaranteed" else f"/{SLICES[qos]}"
    scope = f"cri-containerd-{container_id}.scope"
    return f"/sys/fs/cgroup/kubepods.slice{middle}/{pod_slice(qos, pod_uid)}/{scope}"
