"""Pins the edition of an assignment. `core.labs.loading.editions` keeps the files."""

import logging

from django.db import transaction

from core.dashboard.errors import BadRequest
from core.labs.loading import editions
from core.labs.runs.activities import activities
from core.language import tr
from core.models import Classroom, LabRun
from core.models.turns import turn

logger = logging.getLogger(__name__)


def current_edition(kind: str, name: str) -> str:
    """Copy the activity as it is now, and return its edition, or "" if there is nothing to copy. Raises BadRequest."""
    sources = activities()[kind].sources(name)
    try:
        return "" if sources is None else editions.pin(sources)
    except OSError as error:
        raise BadRequest(tr("cannot copy the files of the assignment: {why}", why=error.strerror)) from None


def is_outdated(assignment: Classroom) -> bool:
    """Return whether the catalog has other files than the assignment."""
    sources = activities()[assignment.kind].sources(assignment.lab)
    return sources is not None and editions.name_of(sources) != assignment.edition


def update(assignment: Classroom) -> None:
    """Move the assignment and its runs to the current edition. If the original is gone, they keep theirs."""
    if edition := current_edition(assignment.kind, assignment.lab):
        with turn(), transaction.atomic():
            assignment.edition = edition
            assignment.save(update_fields=["edition"])
            LabRun.objects.filter(cluster__student__classroom=assignment).update(edition=edition)
            LabRun.objects.filter(cluster__other_students__classroom=assignment).update(edition=edition)


def pin_missing() -> None:
    """Pin the assignments from a release that had no editions."""
    for assignment in Classroom.objects.filter(edition=""):
        try:
            update(assignment)
        except BadRequest as error:
            logger.warning("Cannot pin assignment %s: %s", assignment.pk, error)
