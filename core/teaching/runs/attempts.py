"""Reads a visitor's attempts at labs, demos, drills, game days and exam tasks.

A student's attempts are those in the class. Visitors without a login share the attempts that have no owner.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.db.models import F, Q

from core.models import ArchivedRun, DemoRun, Exam, ExamTask, ExperimentRun, LabRun
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.policy import policy_of
from core.teaching.runs.result import Status
from core.web.common.access.visitor import Visitor

Outcome = ExamTask.Outcome
EXAM_STATUSES: dict[str, Status] = {
    Outcome.PASSED: Status.PASSED,
    Outcome.PARTIAL: Status.FAILED,
    Outcome.FAILED: Status.FAILED,
    Outcome.OVERLOAD: Status.FAILED,
}


@dataclass(frozen=True, slots=True)
class Attempt:
    """A run outside an exam. `cluster` is the name of its cluster, or empty after the cluster is deleted.

    `worked` is the wall-clock time of the last work. A demo has none, so watching one does not move you in the course.
    `first_release` is that of its assignment, if it has one.
    """

    run: LabRun
    cluster: str = ""
    worked: float = 0
    archived_experiments: Sequence[ExperimentRun] = ()
    first_release: str = ""

    @property
    def lab(self) -> Lab | None:
        """The exercise in the run's edition, or None if it cannot be read."""
        try:
            return lab_named(self.run.lab, edition=self.run.edition)
        except UnknownLab:
            return None

    @property
    def release(self) -> str | None:
        """The release of the exercise before any regrade, or None if it cannot be read."""
        if self.first_release:
            return self.first_release
        lab = self.lab
        return lab.release if lab else None

    def experiments(self) -> list[ExperimentRun]:
        """Return the runs of a game day's experiment."""
        return list(self.run.experiments.all() if self.run.pk else self.archived_experiments)


def attempts_of(visitor: Visitor) -> Iterator[Attempt]:
    """Yield the archived attempts and then those that have a cluster, each oldest first."""
    for archived in ArchivedRun.objects.filter(_owned_by(visitor)).select_related("student__classroom").order_by("pk"):
        run = archived.as_run()
        run.edition = archived.student.classroom.edition if archived.student else archived.edition
        first_release = archived.student.classroom.first_release if archived.student else ""
        yield Attempt(run, "", _last_step_time(archived), archived.experiment_runs(), first_release)
    clusters = _in_own_cluster(visitor)
    runs = LabRun.objects.filter(clusters, exam_task=None).select_related("cluster").order_by("pk")
    for current in runs.annotate(first_release=F("cluster__student__classroom__first_release")):
        worked = current.moved or current.cluster.started
        yield Attempt(current, current.cluster.name, worked, first_release=current.first_release or "")
    for demo in DemoRun.objects.filter(clusters).select_related("cluster").order_by("pk"):
        yield Attempt(demo.as_run(), demo.cluster.name)


def exam_results_of(visitor: Visitor) -> Iterator[tuple[str, Status]]:
    """Yield the name and the status of each exam task that the visitor has opened.

    The status is NEW while the result is undecided, or while the instructor holds it back.
    """
    now = WallClock().wall()
    exams = Exam.objects.filter(_owned_by(visitor)).select_related("student__classroom__course")
    is_held = {exam.pk: policy_of(exam.student).holds_debrief(now) for exam in exams}
    tasks = ExamTask.objects.filter(exam__in=list(is_held))
    opened = tasks.exclude(run=None, outcome__in=(Outcome.OPEN, Outcome.SKIPPED, Outcome.BROKEN))
    for exam_id, name, outcome in opened.values_list("exam", "drill", "outcome"):
        yield name, Status.NEW if is_held[exam_id] else EXAM_STATUSES.get(outcome, Status.NEW)


def _owned_by(visitor: Visitor) -> Q:
    if visitor.enrollment:
        return Q(student__enrollment=visitor.enrollment)
    return Q(owner=visitor.user, student=None)


def _in_own_cluster(visitor: Visitor) -> Q:
    if visitor.enrollment:
        return Q(cluster__student__enrollment=visitor.enrollment)
    outside_classes = Q(cluster__student=None, cluster__other_students=None, cluster__team=None)
    return outside_classes & Q(cluster__owner=visitor.user, cluster__tried_draft=None)


def _last_step_time(archived: ArchivedRun) -> float:
    """The records have only virtual times. Those start near the wall clock, but can run ahead of it."""
    times = [record["began"]["time"] for record in archived.steps.values() if "began" in record]
    return float(min(max(times, default=0), archived.ended))
