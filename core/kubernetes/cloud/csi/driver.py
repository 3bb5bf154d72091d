"""What the driver's three loops share: who they are, and how long the cloud takes with a disk."""

from dataclasses import dataclass
from typing import ClassVar

from core.kubernetes.client import Context, Queue, Reconciler
from core.lib.kube.requests import service_account
from core.lib.kube.storage import DISK_DRIVER


@dataclass(frozen=True, slots=True)
class Delays:
    """Virtual seconds from an order to its fulfilment."""

    create: float
    attach: float
    detach: float
    resize: float


DELAYS = {
    "instant": Delays(create=0, attach=0, detach=0, resize=0),
    "classroom": Delays(create=1, attach=1, detach=1, resize=1),
    "realistic": Delays(create=3, attach=6, detach=4, resize=10),
}


class DriverLoop(Reconciler):
    """An order is remembered in memory only: who dies while the cloud is at work orders anew, which is harmless."""

    user = service_account("kube-system", "csi-disk-controller")
    component: ClassVar[str] = DISK_DRIVER

    def __init__(self, context: Context, queue: Queue | None = None) -> None:
        super().__init__(context, queue)
        self.delays = DELAYS[context.profile]
        self._due: dict[str, float] = {}

    def poll_operation(self, operation: str, seconds: float) -> float:
        """Seconds until the cloud has done what was ordered: `seconds` the first time this is asked, and then fewer."""
        left = self._due.setdefault(operation, self.now + seconds) - self.now
        if left <= 0:
            del self._due[operation]
        return max(0.0, left)

    def is_in_progress(self, operation: str) -> bool:
        """Whether the cloud is at work on it."""
        return operation in self._due
