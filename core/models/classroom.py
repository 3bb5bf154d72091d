"""Classes, with their assignments, their enrolled students, and each student's work on each assignment."""

import re
import unicodedata
from functools import cached_property
from typing import Any

from django.db import models

from core.lib.language import marked
from core.models.cluster import Cluster
from core.models.fields import JSONField
from core.models.help_requests import WithHelpRequest
from core.models.prepared import prepared
from core.models.staff import Staffed


class Course(Staffed):
    """A class, which can last for one lecture or for a term. Students join it with its code."""

    code = models.CharField(max_length=8, unique=True)
    name = models.CharField(max_length=100, blank=True)
    time_zone = models.CharField(max_length=64, default="UTC", help_text="IANA name; dates are entered and shown in it")
    is_roster_only = models.BooleanField(default=False, help_text="nobody can join by choosing a name")
    is_weighted = models.BooleanField(default=True, help_text="it is graded by week; otherwise its total sums points")
    has_unconfirmed_totals = models.BooleanField(
        default=False, help_text="an upgrade has changed its grades, so no score goes to a platform"
    )
    images = JSONField(default=dict, blank=True, help_text="last part of an image's name → its description")
    holds_scores = models.BooleanField(default=False, help_text="after a restore, no score goes to a platform")
    has_known_images_only = models.BooleanField(default=False, help_text="its labs cannot pull unknown images")
    kit = models.ForeignKey("StoredKit", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    forks = models.ManyToManyField(
        Cluster, blank=True, related_name="forked_in", help_text="of its students' clusters; only its staff opens them"
    )
    current = models.ForeignKey(
        "Assignment",
        null=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="the assignment on the console and the projector",
    )
    opened = models.FloatField(help_text="wall-clock seconds")
    closed = models.FloatField(null=True, help_text="wall-clock seconds; null while students can join")
    edited = models.FloatField(default=0, help_text="wall-clock time at which an instructor last submitted a form")
    used = models.FloatField(default=0, help_text="approximate wall-clock time of the last read of grades, or restore")
    acts = models.PositiveIntegerField(
        default=0, help_text="number of instructor actions, to detect concurrent changes"
    )
    said = models.CharField(max_length=200, blank=True, help_text="description of the last instructor action")
    acted = models.FloatField(default=0, help_text="wall-clock time of the last instructor action")
    admits_all_until = models.FloatField(
        default=0, help_text="wall-clock time until which its students get a cluster even if the server is overloaded"
    )

    class Meta:
        verbose_name, verbose_name_plural = "class", "classes"

    def __str__(self) -> str:
        return self.name or self.code

    @staticmethod
    def normalize_code(typed: str) -> str:
        """Return a code as it is stored, whatever its case and punctuation."""
        return re.sub(r"[^A-Z0-9]", "", unicodedata.normalize("NFKC", typed).upper())


class Week(models.Model):
    """Assignments that are graded together. Each of them has a copy of the week's dates."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="weeks")
    number = models.PositiveIntegerField(help_text="it never changes")
    title = models.CharField(max_length=100, blank=True, help_text="replaces the titles of its topics")
    opens = models.FloatField(null=True, help_text="as in an assignment")
    due = models.FloatField(null=True, help_text="as in an assignment")
    closes = models.FloatField(null=True, help_text="as in an assignment")
    weight = models.FloatField(default=5, help_text="relative to the other weights of the class")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["course", "number"], name="one_week_per_number")]

    def __str__(self) -> str:
        return f"week {self.number} in {self.course}"


class Assignment(models.Model):
    """An assignment of a class, with the state of its console."""

    class Draw(models.TextChoices):
        """How an exam without chosen tasks gets them."""

        TAUGHT = "taught", marked("Once for the class, from the weeks already taught")
        ALL = "all", marked("Once for the class, from all topics")
        STUDENT = "student", marked("For each student, from all topics")

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="assignments")
    week = models.ForeignKey(Week, null=True, blank=True, on_delete=models.SET_NULL, related_name="assignments")
    weight = models.FloatField(null=True, help_text="applies outside a week; null for the default of its kind")
    is_practice = models.BooleanField(
        default=False, help_text="an exam has public tasks and no weight from an instructor, so it does not count"
    )
    kind = models.CharField(max_length=20, default="lab", help_text="the kind of activity")
    lab = models.CharField(max_length=63, help_text="the name of the lab, drill, exam or game day")
    title = models.CharField(max_length=100, blank=True, help_text="replaces the activity's own title")
    assigned = models.FloatField(default=0, help_text="wall-clock seconds; 0 if an earlier release has added it")
    opens = models.FloatField(null=True, help_text="wall-clock seconds; null if it is open from the start")
    due = models.FloatField(null=True, help_text="wall-clock time at which the last minute for handing in starts")
    closes = models.FloatField(
        null=True, help_text="wall-clock time at which the last minute for earning points starts"
    )
    debriefs_open = models.FloatField(null=True, help_text="wall-clock seconds; if null, `holds_debriefs` decides")
    holds_debriefs = models.BooleanField(default=False, help_text="without a date, its debriefs stay closed")
    refuses_preparation = models.BooleanField(
        default=False, help_text="students cannot have a lab's steps done for them"
    )
    requires_campus_login = models.BooleanField(default=False, help_text="a word does not open this exam")
    is_open_book = models.BooleanField(default=False, help_text="an exam leaves other work open")
    attempts = models.PositiveSmallIntegerField(default=1, help_text="the number of runs that a student can start")
    answer_attempts = models.PositiveSmallIntegerField(null=True, help_text="for each question; null for no limit")
    extra_minutes = models.PositiveSmallIntegerField(default=0, help_text="added to every student's exam")
    exam_tasks = JSONField(default=list, blank=True, help_text="the names of an exam's chosen tasks; empty for a draw")
    draw = models.CharField(max_length=8, choices=Draw, default=Draw.STUDENT)
    drawn_tasks = JSONField(default=list, blank=True, help_text="name, domain and points of each task of the class")
    drawn_topics = JSONField(default=list, blank=True, help_text="the names of the topics that the class's draw used")
    drawn_subjects = JSONField(null=True, blank=True, help_text="like `drawn_topics`; null before the draw")
    dropped_tasks = JSONField(default=list, blank=True, help_text="the names of the exam tasks that earn all points")
    exam_minutes = models.PositiveSmallIntegerField(null=True, help_text="an exam's time limit; null for the default")
    edition = models.CharField(max_length=48, blank=True, default="", help_text="the pinned copy of its exercises")
    scale = JSONField(default=dict, blank=True, help_text="step id → points, if an earlier release stored them")
    first_release = models.CharField(
        max_length=16, blank=True, default="", help_text="the release of a lab's first edition, if that was replaced"
    )
    manual_maximum = models.FloatField(default=0, help_text="the maximum points of an empty cluster")
    template = models.ForeignKey(
        Cluster,
        null=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="the cluster that an earlier release copied for each student; it is deleted with the assignment",
    )
    frozen = models.BooleanField(default=False, help_text="the instructor has paused all clusters")
    pauses = JSONField(default=list, blank=True, help_text="wall-clock start and end of the latest such pauses")
    faults = JSONField(default=list, blank=True, help_text="the faults that an instructor has chosen from the list")
    collecting_since = models.FloatField(null=True, help_text="wall-clock start of a collection that has not finished")
    told = JSONField(default=dict, blank=True, help_text="step id → how much of its poll the class sees")
    revealed = JSONField(
        default=list,
        blank=True,
        help_text="ids of the steps whose answer the class has seen, even if it is hidden again",
    )
    projected_step = models.TextField(blank=True, default="", help_text="id of the step whose poll is in the room view")
    mirrored = models.ForeignKey(
        "AssignmentWork",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="the student whose dashboard is on the projector",
    )

    class Meta:
        db_table = "core_classroom"
        verbose_name = "assignment"

    def __str__(self) -> str:
        return f"{self.lab} in {self.course}"

    @property
    def code(self) -> str:
        """The code of the class."""
        return self.course.code

    @property
    def closed(self) -> float | None:
        """When the class ended, or None."""
        return self.course.closed

    @property
    def pinned_maximum(self) -> float:
        """The sum of the scale's points, or 0 without a scale."""
        return round(float(sum(self.scale.values())), 2)

    def has_revealed(self, step: str) -> bool:
        """Whether the class sees, or has seen, the answer of the step with this title."""
        return step in self.revealed or self.told.get(step) == "truth"

    @cached_property
    def seated(self) -> list[Any]:
        """The work of each student who has a cluster, with that cluster and its run. It is read once."""
        works = self.students.exclude(cluster=None).select_related("cluster__run", "enrollment")
        return list(works.order_by("enrollment__name", "pk"))


class Enrollment(models.Model):
    """A person in a class. There is no account: the browser keeps a session cookie, and the person keeps a word.

    Deleting the row deletes the person's `AssignmentWork` rows and home directory.
    """

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="enrollments")
    name = models.CharField(max_length=100)
    student_id = models.CharField("student ID", max_length=100, blank=True, help_text="from the roster")
    is_on_roster = models.BooleanField(default=False, help_text="an instructor vouches for who this is")
    word = models.CharField(max_length=48, help_text="access or recovery word, to join from another browser")
    browser = models.CharField(
        max_length=64, blank=True, help_text="digest that identifies the browser that joined last, for a repeated join"
    )
    joined = models.FloatField(null=True, help_text="wall-clock seconds; null until the person first joins")
    seen = models.FloatField(default=0, help_text="wall-clock time of the last request")
    unapproved_since = models.FloatField(
        null=True, help_text="wall-clock time at which the person added this entry; null once someone vouches for it"
    )
    deletion_requested = models.FloatField(null=True, help_text="wall-clock time at which the person asked for it")
    locked_out = models.FloatField(null=True, help_text="wall-clock time at which wrong words last reached a limit")
    watching_explained = models.FloatField(
        null=True, help_text="wall-clock time at which a page told the person who can read their commands"
    )
    followers = JSONField(
        default=dict,
        blank=True,
        help_text="cluster ID/login of a member of the staff → wall-clock time until which they follow",
    )

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["course", "student_id"], condition=~models.Q(student_id=""), name="one_enrollment_per_id"
            )
        ]

    def __str__(self) -> str:
        return f"{self.name} in {self.course}"


