"""Garbage collection of dead containers and unused images, which the kubelet tries before it evicts Pods.

Upstream: `pkg/kubelet/images/image_gc_manager.go` and `kuberuntime_gc.go`. Ours removes images in the order in which
they were pulled, not in which they were last used.
"""

from collections.abc import Collection

from core.kubernetes.kubelet.stats import Amount
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import State

AGE_LEAST = 120.0  # seconds; imageMinimumGCAge


def remove_dead_containers(runtime: Runtime, living: Collection[str], now: float) -> None:
    """Remove the exited containers, with their logs, of all Pods whose UID is not in `living`."""
    for container in runtime.disk.containers:
        if container.pod_uid not in living and container.state(now) is State.EXITED:
            runtime.remove_container(container, now)


def remove_unused_images(runtime: Runtime, now: float, least: int = 0) -> None:
    """Remove unused images of the minimum age, oldest first, until `least` bytes are freed. 0 removes them all."""
    used = {name for container in runtime.disk.containers for name in (container.image, container.image_id)}
    freed = 0
    for image in sorted(runtime.disk.images, key=lambda image: image.done_at):
        if image.name not in used and image.done_at + AGE_LEAST <= now and not (least and freed >= least):
            runtime.remove_image(image)
            freed += image.size


def bytes_to_free(disk: Amount, low: int, high: int) -> int:
    """Return the bytes that image GC must free to reach `low` percent disk usage, or 0 if usage is below `high`."""
    percent = 100 - disk.available * 100 // disk.capacity
    return disk.used - disk.capacity * low // 100 if percent >= high and high < 100 else 0
