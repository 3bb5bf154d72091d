"""The commands of students that their teammates and the staff of their class can read, and the projected terminal."""

from datetime import UTC, datetime

from django.db import models

from core.models.classroom import Course, Enrollment
from core.models.cluster import Cluster
from core.models.commands import STATUS_HELP

KEPT_DAYS = 14
KEPT_SECONDS = KEPT_DAYS * 86_400
STOPPED_BY_KEY = (130, 148)  # the exit statuses after Ctrl-C and Ctrl-Z
FAILED = models.Q(status__gt=0) & ~models.Q(status__in=STOPPED_BY_KEY)
"""`WatchedCommand.has_failed` as a filter."""


class WatchedCommand(models.Model):
    """A command of a student who has been told that others can read it. An exam stores none."""

    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="watched_commands")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    wall = models.FloatField(db_index=True, help_text="wall-clock time at which the shell read it")
    time = models.FloatField(help_text="virtual seconds")
    revision = models.BigIntegerField(default=0, help_text="orders it among the API writes")
    text = models.TextField()
    key = models.CharField(max_length=32, default="", help_text="finds it for its further lines, status and output")
    status = models.SmallIntegerField(null=True, blank=True, help_text=STATUS_HELP)

    class Meta:
        indexes = [models.Index(fields=["cluster", "wall"], name="watched_commands_of_cluster")]
        ordering = ["wall", "pk"]

    def __str__(self) -> str:
        return f"command {self.pk} in cluster {self.cluster_id}"

    @property
    def entered(self) -> datetime:
        """When the shell read it."""
        return datetime.fromtimestamp(self.wall, UTC)

    @property
    def has_failed(self) -> bool:
        """Whether it ended with an error. A command that the student has stopped did not fail."""
        return bool(self.status) and self.status not in STOPPED_BY_KEY


class Projection(models.Model):
    """An instructor's request to show a student's terminal in the room view. A class has at most one."""

    class Consent(models.TextChoices):
        ASKED = "asked"
        UNNAMED = "unnamed"
        NAMED = "named"
        REFUSED = "refused"  # or withdrawn

    course = models.OneToOneField(Course, on_delete=models.CASCADE, related_name="+")
    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="projections")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    requested = models.FloatField(help_text="wall-clock seconds")
    consent = models.CharField(max_length=8, choices=Consent, default=Consent.ASKED)
    level = models.CharField(max_length=16, blank=True, default="", help_text="the student's view of the diagram")

    def __str__(self) -> str:
        return f"the projected terminal of {self.course}"

    @property
    def has_consent(self) -> bool:
        """Whether the student has agreed, and has not withdrawn."""
        return self.consent in (self.Consent.UNNAMED, self.Consent.NAMED)
