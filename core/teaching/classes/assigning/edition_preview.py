"""What a regrade would change by moving an assignment to the current edition. It stores nothing."""

from collections.abc import Iterator
from difflib import unified_diff
from functools import partial
from pathlib import Path
from typing import NamedTuple

from core.models import ArchivedRun, Assignment, AssignmentWork, LabRun
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.grading import scores
from core.teaching.classes.submissions import answer_regrading, drill_regrading
from core.teaching.exams import regrading
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.points import maximum_of

DIFFED_FILES = (LESSON, CARD, "scripts.txt")


class GradePreview(NamedTuple):
    """The points of a student after the regrade, or None if they depend on a new check."""

    work: AssignmentWork
    points: float | None


class Preview(NamedTuple):
    """`changes` maps an exercise to its changed files, each with the lines of a diff. A new exercise has no files."""

    edition: str
    changes: dict[str, dict[str, list[str]]]
    maximum: float
    new_maximum: float
    grades: list[GradePreview]


def preview_of(assignment: Assignment) -> Preview | None:
    """Return None if the assignment has the current files and points."""
    changes = {name: _changed_files(*pair) for name, pair in pinning.changed_folders(assignment).items()}
    if not changes and not pinning.has_earlier_points(assignment):
        return None
    edition, maximum = pinning.newest_edition(assignment), assignments.choice_of(assignment).maximum
    if assignment.kind == "exam":
        works = assignment.students.filter(exams__tasks__in=regrading.outdated_tasks(assignment, "")).distinct()
        grades = [GradePreview(work, None) for work in works.select_related("enrollment")]
        return Preview(edition, changes, maximum, maximum, grades)
    lab = lab_named(assignment.lab)
    return Preview(edition, changes, maximum, maximum_of(lab), list(_changed_grades(assignment, lab)))


def _changed_files(pinned: Path | None, current: Path) -> dict[str, list[str]]:
    if pinned is None:
        return {}
    before, after = editions.files_of(pinned), editions.files_of(current)
    paths = [path for path in before | after if before.get(path) != after.get(path)]
    paths.sort(key=lambda path: path.name != LESSON)
    return {str(path): _diff(path, before.get(path, b""), after.get(path, b"")) for path in paths}


def _diff(path: Path, before: bytes, after: bytes) -> list[str]:
    if path.name.lower() not in DIFFED_FILES:
        return []
    old, new = (each.decode(errors="replace").splitlines() for each in (before, after))
    lines = list(unified_diff(old, new, n=1))[3:]  # without the headers
    return ["…" if line.startswith("@@") else line for line in lines]


def _changed_grades(assignment: Assignment, lab: Lab) -> Iterator[GradePreview]:
    judge = partial(answer_regrading.judged_records, earlier=assignments.lab_of(assignment) or lab, lab=lab)
    outdated = drill_regrading.outdated(assignment, lab) if lab.drill else []
    checked_again = set(assignment.students.filter(frozen_submissions__in=outdated))
    live = dict(LabRun.objects.filter(cluster__student__classroom=assignment).values_list("cluster__student", "steps"))
    works = assignment.students.exclude(maximum=None).select_related("enrollment").prefetch_related("archived_runs")
    for work in works.order_by("enrollment__name"):
        archived = [ArchivedRun(steps=judge(run.steps), ended=run.ended) for run in work.archived_runs.all()]
        current = [LabRun(steps=judge(live[work.pk]))] if work.pk in live else []
        attempts = scores.attempts_of(archived, current, lab, scale={})  # a regrade drops the pinned scale
        points = scores.regraded_points(work, attempts, maximum_of(lab))
        if work in checked_again:
            yield GradePreview(work, None)
        elif points != work.points:
            yield GradePreview(work, points)
