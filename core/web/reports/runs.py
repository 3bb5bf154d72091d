"""Stores runs, and limits how many are kept."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from django.conf import settings
from django.contrib.auth.models import User
from django.db.models import Q, QuerySet

from core.analysis.resilience.presentation import location
from core.analysis.resilience.results import Assumption, Options, Report
from core.models import Cluster, ResilienceRun
from core.simulator.engine.clock import WallClock

RUNS_MAX = 8  # in one scope
BASELINE_MAX = 4 << 20  # compressed bytes; a run with a larger baseline has no replays
LARGE_FIELDS = ("baseline", "manifests", "report", "diagrams")

State = ResilienceRun.State


class Scope(NamedTuple):
    """The runs that one page lists: those of a cluster, or else those of a user."""

    cluster: Cluster | None
    owner: User | None

    def runs(self) -> QuerySet[ResilienceRun]:
        """Return the runs, oldest first. Their large fields load on first use."""
        runs = ResilienceRun.objects.filter(cluster=self.cluster, owner=self.owner)
        return runs.defer(*LARGE_FIELDS).annotate(
            has_baseline=Q(baseline__isnull=False), has_manifests=Q(manifests__isnull=False)
        )


def create(scope: Scope, requester: str, files: Sequence[str], options: Options) -> ResilienceRun:
    """Add a run in place of the canceled and failed ones. Raises IntegrityError if the requester has one running."""
    scope.runs().filter(state__in=(State.CANCELED, State.FAILED)).delete()
    last = scope.runs().last()
    return ResilienceRun.objects.create(
        cluster=scope.cluster,
        owner=scope.owner,
        requester=requester,
        number=last.number + 1 if last else 1,
        started=WallClock().wall(),
        files=sorted(files),
        report=Report(options).to_json(),
    )


def running() -> QuerySet[ResilienceRun]:
    """Return the runs that are queued or in progress."""
    return ResilienceRun.objects.filter(state=State.RUNNING).defer(*LARGE_FIELDS)


def update(run: ResilienceRun, **fields: Any) -> bool:
    """Change a run, and return False if it has already ended or was deleted."""
    return bool(running().filter(pk=run.pk).update(**fields))


def fail(run: ResilienceRun, *errors: Assumption) -> None:
    """End a run with these messages, unless it has already ended."""
    update(run, state=State.FAILED, errors=[(location(error), error.text) for error in errors])


def finish(run: ResilienceRun, report: Report) -> None:
    """Store the report. Only now are the oldest runs deleted, so that bad input loses nothing."""
    if update(run, state=State.FINISHED, report=report.to_json()):
        finished = Scope(run.cluster, run.owner).runs().filter(state=State.FINISHED)
        oldest = list(finished.values_list("pk", flat=True))[:-RUNS_MAX]
        finished.filter(pk__in=oldest).delete()


def delete_expired() -> None:
    """Delete the runs that are older than the retention period."""
    oldest = max(0.0, WallClock().wall() - settings.KEEP_IDLE)
    ResilienceRun.objects.filter(started__lt=oldest).delete()
