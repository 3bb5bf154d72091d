"""Live drills: one exercise that a class handles at the same time, in teams. They are never graded."""

from django.db import models

from core.models.classroom import Course, Enrollment
from core.models.cluster import Cluster
from core.models.fields import JSONField
from core.models.help_requests import WithHelpRequest
from core.models.polls import OwnPoll

TEAM_SIZE_MAX = 4
DOING_NOTHING = 0
"""The number of the team without members, whose cluster shows what happens if no student acts."""


class LiveDrill(models.Model):
    """A class has at most one that is not `FINISHED`, and the room view shows that one."""

    class Kind(models.TextChoices):
        DRILL = "drill"
        CHALLENGE = "challenge"

    class State(models.TextChoices):
        """A live drill moves down this list, and also from `PAUSED` back to `RUNNING`."""

        WAITING = "waiting"  # students join and form teams
        STARTING = "starting"
        RUNNING = "running"
        PAUSED = "paused"
        DEBRIEF = "debrief"
        FINISHED = "finished"

    FINAL_STATES = (State.DEBRIEF, State.FINISHED)

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="live_drills")
    kind = models.CharField(max_length=16, choices=Kind, default=Kind.DRILL)
    exercise = models.CharField(max_length=63, help_text="the name of the drill or the challenge")
    edition = models.CharField(max_length=48, blank=True, default="", help_text="the pinned copy of the exercise")
    seed = models.PositiveIntegerField(help_text="selects the one variant that all teams get")
    team_size = models.PositiveSmallIntegerField(help_text="a latecomer can make a team larger")
    state = models.CharField(max_length=16, choices=State, default=State.WAITING)
    created = models.FloatField(help_text="wall-clock seconds")
    resumed = models.FloatField(null=True, help_text="wall-clock time at which it last started or resumed")
    ended = models.FloatField(null=True, help_text="wall-clock time at which an instructor ended it")
    began = models.FloatField(null=True, help_text="virtual time of the start, which is the same in all clusters")
    seconds = models.FloatField(null=True, help_text="virtual seconds from the start to the end")
    faults = JSONField(default=list, blank=True, help_text="the faults that an instructor has added")
    debrief = JSONField(default=dict, blank=True, help_text="the current step of the debrief, and what it shows")
    former_names = JSONField(
        default=list,
        blank=True,
        help_text="of removed and renamed students, which the debrief masks; empty once finished",
    )
    poll = models.ForeignKey(
        OwnPoll,
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="asks for the diagnosis in the debrief",
    )

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["course"], condition=~models.Q(state="finished"), name="one_unfinished_live_drill"
            )
        ]

    def __str__(self) -> str:
        return f"{self.exercise} in {self.course}"

    @property
    def is_in_progress(self) -> bool:
        """Whether the teams have their clusters, and the debrief has not begun."""
        return self.state in (self.State.RUNNING, self.State.PAUSED)

    @property
    def awaits_clock(self) -> bool:
        """Whether the teams have their clusters, but the clocks have never run. A challenge starts in this way."""
        return self.state == self.State.PAUSED and self.resumed is None and self.ended is None

    @property
    def is_over(self) -> bool:
        """Whether the results are final."""
        return self.state in self.FINAL_STATES

    @property
    def is_solution_shown(self) -> bool:
        """Whether the room's debrief has reached its end, so that the teams may see the solution too."""
        return self.state == self.State.FINISHED or bool(self.debrief.get("is_solution_shown"))


class Team(models.Model):
    """The students who share one cluster. A student who works alone is a team of one."""

    live_drill = models.ForeignKey(LiveDrill, on_delete=models.CASCADE, related_name="teams")
    number = models.PositiveSmallIntegerField(help_text="from 1; team 0 is Doing nothing")
    cluster = models.OneToOneField(Cluster, null=True, on_delete=models.SET_NULL, related_name="team")
    series = JSONField(
        default=dict, blank=True, help_text="its requests and changes over time, as far as they are read"
    )
    result = JSONField(default=dict, blank=True, help_text="what the debrief shows of it")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["live_drill", "number"], name="one_team_per_number")]
        ordering = ["live_drill", "number"]

    def __str__(self) -> str:
        return f"team {self.number} of {self.live_drill}"


class TeamMember(WithHelpRequest):
    """A student in a team. A student has at most one team in each live drill."""

    live_drill = models.ForeignKey(LiveDrill, on_delete=models.CASCADE, related_name="members")
    team = models.ForeignKey(Team, on_delete=models.CASCADE, related_name="members")
    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="memberships")
    manual_roles = JSONField(default=list, blank=True, help_text="in a challenge, the roles that the student has")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["live_drill", "enrollment"], name="one_team_per_student")]
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.enrollment.name} in {self.team}"

    @property
    def can_ask_for_help(self) -> bool:
        """Whether the student can ask for help, which ends with the live drill."""
        return not self.live_drill.is_over
