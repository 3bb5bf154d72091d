"""Continues the series of each team from its cluster's journal and revisions, and stores them."""

from collections.abc import Iterator
from itertools import starmap
from typing import Any

import orjson
from django.db import transaction
from django.db.models import Q, QuerySet

from core.journal.actors import TEACHER
from core.journal.events import EdgeCount, RequestsCounted
from core.lib.kube import users
from core.lib.kube.objects import key_of
from core.lib.kube.rates import peak_rate
from core.lib.kube.requests import ADMIN, BY_INSTRUCTOR, SERVICE_ACCOUNT
from core.lib.kube.resources import CHATTER
from core.models import Cluster, ClusterObject, JournalEntry, LabRun, LiveDrill, Revision, Team
from core.models.live_drills import DOING_NOTHING
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import retention
from core.teaching.attribution.authors import OF_CLIENTS
from core.teaching.classes.live_drills.board.series import BUCKET, LATE, Rates, Series, add_second
from core.teaching.classes.watching.commands import command_times
from core.teaching.drills.results import result_of
from core.teaching.drills.steps import Repair

PAGE = 500  # journal entries in one query
NOT_BY_TEAM = Q(cause=BY_INSTRUCTOR) | Q(actor__in=("", TEACHER, ADMIN.name)) | Q(actor__startswith=SERVICE_ACCOUNT)
"""Faults, such as a drain, write as an instructor or as `ADMIN`. A tick for them could reveal a hidden fault.
An exercise's own workloads write as a ServiceAccount.
"""


def read_series(live: LiveDrill, *, is_final: bool = False) -> dict[Team, Series]:
    """Return the current series of all teams.

    A series is stored once for each bucket, so most calls write nothing.
    """
    found = {team: Series(**team.series) for team in live.teams.all()}
    has_started = live.is_in_progress or live.is_over  # an interrupted start replaces the clusters
    if not has_started or live.began is None:
        return found
    runs = {run.cluster_id: run for run in _runs_of(live.pk)}
    clusters = {cluster.pk: cluster for cluster in _clusters_of(live.pk)}
    read_until = min((series.clock for team, series in found.items() if team.cluster_id), default=0.0)
    commands = command_times(clusters, since=live.began + max(0.0, read_until - LATE))
    due = []
    for team, series in found.items():
        if (cluster := clusters.get(team.cluster_id or 0)) is None:
            continue
        stored_bucket = series.clock // BUCKET
        if team.number == DOING_NOTHING and not series.version:
            _read_initial_users(series, cluster)
        _read_cluster(series, cluster, live.began)
        for time in commands[cluster.pk]:
            add_second(series.commands, time - live.began)
        if run := runs.get(cluster.pk):
            _read_checks(series, run, live.began)
        if is_final or not series.version or series.clock // BUCKET != stored_bucket:
            due.append(team)
    if due:
        with turn(), transaction.atomic():
            for team in due:
                _store(team, found[team], is_final=is_final)
    return found


def store_series(live: LiveDrill) -> None:
    """Store all that the clusters have recorded, so that the board no longer needs them. It is safe to repeat."""
    read_series(live, is_final=True)


def _store(team: Team, series: Series, *, is_final: bool) -> None:
    """A slow process must not replace a newer version, which another process has stored in the meantime."""
    rows = Team.objects.filter(pk=team.pk)
    if not is_final:
        rows = rows.filter(series__version=series.version) if series.version else rows.exclude(series__has_key="seq")
    series.version += 1
    rows.update(series=vars(series))


def _read_cluster(series: Series, cluster: Cluster, began: float) -> None:
    """The cluster's row bounds both queries, so that a commit between them is left for the next call."""
    clock = WallClock().now(cluster) - began
    if cluster.revision > series.revision:
        _read_writes(series, cluster, began)
    if cluster.journal_seq > series.seq:
        _read_counts(series, cluster, began, clock)
    series.clock = clock


