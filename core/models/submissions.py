"""Copies of a student's work, which nothing that the student does later can change."""

import zlib
from typing import Any

from django.db import models

from core.lib.language import ENGLISH, language, marked
from core.models.classroom import AssignmentWork
from core.models.cluster import Cluster
from core.models.drills import ExamTask
from core.models.fields import JSONField, dump_json, load_json
from core.models.grades import GradeChange

COPY_DELAY_MAX = 5.0  # wall seconds


class FrozenSubmission(models.Model):
    """The work on an assignment, or on one task of an exam, at one time. Later work adds a row."""

    class Reason(models.TextChoices):
        CHECK = "check", marked("Check that earned points")
        HAND_IN = "hand-in", marked("Handed in")
        COLLECTION = "collection", marked("Work collected")
        CLOSING = "closing", marked("Assignment closed")
        EXAM = "exam", marked("Exam ended")
        REGRADE = "regrade", marked("Regraded")
        DELETION = "deletion", marked("Cluster deleted")

    student = models.ForeignKey(AssignmentWork, on_delete=models.CASCADE, related_name="frozen_submissions")
    task = models.ForeignKey(ExamTask, null=True, on_delete=models.CASCADE, related_name="frozen_submissions")
    attempt = models.PositiveSmallIntegerField(default=1)
    reason = models.CharField(max_length=10, choices=Reason)
    time = models.FloatField(help_text="wall-clock seconds")
    is_pending = models.BooleanField(
        default=False, db_index=True, help_text="an exam task lacks its verdict; other work lacks its cluster"
    )
    exercise = models.CharField(max_length=63, blank=True, help_text="empty for an empty cluster")
    edition = models.CharField(max_length=48, blank=True)
    exercise_digest = models.CharField(max_length=12, blank=True, help_text="of the files that decide its verdicts")
    regrade = models.ForeignKey(GradeChange, null=True, on_delete=models.SET_NULL, related_name="+")
    awaits_regrade = models.BooleanField(default=False, db_index=True, help_text="the check for `regrade` is queued")
    seed = models.BigIntegerField(default=0)
    source_id = models.BigIntegerField(null=True, help_text="ID of the student's cluster, which may have been deleted")
    signing_key = models.TextField(blank=True, help_text="of that cluster, for a regrade; never exported")
    has_teacher_faults = models.BooleanField(default=False)
    points = models.FloatField(default=0, help_text="of the run; an exam task has its own")
    copied = models.FloatField(null=True, help_text="wall-clock time at which the cluster was copied")
    steps = JSONField(default=dict, help_text="the records of the lab run")
    reports = JSONField(default=dict, help_text="language → the title, the text and the verdicts")
    timelines = JSONField(default=dict, help_text="language → the commands and, in a drill, the API writes")
    packed_files = models.BinaryField(default=b"", help_text="compressed JSON")
    cluster = models.BinaryField(null=True, help_text="a cluster file; null if no copy could be made")
    packed_values = models.BinaryField(
        default=b"", help_text="confidential values of the deleted cluster that it repeats"
    )
    staff_copies = models.ManyToManyField(Cluster, blank=True, related_name="copied_submissions")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"submission {self.pk} of student {self.student_id}"

    @property
    def is_late_copy(self) -> bool:
        """Whether the cluster can include changes from after the submission's time."""
        return self.copied is not None and self.copied > self.time + COPY_DELAY_MAX

    @property
    def files(self) -> dict[str, str]:
        """The files from the home directory, as `core.terminal.workstation.task_files` encodes them."""
        return load_json(zlib.decompress(self.packed_files).decode()) if self.packed_files else {}

    @files.setter
    def files(self, encoded: dict[str, str]) -> None:
        self.packed_files = zlib.compress(dump_json(encoded).encode())

    @property
    def report(self) -> dict[str, Any]:
        """The report in the reader's language."""
        return _translation(self.reports) or {}

    @property
    def verdicts(self) -> list[dict[str, Any]]:
        """The `name`, `met`, `points`, `maximum` and `goals` of each step."""
        return list(self.report.get("verdicts", ()))

    @property
    def timeline(self) -> list[dict[str, Any]]:
        """The `kind`, `seconds` and `text` of each entry."""
        return _translation(self.timelines) or []


def latest_submission(student: AssignmentWork, task: ExamTask | None = None) -> FrozenSubmission | None:
    """Return the newest submission of an assignment, or of one task of an exam."""
    return student.frozen_submissions.filter(task=task).last()


def kept_submission(task: ExamTask) -> FrozenSubmission | None:
    """Return the submission from before a reopening, if it has earned more than the last one."""
    is_better = task.kept_points > task.latest_points
    return task.frozen_submissions.filter(pk=task.kept_submission or 0).first() if is_better else None


def _translation(by_language: dict[str, Any]) -> Any:
    return by_language.get(language(), by_language.get(ENGLISH))
