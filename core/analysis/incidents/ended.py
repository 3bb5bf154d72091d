"""Finds the incidents that have ended, by reading the cluster at earlier times.

Nothing records incidents, so a cluster that has none pays nothing for this. Each process caches what it has read.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from math import ceil, inf
from operator import attrgetter
from typing import NamedTuple

from core.analysis.incidents.changes import SLACK, Change, ChangeLog
from core.analysis.incidents.detection import detect, failing, with_cached_reads
from core.analysis.incidents.failures import Failures, failures_of
from core.analysis.incidents.grouping import Incident, incidents, is_noticed_first
from core.analysis.incidents.onsets import outages
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.requests import SERVICE
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued, QuorumChanged
from core.journal.reading import newest
from core.lib.impairments import ETCD
from core.lib.language import language
from core.models import Cluster, State
from core.simulator.engine.history.past import Forgotten

TIMES_MIN, TIMES_MAX = 2, 24  # at which a cluster is read
WORK_MAX = 2000  # times × Pods
DELAYS = (5.0, 20.0, 75.0, 300.0)  # seconds after a change, for an incident that ends by itself
JUST_BEFORE = 0.01  # seconds
REPORTS_MAX, SERVICES_MAX = 3, 10
QUORUM_CHANGES_MAX = 20  # of one incident
CACHED = 1024


class Ended(NamedTuple):
    """An incident with all the problems that were seen, and the failed requests of its Services by subject.

    The times of a lost quorum are its own. `spans` then has the start and the end of each member's fault.
    """

    incident: Incident
    start: float
    end: float
    failures: dict[str, Failures]
    spans: dict[Problem, tuple[float, float]]


class _History(NamedTuple):
    """A cache key. A reset replaces a cluster's past, and the set-up of an exercise hides the causes in it."""

    cluster: Cluster
    version: str


@dataclass(frozen=True)
class _Period:
    """An incident was seen at the times `first` and `last`, and was gone at `gone`.

    At `replaced_at`, another cause began to affect its subjects.
    """

    incident: Incident
    first: float
    last: float
    gone: float = field(default=inf, compare=False)  # often the present, which would defeat the cache
    replaced_at: float = inf

    @property
    def start(self) -> float:
        return self.incident.since or self.first

    @property
    def fault(self) -> Change | None:
        """The cause, if it is an injected fault."""
        cause = self.incident.cause
        return cause if cause and cause.event else None


_observed: dict[tuple[_History, float], list[Incident]] = {}


def remember(cluster: Cluster, time: float, found: list[Incident]) -> None:
    """Keep the incidents of the present for later reports. A view of the past lacks some, such as a closed port."""
    if len(_observed) >= CACHED:
        _observed.clear()
    _observed[_history_of(cluster), time] = found


def likely_times(view: ClusterView, since: float = 0.0) -> list[float]:
    """Return the times after `since` at which to look for incidents: after each change, and just before the next."""
    changes = ChangeLog(view).times
    times = []
    for time, following in zip(changes, [*changes[1:], inf], strict=False):
        times += [time + delay for delay in DELAYS if time + delay < following]
        if following - time >= 1:
            times.append(following - JUST_BEFORE)
    return [time for time in times if since < time < view.now]


def earlier_incidents(view: ClusterView, times: Iterable[float]) -> dict[float, list[Incident]]:
    """Return the incidents at the newest of these times, oldest first. Empty while an exercise hides anything."""
    earlier = _examined_times(view, times)
    return _incidents_by_time(_history_of(view.cluster), earlier) if earlier else {}


