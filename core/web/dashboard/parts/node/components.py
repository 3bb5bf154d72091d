"""The state of a node's kubelet, runtime and kube-proxy, and the work that each leaves undone."""

from collections.abc import Iterator

from core.analysis.gaps import Gap, GapKind, gaps_of
from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.analysis.why.availability import FailurePoint, Unavailability, unavailability_of
from core.lib.language import marked, tr, trc, trn
from core.lib.language.durations import span
from core.models import ProxyMode, State
from core.web.dashboard.parts.node_model import Component

TIME = "{time}"  # the page fills it in
NAMES = {"node": "Node", "kubelet": "kubelet", "runtime": "containerd", "kube-proxy": "kube-proxy"}
WHILE_HALTED = {
    "kubelet": marked("Nothing restarts or reports the containers."),
    "runtime": marked("Containers keep running, but none can start or stop."),
    "kube-proxy": marked("The rules still apply, but nothing updates them."),
}


def component(view: ClusterView, kind: str, node: str) -> Component:
    """Return one of a node's components, or its machine."""
    target = f"{kind}/{node}"
    found = Component(NAMES[kind], target)
    if (part := view.parts.get(target)) is None:
        return found._replace(undone=[tr("This Node has no machine.")])
    found = found._replace(caption=_caption(part))
    cause = unavailability_of(view, target)
    is_machine_halted = cause is not None and cause.failure_point is FailurePoint.MACHINE
    if not view.is_past and (kind == "node" or not is_machine_halted):
        verb, label = _power_button(part)
        found = found._replace(verb=verb, button_label=f"{label} {target}")
    if cause is None or not _affects(cause, part):
        return found
    status, age = _status(cause), cause.age or 0.0
    return found._replace(
        status=status,
        since=round(view.now - age, 3),
        status_now=status.replace(TIME, span(age)),
        tone="bad" if cause.state == State.STOPPED else "wait",
        undone=list(_undone(view, part)) or list(_consequence(cause, part)),
    )


def _caption(part: Part) -> str:
    if part.kind == "kube-proxy":
        is_userspace = part.mode == ProxyMode.USERSPACE
        return tr("Connections pass through it") if is_userspace else tr("No packet passes through it")
    return tr("Pods that the API assigns here") if part.kind == "kubelet" else ""


def _power_button(part: Part) -> tuple[str, str]:
    if part.runs:
        return "kill", trc("a button", "Kill")
    if part.state == State.PAUSED:
        return "resume", trc("a button", "Resume")
    return "restart", trc("a button", "Restart")


def _affects(cause: Unavailability, part: Part) -> bool:
    """The runtime never talks to the API server."""
    return part.kind != "runtime" or cause.failure_point in (FailurePoint.MACHINE, FailurePoint.PROCESS)


def _status(cause: Unavailability) -> str:
    if cause.failure_point is FailurePoint.WIRE:
        return tr("cut off for {time}", time=TIME)
    if cause.failure_point is FailurePoint.APISERVER:
        return tr("no API server")
    if cause.failure_point is FailurePoint.STORE:
        return tr("etcd has no quorum")
    return tr("paused for {time}", time=TIME) if cause.state == State.PAUSED else tr("stopped for {time}", time=TIME)


def _consequence(cause: Unavailability, part: Part) -> Iterator[str]:
    """Yield what the fault means before any work is due."""
    is_halted = cause.failure_point is FailurePoint.PROCESS
    if cause.failure_point is FailurePoint.MACHINE:
        return
    if is_halted and part.mode == ProxyMode.USERSPACE:
        yield tr("In userspace mode, connections to Services fail without it.")
    elif is_halted or part.kind == "kube-proxy":
        yield tr(WHILE_HALTED[part.kind])
    else:
        yield tr("It keeps the containers running, but cannot report them.")


def _undone(view: ClusterView, part: Part) -> Iterator[str]:
    gaps = [gap for gap in gaps_of(view) if gap.node == part.node and _is_work_of(gap, part)]
    if count := sum(len(gap.missing) for gap in gaps if gap.kind is GapKind.START):
        yield trn("{count} Pod waits to start", "{count} Pods wait to start", count)
    if count := sum(len(gap.missing) for gap in gaps if gap.kind is GapKind.STOP):
        yield trn("{count} deleted Pod waits to be removed", "{count} deleted Pods wait to be removed", count)
    if count := sum(gap.kind is GapKind.RULES for gap in gaps):
        yield trn("{count} Service has outdated rules", "{count} Services have outdated rules", count)


def _is_work_of(gap: Gap, part: Part) -> bool:
    return gap.component == part.target or (gap.held_by is not None and gap.held_by.target == part.target)
