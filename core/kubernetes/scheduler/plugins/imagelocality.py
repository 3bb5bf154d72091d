"""ImageLocality: prefers nodes that already have the Pod's images.

An image counts by its size times the fraction of nodes that have it, so that a rare image does not attract all its Pods
to one node. The score rises from 0 at 23 MiB to 100 at 1000 MiB for each container.

Upstream: `pkg/scheduler/framework/plugins/imagelocality`. Ours adds a PreScore step, which skips scoring if no node has
any of the images.
"""

from collections.abc import Sequence

from core.kubernetes.scheduler.framework import SCORE_MAX, SKIP, CycleState, PreScore, Score, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo

MB = 1024 * 1024
MIN_THRESHOLD = 23 * MB
MAX_CONTAINER_THRESHOLD = 1000 * MB


def normalized(image: str) -> str:
    """Return an image name with the tag `latest` added if it has no tag."""
    return image if ":" in image.rpartition("/")[2] else f"{image}:latest"


class ImageLocality(PreScore, Score):
    """The Score plugin that prefers nodes that already have the Pod's images."""

    name = "ImageLocality"

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Count the nodes that have each of the Pod's images, and skip scoring if there are none."""
        known = self.handle.cache.image_nodes
        images = [(image, known[image]) for image in map(normalized, pod.images) if image in known]
        if not images:
            return SKIP  # no node has any: all score the same
        state.data[self.name] = (images, len(pod.images), len(self.handle.cache.order))
        return None

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node by the size of the Pod's images on it, weighted by the fraction of nodes that have each."""
        images, containers, total_nodes = state.data[self.name]
        most: int = MAX_CONTAINER_THRESHOLD * containers
        shares = tuple((image, having / total_nodes) for image, having in images)

        def score_of(node: NodeInfo) -> int:
            size = sum(int(node.images.get(image, 0) * share) for image, share in shares)
            return SCORE_MAX * (min(max(size, MIN_THRESHOLD), most) - MIN_THRESHOLD) // (most - MIN_THRESHOLD)

        return list(map(self.handle.cache.memo.memoize((self.name, shares, most), score_of), nodes))