def _examined_times(view: ClusterView, times: Iterable[float]) -> list[float]:
    earlier = sorted({time for time in times if time < view.now})
    if view.hidden or not earlier:
        return []
    most = max(TIMES_MIN, min(TIMES_MAX, WORK_MAX // (len(view.objects.all("pods")) + 1)))
    return earlier[-most:]


def _incidents_by_time(history: _History, times: Sequence[float]) -> dict[float, list[Incident]]:
    return {time: _observed.get((history, time)) or _incidents_at(history, time) for time in times}


def ended_incidents(view: ClusterView, times: Iterable[float], current: Sequence[Incident]) -> list[Ended]:
    """Return the incidents that existed at one of `times` and are not among the `current` ones, newest first."""
    earlier = _examined_times(view, times)
    if not earlier:
        return []
    history = _history_of(view.cluster)
    lasting: list[_Period] = []
    ended: list[_Period] = []
    for time, found in (*_incidents_by_time(history, earlier).items(), (view.now, current)):
        for period in list(lasting):
            if not any(_is_related(period.incident, incident) for incident in found):
                lasting.remove(period)
                ended.append(replace(period, gone=time))
        for incident in found:
            if paused := [each for each in ended if incident.cause and each.incident.id == incident.id]:
                ended.remove(paused[0])  # its symptoms flap
                lasting.append(paused[0])
            _extend(lasting, incident, time)
        lasting = [_with_successor(period, found) if period.last < time else period for period in lasting]
    current_ids = {incident.id for incident in current}
    ended = [period for period in reversed(ended) if period.incident.id not in current_ids]
    return list(filter(None, (_measure(history, period) for period in ended[:REPORTS_MAX])))


def had_problem_before(cluster: Cluster, subject: str, times: Iterable[float]) -> bool:
    """Return whether a subject was failing or progressing just before each of these times."""
    history = _history_of(cluster)
    return all(subject in _subjects_at(history, time - JUST_BEFORE) for time in times)


@lru_cache(CACHED)
def _subjects_at(history: _History, time: float) -> frozenset[str]:
    try:
        return frozenset(each.subject for each in detect(with_cached_reads(ClusterView.at(history.cluster, time))))
    except Forgotten:
        return frozenset()


def _subjects(incident: Incident) -> set[str]:
    return {problem.subject for problem in incident.problems}


def _services(incident: Incident) -> list[str]:
    return [problem.subject for problem in incident.problems if problem.subject.startswith("service/")]


def _is_related(one: Incident, other: Incident) -> bool:
    return bool((one.cause and one.cause == other.cause) or _subjects(one) & _subjects(other))


def _extend(lasting: list[_Period], incident: Incident, time: float) -> None:
    """Add an incident to the period that it continues, or begin one. During a recovery, its cause can be unknown."""

    def rank(period: _Period) -> tuple[bool, bool]:
        has_same_cause = incident.cause is not None and period.incident.cause == incident.cause
        return not has_same_cause, period.replaced_at < inf

    for index, period in sorted(enumerate(lasting), key=lambda each: rank(each[1])):
        known = period.incident
        if incident.cause and known.cause in incident.cause.related:  # a second change has made it worse
            lasting[index] = _Period(replace(incident, since=known.since), period.first, time)
            return
        if _is_related(known, incident) and not _has_new_cause(known, incident):
            subjects = _subjects(known)
            added = tuple(problem for problem in incident.problems if problem.subject not in subjects)
            joined = replace(known if known.cause else incident, problems=known.problems + added, since=known.since)
            lasting[index] = _Period(joined, period.first, time)
            return
        if (
            _is_related(known, incident)
            and incident.cause
            and abs(incident.cause.time - period.first) < JUST_BEFORE / 2
        ):
            lasting[index] = _Period(incident, period.first, time)  # it was seen before this cause had taken effect
            return
    lasting.append(_Period(incident, time, time))


def _has_new_cause(known: Incident, incident: Incident) -> bool:
    """When one of two joint causes is undone, the other continues the incident."""
    return known.cause is not None and incident.cause is not None and incident.cause not in known.causes


def _with_successor(period: _Period, found: Sequence[Incident]) -> _Period:
    """Note when another incident took over the subjects of a period, which would otherwise count its failures."""
    onsets = (each.since for each in found if each.since and _is_related(period.incident, each))
    takeovers = (since for since in onsets if since > period.start or period.fault)  # a fault has its own end
    return replace(period, replaced_at=min([period.replaced_at, *takeovers]))


def _history_of(cluster: Cluster) -> _History:
    return _History(cluster, repr((cluster.created_at, newest(cluster.pk, [Continued], 1), language())))


@lru_cache(CACHED)
def _incidents_at(history: _History, time: float) -> list[Incident]:
    try:
        return incidents(with_cached_reads(ClusterView.at(history.cluster, time)))
    except Forgotten:
        return []


@lru_cache(CACHED)
def _measure(history: _History, period: _Period) -> Ended | None:
    """Find the first second without the incident's problems, and count the failures up to it."""
    incident, start = period.incident, period.start
    try:
        gone = _first_without(history.cluster, incident, period.last, _latest_end(history.cluster, period))
        view = ClusterView.at(history.cluster, gone)
        end = _end_of(view, incident, start)
    except Forgotten:
        return None
    earliest = min(start, incident.counted_from)
    services = _services(incident)[:SERVICES_MAX]
    counted = {subject: failures_of(view, subject.removeprefix("service/"), start, earliest) for subject in services}
    failures = {subject: each for subject, each in counted.items() if each}
    problems = sorted(incident.problems, key=lambda each: not is_noticed_first(view, each))
    ended = Ended(replace(incident, problems=tuple(problems)), start, end, failures, {})
    return _of_etcd(view, ended) if _is_about_quorum(problems[0]) else ended


def _latest_end(cluster: Cluster, period: _Period) -> float:
    """Another incident ends a period when it begins, or else when the period's own fault is healed."""
    if period.replaced_at >= period.gone or period.fault is None:
        return min(period.gone, period.replaced_at)
    if healed := dict(ChangeLog(ClusterView.at(cluster, period.gone)).faults).get(period.fault):
        return max(period.replaced_at, healed)
    return period.replaced_at if period.replaced_at > period.start else period.gone


def _first_without(
    cluster: Cluster, incident: Incident, since: float, until: float, ignored: Source | None = None
) -> float:
    """Return the first second from `since` on in which none of an incident's subjects fails, or else `until`."""
    subjects = _subjects(incident)

    def is_over(time: float) -> bool:
        problems = failing(ClusterView.at(cluster, time))
        return subjects.isdisjoint(problem.subject for problem in problems if problem.source != ignored)

    seconds = range(ceil(since), ceil(until))
    return min(until, seconds.start + bisect_left(seconds, True, key=is_over))


def _end_of(view: ClusterView, incident: Incident, start: float) -> float:
    """A Service has a problem for some seconds after its last slow or failed request. Those do not count."""
    targets = [SERVICE + subject.removeprefix("service/") for subject in _services(incident)]
    found = outages(view) if targets else {}
    last = max((outage.last for outage in map(found.get, targets) if outage), default=start)
    return _first_without(view.cluster, incident, last, view.now, Source.REQUESTS) if last > start else view.now


def _is_about_quorum(problem: Problem) -> bool:
    return problem.target == ETCD and problem.source == Source.CONTROL_PLANE


def _of_etcd(view: ClusterView, ended: Ended) -> Ended:
    """A member can be missing for much longer than etcd lacks its quorum, or needs for an election."""
    incident = ended.incident
    members = [problem for problem in incident.problems if problem.source == Source.MEMBER]
    changes = [(view.now - past.age, past.event.has) for past in view.journal(QuorumChanged, most=QUORUM_CHANGES_MAX)]
    losses = [time for time, has in changes if not has and time >= ended.start - SLACK]
    if not losses:
        problems = tuple(dict.fromkeys([*members, *incident.problems]))
        return ended._replace(incident=replace(incident, problems=problems))
    faults = dict(ChangeLog(view).faults)
    regains = [time for time, has in changes if has and time >= min(losses)]
    first_regain = min(regains, default=inf)
    later_faults = (each.time for each in faults if each.time >= first_regain and each not in incident.causes)
    next_fault = min(later_faults, default=inf)  # a loss from then on is another incident
    last_loss = max((time for time in losses if time < next_fault - SLACK), default=min(losses))
    regained = min((time for time in regains if time >= last_loss), default=ended.end)
    own = {problem: _own_fault(incident, problem) for problem in incident.problems}
    spans = {problem: (fault.time, end) for problem, fault in own.items() if fault and (end := faults.get(fault))}
    return ended._replace(start=min(losses), end=regained, spans=spans)


def _own_fault(incident: Incident, problem: Problem) -> Change | None:
    """Return the cause that lasts as long as a problem. A member that runs can lack a quorum for less than its fault."""
    kinds = (problem.fault,) if problem.fault else (State.STOPPED, State.PAUSED)
    for cause in sorted(incident.causes, key=attrgetter("time"), reverse=True):
        if any(effect.kind in kinds and effect.target == problem.target for effect in cause.effects):
            return cause
    return None
