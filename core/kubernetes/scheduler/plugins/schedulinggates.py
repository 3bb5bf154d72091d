"""SchedulingGates: a pod with `spec.schedulingGates` is not tried until the last gate was taken away."""

from core.kubernetes.scheduler.events import THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import Code, PreEnqueue, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo

WAITING = "waiting for scheduling gates: [{gates}]"


class SchedulingGates(PreEnqueue):
    """For controllers that let pods wait for something of their own, as a quota of a queue."""

    name = "SchedulingGates"
    interests = (Interest(THIS_POD, Action.GATES),)

    def __init__(self, handle: Handle) -> None:
        """Needs nothing of the handle."""

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Names the gates that are left."""
        gates = pod.spec.get("schedulingGates")
        if not gates:
            return None
        names = " ".join(gate["name"] for gate in gates)
        return Status(Code.UNRESOLVABLE, (WAITING.format(gates=names),), self.name)
