"""The table of pods. What its columns say of a pod's state is `core.lib.kube.podsummary`."""

from core.kubernetes.apiserver.tables.columns import AGE, NAME, NONE, WIDE, Column, at, text
from core.kubernetes.apiserver.tables.durations import human
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import FINISHED
from core.lib.kube.podsummary import Summary, summary

_last: tuple[Obj, Summary] | None = None


def _summary(pod: Obj) -> Summary:
    """Compute the summary once for the three cells of a row that show it. A listed object never changes."""
    global _last
    last = _last
    if last is None or last[0] is not pod:
        last = _last = (pod, summary(pod))
    return last[1]


def _ready(pod: Obj, now: float) -> str:
    found = _summary(pod)
    return f"{found.ready}/{found.total}"


def _restarts(pod: Obj, now: float) -> str:
    found = _summary(pod)
    if not (found.restarts and found.restarted):
        return str(found.restarts)
    return f"{found.restarts} ({human(now - found.restarted)} ago)"


def _gates(pod: Obj, now: float) -> str:
    gates = at(pod, "spec", "readinessGates", default=())
    if not gates:
        return NONE
    passed = sum(is_true(pod, gate["conditionType"]) for gate in gates)
    return f"{passed}/{len(gates)}"


def row_conditions(pod: Obj) -> list[Obj]:
    """Return the `Completed` row condition for a finished Pod in a Table, or an empty list."""
    phase = at(pod, "status", "phase")
    if phase not in FINISHED:
        return []
    message = f"The pod has {'completed successfully' if phase == 'Succeeded' else 'failed'}."
    return [{"type": "Completed", "status": "True", "reason": phase, "message": message}]


PODS = (
    NAME,
    Column("Ready", _ready, description="The aggregate readiness state of this pod for accepting traffic."),
    Column(
        "Status",
        lambda pod, now: _summary(pod).word,
        description="The aggregate status of the containers in this pod.",
    ),
    Column("Restarts", _restarts, description="The number of container restarts, and the time since the last one."),
    AGE,
    text("IP", "status", "podIP", default=NONE, priority=WIDE, description="The IP address of the pod, once assigned."),
    text("Node", "spec", "nodeName", default=NONE, priority=WIDE, description="The node the pod is scheduled to."),
    text(
        "Nominated Node",
        "status",
        "nominatedNodeName",
        default=NONE,
        priority=WIDE,
        description="The node on which the pod is preempting other pods.",
    ),
    Column(
        "Readiness Gates",
        _gates,
        priority=WIDE,
        description="Additional conditions that must be true for the pod to be ready.",
    ),
)
