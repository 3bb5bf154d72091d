"""PrioritySort: orders the scheduling queue by priority, and then by waiting time.

Upstream: `pkg/scheduler/framework/plugins/queuesort`. Ours returns a sort key instead of comparing two Pods, and counts
the waiting time from when the Pod was first enqueued.
"""

from core.kubernetes.scheduler.framework import QueueSort
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo


class PrioritySort(QueueSort):
    """The QueueSort plugin that schedules Pods of higher priority first."""

    name = "PrioritySort"

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def sort_key(self, pod: PodInfo, since: float) -> tuple[float, ...]:
        """Return a key that sorts by descending priority, and then by the time of entering the queue."""
        return (-pod.priority, since)
