"""The problems of the controllers that the flag `--controllers` turns off."""

from collections.abc import Iterator

from core.analysis.gaps import gaps_of
from core.analysis.gaps.availability import FailurePoint, Unavailability, disabled_by_faults, panel_of
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause, Next, fails
from core.analysis.why.availability import enabling
from core.analysis.why.formatting import short_list
from core.lib.kube.controlplane import CONTROLLER_MANAGER, STATIC_PODS, node_of
from core.lib.kube.pods import containers_of
from core.lib.language import tr, trc, trn
from core.simulator.faults.controller_names import flag_without

FLAG = "--controllers"
STATIC_POD = STATIC_PODS[CONTROLLER_MANAGER]


def disabled_loop_problems(view: ClusterView) -> Iterator[Problem]:
    """A fault is a problem at once. An edit of the manifest can be meant to stay, so it needs an open gap."""
    faults = disabled_by_faults(view)
    for target, each in faults.items():
        symptom = trc("state of a controller", "disabled")
        yield Problem(each.subject, target, symptom, source=Source.CONTROL_PLANE, target=target)
    if not any(part.disabled_loops for part in view.parts.values()):
        return
    holders = (gap.held_by for gap in gaps_of(view) if gap.held_by and gap.held_by.target not in faults)
    disabled = list(dict.fromkeys(each for each in holders if each.failure_point == FailurePoint.LOOP))
    if disabled:
        target = disabled[0].target
        yield Problem(panel_of(target), target, _statement(disabled), source=Source.CONTROL_PLANE, target=target)


def disabled_loop(view: ClusterView, problem: Problem) -> Unavailability:
    """Return the state of a problem's first disabled controller."""
    holders = (gap.held_by for gap in problem.gaps if gap.held_by)
    return disabled_by_faults(view).get(problem.target) or next(holders)


def statement(view: ClusterView, problem: Problem) -> str:
    """Report which controllers are disabled, without a final period."""
    return _statement([disabled_loop(view, problem)]) if problem.is_disabled_controller else problem.symptom


def flag_clause(view: ClusterView, problem: Problem) -> Clause:
    """Name the flag, with its value if this reader can see it."""
    managers = [part for part in view.parts.values() if part.kind == CONTROLLER_MANAGER]
    if view.status.get("layout") != "kubeadm":
        flag = flag_without(list(managers[0].disabled_loops))
        return fails(tr("The controller manager has the flag {flag}", flag=flag), panel_of(CONTROLLER_MANAGER))
    running = (part.target for part in managers if part.runs)
    process = next(running, "") if problem.is_disabled_controller else problem.target
    if not process:
        text = tr("The manifest of the controller manager disables it with the flag {flag}", flag=FLAG)
        return fails(text, panel_of(CONTROLLER_MANAGER))
    node = node_of(process)
    pod = view.objects.get("pods", "kube-system", f"{STATIC_POD}-{node}") if view.shows_commands else None
    words = (word for each in (containers_of(pod["spec"]) if pod else ()) for word in each.get("command") or ())
    flag = " ".join(word for word in words if word.startswith(f"{FLAG}=")) or FLAG
    text = tr("The controller manager on {node} was started with the flag {flag}", node=node, flag=flag)
    return fails(text, panel_of(process))


def remedy(view: ClusterView, problem: Problem) -> Next:
    """Return what makes the first of the disabled controllers run again."""
    return next(enabling(disabled_loop(view, problem)))


def _statement(disabled: list[Unavailability]) -> str:
    names = short_list([each.name for each in disabled])
    return trn("{names} is disabled", "{names} are disabled", len(disabled), names=names)
