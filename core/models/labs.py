"""Somebody's way through a lab."""

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField


class LabRun(models.Model):
    """One run of a lab, in a cluster of its own. All that a student did is here as soon as it is done."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="run")
    lab = models.CharField(max_length=63, help_text="the lab's name")
    moved = models.FloatField(default=0, help_text="wall seconds at which the student came to this step")
    step = models.PositiveSmallIntegerField(default=0, help_text="where the student is")
    steps = JSONField(
        default=dict,
        help_text="title of a step → where it began, the answer, how many tries and hints, when it was passed",
    )
    fog = JSONField(default=dict, help_text="part of the cluster → why the student may not look into it yet")
    has_teacher_faults = models.BooleanField(
        default=False,
        help_text="a teacher may have injected a fault; if not, judging need not search the journal for one",
    )

    def __str__(self) -> str:
        return f"{self.lab} in {self.cluster}"


class Showing(models.Model):
    """A stage script that is shown on a cluster of its own: how far it is, and what it needs to go on and back."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="showing")
    script = models.CharField(max_length=63, help_text="the script's name")
    act = models.PositiveSmallIntegerField(default=0, help_text="the last that was begun")
    line = models.PositiveSmallIntegerField(default=0, help_text="how many of its deeds are done")
    busy = models.BooleanField(default=False, help_text="a page does the next one right now")
    waits = models.FloatField(null=True, help_text="virtual seconds since which the next one waits; null: it does not")
    problem = models.TextField(blank=True, help_text="why the act cannot go on")
    acts = JSONField(default=dict, help_text="number of an act → the moment before it, and what was said in it")
    known = JSONField(default=dict, help_text="what was given a name")
    since = JSONField(default=dict, help_text="where the last change by the script was")

    def __str__(self) -> str:
        return f"{self.script} in {self.cluster}"
