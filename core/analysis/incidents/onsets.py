"""When a symptom began."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from math import inf
from typing import Any, NamedTuple

from core.analysis.incidents.changes import SLACK
from core.analysis.incidents.deadlines import created, is_short, reported_counts
from core.analysis.incidents.objects import JOBS
from core.analysis.incidents.requests import BRIEF_SECONDS, SERVICE
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import Version, path_of
from core.analysis.why.containers import reported
from core.analysis.why.ownership import controlled_by
from core.analysis.why.restarting import is_in_crash_loop
from core.analysis.why.rollout import LOOPS, pods_of
from core.analysis.why.subjects import OBJECT, UnknownSubject, address_of, subject_at
from core.journal.events import Outcome, RequestsCounted
from core.journal.traffic import edges_of, is_troubled, newest_rows
from core.kubernetes.kubelet.backoff import RESET_AFTER
from core.lib.kube.objects import Key, Obj, condition, is_true, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.times import parse_timestamp
from core.models.fields import load_json
from core.simulator.engine.history.past import Forgotten

QUIET_SECONDS = 15.0  # without slow or failing requests, after which an outage is over
SUCCESSES_MIN = 5  # in a row; fewer can have missed a failing Pod by chance
IDLE_SECONDS = 90.0  # after which an outage is over even without those
CONNECT_SECONDS = 130.0  # that a client can wait before a dropped connection is counted
ROLLOUT_SECONDS = 600.0  # the default progress deadline
JITTER_SECONDS = 12.0  # by which the runs of a crash loop differ, mostly because of a probe's period
VERSIONS_MAX = 600  # of one object; a crash loop writes about 50 an hour
ABSENT = -1  # the generation of an object before its creation
CLUSTERS_MAX = 256
PAGE = 10  # journal entries that are read at a time


class Onset(NamedTuple):
    """A symptom began no later than `time`. `has_worked` indicates whether the subject was healthy before.

    A later rollout replaces failing Pods with others that fail too. `first` is the start of the first such rollout.
    `reach` is the number of seconds that a write can take to cause this symptom.
    """

    time: float
    has_worked: bool = True
    first: float = inf
    reach: float = inf


class Outage(NamedTuple):
    """A period of slow or failing requests to one target. `last` is the end of its newest count."""

    onset: Onset
    start: float
    last: float
    successes: int = 0  # healthy requests after `last`


Outages = dict[str, Outage | None]
"""By the target of an edge. None for a target that has only had healthy requests."""

_newest: dict[int, tuple[Any, Outages]] = {}
"""Each cluster's last result and the entry that it ends with, so that a long outage is not read again and again."""


def outages(view: ClusterView) -> Outages:
    """Return the latest outage of each target, going back to the last time when all requests were healthy."""
    cluster = view.cluster
    known_row, known = _newest.get(cluster.pk, (None, {}))
    found: Outages = {}
    entries, newest_row, troubled_at = [], None, None
    needed: Counter[str] = Counter()  # by target, the earlier successes that would show where its outage began
    for row in newest_rows(cluster.pk, cluster.journal_seq, PAGE):
        newest_row = newest_row or row
        if row == known_row:
            found = dict(known)
            break
        entry = RequestsCounted.from_wire(load_json(row[1]))
        entries.append(entry)
        edges = edges_of(entry)
        troubled = Counter({edge.target: SUCCESSES_MIN for edge in edges if is_troubled(edge)})
        for edge in edges:
            needed[edge.target] -= edge.requests
        needed |= troubled  # also drops the counts that are not positive
        if troubled_at is None or troubled:
            troubled_at = entry.start
        elif troubled_at - entry.end > (IDLE_SECONDS if needed else QUIET_SECONDS):
            break
    for entry in reversed(entries):
        _add(found, entry)
    if len(_newest) >= CLUSTERS_MAX:
        _newest.clear()
    if not view.is_past:
        _newest[cluster.pk] = newest_row, found
    return found


def _add(found: Outages, entry: RequestsCounted) -> None:
    edges = edges_of(entry)
    for edge in filter(is_troubled, edges):
        outage = found.get(edge.target)
        if outage is None or _is_over(outage, entry.start, CONNECT_SECONDS if edge.policy else 0.0):
            outage = Outage(
                Onset(entry.end, edge.target in found, reach=ROLLOUT_SECONDS),
                _first_failure(entry, edge.target),
                entry.end,
            )
        found[edge.target] = outage._replace(last=entry.end, successes=0)
    for edge in edges:
        outage = found.setdefault(edge.target, None)
        if outage and outage.last < entry.end:
            found[edge.target] = outage._replace(successes=outage.successes + edge.requests)


def _first_failure(entry: RequestsCounted, target: str) -> float:
    failed = (each for each in entry.counts if SERVICE + each.service == target and each.outcome != Outcome.SUCCESS)
    return min((count.second for count in failed), default=entry.start)


def _is_over(outage: Outage, time: float, waited: float) -> bool:
    """The few requests that a rollout drops are not the start of an outage that follows."""
    if outage.successes < (SUCCESSES_MIN if outage.onset.has_worked else 1):
        return time - waited - outage.last > IDLE_SECONDS
    is_brief = outage.last - outage.start <= BRIEF_SECONDS
    return time - outage.last > (1.0 if is_brief else QUIET_SECONDS)


