"""Finds the cluster in which the staff follow a student, and records who is following."""

from typing import NamedTuple

from django.db import transaction
from django.db.models import QuerySet

from core.models import AssignmentWork, Cluster, Enrollment, TeamMember
from core.models.changes import announce_change
from core.models.running_exams import running_exams
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.live_drills.teams import name_of
from core.terminal.workstation.watched_log import kept_commands

FOLLOWING_SECONDS = 20.0  # for which a request counts as following; a page renews that after half of them


class Workplace(NamedTuple):
    """A cluster in which a student may be watched. `title` names the assignment or the team."""

    cluster: Cluster
    title: str

    @property
    def route(self) -> str:
        """The name of the page on which the student works."""
        return "lab" if hasattr(self.cluster, "run") else "stage"


def is_taking_exam(enrollment: Enrollment) -> bool:
    """Return whether the student takes an exam in any class. The student cannot be followed or projected then."""
    return bool(running_exams([enrollment.pk], WallClock().wall()))


def workplace_of(enrollment: Enrollment) -> Workplace | None:
    """Return the team's cluster during a live drill, else that of the last command, else the one used last."""
    member = _memberships(enrollment).filter(live_drill__ended=None).first()
    if member and member.team.cluster:
        return Workplace(member.team.cluster, name_of(member.team))
    if workplace := workplace_of_last_command(enrollment):
        return workplace
    work = _works(enrollment).order_by("-seen").first()
    return workplace_in(work.cluster_id, enrollment) if work and work.cluster_id else None


def workplace_of_last_command(enrollment: Enrollment) -> Workplace | None:
    """Return the cluster of the student's last command, if the student still works in it."""
    last = kept_commands().filter(enrollment=enrollment).last()
    return workplace_in(last.cluster_id, enrollment) if last else None


def workplace_in(cluster_id: int, enrollment: Enrollment) -> Workplace | None:
    """Return None unless the student works in this cluster, on anything but an exam."""
    work = _works(enrollment).filter(cluster=cluster_id).first()
    if work and work.cluster:
        return Workplace(work.cluster, assignments.choice_of(work.classroom).title)
    member = _memberships(enrollment).filter(team__cluster=cluster_id).first()
    if member and member.team.cluster:
        return Workplace(member.team.cluster, name_of(member.team))
    return None


def record_follower(enrollment: Enrollment, cluster_id: int, login: str) -> None:
    """Note that a member of the staff is following in a cluster. The login is empty on a server without logins."""
    now, follower = WallClock().wall(), f"{cluster_id}/{login}"
    if enrollment.followers.get(follower, 0) > now + FOLLOWING_SECONDS / 2:
        return
    row = Enrollment.objects.filter(pk=enrollment.pk)
    with turn(), transaction.atomic():
        for stored in row.select_for_update().values_list("followers", flat=True):
            others = {name: until for name, until in stored.items() if until > now}
            row.update(followers=others | {follower: now + FOLLOWING_SECONDS})
            if follower not in others:
                announce_change(enrollment.course)


def current_followers(followers: dict[str, float], now: float, cluster_id: int) -> list[str]:
    """Return the logins in `Enrollment.followers` that are following in a cluster, or in any if its ID is 0."""
    current = (name.partition("/") for name, until in followers.items() if until > now)
    return sorted({login for followed, _, login in current if not cluster_id or followed == str(cluster_id)})


def _works(enrollment: Enrollment) -> QuerySet[AssignmentWork]:
    works = enrollment.students.exclude(classroom__kind="exam").exclude(cluster=None)
    return works.select_related("cluster", "classroom")


def _memberships(enrollment: Enrollment) -> QuerySet[TeamMember]:
    return enrollment.memberships.exclude(team__cluster=None).select_related("team__cluster")
