"""Keeps a role's open work out of the incidents, and finds the cause if it makes requests fail."""

from collections.abc import Iterator

from core.analysis.gaps import GapKind, gaps_of
from core.analysis.incidents.deadlines import NEVER
from core.analysis.incidents.inputs import Faults, Input, Write
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.chains import answers
from core.analysis.why.manual_writes import wrong_endpoint_writes
from core.analysis.why.subjects import UnknownSubject, subject_at
from core.lib.kube.manual_roles import ManualRole
from core.linux.network.objects import SLICES
from core.models import TAKEN_OVER

PODS_EXAMINED = 10  # of one workload, of those that have a node


def without_open_work(view: ClusterView, problems: list[Problem]) -> list[Problem]:
    """Return the problems. An object that only waits for the user counts as progressing."""
    if not view.manual_roles:
        return problems
    return [each._replace(warn_at=NEVER) if _is_open_work(view, each) else each for each in problems]


def role_behind(view: ClusterView, subject: str) -> ManualRole | None:
    """Return the role at whose open work the explanation of a subject ends."""
    try:
        steps = list(answers(view, subject_at(view, subject))) if view.manual_roles else []
    except UnknownSubject:
        return None
    clauses = (clause for _, answer in steps[-1:] for clause in answer.clauses)
    return next((clause.role for clause in clauses if clause.role), None)


def of_role(view: ClusterView, role: ManualRole, subject: str) -> Iterator[Input]:
    """Yield the user's write that misroutes a Service's requests, or else the role's start."""
    gaps = gaps_of(view) if role is ManualRole.ENDPOINT_SLICE else ()
    own = (gap for gap in gaps if gap.kind is GapKind.ENDPOINTS and subject == f"service/{gap.key}")
    for gap in own:
        for write in wrong_endpoint_writes(view, gap)[:1]:
            yield Write(SLICES, gap.key.partition("/")[0], write.version.revision)
            return
    yield Faults(role.target, (TAKEN_OVER,))


def _is_open_work(view: ClusterView, problem: Problem) -> bool:
    if problem.source != Source.OBJECT or problem.warn_at > view.now:
        return False
    unbound = _unbound_pods(view) if ManualRole.SCHEDULER in view.manual_roles else set()
    others = [pod for pod in problem.affected if pod not in unbound]
    if len(others) > PODS_EXAMINED:
        return False
    return all(role_behind(view, subject) for subject in (problem.subject, *others))


def _unbound_pods(view: ClusterView) -> set[str]:
    gaps = (gap for gap in gaps_of(view) if gap.kind is GapKind.BINDING)
    return {f"pod/{key}" for gap in gaps for key in gap.missing}
