"""Exams as assignments of a class."""

from contextlib import suppress
from pathlib import Path
from typing import ClassVar

from django.http import Http404
from django.urls import reverse

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, ExamTask
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.exams import plans
from core.teaching.exams.ending import UNDECIDED, end
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.results import result_of_exam, tasks_to_review
from core.teaching.exams.running import open_task, start_exam
from core.teaching.exams.weighted import TOTAL_POINTS
from core.teaching.exercise_format.loading.registry import current_folders, drill_pool, pinned_folders
from core.teaching.runs.activities import Activity, Choice, Score


class ExamActivity(Activity):
    """The timer starts when a student opens the assignment. Each student gets the variants of their own seed."""

    kind: ClassVar[str] = "exam"
    label: ClassVar[str] = marked("Exam")

    def choices(self) -> list[Choice]:
        """Return the full and the short exam of each curriculum."""
        return [Choice(kind.name, kind.title, TOTAL_POINTS) for kind in FORMATS.values()]

    def assigned_choice(self, assignment: Assignment) -> Choice | None:
        """Return the maximum that every student of the assignment has."""
        if (kind := FORMATS.get(assignment.lab)) is None:
            return None
        return Choice(kind.name, kind.title, plans.maximum_of(kind, assignment))

    def sources(self, name: str) -> list[Path]:
        """Return the pool of a draw, which has no added drill."""
        return list(current_folders(drill_pool()).values())

    def exercise_names(self, assignment: Assignment, edition: str = "") -> set[str]:
        """Return the chosen tasks or the pool, and every task that a student has."""
        started = ExamTask.objects.filter(exam__student__classroom=assignment).values_list("drill", flat=True)
        return {*(assignment.exam_tasks or drill_pool(edition)), *started}

    def assigned_sources(self, assignment: Assignment) -> list[Path]:
        """A task whose original is gone keeps its pinned copy."""
        used = self.exercise_names(assignment)
        folders = pinned_folders(assignment.edition) | current_folders(used)
        return [folder for name, folder in folders.items() if name in used]

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Start the timer, and set up the first task. If that fails, the student can try again on the exam's page."""
        if name not in FORMATS:
            raise Http404
        exam = work.exams.filter(attempt=work.attempt).first() or start_exam(
            FORMATS[name], seed, student=work, prefix=cluster_name, seen=_seen_in_exams(work)
        )
        exam.student = work
        with suppress(BadCluster):
            open_task(exam.tasks.get(number=1))

    def url(self, work: AssignmentWork) -> str | None:
        """Return the exam's page."""
        exam = work.exams.filter(attempt=work.attempt).first()
        return reverse("exam", args=[exam.pk]) if exam else None

    def score(self, work: AssignmentWork) -> Score | None:
        """Return the points of the best attempt. Those of an attempt are 0 until it ends."""
        results = [(result_of_exam(exam), exam) for exam in work.exams.order_by("-attempt")]
        if not results:
            return None
        result, exam = max(results, key=lambda pair: pair[0].total.earned)
        seconds = exam.seconds_spent(WallClock().wall())
        needs_review = tasks_to_review(work.pk).exists()
        return Score(result.total.earned, result.total.maximum, seconds, result.is_final, exam.handed_in, needs_review)

    def is_busy(self, work: AssignmentWork) -> bool:
        """Return whether an exam is running, or is waiting for its checks."""
        return work.exams.filter(tasks__outcome__in=UNDECIDED).exists()

    def finish(self, work: AssignmentWork) -> None:
        """End the exam. The points follow when its tasks are checked."""
        for exam in work.exams.all():
            end(exam)


def _seen_in_exams(work: AssignmentWork) -> set[str]:
    """Return the tasks that the student has opened in the earlier attempts and exams of the class."""
    tasks = ExamTask.objects.filter(exam__student__enrollment=work.enrollment_id).exclude(exam__ended=None)
    return set(tasks.exclude(outcome=ExamTask.Outcome.SKIPPED).values_list("drill", flat=True))
