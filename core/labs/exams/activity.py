"""Exams as assignments of a class."""

from contextlib import suppress
from pathlib import Path
from typing import ClassVar

from django.http import Http404
from django.urls import reverse

from core.engine.clock import WallClock
from core.engine.creation.clusters import BadCluster
from core.labs.exams.ending import UNDECIDED, end
from core.labs.exams.formats import FORMATS
from core.labs.exams.results import POINTS_PER_TASK, result_of_exam, tasks_to_review
from core.labs.exams.running import drill_domains, open_task, start_exam
from core.labs.loading.private_uploads import private_names
from core.labs.loading.registry import added_labs
from core.labs.runs.activities import Activity, Choice, Score
from core.language import marked
from core.models import Student


class ExamActivity(Activity):
    """The timer starts when a student opens the assignment. Each student gets the tasks of their own seed."""

    kind: ClassVar[str] = "exam"
    label: ClassVar[str] = marked("Exam")

    def choices(self) -> list[Choice]:
        """Return the exams that have tasks."""
        domains = drill_domains()
        sizes = ((kind, kind.counts(domains).total()) for kind in FORMATS.values())
        return [Choice(kind.name, kind.title, POINTS_PER_TASK * size) for kind, size in sizes if size]

    def sources(self, name: str) -> list[Path]:
        """Return the added drills that are not private. An empty edition keeps later uploads out of the exam."""
        private = private_names()
        return [folder for folder, lab in added_labs().items() if lab.drill and lab.name not in private]

    def start(self, name: str, student: Student, seed: int, cluster_name: str) -> None:
        """Start the timer, and set up the first task. If that fails, the student can try again on the exam's page."""
        if name not in FORMATS:
            raise Http404
        exam = student.exams.filter(attempt=student.attempt).first() or start_exam(
            FORMATS[name], seed, student=student, prefix=cluster_name
        )
        exam.student = student
        with suppress(BadCluster):
            open_task(exam.tasks.get(number=1))

    def url(self, student: Student) -> str | None:
        """Return the exam's page."""
        exam = student.exams.filter(attempt=student.attempt).first()
        return reverse("exam", args=[exam.pk]) if exam else None

    def score(self, student: Student) -> Score | None:
        """Return the points of the best attempt. Those of an attempt are 0 until it ends."""
        results = [(result_of_exam(exam), exam) for exam in student.exams.order_by("-attempt")]
        if not results:
            return None
        result, exam = max(results, key=lambda pair: pair[0].total.earned)
        seconds = exam.seconds_spent(WallClock().wall())
        needs_review = tasks_to_review(student.pk).exists()
        return Score(result.total.earned, result.total.maximum, seconds, result.is_final, exam.ended, needs_review)

    def is_busy(self, student: Student) -> bool:
        """Return whether an exam is running, or is waiting for its checks."""
        return student.exams.filter(tasks__outcome__in=UNDECIDED).exists()

    def finish(self, student: Student) -> None:
        """End the exam. The points for the repairs follow when they are checked."""
        for exam in student.exams.all():
            end(exam)
