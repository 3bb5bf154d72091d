"""Why a kubelet or containerd does not work although no fault was injected: the files on its node."""

from core.analysis.why.answer import Answer, Next, answer, fails
from core.analysis.why.availability import panel_of
from core.analysis.why.log_lines import quoted_line
from core.analysis.why.symptoms import NOT_RESPONDING, Symptom
from core.analysis.why.view import View
from core.kubernetes.runtime.systemd.journal import SYSTEMD, UnitJournal
from core.kubernetes.runtime.systemd.records import ACTIVATING, CONTAINERD, FAILED, KUBELET, UnitStates
from core.lib.language import tr

UNITS = {"kubelet": KUBELET, "runtime": CONTAINERD}  # by the kind of component
LAST_LINES = 5  # one start of a unit that fails logs at most this many lines after its error


def failing_unit(view: View, target: str) -> Answer | None:
    """Explain a component that is stopped because its unit exits at each start."""
    kind, _, node = target.partition("/")
    if view.is_past or kind not in UNITS:
        return None
    disk, unit = view.disk(node), UNITS[kind]
    states = disk.note(UnitStates)
    if states is None or states.units[unit].active not in (ACTIVATING, FAILED):
        return None
    clauses = [fails(tr("The unit {unit} on {node} exits each time it starts", unit=unit, node=node), panel_of(target))]
    lines = [
        line.partition("]: ")[2]
        for _, line in UnitJournal(disk, unit).read(view.now)[-LAST_LINES:]
        if f" {SYSTEMD}[" not in line
    ]
    if lines:
        clauses.append(quoted_line(lines[-1], panel_of(target)))
    return answer(NOT_RESPONDING, *clauses, then=_repair(node, unit))


def refused_kubelet(view: View, node: str, symptom: Symptom) -> Answer | None:
    """Explain a kubelet that runs, but whose kubeconfig does not get it to the API server."""
    if view.is_past or not (error := view.disk(node).settings.api_error):
        return None
    text = tr("The kubelet on {node} is running, but cannot use the API server: “{error}”", node=node, error=error)
    return answer(symptom, fails(text, panel_of(f"kubelet/{node}"), message=error), then=_repair(node, KUBELET))


def _repair(node: str, unit: str) -> Next:
    text = tr(
        "this does not resolve on its own: run ssh {node} and journalctl -u {unit}, and repair the node's files",
        node=node,
        unit=unit,
    )
    return Next(text, None, f"node/{node}")
