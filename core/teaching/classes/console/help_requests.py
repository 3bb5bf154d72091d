"""A student's request for help, in an assignment or a team. It is open until it is withdrawn, or staff answer it."""

from typing import Any, NamedTuple

from django.db.models import QuerySet

from core.models import Assignment, AssignmentWork, Course, TeamMember
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.live_drills.teams import name_of

Requester = AssignmentWork | TeamMember


class OpenRequest(NamedTuple):
    """The request in the row `pk` of `model`. `title` names the assignment or the team."""

    model: type[Requester]
    pk: int
    requested: float
    enrollment_id: int
    student_name: str
    cluster_id: int | None
    title: str

    @property
    def key(self) -> str:
        """Identifies the request. A later request in the same row has another key."""
        return f"{self.model.__name__}-{self.pk}-{self.requested!r}"


def ask(requester: Requester) -> None:
    """Open a request. One that is already open keeps its time, so that the student keeps their place."""
    with turn():
        _row(requester).filter(help_requested=None).update(help_requested=WallClock().wall(), help_answered=None)
    requester.refresh_from_db(fields=["help_requested", "help_answered"])


def withdraw(requester: Requester) -> None:
    """Close the request without an answer."""
    with turn():
        _row(requester).update(help_requested=None)
    requester.refresh_from_db(fields=["help_requested", "help_answered"])


def open_requests(course: Course) -> list[OpenRequest]:
    """Return the requests from all assignments of a class and from its live drill, oldest first."""
    if course.closed:
        return []
    return sorted([*_from_assignments(course), *_from_teams(course)], key=lambda each: each.requested)


def mark_answered(course: Course, key: str) -> None:
    """Close the request with this key, if it is still open."""
    request = next((each for each in open_requests(course) if each.key == key), None)
    if request is None:
        return
    row = request.model.objects.filter(pk=request.pk, help_requested=request.requested)
    with turn():
        row.update(help_requested=None, help_answered=WallClock().wall())


def _from_assignments(course: Course) -> list[OpenRequest]:
    rows = _asking_works(course.pk)
    asked_in = Assignment.objects.filter(pk__in={row[0] for row in rows}) if rows else ()
    titles = {assignment.pk: assignments.choice_of(assignment).title for assignment in asked_in}
    return [OpenRequest._make((AssignmentWork, *fields, titles[pk])) for pk, *fields in rows if pk in titles]


def _from_teams(course: Course) -> list[OpenRequest]:
    live = current_live_drill(course)
    if live is None or live.is_over:
        return []
    members = live.members.exclude(help_requested=None).select_related("enrollment", "team")
    return [_of_member(member) for member in members]


def _of_member(member: TeamMember) -> OpenRequest:
    assert member.help_requested is not None
    student, team = member.enrollment, member.team
    return OpenRequest(
        TeamMember, member.pk, member.help_requested, student.pk, student.name, team.cluster_id, name_of(team)
    )


@prepared
def _asking_works(course_id: int) -> QuerySet[AssignmentWork, Any]:
    works = AssignmentWork.objects.filter(classroom__course=course_id, help_requested__isnull=False)
    return works.values_list("classroom_id", "pk", "help_requested", "enrollment_id", "enrollment__name", "cluster_id")


def _row(requester: Requester) -> QuerySet[AssignmentWork] | QuerySet[TeamMember]:
    return type(requester).objects.filter(pk=requester.pk)