class _Period(NamedTuple):
    """A time in which one generation of an object was healthy. `was_replaced`: it ended with a new generation."""

    start: float
    end: float
    generation: int
    was_replaced: bool


def unhealthy_since(view: ClusterView, resource: str, obj: Obj, changes: Sequence[float] | None = None) -> Onset:
    """Return the end of an object's last healthy period. For a crash loop, pass the times of the users' `changes`.

    A crash loop is ready before each exit. A period that ended without any change shows for how long, and periods of
    about that length do not count. Its first restarts leave a Pod ready, so a period that a rollout ended does not
    count either if the old Pods were in a crash loop by then.
    """
    periods: Iterable[_Period] = _healthy_periods(view, resource, obj)
    brief: dict[int, float] = {}
    if changes is not None:
        periods = list(periods)
        for start, end, generation, was_replaced in periods:
            is_undisturbed = not any(start + BRIEF_SECONDS < time <= end for time in changes)
            if is_undisturbed and not was_replaced and end - start < RESET_AFTER:
                brief[generation] = max(brief.get(generation, 0.0), end - start + JITTER_SECONDS)
    shortest = 0 if is_true(obj, "ReplicaFailure") else BRIEF_SECONDS  # rejected Pods are never briefly ready
    for period in periods:
        if period.end - period.start < brief.get(period.generation, shortest):
            continue
        may_hide_restarts = changes is not None and period.was_replaced and resource in LOOPS
        if not (may_hide_restarts and _was_in_crash_loop(view, resource, obj, period.end - SLACK)):
            return Onset(period.end, has_worked=period.generation != ABSENT)
    return Onset(view.now, has_worked=False)


def _was_in_crash_loop(view: ClusterView, resource: str, workload: Obj, time: float) -> bool:
    try:
        past = ClusterView.at(view.cluster, time)
        subject = subject_at(past, address_of(resource, key_of(workload)))
    except Forgotten, UnknownSubject:
        return False
    return any(is_in_crash_loop(past, each) for pod in pods_of(past, subject) for each in reported(pod))


def _healthy_periods(view: ClusterView, resource: str, obj: Obj) -> Iterator[_Period]:
    """Yield those that have ended, newest first, and then the time before the oldest known version."""
    failed_at, failed_generation, is_known = view.now, None, True
    period, started_at = None, -inf
    for version in _versions(view, resource, obj):
        state, time = version.obj, view.now - version.age
        if state is None:
            break
        generation, is_known = state.get("status", {}).get("observedGeneration", 0), version.version == 1
        if resource in LOOPS and state["spec"].get("replicas") != 0:  # without replicas, nothing fails yet
            started_at = time
        if not is_healthy(resource, state):
            yield from filter(None, [period])
            period, failed_at, failed_generation = None, time, state["metadata"].get("generation", 0)
        elif failed_generation is not None:
            was_replaced = 0 < generation < failed_generation
            period = (period or _Period(time, failed_at, generation, was_replaced))._replace(start=time)
    yield from filter(None, [period])
    yield _Period(-inf, max(failed_at, started_at, created(obj)), ABSENT if is_known else 0, was_replaced=False)


def _versions(view: ClusterView, resource: str, obj: Obj) -> Iterator[Version]:
    recent = view.versions(resource, *key_of(obj))
    yield from recent
    if recent and recent[-1].version > 1:
        yield from view.history.versions(path_of(resource, *key_of(obj)), VERSIONS_MAX)[len(recent) :]


def job_failed_since(view: ClusterView, subject: str) -> float | None:
    """Return when a failed Job had its first failed Pod, or else when it failed. None for any other subject."""
    prefix = f"{OBJECT}/{JOBS}/"
    job = view.objects.get(JOBS, *Key.parse(subject.removeprefix(prefix))) if subject.startswith(prefix) else None
    if job is None or not is_true(job, "Failed"):
        return None
    ends = (each.ended for pod in controlled_by(view, "pods", job) for each in reported(pod))
    stamps = [end.get("finishedAt") for end in ends if end.get("exitCode")]
    stamps += ((condition(job, name) or {}).get("lastTransitionTime") for name in ("FailureTarget", "Failed"))
    return min(map(parse_timestamp, filter(None, stamps)), default=None)


def was_rolled_out(view: ClusterView, resource: str, workload: Obj, time: float) -> bool:
    """Return whether this generation of a workload had all its Pods ready for a while before `time`."""
    for version in view.versions(resource, *key_of(workload)) if resource in LOOPS else ():
        if version.obj and view.now - version.age <= time - 2 * BRIEF_SECONDS:
            observed = version.obj.get("status", {}).get("observedGeneration", 0)
            return observed >= workload["metadata"]["generation"] and _was_complete(version.obj)
    return False


def is_healthy(resource: str, obj: Obj) -> bool:
    """Return whether a Pod, a workload or Endpoints work. True for any other object."""
    if resource == "pods":
        return is_ready(obj)
    if resource == "endpoints":
        return any(subset.get("addresses") for subset in obj.get("subsets") or ())
    return resource not in LOOPS or (_was_complete(obj) and reported_counts(obj).desired > 0)


def _was_complete(version: Obj) -> bool:
    """Return whether a workload had all its Pods, and no others. Only its status remembers the Pods of that time."""
    counts = reported_counts(version)
    return not is_short(version, counts) and counts.existing <= counts.desired
