"""Gives each assignment an edition of its exercises. `core.teaching.exercise_format.loading.editions` keeps the files."""

from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from django.db import transaction

from core.lib.language import tr
from core.lib.releases import NUMBERS
from core.models import ArchivedRun, Assignment, FormerVersion, FrozenSubmission, LabRun, LiveDrill
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import (
    UnknownLab,
    is_unchanged_built_in,
    lab_named,
    pinned_folders,
)
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.activities import activities
from core.teaching.runs.points import scale_of
from core.teaching.runs.waivers import request_again, request_for_class, stored_proofs
from core.web.common.errors import BadRequest


def current_edition(kind: str, name: str) -> str:
    """Copy the activity as it is now, and return its edition, or "" if there is nothing to copy. Raises BadRequest."""
    return _pin(activities()[kind].sources(name))


def _pin(sources: list[Path] | None) -> str:
    try:
        return "" if sources is None else editions.pin(sources)
    except OSError as error:
        raise BadRequest(tr("cannot copy the files of the assignment: {why}", why=error.strerror)) from None


def changed_folders(assignment: Assignment) -> dict[str, tuple[Path | None, Path]]:
    """Return the pinned and the current folder of each exercise that differs. One that would join a pool has no copy."""
    pinned = pinned_folders(assignment.edition)
    current = {lab_name(each): each for each in activities()[assignment.kind].assigned_sources(assignment) or ()}
    pairs = {name: (pinned.get(name), folder) for name, folder in current.items()}
    return {name: pair for name, pair in pairs.items() if _differs(*pair)}


def _differs(pinned: Path | None, current: Path) -> bool:
    if pinned is None:
        return True
    if is_unchanged_built_in(pinned) or editions.files_of(pinned) == editions.files_of(current):
        return False
    return not _is_conversion(pinned, current)


def _is_conversion(pinned: Path, current: Path) -> bool:
    """Return whether an upgrade has made the pinned files from the current ones, as in a folder that `--labs` names."""
    versions = FormerVersion.objects.filter(exercise=lab_name(pinned))
    if not versions.exists():
        return False
    return versions.filter(files=editions.name_of([pinned]), former_files=editions.name_of([current])).exists()


def has_earlier_points(assignment: Assignment) -> bool:
    """Return whether an earlier release stored other points for the assignment than its exercise has now."""
    with suppress(UnknownLab):
        return bool(assignment.scale and assignment.scale != scale_of(lab_named(assignment.lab)))
    return False


def regrade_refusal(assignment: Assignment) -> str:
    """Return why the students' work in a built-in lab cannot move to its current edition, or an empty string."""
    if assignment.lab not in ORDER or not assignment.students.exclude(joined=None).exists():
        return ""
    with suppress(UnknownLab):
        if _outline(lab_named(assignment.lab, edition=assignment.edition)) != _outline(lab_named(assignment.lab)):
            return tr(
                "this lab was rewritten after students started it, so the assignment keeps its edition; "
                "to use the new lab, add another assignment"
            )
    return ""


def _outline(lab: Lab) -> object:
    """Return what the records and the cluster of a run depend on."""
    return lab.beginning.objects, [(step.id, step.kind, step.setup and step.setup.commands) for step in lab.steps]


def newest_edition(assignment: Assignment) -> str:
    """Return the name of the edition to which `update` would move the assignment."""
    return editions.name_of(activities()[assignment.kind].assigned_sources(assignment) or ())


def update(assignment: Assignment, kept: Collection[str] = ()) -> None:
    """Move the assignment and its runs to the current edition, except for exercises that are `kept` or gone."""
    pinned = pinned_folders(assignment.edition)

    def source_of(current: Path) -> Path:
        name = lab_name(current)
        stays = name in pinned and (name in kept or _is_conversion(pinned[name], current))
        return pinned[name] if stays else current

    if sources := activities()[assignment.kind].assigned_sources(assignment):
        move(assignment, [*map(source_of, sources)])


def first_release_of(assignment: Assignment) -> str:
    """Return the release of a built-in lab as it was assigned, or an empty string. A regrade does not change it."""
    if assignment.first_release or assignment.lab not in ORDER:
        return assignment.first_release
    with suppress(UnknownLab):
        return lab_named(assignment.lab, edition=assignment.edition).release or NUMBERS[0]
    return ""


def move(assignment: Assignment, sources: list[Path]) -> None:
    """Move the assignment and its runs to an edition of these folders. Raises BadRequest."""
    # The name of a converted edition is not the hash of its files.
    is_same = editions.name_of(sources) == editions.name_of(pinned_folders(assignment.edition).values())
    edition = assignment.edition if is_same else _pin(sources)
    assignment.first_release = first_release_of(assignment)
    proofs = stored_proofs(pinned_folders(assignment.edition), assignment.course)
    with turn(), transaction.atomic():
        request_again(proofs, pinned_folders(edition), edition)
        request_for_class(assignment.course, edition)
        assignment.edition, assignment.scale = edition, {}
        assignment.save(update_fields=["edition", "scale", "first_release"])
        LabRun.objects.filter(cluster__student__classroom=assignment).update(edition=edition)
        LabRun.objects.filter(cluster__other_students__classroom=assignment).update(edition=edition)


def delete_unused() -> None:
    """Delete the editions that no assignment, live drill, run or frozen submission reads."""
    tables = (Assignment.objects, LiveDrill.objects, LabRun.objects, ArchivedRun.objects, FrozenSubmission.objects)
    used = {name for rows in tables for name in rows.order_by().values_list("edition", flat=True).distinct()}
    editions.delete_unused(used, WallClock().wall())