class AssignmentWork(WithHelpRequest):
    """One person's work on one assignment. The row is created by the first opening, or by an extension.

    The score is stored here, so that it outlives the cluster and the gradebook needs no lab run.
    """

    class Shown(models.TextChoices):
        """How a student wants to be seen on the projector. Who was not asked yet has no name there."""

        UNNAMED = "unnamed", marked("Show without my name")
        NAMED = "named", marked("Show with my name")
        NOT = "not", marked("Do not show my cluster")

    classroom = models.ForeignKey(Assignment, models.CASCADE, related_name="students", verbose_name="assignment")
    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="students")
    cluster = models.OneToOneField(Cluster, null=True, on_delete=models.SET_NULL, related_name="student")
    other_clusters = models.ManyToManyField(
        Cluster,
        through="OtherCluster",
        blank=True,
        related_name="other_students",
        help_text="of a run that has several, such as an exam",
    )
    joined = models.FloatField(null=True, help_text="wall-clock time of the first opening")
    seen = models.FloatField(default=0, help_text="wall-clock time of the last request")
    shown = models.CharField(max_length=8, choices=Shown, default=Shown.UNNAMED)
    extension = models.FloatField(null=True, help_text="wall-clock seconds; replaces the assignment's due date")
    used_extension = models.FloatField(null=True, help_text="the value of `extension` at the last hand-in")
    waited_minutes = models.PositiveIntegerField(default=0, help_text="spent in line; added to both deadlines")
    active_seconds = models.FloatField(default=0, help_text="time for which the run's page was in use")
    reported_seconds = models.FloatField(null=True, help_text="time spent, if the activity measures it")
    points = models.FloatField(default=0, help_text="the best score so far, whether or not it is handed in")
    maximum = models.FloatField(null=True, help_text="null until the first score is stored")
    scored = models.FloatField(default=0, help_text="wall-clock time at which the points last rose")
    point_history = JSONField(default=list, blank=True, help_text="of homework: the time and total of each rise")
    submissions = JSONField(
        default=list, blank=True, help_text="time, points and seconds of the first hand-in and of each better one"
    )
    attempt = models.PositiveSmallIntegerField(default=1, help_text="the number of the current attempt")
    granted_attempts = models.PositiveSmallIntegerField(default=0, help_text="replaces a lower limit of the assignment")
    extra_minutes = models.PositiveSmallIntegerField(default=0, help_text="added to this student's exam")
    override = models.FloatField(null=True, help_text="points from an instructor, which replace the earned ones")
    is_excused = models.BooleanField(default=False, help_text="the assignment does not count for this student")
    needs_review = models.BooleanField(default=False, help_text="a check is undecided")
    frozen_closing = models.FloatField(null=True, help_text="the closing time for which the work was last frozen")

    class Meta:
        db_table = "core_student"
        verbose_name_plural = "assignment work records"
        constraints = [models.UniqueConstraint(fields=["classroom", "enrollment"], name="one_student_per_enrollment")]

    def __str__(self) -> str:
        return f"{self.name} in {self.classroom}"

    @property
    def name(self) -> str:
        """The person's name."""
        return self.enrollment.name

    @property
    def word(self) -> str:
        """The person's access or recovery word."""
        return self.enrollment.word

    @property
    def can_ask_for_help(self) -> bool:
        """Whether the student can ask for help, which an exam and a class that has ended do not allow."""
        return self.classroom.kind != "exam" and not self.classroom.closed

    def clusters(self) -> list[Cluster]:
        """Return every cluster of the run."""
        return [*Cluster.objects.filter(student=self), *self.other_clusters.all()]

    @classmethod
    def owning(cls, cluster_id: int) -> AssignmentWork | None:
        """Return the work that this cluster belongs to, or None."""
        try:
            work = (_with_cluster(cluster_id) or _with_other_cluster(cluster_id))[0]
            work.classroom = _assignment(work.classroom_id)[0]
            work.classroom.course = _course(work.classroom.course_id)[0]
        except IndexError:  # also if the class has just been deleted
            return None
        return work


class OtherCluster(models.Model):
    """The join table of `AssignmentWork.other_clusters`. Declaring it keeps the stored name of its first column."""

    student = models.ForeignKey(AssignmentWork, on_delete=models.CASCADE, related_name="+")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")

    class Meta:
        db_table = "core_student_other_clusters"
        unique_together = [("student", "cluster")]

    def __str__(self) -> str:
        return f"{self.cluster} of {self.student}"


@prepared
def _with_cluster(cluster_id: int) -> models.QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(cluster=cluster_id)


@prepared
def _with_other_cluster(cluster_id: int) -> models.QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(other_clusters=cluster_id)


@prepared
def _assignment(pk: int) -> models.QuerySet[Assignment]:
    return Assignment.objects.filter(pk=pk)


@prepared
def _course(pk: int) -> models.QuerySet[Course]:
    return Course.objects.filter(pk=pk)
