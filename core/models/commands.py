"""The server's log of what students enter in the terminal."""

from django.db import models

from core.models.cluster import Cluster


class StudentCommand(models.Model):
    """A command in the cluster of an assignment. A drill stores its commands as `DrillEvent` rows instead."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    time = models.FloatField(help_text="wall-clock seconds")
    text = models.TextField()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"command {self.pk} in cluster {self.cluster_id}"
