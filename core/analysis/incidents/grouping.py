"""An incident is the problems that share a cause or, if the cause is unknown, the root of their explanations."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Any

from django.db.models import QuerySet

from core.analysis.incidents.causes import CauseFinder, Finding
from core.analysis.incidents.changes import SLACK, Change
from core.analysis.incidents.detection import failing
from core.analysis.incidents.failures import Failures, failures_of
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued
from core.kubernetes.runtime.node_edits import ROOT
from core.models import JournalEntry
from core.models.prepared import prepared
from core.simulator.engine.history.past import earliest

SETUPS = ("setup", "game-day")

Group = list[tuple[Problem, Finding]]


class CauseState(StrEnum):
    """Whether an incident names its cause, or why it does not."""

    KNOWN = "known"
    UNKNOWN = "unknown"
    EXPIRED = "expired"
    HIDDEN = "hidden"
    UNEXAMINED = "unexamined"


@dataclass(frozen=True, slots=True)
class Incident:
    """The first of `problems` is the one that users notice. `failures` are its failed requests."""

    problems: tuple[Problem, ...]
    cause: Change | None
    cause_state: CauseState
    since: float | None = None
    failures: Failures | None = None

    @property
    def failed_requests(self) -> int:
        """The number of requests in `failures`."""
        return self.failures.requests if self.failures else 0


def incidents(view: ClusterView, problems: Sequence[Problem] | None = None) -> list[Incident]:
    """Return the incidents of a cluster, most urgent first. Pass its failing `problems` if you have them already."""
    problems = failing(view) if problems is None else problems
    if view.hidden:  # even the grouping would show what the problems have in common
        return [Incident((problem,), None, CauseState.HIDDEN) for problem in problems]
    finder = CauseFinder(view)
    findings = [(problem, finder.find(problem)) for problem in problems]
    found = (_incident(finder, group) for group in _groups(findings))
    return sorted(found, key=lambda incident: not is_noticed_first(view, incident.problems[0]))


def _groups(findings: Group) -> Iterable[Group]:
    """Changes that have caused one problem together count as one cause for all problems."""
    joint: dict[object, frozenset[object]] = {}
    for cause in (finding.cause for _, finding in findings):
        if cause and cause.related:
            changes = frozenset(each for change in (cause, *cause.related) for each in joint.get(change, [change]))
            joint |= dict.fromkeys(changes, changes)
    groups: dict[object, Group] = {}
    for problem, finding in findings:
        key = finding.cause or finding.root
        groups.setdefault(joint.get(key, key), []).append((problem, finding))
    return groups.values()


def _incident(finder: CauseFinder, group: Group) -> Incident:
    view, cause = finder.view, group[0][1].cause
    cause = cause and cause.together_with(finding.cause for _, finding in group if finding.cause)
    problems = sorted((problem for problem, _ in group), key=lambda each: not is_noticed_first(view, each))
    outage = finder.outages.get(SERVICE + _service(problems[0])) if incoming(view, _service(problems[0])) else None
    onsets = [finding.since for _, finding in group if finding.since is not None]
    since = outage.start if outage else min(onsets, default=None)
    state = _cause_state(view, cause, since) if group[0][1].is_examined else CauseState.UNEXAMINED
    if cause and state == CauseState.KNOWN:
        since = cause.time if since is None or problems[0].target else max(since, cause.time)
        cause = replace(cause, related=tuple(each for each in cause.related if not _is_set_up(view, each)))
    known = cause if state == CauseState.KNOWN else None
    failures = failures_of(view, _service(problems[0]), outage.start) if outage else None
    return Incident(tuple(problems), known, state, since, failures)


def _service(problem: Problem) -> str:
    return "" if problem.fault else problem.subject.removeprefix("service/")


def is_noticed_first(view: ClusterView, problem: Problem) -> bool:
    """Return whether users notice a problem directly."""
    has_users = any(not edge.source.startswith(SERVICE) for edge in incoming(view, _service(problem)))
    return has_users or problem.source == Source.CONTROL_PLANE


def _cause_state(view: ClusterView, cause: Change | None, since: float | None) -> CauseState:
    """What the set-up of an exercise has changed is for the learner to find, even in a view of the past."""
    if cause is None:
        is_old = view.cluster.forgotten and (since is None or since <= earliest(view.cluster))
        return CauseState.EXPIRED if is_old else CauseState.UNKNOWN
    return CauseState.HIDDEN if _is_set_up(view, cause) else CauseState.KNOWN


def _is_set_up(view: ClusterView, change: Change) -> bool:
    """While the clock is paused, a learner's change has the time at which the set-up ended. So can a script's edit."""
    since = change.time + (-SLACK if change.actor == ROOT else SLACK)
    return any(time >= since for (time,) in _setups(view.cluster.pk))


@prepared
def _setups(cluster_id: int) -> QuerySet[JournalEntry, Any]:
    rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=Continued.kind, data__how__in=SETUPS)
    return rows.values_list("time")
