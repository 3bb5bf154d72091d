"""Requests a proof of each assigned or uploaded exercise that the upgrade can have broken.

The proofs take minutes, so `core.teaching.classes.waivers` runs them after the server has started.
"""

from pathlib import Path

from core.lib.instance.progress import Progress
from core.lib.releases import is_at_least
from core.models import Assignment, Course, ExerciseProof, FormerVersion, UpgradeStep
from core.models.turns import turn
from core.models.unreadable import skipping_unreadable
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.loader import CARD, lab_name
from core.teaching.exercise_format.loading.registry import (
    is_unchanged_built_in,
    list_exercises,
    uploads_folder,
)
from core.teaching.parsing.fields import find_file
from core.teaching.runs.activities import assigned_folders
from core.teaching.upgrade.conversion import RELEASE_FIELD
from core.teaching.upgrade.items import convert_each

FIRST_WITHOUT_LENIENCIES = "0.6.0"


def run(step: UpgradeStep, progress: Progress) -> None:
    """Request the proofs in the order in which they run. The pools of exams are large, so they come late."""
    assignments = sorted(Assignment.objects.exclude(edition=""), key=lambda each: (each.kind == "exam", -each.pk))
    if assignments:
        progress.step("selecting the exercises to check", len(assignments))
    convert_each(assignments, _request_assigned, progress)
    for upload in sorted(uploads_folder().glob("[!.]*")):
        with skipping_unreadable(str(upload)):
            for folder in list_exercises(upload, ""):
                with skipping_unreadable(str(folder)):
                    _request(folder)


def _request_assigned(assignment: Assignment) -> None:
    for folder in assigned_folders(assignment).values():
        with skipping_unreadable(str(folder)):
            if not is_unchanged_built_in(folder):
                _request(folder, assignment.edition, assignment.course)


def _request(folder: Path, edition: str = "", course: Course | None = None) -> None:
    files = editions.name_of([folder])
    release = RELEASE_FIELD.search(find_file(folder, CARD).read_text(errors="replace"))
    could_be_lenient = not is_at_least(release[1] if release else "", FIRST_WITHOUT_LENIENCIES)
    if could_be_lenient or FormerVersion.objects.filter(files=files).exists():
        fields = {"exercise": lab_name(folder), "edition": edition, "upgraded": WallClock().wall()}
        with turn():
            ExerciseProof.objects.get_or_create(fields, files=files, course=course)
