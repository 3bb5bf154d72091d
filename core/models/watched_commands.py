"""The commands of students that their teammates and the staff of their class can read."""

from django.db import models

from core.models.classroom import Enrollment
from core.models.cluster import Cluster


class WatchedCommand(models.Model):
    """A command of a student who has been told that others can read it. An exam stores none."""

    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="watched_commands")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    wall = models.FloatField(db_index=True, help_text="wall-clock time at which the shell read it")
    time = models.FloatField(help_text="virtual seconds")
    text = models.TextField()
    terminal = models.CharField(max_length=32, blank=True, default="", help_text="identifies the shell that read it")
    status = models.SmallIntegerField(null=True, blank=True, help_text="the exit status; null if it is unknown")

    class Meta:
        indexes = [models.Index(fields=["cluster", "wall"], name="watched_commands_of_cluster")]
        ordering = ["wall", "pk"]

    def __str__(self) -> str:
        return f"command {self.pk} in cluster {self.cluster_id}"
