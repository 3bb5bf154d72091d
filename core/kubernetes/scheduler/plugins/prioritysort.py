"""PrioritySort: the pod with the higher priority first; of equal ones, the one that waits longer."""

from core.kubernetes.scheduler.framework import QueueSort
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo


class PrioritySort(QueueSort):
    """A pod of low priority can wait for ever behind others: that is what priorities are for."""

    name = "PrioritySort"

    def __init__(self, handle: Handle) -> None:
        """Needs nothing of the handle."""

    def sort_key(self, pod: PodInfo, since: float) -> tuple[float, ...]:
        """Priority first, negative so that the highest sorts first."""
        return (-pod.priority, since)
