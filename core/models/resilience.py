"""The resilience reports that users run from the dashboard."""

from django.conf import settings
from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField


class ResilienceRun(models.Model):
    """One run. It belongs to a cluster or else to a user. On a private server, it can have neither."""

    class State(models.TextChoices):
        RUNNING = "running"
        FINISHED = "finished"
        CANCELED = "canceled"
        FAILED = "failed"

    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.CASCADE, related_name="+")
    owner = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    requester = models.CharField(max_length=40, help_text="the person whose share of CPU time the run uses")
    number = models.PositiveIntegerField()
    started = models.FloatField(help_text="wall-clock time")
    files = JSONField(default=list, help_text="the names of the uploaded files; empty for a copy of the cluster")
    state = models.CharField(max_length=8, choices=State, default=State.RUNNING)
    progress = JSONField(null=True, help_text="null while the run is queued")
    errors = JSONField(default=list, help_text="why the run failed, as pairs of a location and a message")
    report = JSONField(help_text="the report, or the rows that it has so far")
    diagrams = JSONField(null=True, help_text="the document of the Application view with the findings, by language")
    baseline = models.BinaryField(null=True, help_text="a cluster file of the state before the faults, for replays")
    manifests = models.BinaryField(null=True, help_text="the uploaded objects without the values of Secrets")
    signing_key = models.TextField(blank=True, help_text="of the baseline, because a cluster file has none")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["requester"], condition=models.Q(state="running"), name="one_running_report_per_person"
            )
        ]

    def __str__(self) -> str:
        return f"run {self.number}"

    @property
    def is_running(self) -> bool:
        """Whether the run is queued or in progress."""
        return self.state == self.State.RUNNING

    @property
    def is_finished(self) -> bool:
        """Whether the report is complete."""
        return self.state == self.State.FINISHED
