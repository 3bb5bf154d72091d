"""An incident is the problems that share a cause or, if the cause is unknown, the root of their explanations."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cached_property
from math import inf
from operator import attrgetter
from typing import Any
from zlib import crc32

from django.db.models import QuerySet

from core.analysis.incidents.causes import CauseFinder, Finding
from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog
from core.analysis.incidents.detection import failing
from core.analysis.incidents.failures import Failures, failures_of
from core.analysis.incidents.held_gaps import waiting_subjects
from core.analysis.incidents.onsets import job_failed_since
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.journal.events import Continued
from core.kubernetes.runtime.node_edits import ROOT
from core.lib.kube import unreadable
from core.lib.kube.objects import controller_of
from core.models import TAKEN_OVER, JournalEntry
from core.models.prepared import prepared
from core.simulator.engine.history.past import earliest

SETUPS = ("setup", "game-day")
COUNT_SECONDS = 1.0  # that one count of requests covers

Group = list[tuple[Problem, Finding]]


class CauseState(StrEnum):
    """Whether an incident names its cause, or why it does not."""

    KNOWN = "known"
    UNKNOWN = "unknown"
    EXPIRED = "expired"
    HIDDEN = "hidden"
    UNEXAMINED = "unexamined"


class Origin(StrEnum):
    """Whether the application has an injected fault, worked before, or never worked."""

    FAULT = "fault"
    CHANGE = "change"
    NEW = "new"


@dataclass(frozen=True)
class Incident:
    """The first of `problems` is the one that users notice. `failures` are its failed requests.

    id          the same for as long as the cause is, or without a cause the root of the explanation
    trigger     the later change that set off the cause, such as the rollout after an edit of a ConfigMap
    healthy_at  a cluster time just before the incident; None if that is unknown, or if the application never worked
    counted_from   the cluster time before which no failed request belongs to it
    is_recovering  its cause has ended, and only the recent requests' figures still show it
    """

    problems: tuple[Problem, ...]
    cause: Change | None
    cause_state: CauseState
    since: float | None = None
    failures: Failures | None = None
    id: str = ""
    origin: Origin = Origin.CHANGE
    trigger: Change | None = None
    healthy_at: float | None = None
    counted_from: float = 0.0
    is_recovering: bool = False

    @property
    def causes(self) -> tuple[Change, ...]:
        """The cause and its related changes."""
        return (self.cause, *self.cause.related) if self.cause else ()

    def fault_on(self, target: str) -> Change | None:
        """Return the latest of the causes that is a fault on a target."""
        faults = (each for each in self.causes if each.event and each.event.target == target)
        return max(faults, key=attrgetter("time"), default=None)

    def affects(self, subject: str) -> bool:
        """Return whether a subject has one of the problems, fails with it, or waits for the part that has it."""
        has_problem = any(subject in (problem.subject, *problem.affected) for problem in self.problems)
        return has_problem or subject in self._waiting

    @cached_property
    def _waiting(self) -> set[str]:
        return waiting_subjects(self.problems)

    @property
    def failed_requests(self) -> int:
        """The number of requests in `failures`."""
        return self.failures.requests if self.failures else 0


@isolating
def incidents(view: ClusterView, problems: Sequence[Problem] | None = None) -> list[Incident]:
    """Return the incidents of a cluster, most urgent first. Pass its failing `problems` if you have them already."""
    problems = failing(view) if problems is None else problems
    if view.hidden:  # even the grouping would show what the problems have in common
        return [
            Incident((problem,), None, CauseState.HIDDEN, id=_id_of(problem.subject + problem.fault))
            for problem in problems
        ]
    finder = CauseFinder(view)
    findings = [(problem, _finding(finder, problem)) for problem in problems]
    found = (_incident(finder, group) for group in _groups(findings))
    return sorted(found, key=lambda each: (each.is_recovering, not is_noticed_first(view, each.problems[0])))


def _finding(finder: CauseFinder, problem: Problem) -> Finding:
    """The search also reads earlier versions of objects, which `isolating` cannot leave out."""
    try:
        return finder.find(problem)
    except Exception as error:
        unreadable.report(error, problem.name)
        return Finding(problem.subject, is_examined=False)


def _groups(findings: Group) -> Iterable[Group]:
    """Changes that have caused one problem together, or that meet the same defect, count as one cause."""
    joint: dict[object, frozenset[object]] = {}
    for _, finding in findings:
        keys = (finding.cause or finding.root, *(finding.cause.related if finding.cause else ()), *finding.defects)
        merged = frozenset(each for key in keys for each in joint.get(key, [key]))
        joint |= dict.fromkeys(merged, merged)
    groups: dict[object, Group] = {}
    for problem, finding in findings:
        groups.setdefault(joint[finding.cause or finding.root], []).append((problem, finding))
    return groups.values()


def _incident(finder: CauseFinder, group: Group) -> Incident:
    view, cause = finder.view, group[0][1].cause
    cause = cause and cause.together_with(finding.cause for _, finding in group if finding.cause)
    problems = sorted((problem for problem, _ in group), key=lambda each: not is_noticed_first(view, each))
    outage = finder.outages.get(SERVICE + _service(problems[0])) if incoming(view, _service(problems[0])) else None
    onsets = [finding.since for _, finding in group if finding.since is not None]
    since = outage.start if outage else min(onsets, default=None)
    state = _cause_state(view, cause, since) if group[0][1].is_examined else CauseState.UNEXAMINED
    counted_from = _counted_from(finder.log, cause, since)
    if cause and state == CauseState.KNOWN:
        since = cause.time if since is None or problems[0].target else max(since, cause.time)
        cause = replace(cause, related=tuple(each for each in cause.related if not _is_set_up(view, each)))
    known = cause if state == CauseState.KNOWN else None
    failures = failures_of(view, _service(problems[0]), outage.start, counted_from) if outage else None
    has_worked = any(finding.has_worked for _, finding in group)
    origin = Origin.FAULT if known and known.event else Origin.CHANGE if has_worked else Origin.NEW
    known = known.as_update if known and origin == Origin.CHANGE else known
    triggers = (finding.candidate.trigger for _, finding in group if known and finding.candidate)
    trigger = next(filter(None, triggers), None)
    start = last.time if (last := trigger or known) else since
    healthy_at = None if start is None or origin == Origin.NEW else start - SLACK
    if failed_since := _jobs_failed_since(view, problems):
        since = max(failed_since, known.time) if known else failed_since
    name = _id_of(min((cause, *cause.related), key=attrgetter("time", "id")).id if cause else group[0][1].root)
    is_recovering = known is not None and all(_is_recovering(finder, *each) for each in group)
    return Incident(
        tuple(problems), known, state, since, failures, name, origin, trigger, healthy_at, counted_from, is_recovering
    )


def _jobs_failed_since(view: ClusterView, problems: Sequence[Problem]) -> float | None:
    """A Job can run for a long time between the write that causes its failure and the failure."""
    times = [job_failed_since(view, problem.subject) for problem in problems]
    return min(filter(None, times)) if all(times) else None


def _counted_from(log: ChangeLog, cause: Change | None, since: float | None) -> float:
    """Failures from before the cause, or from during a fault that was healed before the symptom, are not its own."""
    if cause is None:
        return since or log.view.now
    began = min(each.time for each in (cause, *cause.related))
    healed = (end for fault, end in log.faults if end is not None and end <= (since or began) and fault != cause)
    return max([began, *healed])


def _is_recovering(finder: CauseFinder, problem: Problem, finding: Finding) -> bool:
    """A write can replace one mistake with another, so only the end of a fault counts before a request has succeeded."""
    view, candidate = finder.view, finding.candidate
    if problem.source != Source.REQUESTS or candidate is None or candidate.undone == inf or view.keeps_ended_outages:
        return False
    outage = finder.outages.get(SERVICE + _service(problem))
    if outage is None:
        return bool(incoming(view, _service(problem)))
    is_healed = candidate.change.event is not None and outage.last <= candidate.undone + COUNT_SECONDS
    return is_healed or outage.successes > 0


def _id_of(text: str) -> str:
    return f"{crc32(text.encode()):08x}"


def candidate_changes(view: ClusterView, incident: Incident) -> list[Change]:
    """Return the changes by users that could matter to an incident, likeliest first. None that an exercise hides.

    After the cause come the writes since the application was healthy, and then the earlier edits and deletions in its
    namespaces, whose effect can be delayed.
    """
    if incident.cause_state == CauseState.HIDDEN:
        return []
    writes = ChangeLog(view).all_writes()
    replaced = {each.replaced["metadata"]["uid"] for each in writes if each.replaced}
    words = {word for problem in incident.problems for word in problem.subject.split("/")[1:]}
    start = incident.healthy_at or incident.since or 0.0

    def could_matter(change: Change) -> bool:
        is_replaced = change.action == Action.DELETE and change.before["metadata"]["uid"] in replaced
        if is_replaced or controller_of(change.before or change.after) or not change.fields:
            return False
        return change.time >= start or (change.action != Action.CREATE and change.namespace in {"", *words})

    others = [each.as_update for each in writes if could_matter(each.as_update) and not _is_set_up(view, each)]
    others.sort(key=lambda each: (each.time < start, each.namespace not in words, each.name not in words))
    return list(dict.fromkeys([*(each.as_update for each in incident.causes), *others]))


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
    if any(effect.kind == TAKEN_OVER for effect in change.effects):  # the page shows a role, so it is no puzzle
        return False
    since = change.time + (-SLACK if change.actor == ROOT else SLACK)
    starts = [data.get("base", 0) for time, data in _setups(view.cluster.pk) if time >= since]
    return any(not (change.resource and 0 < change.number <= revision) for revision in starts)


@prepared
def _setups(cluster_id: int) -> QuerySet[JournalEntry, Any]:
    rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=Continued.kind, data__how__in=SETUPS)
    return rows.values_list("time", "data")
