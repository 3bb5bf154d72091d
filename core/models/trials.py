"""Chaos experiments, timed faults, and predictions of the impact of a fault."""

from django.db import models
from django.db.models import QuerySet

from core.models.cluster import Cluster
from core.models.fields import JSONField
from core.models.prepared import prepared


class ChaosExperiment(models.Model):
    """A running or finished chaos experiment. The row holds the remaining steps, so any worker can continue it."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="programmes")
    title = models.CharField(max_length=120)
    text = models.TextField(help_text="the source text of the experiment")
    began = models.FloatField(help_text="virtual seconds")
    ended = models.FloatField(null=True, help_text="virtual seconds; null while it is running")
    agenda = JSONField(default=list, help_text="remaining steps, in order")
    hides = JSONField(default=list, help_text="the hidden targets that have not been found yet")
    guesses = models.PositiveIntegerField(default=0, help_text="number of wrong answers about the hidden targets")

    class Meta:
        db_table = "core_programme"
        ordering = ["id"]
        verbose_name = "chaos experiment"

    def __str__(self) -> str:
        return self.title

    @classmethod
    def running(cls, cluster_id: int) -> ChaosExperiment | None:
        """Return the cluster's running experiment, or None. A cluster runs at most one at a time."""
        return next(iter(_running(cluster_id)), None)

    @classmethod
    def hidden(cls, cluster_id: int) -> list[str]:
        """The targets that a blind drill hides."""
        row = cls.running(cluster_id)
        return row.hides if row is not None else []


@prepared
def _running(cluster_id: int) -> QuerySet[ChaosExperiment]:
    return ChaosExperiment.objects.filter(cluster_id=cluster_id, ended=None)


class TimedFault(models.Model):
    """A fault that an instructor has added to a student's cluster. The cluster's driver starts and ends it.

    Unlike a chaos experiment, it is not shown on the dashboard, and a cluster can have several.
    """

    class State(models.TextChoices):
        SCHEDULED = "scheduled"
        ACTIVE = "active"
        ENDED = "ended"
        SKIPPED = "skipped"

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="timed_faults")
    key = models.CharField(max_length=32, help_text="the same in all clusters that got this fault")
    verb = models.CharField(max_length=32)
    target = models.CharField(max_length=320)
    peer = models.CharField(max_length=128, blank=True)
    starts = models.FloatField(help_text="virtual seconds")
    ends = models.FloatField(null=True, help_text="virtual seconds; null if it lasts until an instructor ends it")
    is_hidden = models.BooleanField(default=False)
    state = models.CharField(max_length=16, choices=State, default=State.SCHEDULED)
    undo = JSONField(default=list, blank=True, help_text="verb, target and argument of each action that ends it")
    refusal = models.TextField(blank=True, help_text="why it was skipped")

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return f"{self.verb} {self.target} {self.peer}".strip()

    @property
    def due(self) -> float | None:
        """The virtual time at which it has to be started or ended, if there is one."""
        if self.state == self.State.SCHEDULED:
            return self.starts
        return self.ends if self.state == self.State.ACTIVE else None

    @classmethod
    def unfinished(cls, cluster_id: int) -> list[TimedFault]:
        """Return the cluster's scheduled and active faults, oldest first."""
        return list(_unfinished(cluster_id))


@prepared
def _unfinished(cluster_id: int) -> QuerySet[TimedFault]:
    states = TimedFault.State.SCHEDULED, TimedFault.State.ACTIVE
    return TimedFault.objects.filter(cluster_id=cluster_id, state__in=states)


class Prediction(models.Model):
    """A user's guess at the impact of a fault, and the impact that was measured on a copy of the cluster."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="predictions")
    verb = models.CharField(max_length=32)
    target = models.CharField(max_length=320)
    peer = models.CharField(max_length=128, blank=True)
    time = models.FloatField(help_text="virtual seconds")
    guess = JSONField(default=dict, help_text="question → answer")
    bill = JSONField(null=True, help_text="the estimated impact report (core.cost); null if none was requested")

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return f"{self.verb} {self.target} {self.peer}".strip()
