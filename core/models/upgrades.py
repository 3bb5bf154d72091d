"""Conversions of stored data that are still to be run, and what they record about exercises."""

from django.db import models

from core.models.fields import JSONField


class UpgradeStep(models.Model):
    """A conversion that needs today's code, so a migration can only request it. `core.teaching.upgrade` runs it."""

    name = models.CharField(max_length=64, primary_key=True, help_text="a module of core.teaching.upgrade")
    data = JSONField(default=dict, blank=True, help_text="values of dropped columns, and what is already converted")

    def __str__(self) -> str:
        return self.name


class FormerVersion(models.Model):
    """The hashes of an exercise before and after its conversion. Submitted files and `--labs` folders keep the former."""

    exercise = models.CharField(max_length=255, db_index=True)
    files = models.CharField(max_length=32, help_text="a hash of the converted files")
    digest = models.CharField(max_length=12, help_text="the `Lab.edition` of the converted files")
    former_files = models.CharField(max_length=32, unique=True)
    former_digest = models.CharField(max_length=12)

    def __str__(self) -> str:
        return f"{self.exercise} {self.former_digest}"


class ExerciseProof(models.Model):
    """The proof of a stored exercise after an upgrade, for one class. One that finds nothing is deleted."""

    class State(models.TextChoices):
        WAITING = "waiting", "the proof has yet to run"
        FAILED = "failed", "the students who have worked since the upgrade have yet to get their points"
        DONE = "done", "those students have their points"

    exercise = models.CharField(max_length=63, db_index=True)
    files = models.CharField(max_length=32, help_text="a hash of the exercise's files")
    course = models.ForeignKey(
        "Course",
        models.CASCADE,
        null=True,
        related_name="+",
        help_text="whose images and kit it uses; null for an upload",
    )
    edition = models.CharField(max_length=48, blank=True, help_text="one that has the files; empty for an upload")
    upgraded = models.FloatField(help_text="wall-clock time of the upgrade")
    state = models.CharField(max_length=8, choices=State, default=State.WAITING)
    failures = JSONField(default=list, blank=True, help_text="the step, its title, the problem, and if it is waived")
    can_start = models.BooleanField(default=True, help_text="whether the exercise's first cluster can be created")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["files", "course"], name="one_proof_for_each_class")]

    def __str__(self) -> str:
        return f"proof of {self.exercise}"

    @property
    def waived_steps(self) -> set[str]:
        """The ids of the steps whose points a student gets without passing them."""
        return {failure["step"] for failure in self.failures if failure["is_waived"]}

    @property
    def failed_titles(self) -> list[str]:
        """The titles of the steps that fail."""
        return [failure["title"] for failure in self.failures if failure["step"]]
