"""Exams, and the events that the debrief of a drill lists."""

from django.conf import settings
from django.db import models

from core.models.classroom import AssignmentWork
from core.models.fields import JSONField
from core.models.labs import LabRun

DOWNTIME_MIN = 15.0  # wall seconds without a heartbeat after which the server counts as down
POINTS_PER_TASK = 2  # unless the exam is weighted


class DrillEvent(models.Model):
    """An entry of a debrief's timeline that the cluster's own history does not have."""

    class Kind(models.TextChoices):
        INJECTION = "injection"
        SYMPTOM = "symptom"
        COMMAND = "command"
        RECOVERY = "recovery"

    run = models.ForeignKey(LabRun, on_delete=models.CASCADE, related_name="events")
    kind = models.CharField(max_length=16, choices=Kind)
    time = models.FloatField(help_text="virtual seconds")
    revision = models.BigIntegerField(help_text="orders the entries, because a reset sets the clock back")
    text = models.TextField(blank=True)

    def __str__(self) -> str:
        return f"{self.kind} in run {self.run_id}"


class Exam(models.Model):
    """A timed set of drills. It belongs to a student, to a user, or else to the local user."""

    name = models.CharField(max_length=20, help_text="the kind of exam, such as cka or ckad-short")
    seed = models.BigIntegerField()
    owner = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    student = models.ForeignKey(AssignmentWork, null=True, on_delete=models.CASCADE, related_name="exams")
    prefix = models.CharField(max_length=63, help_text="the start of the names of its clusters")
    started = models.FloatField(help_text="wall-clock seconds")
    deadline = models.FloatField(help_text="wall-clock seconds")
    ended = models.FloatField(null=True, help_text="wall-clock seconds; null while it runs")
    first_ended = models.FloatField(null=True, help_text="when it first ended, if an instructor has reopened it")
    attempt = models.PositiveSmallIntegerField(default=1, help_text="the student's attempt that this exam is")
    heartbeat = models.FloatField(null=True, help_text="wall-clock time at which the server last kept its timer")
    is_paused = models.BooleanField(default=False, help_text="an instructor has paused the class")
    stopped_seconds = models.FloatField(default=0, help_text="downtime and pauses, which the deadline includes")
    browsers = JSONField(
        default=dict, blank=True, help_text="digest of a session → wall-clock time at which it opened the running exam"
    )

    def __str__(self) -> str:
        return f"{self.name} exam {self.pk}"

    def seconds_left(self, wall: float) -> float:
        """Return the time for which the learner can still work."""
        return max(0.0, self.deadline + self.stopped_for(wall) - wall) if self.ended is None else 0.0

    def seconds_spent(self, wall: float) -> float:
        """Return the time for which the timer has run."""
        until = self.ended or min(wall - self.stopped_for(wall), self.deadline)
        return max(0.0, until - self.started - self.stopped_seconds)

    def stopped_for(self, wall: float, downtime_min: float = DOWNTIME_MIN) -> float:
        """Return the seconds of downtime or pause that the deadline does not include yet."""
        if self.heartbeat is None or self.heartbeat >= self.deadline:
            return 0.0
        gap = max(0.0, wall - self.heartbeat)
        return gap if self.is_paused or gap > downtime_min else 0.0

    @property
    def handed_in(self) -> float | None:
        """The time that decides whether it is late. Reopening does not move it."""
        return self.first_ended or self.ended

    @property
    def edition(self) -> str:
        """The pinned edition of its assignment. A practice exam has none."""
        return self.student.classroom.edition if self.student else ""


class ExamTask(models.Model):
    """One drill of an exam. Its result outlives its cluster."""

    class Outcome(models.TextChoices):
        OPEN = "open", "the exam is running"
        WAITING = "waiting", "the repair is waiting for its check"
        PASSED = "passed", "the repair has passed"
        PARTIAL = "partial", "some goals of the task are met"
        FAILED = "failed", "the repair has failed"
        UNKNOWN = "unknown", "the check could not be evaluated"
        SKIPPED = "skipped", "the task has no cluster"
        BROKEN = "broken", "the drill could not be set up or read"
        OVERLOAD = "overload", "the learner's own workload exhausted the check"
        REVIEW = "review", "the set-up or the check failed, so an instructor decides"

    exam = models.ForeignKey(Exam, on_delete=models.CASCADE, related_name="tasks")
    number = models.PositiveSmallIntegerField()
    drill = models.CharField(max_length=63)
    domain = models.CharField(max_length=20)
    seed = models.BigIntegerField()
    maximum = models.PositiveSmallIntegerField(default=POINTS_PER_TASK, help_text="the points that it is worth")
    is_flagged = models.BooleanField(default=False, help_text="the learner wants to come back to it")
    run = models.OneToOneField(LabRun, null=True, on_delete=models.SET_NULL, related_name="exam_task")
    has_failed_set_up = models.BooleanField(default=False)
    outcome = models.CharField(max_length=8, choices=Outcome, default=Outcome.OPEN, db_index=True)
    is_diagnosed = models.BooleanField(default=False, help_text="a correct diagnosis has earned one of its points")
    stored_points = models.FloatField(null=True, help_text="replaces the points of its outcome until the next check")
    awarded = models.FloatField(null=True, help_text="points from an instructor, which replace those of the check")
    kept_points = models.FloatField(default=0, help_text="the best points from before the exam was reopened")
    kept_submission = models.BigIntegerField(null=True, help_text="ID of the frozen submission that earned those")
    is_dropped = models.BooleanField(default=False, help_text="its assignment has dropped it, so it earns all points")
    state = models.BinaryField(null=True, help_text="the cluster when the exam ended, until it is checked")
    credit = models.FloatField(default=0, help_text="the share of its points that a partial result earns")
    met = JSONField(default=list, blank=True, help_text="whether each goal is met")
    early_check = JSONField(default=dict, blank=True, help_text="a verdict from before the end, and its input's digest")
    suspended = models.FloatField(default=0, help_text="wall-clock time of the suspension that was last checked early")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["exam", "number"], name="one_task_per_number")]
        ordering = ["exam", "number"]

    def __str__(self) -> str:
        return f"task {self.number} of exam {self.exam_id}"

    @property
    def checked_points(self) -> float:
        """The points of the best check. Work after a reopening can only add to them."""
        return max(self.latest_points, self.kept_points)

    @property
    def latest_points(self) -> float:
        """The points of the last check. In private practice, what could not be set up or checked earns its points."""
        if self.stored_points is not None:
            return self.stored_points
        if self.outcome == self.Outcome.PARTIAL:
            return round(self.maximum * self.credit, 2)
        earns_all = self.outcome in (self.Outcome.PASSED, self.Outcome.UNKNOWN, self.Outcome.BROKEN)
        return self.maximum if earns_all else 0
