"""Pins the added exercises of the assignments in `step.data["assignments"]`, whose release stored no editions.

It runs after `stored_exercises`, so every source except a folder that `--labs` names is already converted.
"""

import tempfile
from pathlib import Path

from django.conf import settings

from core.lib.instance.progress import Progress
from core.models import Assignment, UpgradeStep
from core.teaching.classes.assigning import pinning
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import folders
from core.teaching.runs.activities import activities, assigned_folders
from core.teaching.upgrade.items import convert_each
from core.teaching.upgrade.stored_folders import convert_folders


def run(step: UpgradeStep, progress: Progress) -> None:
    """Pin the exercises that an assignment uses and its edition lacks."""
    assignments = Assignment.objects.filter(pk__in=step.data["assignments"])
    progress.step("copying the exercises of the oldest assignments", len(assignments))
    convert_each(assignments, _pin_missing, progress)


def _pin_missing(assignment: Assignment) -> None:
    used = activities()[assignment.kind].exercise_names(assignment, assignment.edition)
    pinned = assigned_folders(assignment)
    current = {lab_name(folder): folder for folder in reversed(list(folders()))}
    missing = [current[name] for name in (used - pinned.keys()) & current.keys()]
    if missing:
        with tempfile.TemporaryDirectory() as temporary:
            copies = [_converted(folder, Path(temporary, folder.name)) for folder in missing]
            pinning.move(assignment, [*pinned.values(), *copies])


def _converted(folder: Path, home: Path) -> Path:
    """Return the folder, or a converted copy in `home` if it is the instructor's own."""
    if folder.parent not in map(Path, settings.LABS):
        return folder
    editions.write({folder.name / path: content for path, content in editions.files_of(folder).items()}, home)
    convert_folders(home)
    return home / folder.name
