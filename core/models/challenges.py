"""Runs of challenges."""

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField


class ChallengeRun(models.Model):
    """The challenge that a cluster plays. The cluster's clock and journal hold the player's progress."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="challenge_run")
    challenge = models.CharField(max_length=63, help_text="the challenge's name")
    seed = models.PositiveIntegerField()
    began = models.FloatField(help_text="virtual time of the start")
    experiment = models.TextField(help_text="the chaos experiment, with its targets")
    kubernetes = JSONField(default=dict, help_text="outcome → the copy's requests in each second")

    def __str__(self) -> str:
        return f"{self.challenge} in {self.cluster}"
