"""The base class of the CSI provisioner, attacher and resizer, and the duration of simulated disk operations."""

from dataclasses import dataclass
from typing import ClassVar

from core.kubernetes.client import Context, Queue, Reconciler
from core.lib.kube.requests import service_account
from core.lib.kube.storage import DISK_DRIVER


@dataclass(frozen=True, slots=True)
class Delays:
    """How long each disk operation takes in the simulated cloud, in virtual seconds."""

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
    """The base class of the CSI driver's controllers. It tracks the disk operations that are in progress.

    They are kept in memory. After a restart, a controller starts them again, which is safe because they are idempotent.
    """

    user = service_account("kube-system", "csi-disk-controller")
    component: ClassVar[str] = DISK_DRIVER

    def __init__(self, context: Context, queue: Queue | None = None) -> None:
        super().__init__(context, queue)
        self.delays = DELAYS[context.profile]
        self._due: dict[str, float] = {}

    def poll_operation(self, operation: str, seconds: float) -> float:
        """Start a simulated operation that takes `seconds`, unless it is in progress.

        Return the seconds left, or 0 if done.
        """
        left = self._due.setdefault(operation, self.now + seconds) - self.now
        if left <= 0:
            del self._due[operation]
        return max(0.0, left)

    def is_in_progress(self, operation: str) -> bool:
        """Return whether a simulated disk operation has started and is not complete yet."""
        return operation in self._due
