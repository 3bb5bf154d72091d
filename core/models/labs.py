"""Runs of labs, game days and demos."""

from typing import Any

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField
from core.models.prepared import prepared

EXPLANATIONS = "explanations"
"""The key in `LabRun.fog` with which a drill closes *Why?*, packets, predictions, forks, exports and chaos experiments."""
INTERNALS = "internals"
"""The key in `LabRun.fog` with which a drill hides the state of processes, machines and etcd members, and the faults."""
DEMO_PREFIX = "demo/"
"""Precedes the name of a demo where it is stored or listed among labs. No lab's name has a slash."""
COMPLETED = "completed"
UNFINISHED = "unfinished"
"""Keys of `DemoRun.acts` that keep a run's status when its script gains or loses scenes."""


class LabRun(models.Model):
    """One run of a lab, in a cluster of its own. All that a student did is here as soon as it is done."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="run")
    lab = models.CharField(max_length=63, help_text="the lab's name")
    edition = models.CharField(
        max_length=48, blank=True, default="", help_text="the pinned copy that the lab is read from"
    )
    moved = models.FloatField(default=0, help_text="wall-clock time at which the student reached this step")
    step = models.PositiveSmallIntegerField(default=0, help_text="the student's current step")
    steps = JSONField(
        default=dict,
        help_text="step id → its start, answer, number of attempts and hints, and time of completion",
    )
    fog = JSONField(default=dict, help_text="hidden component → why the student cannot inspect it yet")
    has_teacher_faults = models.BooleanField(
        default=False,
        help_text="an instructor may have injected a fault; if not, grading skips the search for one",
    )

    checks_files = models.BooleanField(
        default=False,
        help_text="its grade can depend on files in containers or on nodes, so an instructor gets no shell",
    )

    def __str__(self) -> str:
        return f"{self.lab} in {self.cluster}"

    @classmethod
    def of(cls, cluster: Cluster) -> LabRun | None:
        """Return the cluster's run as it is now, or None."""
        for run in _runs(cluster.pk):
            run.cluster = cluster
            return run
        return None


@prepared
def _runs(cluster_id: int) -> models.QuerySet[LabRun]:
    return LabRun.objects.filter(cluster_id=cluster_id)


class ExperimentRun(models.Model):
    """One attempt at a game day's experiment. It is no part of the cluster, so it outlives a rewind."""

    run = models.ForeignKey(LabRun, on_delete=models.CASCADE, related_name="experiments")
    number = models.PositiveIntegerField(help_text="the position among the attempts of the lab run, from 1")
    began = models.FloatField(help_text="virtual time at which the chaos experiment started")
    requested = models.FloatField(default=0, help_text="wall-clock time of the start; 0 if it is unknown")
    checkpoint = models.BigIntegerField(help_text="ID of the checkpoint from just before, which may have been deleted")
    design = JSONField(default=dict, help_text="object → field → value, at the start")
    outcome = JSONField(null=True, help_text="what was measured on a copy of the cluster; null until then")
    is_over = models.BooleanField(default=False, help_text="the chaos experiment has ended in the student's cluster")

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["run", "number"], name="one_experiment_run_per_number")]
        verbose_name = "game day run"

    def __str__(self) -> str:
        return f"run {self.number} of {self.run}"


class DemoRun(models.Model):
    """A demo that runs in its own cluster: its position in the script, and the checkpoints for going back."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="showing")
    script = models.CharField(max_length=63, help_text="the script's name")
    edition = models.CharField(max_length=16, blank=True, help_text="a hash of the script's commands, if known")
    act = models.PositiveSmallIntegerField(default=0, help_text="the last scene that was started")
    line = models.PositiveSmallIntegerField(default=0, help_text="number of completed actions in that scene")
    busy = models.BooleanField(default=False, help_text="the next action is in progress")
    claimed = models.FloatField(default=0, help_text="wall-clock time at which it last became busy")
    waits = models.FloatField(
        null=True, help_text="virtual time at which the next action started to wait; null if it is not waiting"
    )
    problem = models.TextField(blank=True, help_text="why the scene cannot continue")
    acts = JSONField(default=dict, help_text="scene number → the checkpoint before it, and its output")
    known = JSONField(default=dict, help_text="values that the script has named")
    since = JSONField(default=dict, help_text="position of the script's last change")
    request = models.CharField(max_length=16, blank=True, help_text="the presenter's move, until it has been made")
    left_at = models.PositiveSmallIntegerField(null=True, help_text="the first scene with changes by the presenter")
    is_off_script = models.BooleanField(default=False, help_text="the presenter has interrupted the current scene")
    pauses = models.BooleanField(null=True, help_text="whether scenes pause the clock, if the presenter has chosen")

    class Meta:
        db_table = "core_showing"
        verbose_name = "demo"

    def __str__(self) -> str:
        return f"{self.script} in {self.cluster}"

    def latest(self, name: str) -> dict[str, Any]:
        """Return a value that only the scenes that change it store."""
        records = (self.acts.get(str(scene), {}) for scene in range(self.act, -1, -1))
        return next((record[name] for record in records if name in record), {})

    def variables(self) -> dict[str, str]:
        """Return the shell variables of the script."""
        return dict(self.latest("shell").get("variables", {}))

    def files(self) -> dict[str, str]:
        """Return the encoded home directory of the script."""
        return self.latest("files")

    def as_run(self) -> LabRun:
        """Return an unsaved run that has an empty record for each scene that was started."""
        return LabRun(lab=DEMO_PREFIX + self.script, steps={scene: {} for scene in (*self.acts, str(self.act))})


class Edition(models.Model):
    """The files of the exercises that an assignment or a practice run has pinned."""

    name = models.CharField(max_length=32, unique=True, help_text="a hash of the files")
    archive = models.BinaryField(help_text="a zip file with a folder for each exercise")
    pinned = models.FloatField(help_text="wall-clock time at which an assignment last pinned it")

    def __str__(self) -> str:
        return self.name
