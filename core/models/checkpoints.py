"""A cluster as it was, to go back to."""

from django.db import models

from core.lib.language import noted
from core.models.cluster import Cluster


class SavedCheckpoint(models.Model):
    """A saved state of a cluster: a file as `core.simulator.engine.history.clusterfile` writes it, and its metadata.

    A migration that changes what rows hold has to raise the version of that format: these are rows, too.
    """

    class Why(models.TextChoices):
        BEGUN = "begun", noted("initial state")
        FAULT = "fault", noted("before a fault")
        ASKED = "asked", noted("saved manually")
        RESET = "reset", noted("before a reset")
        TIME = "time", noted("periodic checkpoint")

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="checkpoints")
    time = models.FloatField(help_text="virtual seconds")
    revision = models.BigIntegerField(
        help_text="etcd revision at the checkpoint; it never decreases, even after a reset"
    )
    seq = models.BigIntegerField(help_text="number of the newest journal entry at the checkpoint")
    why = models.CharField(max_length=8, choices=Why)
    about = models.CharField(max_length=200, blank=True, help_text="short description")
    size = models.PositiveIntegerField(help_text="bytes")
    packed = models.BinaryField()

    class Meta:
        ordering = ["cluster", "id"]

    def __str__(self) -> str:
        return f"{self.cluster} at revision {self.revision}"
