"""A visitor's progress through the lab catalog, for the home page, the catalog and the end of a lab.

Progress is read from the visitor's runs outside classes. Visitors without a login share the runs that have no owner.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property

from django.db.models import QuerySet
from django.http import HttpRequest

from core.dashboard.access.visitor import visitor_of
from core.labs.loading.curriculum import Part, lab_parts
from core.labs.loading.private_uploads import visible
from core.labs.loading.registry import UnknownLab, lab_catalog, lab_named, lab_names
from core.labs.model.lab import Lab
from core.labs.runs.result import is_finished
from core.models import ArchivedRun, LabRun


@dataclass(frozen=True)
class LabProgress:
    """One lab of the path. `run` is the newest one; `is_finished` is true if any run is."""

    number: int
    name: str
    run: LabRun | None
    is_finished: bool

    @cached_property
    def lab(self) -> Lab:
        """The lab, which is read on first use. Raises UnknownLab."""
        return lab_named(self.name)


@dataclass(frozen=True, slots=True)
class Progress:
    """The path, by part. `next` is the lab to work on, or None if all are finished."""

    parts: list[tuple[Part, list[LabProgress]]]
    next: LabProgress | None

    @property
    def labs(self) -> list[LabProgress]:
        """Every lab, in order."""
        return [one for _, labs in self.parts for one in labs]

    @property
    def finished(self) -> int:
        """The number of finished labs."""
        return sum(one.is_finished for one in self.labs)


def own_runs(request: HttpRequest) -> QuerySet[LabRun]:
    """Return the visitor's runs outside classes, oldest first."""
    own = LabRun.objects.filter(
        cluster__owner=visitor_of(request).user, cluster__student=None, cluster__other_students=None
    )
    return own.select_related("cluster").order_by("pk")


def own_archive(request: HttpRequest) -> list[ArchivedRun]:
    """Return the visitor's runs outside classes whose clusters were deleted."""
    return list(ArchivedRun.objects.filter(owner=visitor_of(request).user, student=None))


def progress_of(request: HttpRequest) -> Progress:
    """Return the visitor's progress through the whole catalog."""
    return progress(visible(request, lab_catalog().labs), list(own_runs(request)), own_archive(request))


def home_progress(request: HttpRequest) -> Progress:
    """Like `progress_of`, but of the built-in labs it reads only the next one and those that the visitor has started."""
    with suppress(UnknownLab):  # someone has edited a built-in lab, and it is invalid
        found = progress(visible(request, dict.fromkeys(lab_names())), list(own_runs(request)), own_archive(request))
        if found.next is None or found.next.lab:
            return found
    return progress_of(request)


def progress(labs: Iterable[str], runs: Sequence[LabRun], archive: Sequence[ArchivedRun] = ()) -> Progress:
    """The next lab is the first unfinished one from where the visitor last worked, so a skipped lab comes last."""
    parts = [
        (part, [_of_lab(number, name, runs, archive) for name, number in part.labs.items()]) for part in lab_parts(labs)
    ]
    path = [one for _, found in parts for one in found]
    places = {one.name: place for place, one in enumerate(path)}
    latest = max((run for run in runs if run.lab in places), key=lambda run: run.moved, default=None)
    start = places[latest.lab] if latest else 0
    return Progress(parts, next((one for one in (*path[start:], *path[:start]) if not one.is_finished), None))


def _of_lab(number: int, name: str, runs: Sequence[LabRun], archive: Sequence[ArchivedRun]) -> LabProgress:
    own = [run for run in runs if run.lab == name]
    every = [*own, *(each.as_run() for each in archive if each.lab == name)]
    if not every:
        return LabProgress(number, name, None, False)
    lab = lab_named(name)
    return LabProgress(number, name, own[-1] if own else None, any(is_finished(run, lab) for run in every))
