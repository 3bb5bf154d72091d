"""The server's log of what students and other users enter in the terminal."""

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField

STATUS_HELP = "the exit status; null if it is unknown"


class StudentCommand(models.Model):
    """A command in the cluster of an assignment. A drill stores its commands as `DrillEvent` rows instead."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    time = models.FloatField(help_text="wall-clock seconds")
    text = models.TextField()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"command {self.pk} in cluster {self.cluster_id}"


class UserCommand(models.Model):
    """A command of a user who is not a student. Only that user's editor of exercises reads it."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    home = models.ForeignKey("Home", on_delete=models.CASCADE, related_name="+")
    time = models.FloatField(help_text="virtual seconds")
    seq = models.BigIntegerField(help_text="last journal entry before the command")
    text = models.TextField()
    directory = models.TextField(help_text="the working directory")
    files = JSONField(default=dict, help_text="the home files that it names: path → text, or null if it is not stored")
    terminal = models.CharField(max_length=32, blank=True, default="", help_text="identifies the shell that read it")
    status = models.SmallIntegerField(null=True, blank=True, help_text=STATUS_HELP)
    has_error = models.BooleanField(default=False, help_text="whether it printed an error of kubectl")
    has_input = models.BooleanField(default=False, help_text="whether it read from the keyboard")
    is_mistake = models.BooleanField(default=False, help_text="whether its output reported a typo")
    start_revision = models.BigIntegerField(null=True, blank=True, help_text="the cluster's revision when it started")
    end_revision = models.BigIntegerField(null=True, blank=True, help_text="the cluster's revision when it ended")
    container_lines = JSONField(default=list, blank=True, help_text="the commands typed in a container that it opened")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"command {self.pk} in cluster {self.cluster_id}"
