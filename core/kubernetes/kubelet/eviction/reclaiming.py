"""What a kubelet deletes before it evicts anybody: containers that have ended for good, and images that no container uses.


Reference: kubelet `images/image_gc_manager.go`, `kuberuntime_gc.go`. Simplified: of the images that nobody uses, the one
that was pulled first counts as the one that was used least lately.
"""

from collections.abc import Collection

from core.kubernetes.kubelet.stats import Amount
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import State

AGE_LEAST = 120.0  # seconds; imageMinimumGCAge


def remove_dead_containers(runtime: Runtime, living: Collection[str], now: float) -> None:
    """Of all pods but those that live, by uid: their logs go with them."""
    for container in runtime.disk.containers:
        if container.pod_uid not in living and container.state(now) is State.EXITED:
            runtime.remove_container(container, now)


def remove_unused_images(runtime: Runtime, now: float, least: int = 0) -> None:
    """At least so many bytes of them, or all for 0."""
    used = {name for container in runtime.disk.containers for name in (container.image, container.image_id)}
    freed = 0
    for image in sorted(runtime.disk.images, key=lambda image: image.done_at):
        if image.name not in used and image.done_at + AGE_LEAST <= now and not (least and freed >= least):
            runtime.remove_image(image)
            freed += image.size


def bytes_to_free(disk: Amount, low: int, high: int) -> int:
    """Bytes that are too many: nothing below the high threshold, then all above the low one."""
    percent = 100 - disk.available * 100 // disk.capacity
    return disk.used - disk.capacity * low // 100 if percent >= high and high < 100 else 0