def _read_counts(series: Series, cluster: Cluster, began: float, clock: float) -> None:
    if clock - series.clock > retention.EVERY:
        _note_lost_counts(series, cluster, began, clock)
    for entry in _counts_after(cluster, series.seq):
        start, end = entry["start"] - began, entry["end"] - began
        outside = [edge for edge in starmap(EdgeCount, entry["edges"]) if not edge.source]
        if end <= 0 or not outside:
            continue
        series.add_period(start, end)
        for edge in outside:
            series.add_requests(edge.via or edge.target, start, end, edge.requests, edge.failed)
    series.seq = cluster.journal_seq


def _counts_after(cluster: Cluster, seq: int) -> Iterator[dict[str, Any]]:
    while True:
        page = _page_of_counts(cluster.pk, seq, cluster.journal_seq)
        yield from (entry for _, entry in page)
        if len(page) < PAGE:
            return
        seq = page[-1][0]


def _note_lost_counts(series: Series, cluster: Cluster, began: float, clock: float) -> None:
    """The journal deletes its oldest counts first. So none is lost if one from before the last reading remains."""
    counts = JournalEntry.objects.filter(cluster=cluster, kind=RequestsCounted.kind).order_by("seq")
    oldest = counts.values_list("data", flat=True).first()
    kept_from = oldest["start"] - began if oldest else clock - retention.LOOK_BACK
    if kept_from > series.counted + BUCKET:
        series.lost.append((series.counted, kept_from))


def _read_writes(series: Series, cluster: Cluster, began: float) -> None:
    for (time,) in _student_writes(cluster.pk, series.revision, cluster.revision):
        if time >= began:
            add_second(series.changes, time - began)
    for time, resource, value in _writes_of_targets(cluster.pk, series.revision, cluster.revision):
        if time < began:
            continue
        series.target_written = time - began
        if value:
            target, rates = _users_in(resource, value)
            series.add_users(target, time - began, rates)
    series.revision = cluster.revision


def _read_initial_users(series: Series, cluster: Cluster) -> None:
    objects = ClusterObject.objects.filter(cluster=cluster, resource__in=users.RESOURCES, value__contains=users.USERS)
    for resource, value in objects.values_list("resource", "value"):
        target, rates = _users_in(resource, value)
        if rates:
            series.add_users(target, 0.0, rates)


def _users_in(resource: str, value: str) -> tuple[str, Rates]:
    """Return the name that the request counts have for a stored object, and the rates of its users."""
    obj = orjson.loads(value)
    rates: Rates = {}
    for group in users.users_of(obj):
        rates[group.target] = rates.get(group.target, 0.0) + peak_rate(group.stages)
    key = key_of(obj)
    return f"{users.KINDS[resource]}/{key.namespace}/{key.name}", rates


def _read_checks(series: Series, run: LabRun, began: float) -> None:
    result = result_of(run)
    series.checks = result.checks
    series.repaired = run.steps[Repair.kind]["passed"] - began if result.is_repaired else None


@prepared
def _clusters_of(live_id: int) -> QuerySet[Cluster]:
    return Cluster.objects.filter(team__live_drill=live_id)


@prepared
def _runs_of(live_id: int) -> QuerySet[LabRun]:
    return LabRun.objects.filter(cluster__team__live_drill=live_id)


@prepared
def _page_of_counts(cluster_id: int, after: int, last: int) -> QuerySet[JournalEntry, tuple[int, Any]]:
    rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=RequestsCounted.kind, seq__gt=after, seq__lte=last)
    return rows.order_by("seq").values_list("seq", "data")[:PAGE]


@prepared
def _student_writes(cluster_id: int, after: int, last: int) -> QuerySet[Revision, tuple[float]]:
    rows = _revisions(cluster_id, after, last).filter(OF_CLIENTS).exclude(resource__in=CHATTER)
    return rows.exclude(NOT_BY_TEAM).values_list("time")


@prepared
def _writes_of_targets(cluster_id: int, after: int, last: int) -> QuerySet[Revision, tuple[float, str, str | None]]:
    rows = _revisions(cluster_id, after, last).filter(resource__in=users.RESOURCES)
    return rows.values_list("time", "resource", "value")


def _revisions(cluster_id: int, after: int, last: int) -> QuerySet[Revision]:
    return Revision.objects.filter(cluster_id=cluster_id, revision__gt=after, revision__lte=last).order_by("revision")
