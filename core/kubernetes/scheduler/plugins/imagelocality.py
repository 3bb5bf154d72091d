"""ImageLocality: prefers nodes that have the pod's images, by size.

An image counts by its size times the share of nodes that have it: an image on one node only would otherwise draw all pods
of it to that node. From 23 MB (0) to 1000 MB a container (100).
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
    """As a node lists it: with a tag. `nginx` is `nginx:latest`."""
    return image if ":" in image.rpartition("/")[2] else f"{image}:latest"


class ImageLocality(PreScore, Score):
    """Soft: a pull is only slow, never impossible."""

    name = "ImageLocality"

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Of the pod's images, those that any node has, and how many have them."""
        known = self.handle.cache.image_nodes
        images = [(image, known[image]) for image in map(normalized, pod.images) if image in known]
        if not images:
            return SKIP  # no node has any: all score the same
        state.data[self.name] = (images, len(pod.images), len(self.handle.cache.order))
        return None

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """From the bytes that need not be pulled, each counted by how common the image is."""
        images, containers, total_nodes = state.data[self.name]
        most: int = MAX_CONTAINER_THRESHOLD * containers
        shares = tuple((image, having / total_nodes) for image, having in images)

        def score_of(node: NodeInfo) -> int:
            size = sum(int(node.images.get(image, 0) * share) for image, share in shares)
            return SCORE_MAX * (min(max(size, MIN_THRESHOLD), most) - MIN_THRESHOLD) // (most - MIN_THRESHOLD)

        return list(map(self.handle.cache.memo.memoize((self.name, shares, most), score_of), nodes))
