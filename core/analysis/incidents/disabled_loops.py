"""The problem of a controller manager whose flag `--controllers` turns off a controller that has work to do."""

from collections.abc import Iterator

from core.analysis.gaps import gaps_of
from core.analysis.gaps.availability import FailurePoint, panel_of
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause, Next, fails
from core.analysis.why.availability import enabling
from core.analysis.why.formatting import short_list
from core.lib.kube.controlplane import CONTROLLER_MANAGER, STATIC_PODS, node_of
from core.lib.kube.pods import containers_of
from core.lib.language import tr, trn

FLAG = "--controllers"
STATIC_POD = STATIC_PODS[CONTROLLER_MANAGER]


def disabled_loop_problems(view: ClusterView) -> Iterator[Problem]:
    """You can turn a controller off on purpose, so that is a problem only while it leaves a gap open."""
    if not any(part.disabled_loops for part in view.parts.values()):
        return
    holders = (gap.held_by for gap in gaps_of(view) if gap.held_by)
    disabled = list(dict.fromkeys(each for each in holders if each.failure_point == FailurePoint.LOOP))
    if disabled:
        names, target = short_list([each.name for each in disabled]), disabled[0].target
        symptom = trn("{names} is disabled", "{names} are disabled", len(disabled), names=names)
        yield Problem(panel_of(target), target, symptom, source=Source.CONTROL_PLANE, target=target)


def flag_clause(view: ClusterView, problem: Problem) -> Clause:
    """Name the flag, with its value if the mirror Pod shows it to this reader."""
    node = node_of(problem.target)
    pod = view.objects.get("pods", "kube-system", f"{STATIC_POD}-{node}") if view.shows_commands else None
    words = (word for each in (containers_of(pod["spec"]) if pod else ()) for word in each.get("command") or ())
    flag = " ".join(word for word in words if word.startswith(f"{FLAG}=")) or FLAG
    text = tr("The controller manager on {node} was started with the flag {flag}", node=node, flag=flag)
    return fails(text, problem.subject)


def remedy(problem: Problem) -> Next:
    """Return what makes the first of the disabled controllers run again."""
    return next(step for gap in problem.gaps if gap.held_by for step in enabling(gap.held_by))
