"""SchedulingGates: keeps a Pod out of the active queue until all its `spec.schedulingGates` are removed.

Upstream: `pkg/scheduler/framework/plugins/schedulinggates`. Ours checks a gated Pod again on each of its updates,
without a queueing hint function.
"""

from core.kubernetes.scheduler.events import THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import Code, PreEnqueue, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo

WAITING = "waiting for scheduling gates: [{gates}]"


class SchedulingGates(PreEnqueue):
    """The PreEnqueue plugin that holds back Pods with scheduling gates."""

    name = "SchedulingGates"
    interests = (Interest(THIS_POD, Action.GATES),)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Reject a Pod that still has scheduling gates, with a reason that lists them."""
        gates = pod.spec.get("schedulingGates")
        if not gates:
            return None
        names = " ".join(gate["name"] for gate in gates)
        return Status(Code.UNRESOLVABLE, (WAITING.format(gates=names),), self.name)
