"""Shows a student's terminal in the room view, only while that student agrees, and always with Secrets masked."""

from dataclasses import dataclass

from django.db.models import QuerySet
from django.urls import reverse

from core.models import Cluster, Course, Enrollment, Projection
from core.models.changes import announce_change
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.class_settings import courses
from core.teaching.classes.watching import following
from core.teaching.classes.watching.following import Workplace
from core.teaching.classes.watching.projected_commands import ProjectedCommand, projected_commands

Consent = Projection.Consent

VALID_SECONDS = 2 * 3600  # so that a forgotten projection does not reappear in the next lesson
LEVELS = "overview", "components", "internals", "application", "traffic", "connections", "permissions"
"""The views of the diagram, as in static/js/level.js."""


@dataclass(frozen=True, slots=True)
class ProjectedTerminal:
    """All that the room view knows about it. `student_name` and `diagram_url` can be empty."""

    student_name: str
    commands: list[ProjectedCommand]
    diagram_url: str


def projection_in(course_id: int) -> Projection | None:
    """Return the request of a class, whether or not the student has answered it."""
    return next((each for each in _of_course(course_id) if is_valid(each.requested, WallClock().wall())), None)


def is_valid(requested: float, now: float) -> bool:
    """Return whether a request, and any consent to it, still holds."""
    return now < requested + VALID_SECONDS


def ask(enrollment: Enrollment, workplace: Workplace) -> None:
    """Ask a student for consent, in place of any other request. Repeating an open request changes nothing."""
    with courses.locked(enrollment.course) as course:
        current = projection_in(course.pk)
        is_same = current and (current.enrollment_id, current.cluster_id) == (enrollment.pk, workplace.cluster.pk)
        if current and is_same and current.consent != Consent.REFUSED:
            return
        Projection.objects.filter(course=course).delete()
        enrollment.projections.create(course=course, cluster=workplace.cluster, requested=WallClock().wall())
        announce_change(course)


def stop(course: Course) -> None:
    """End the projection, or take back the request."""
    with turn():
        Projection.objects.filter(course=course).delete()
    announce_change(course)


def stop_projecting_cluster(course: Course) -> None:
    """Take a student's cluster off the room view, which also removes the notice from that student's page."""
    with turn():
        course.assignments.exclude(mirrored=None).update(mirrored=None)
    announce_change(course)


def answer(enrollment: Enrollment, projection_id: int, consent: str) -> None:
    """Store a student's answer to the request that their page showed. After a refusal, the instructor must ask again."""
    with turn():
        is_stored = _open_request(enrollment, projection_id).update(consent=consent)
    if is_stored and consent != Consent.REFUSED:
        stop_projecting_cluster(enrollment.course)
    announce_change(enrollment.course)


def set_level(enrollment: Enrollment, projection_id: int, cluster_id: int, level: str) -> None:
    """Have the room view show the same view of the diagram as the student's page, if that page has the same cluster."""
    with turn():
        _open_request(enrollment, projection_id).filter(cluster=cluster_id).update(level=level)


def projected_workplace(projection: Projection | None) -> Workplace | None:
    """Return the cluster of a request, unless its student has left it or is taking an exam."""
    if projection is None or following.is_taking_exam(projection.enrollment):
        return None
    return following.workplace_in(projection.cluster_id, projection.enrollment)


def projected_terminal(course: Course) -> ProjectedTerminal | None:
    """Return what the room may see of a student's terminal now."""
    projection = projection_in(course.pk)
    if projection is None or not projection.has_consent or course.closed:
        return None
    student, workplace = projection.enrollment, projected_workplace(projection)
    if workplace is None:
        return None
    is_named = projection.consent == Consent.NAMED
    return ProjectedTerminal(
        student_name=student.name if is_named else "",
        commands=projected_commands(projection.cluster_id, student, is_named=is_named),
        diagram_url=_diagram_url(workplace.cluster, projection.level),
    )


def _diagram_url(cluster: Cluster, level: str) -> str:
    """The room gets no diagram while the student's own is closed."""
    if level not in LEVELS:
        return ""
    return f"{reverse('stage', args=[cluster.name])}?beside=1&level={level}&projected=1"


def _open_request(enrollment: Enrollment, projection_id: int) -> QuerySet[Projection]:
    return enrollment.projections.filter(pk=projection_id).exclude(consent=Consent.REFUSED)


@prepared
def _of_course(course_id: int) -> QuerySet[Projection]:
    return Projection.objects.filter(course_id=course_id)
