"""The history of grades, the results of runs whose clusters were deleted, and reviews of mistakes."""

from django.conf import settings
from django.db import models

from core.lib.language import marked
from core.models.classroom import Assignment, AssignmentWork, Enrollment, Week
from core.models.fields import JSONField
from core.models.labs import DemoRun, ExperimentRun, LabRun


class GradeChange(models.Model):
    """What an instructor changed for one student or, without `student`, for all. A row is never edited."""

    class Action(models.TextChoices):
        OVERRIDE = "override", marked("Manual grade")
        EXCUSE = "excuse", marked("Excused")
        INCLUDE = "include", marked("No longer excused")
        REGRADE = "regrade", marked("Regraded")
        TIME = "time", marked("Extra minutes")
        ATTEMPT = "attempt", marked("Allowed attempts")
        EXTEND = "extend", marked("Extension")
        REVIEW = "review", marked("Review of task")
        TASK = "task", marked("Points of task")
        DROP = "drop", marked("Task dropped")
        RESTORE = "restore", marked("Task counted again")
        REOPEN = "reopen", marked("Exam reopened")
        WRITTEN = "written", marked("Written answer")
        COLLECT = "collect", marked("Work collected")
        MAXIMUM = "maximum", marked("Maximum points")
        OPENS = "opens", marked("Opening date")
        DUE = "due", marked("Due date")
        CLOSES = "closes", marked("Closing date")
        DEBRIEFS = "debriefs", marked("Debrief date")
        CAMPUS = "campus", marked("Campus login required")
        ANY_LOGIN = "any-login", marked("Campus login no longer required")
        ANSWERS = "answers", marked("Attempts per question")
        WEIGHT = "weight", marked("Weight")
        ADD = "add", marked("Exercise added")
        REMOVE = "remove", marked("Exercise removed")
        OPEN_BOOK = "open-book", marked("Open-book exam")
        CLOSED_BOOK = "closed", marked("Closed-book exam")
        BY_WEEK = "by-week", marked("Grade by week")
        BY_POINTS = "by-points", marked("Grade by points")
        RULES = "rules", marked("Switched to the current grading rules")
        WAIT = "wait", marked("Waited for a busy server")
        PREPARE = "prepare", marked("Do it for me turned on")
        NO_PREPARE = "no-prepare", marked("Do it for me turned off")

    assignment = models.ForeignKey(Assignment, null=True, on_delete=models.CASCADE, related_name="changes")
    week = models.ForeignKey(Week, null=True, on_delete=models.CASCADE, related_name="changes")
    student = models.ForeignKey(AssignmentWork, null=True, on_delete=models.CASCADE, related_name="changes")
    time = models.FloatField(help_text="wall-clock seconds")
    author = models.CharField(max_length=200, blank=True, help_text="a user name; empty on a server without logins")
    action = models.CharField(max_length=10, choices=Action)
    detail = models.CharField(max_length=100, blank=True, help_text="the values before and after")
    note = models.TextField(blank=True)

    def __str__(self) -> str:
        return f"{self.action} in {self.week or self.assignment}"


class TotalChange(models.Model):
    """The entry in a student's grade history for an upgrade that has changed the class's grading rules."""

    class Cause(models.TextChoices):
        NOT_DUE = "not-due", marked("Work that is neither due nor finished no longer counts.")
        EARLY = "finished", marked("Finished work counts even before it opens.")
        MINUTES = "minutes", marked("The exercises of a week count by their minutes instead of their points.")
        MISSED = "missed", marked("Missing work gets 0 instead of no grade.")
        UNOPENED = "unopened", marked("A learning platform gets no grade for unfinished work that has not opened.")

    enrollment = models.OneToOneField(Enrollment, on_delete=models.CASCADE, related_name="total_change")
    time = models.FloatField(help_text="wall-clock seconds")
    before = JSONField(help_text="the fields of `week_grades.Total`")
    after = JSONField(help_text="like `before`")
    grades = JSONField(default=list, help_text="week number or title, and both percentages, of each changed grade")
    causes = JSONField(default=list, help_text="values of `Cause`")

    def __str__(self) -> str:
        return f"changed total of {self.enrollment}"


class ArchivedRun(models.Model):
    """The records of a `LabRun` without its cluster. It belongs to a student, to a user, or else to the local user."""

    owner = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    student = models.ForeignKey(AssignmentWork, null=True, on_delete=models.CASCADE, related_name="archived_runs")
    lab = models.CharField(max_length=63)
    edition = models.CharField(max_length=48, blank=True, default="", help_text="that of a run outside a class")
    steps = JSONField(default=dict)
    experiments = JSONField(default=list, help_text="the number and the outcome of each run of a game day")
    ended = models.FloatField(default=0, help_text="wall-clock time at which its cluster was deleted")
    source_id = models.BigIntegerField(null=True, help_text="ID of the deleted cluster")

    def __str__(self) -> str:
        return f"archived run of {self.lab}"

    @classmethod
    def archive(cls, cluster_id: int, wall: float) -> None:
        """Keep the run or demo of a cluster that is about to be deleted. An exam keeps the results of its own tasks."""
        counted = models.Q(cluster=cluster_id, cluster__tried_draft=None)  # the trial of a draft is no progress
        for demo in DemoRun.objects.filter(counted).select_related("cluster"):
            unsaved = demo.as_run()
            cls.objects.create(owner_id=demo.cluster.owner_id, lab=unsaved.lab, steps=unsaved.steps, ended=wall)
        for run in LabRun.objects.filter(counted, exam_task=None).select_related("cluster"):
            work = AssignmentWork.owning(cluster_id)
            if work or not run.cluster.guest:
                experiments = list(run.experiments.values("id", "number", "outcome", "is_over"))
                cls.objects.create(
                    owner_id=run.cluster.owner_id,
                    student=work,
                    lab=run.lab,
                    edition="" if work else run.edition,
                    steps=run.steps,
                    experiments=experiments,
                    ended=wall,
                    source_id=cluster_id,
                )

    def as_run(self) -> LabRun:
        """Return an unsaved run, for the functions that read only its records."""
        return LabRun(lab=self.lab, steps=self.steps)

    def experiment_runs(self) -> list[ExperimentRun]:
        """Return the runs of a game day, unsaved."""
        return [ExperimentRun(**fields) for fields in self.experiments]


class Review(models.Model):
    """A review that a learner has taken or declined. It belongs to a student, to a user, or else to the local user."""

    owner = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    enrollment = models.ForeignKey(Enrollment, null=True, on_delete=models.CASCADE, related_name="reviews")
    topic = models.CharField(max_length=63, help_text="the topic after which it was offered")
    subjects = JSONField(default=list, help_text="the subjects or the lab step that it was about")

    def __str__(self) -> str:
        return f"review after {self.topic}"
