"""Pins the edition of an added exercise, or the scale of a built-in one. `core.teaching.labs.loading.editions` keeps the
files."""

import logging
from contextlib import suppress
from pathlib import Path

from django.db import transaction

from core.lib.kube.leniencies import FIRST_RELEASE, Leniency, leniencies_named
from core.lib.language import tr
from core.models import Assignment, LabRun
from core.models.turns import turn
from core.teaching.labs.loading import editions
from core.teaching.labs.loading.registry import UnknownLab, lab_named
from core.teaching.labs.loading.releases import as_assigned, grading_leniencies
from core.teaching.labs.runs.activities import activities
from core.teaching.labs.runs.points import scale_of
from core.web.common.errors import BadRequest

logger = logging.getLogger(__name__)


def current_edition(kind: str, name: str) -> str:
    """Copy the activity as it is now, and return its edition, or "" if there is nothing to copy. Raises BadRequest."""
    return _pin(activities()[kind].sources(name))


def _pin(sources: list[Path] | None) -> str:
    try:
        return "" if sources is None else editions.pin(sources)
    except OSError as error:
        raise BadRequest(tr("cannot copy the files of the assignment: {why}", why=error.strerror)) from None


def current_scale(kind: str, name: str) -> dict[str, float]:
    """Return the points of a built-in exercise by step id. Any other activity has no scale."""
    activity = activities()[kind]
    try:
        lab = activity.lab(name)
    except UnknownLab:
        return {}
    return scale_of(lab) if lab and activity.sources(name) is None else {}


def is_outdated(assignment: Assignment) -> bool:
    """Return whether the catalog has other files or other points than the assignment."""
    if assignment.scale:
        return bool(assignment.scale != current_scale(assignment.kind, assignment.lab))
    sources = activities()[assignment.kind].assigned_sources(assignment)
    return sources is not None and editions.name_of(sources) != assignment.edition


def leniencies_of(assignment: Assignment) -> list[Leniency]:
    """Return the behavior of earlier releases that the assignment and its pinned exercises keep."""
    names = grading_leniencies(FIRST_RELEASE) if assignment.release == FIRST_RELEASE else frozenset[str]()
    exercises = assignment.exam_tasks if assignment.kind == "exam" else [assignment.lab]
    for name in exercises if assignment.edition or assignment.release else ():
        with suppress(UnknownLab):
            names |= as_assigned(lab_named(name, edition=assignment.edition), assignment.release).beginning.leniencies
    return leniencies_named(names)


def update(assignment: Assignment) -> None:
    """Move the assignment and its runs to the current edition. If the original is gone, they keep theirs."""
    if scale := current_scale(assignment.kind, assignment.lab):
        assignment.scale = scale
        with turn():
            assignment.save(update_fields=["scale"])
    elif edition := _pin(activities()[assignment.kind].assigned_sources(assignment)):
        with turn(), transaction.atomic():
            assignment.edition, assignment.scale = edition, {}
            assignment.save(update_fields=["edition", "scale"])
            LabRun.objects.filter(cluster__student__classroom=assignment).update(edition=edition)
            LabRun.objects.filter(cluster__other_students__classroom=assignment).update(edition=edition)


def pin_missing() -> None:
    """Pin the assignments from a release that had no editions."""
    for assignment in Assignment.objects.filter(edition="", scale={}):
        try:
            update(assignment)
        except BadRequest as error:
            logger.warning("Cannot pin assignment %s: %s", assignment.pk, error)
