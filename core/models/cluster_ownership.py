"""The one lookup from a cluster to its class, its people and their rules. Every guard asks here.

None means that the cluster belongs to no class. If the rows leave that in doubt, such as while a class is being deleted,
the result is `UNCLAIMED`: a students' cluster in which no student and no instructor has a role.
"""

from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet

from core.models.classroom import AssignmentWork, Course
from core.models.cluster import Cluster
from core.models.live_drills import DOING_NOTHING, LiveDrill, Team, TeamMember
from core.models.prepared import prepared


@dataclass(frozen=True, slots=True)
class Ownership:
    """At most one of `work`, `team` and `is_fork` is set. Only `UNCLAIMED` has no `course`."""

    course: Course | None
    work: AssignmentWork | None = None
    team: Team | None = None
    is_fork: bool = False

    @property
    def live_drill(self) -> LiveDrill | None:
        """The live drill of the team."""
        return self.team.live_drill if self.team else None

    @property
    def is_for_students(self) -> bool:
        """Whether instructors are only visitors in the cluster. A fork belongs to the instructor who made it."""
        return not self.is_fork

    @property
    def editing_key(self) -> int | str | None:
        """What an instructor's session stores after *Allow changes*. None if the cluster does not offer that."""
        if self.team is not None:
            return None if self.team.number == DOING_NOTHING else f"team {self.team.pk}"
        return self.work.pk if self.work else None


UNCLAIMED = Ownership(None)


class _Links(NamedTuple):
    """A cluster's columns, and the IDs of the rows that refer to it."""

    pk: int
    guest: bool
    owner: int | None
    student: int | None
    other_students: int | None
    team: int | None
    forked_in: int | None
    run: int | None
    challenge_run: int | None


def ownership_of(cluster_id: int) -> Ownership | None:
    """Return whose cluster this is, or None if it belongs to no class."""
    return _of_student(cluster_id) or _from_links(_links_of(cluster_id))


def ownership_named(name: str) -> Ownership | None:
    """Return whose cluster has this name, or None if it belongs to no class or does not exist."""
    return _from_links(_links_named(name))


def is_for_students(cluster_id: int) -> bool:
    """Return whether a student or a team works in the cluster, or may have."""
    ownership = ownership_of(cluster_id)
    return ownership is not None and ownership.is_for_students


def is_held(cluster: str) -> bool:
    """Return whether the cluster with this name is a team's, and its live drill does not run now."""
    return live_drill_state(cluster) not in (None, LiveDrill.State.RUNNING)


def is_in_paused_live_drill(cluster: str) -> bool:
    """Return whether the cluster with this name is a team's, and its live drill waits to start or to resume."""
    return live_drill_state(cluster) in (LiveDrill.State.STARTING, LiveDrill.State.PAUSED)


def live_drill_state(cluster: str) -> str | None:
    """Return the state of the live drill in which a team has the cluster with this name, or None."""
    return next((state for (state,) in _state(cluster)), None)


def member_in(cluster: str, enrollment_id: int) -> TeamMember | None:
    """Return the student's place in the team whose cluster has this name, with the team and its live drill."""
    for member in _membership(cluster, enrollment_id):
        team = _team(member.team_id)
        if team is not None and team.cluster_id is not None:
            with suppress(Cluster.DoesNotExist):
                team.cluster = Cluster.read(team.cluster_id)
                member.team, member.live_drill = team, team.live_drill
                return member
    return None


def clusters_in(courses: list[int]) -> QuerySet[Cluster]:
    """Return the clusters of the students and teams in these classes, and their forks."""
    return Cluster.objects.filter(
        Q(student__classroom__course__in=courses)
        | Q(other_students__classroom__course__in=courses)
        | Q(team__live_drill__course__in=courses)
        | Q(forked_in__in=courses)
    )


def unclaimed_clusters() -> QuerySet[Cluster]:
    """Return the clusters that were given to students, and whose student or team is gone."""
    unowned = Cluster.objects.filter(guest=True, owner=None, student=None, other_students=None, team=None)
    return unowned.filter(forked_in=None).exclude(run=None, challenge_run=None)


def _from_links(rows: list[tuple[Any, ...]]) -> Ownership | None:
    if not rows:
        return None
    links = _Links(*rows[0])
    if links.student or links.other_students:
        return _of_student(links.pk) or UNCLAIMED
    if links.team:
        team = _team(links.team)
        return Ownership(team.live_drill.course, team=team) if team else UNCLAIMED
    if links.forked_in:
        return next((Ownership(course, is_fork=True) for course in _course(links.forked_in)), UNCLAIMED)
    has_run = links.run or links.challenge_run  # an imported file of a student's cluster is a guest without one
    return UNCLAIMED if links.guest and links.owner is None and has_run else None


def _of_student(cluster_id: int) -> Ownership | None:
    work = AssignmentWork.owning(cluster_id)
    return Ownership(work.classroom.course, work) if work else None


def _team(team_id: int) -> Team | None:
    try:
        team = _teams(team_id)[0]
        team.live_drill = _live_drills(team.live_drill_id)[0]
        team.live_drill.course = _course(team.live_drill.course_id)[0]
    except IndexError:  # the live drill has just been deleted
        return None
    return team


@prepared
def _links_of(cluster_id: int) -> QuerySet[Cluster, tuple[Any, ...]]:
    return Cluster.objects.filter(pk=cluster_id).values_list(*_Links._fields)


@prepared
def _links_named(name: str) -> QuerySet[Cluster, tuple[Any, ...]]:
    return Cluster.objects.filter(name=name).values_list(*_Links._fields)


@prepared
def _membership(cluster: str, enrollment_id: int) -> QuerySet[TeamMember]:
    return TeamMember.objects.filter(enrollment_id=enrollment_id, team__cluster__name=cluster)


@prepared
def _state(cluster: str) -> QuerySet[LiveDrill, tuple[str]]:
    return LiveDrill.objects.filter(teams__cluster__name=cluster).values_list("state")


@prepared
def _teams(pk: int) -> QuerySet[Team]:
    return Team.objects.filter(pk=pk).order_by().defer("series", "result")


@prepared
def _live_drills(pk: int) -> QuerySet[LiveDrill]:
    return LiveDrill.objects.filter(pk=pk)


@prepared
def _course(pk: int) -> QuerySet[Course]:
    return Course.objects.filter(pk=pk)
