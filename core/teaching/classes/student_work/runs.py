"""Starts a student's run of an assignment when the student first opens it, and deletes runs.

The cluster's name is derived from the student, so the next start finds what a crash left behind.
"""

from contextlib import AbstractContextManager, suppress

from django.db.models import Q, QuerySet
from django.http import Http404
from django.utils.crypto import salted_hmac

from core.lib.language import tr, translate_noted
from core.models import Assignment, AssignmentWork, Cluster, Enrollment, Exam
from core.models.refusals import NotWritable
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import revocation, suspension
from core.simulator.engine.loop.control import pause
from core.teaching.classes import dates
from core.teaching.classes.enrollment import new_names
from core.teaching.classes.faults import assignment_faults
from core.teaching.classes.grading import scores
from core.teaching.classes.student_work import step_checks
from core.teaching.classes.submissions import freezing
from core.teaching.classes.waiting_line import waiting
from core.teaching.drills.jobs import JobFailed
from core.teaching.exams import timing
from core.teaching.runs.activities import activities
from core.teaching.runs.policy import policy_of
from core.teaching.runs.start_lock import start_lock
from core.web.common.guards.class_pause import FROZEN

SALT = "core.classroom.runs"
SEED_MAX = 999_999


class NotStarted(ValueError):
    """The run cannot start. The message says why."""


class MustWait(NotStarted):
    """The server is over capacity. The student has a place in line."""

    def __init__(self, place: int) -> None:
        super().__init__(tr("the server is busy; your place in line is {place}", place=place))
        self.place = place


def is_open(assignment: Assignment, now: float) -> bool:
    """Whether students can start the assignment. They still can after its due date."""
    return assignment.opens is None or assignment.opens <= now


def work_in(assignment: Assignment, enrollment: Enrollment) -> AssignmentWork:
    """Return the person's row in the assignment, and create it if necessary."""
    if work := AssignmentWork.objects.filter(classroom=assignment, enrollment=enrollment).first():
        return work  # without the write lock, because each poll of a waiting page gets here
    with turn():
        return AssignmentWork.objects.get_or_create(classroom=assignment, enrollment=enrollment)[0]


def url_of(work: AssignmentWork) -> str | None:
    """Return the page of the student's run, or None if it has not started or its cluster was deleted."""
    return activities()[work.classroom.kind].url(work)


def open_run(assignment: Assignment, enrollment: Enrollment) -> AssignmentWork:
    """Return the student with a run of the assignment, and start one if there is none. Raises NotStarted or MustWait."""
    work = work_in(assignment, enrollment)
    with _lock(work):
        work.refresh_from_db()
        if url_of(work) is None:
            with waiting.start_slot(work):
                _start(work)
        else:
            resume(work)
    return work


def resume(work: AssignmentWork) -> None:
    """Resume the student's cluster if it is suspended. An exam resumes its own clusters. Raises MustWait."""
    if work.cluster is None or work.cluster.asleep is None or work.classroom.kind == "exam":
        waiting.leave(work)
        return
    with suppress(NotWritable):
        if place := waiting.place_of(work):
            raise MustWait(place)
        suspension.touch(work.cluster)


def end_attempt(work: AssignmentWork, attempt: int) -> None:
    """Hand in this attempt and delete its clusters, so that the next opening starts another. Raises NotStarted.

    It does nothing unless `attempt` is the current one, so a double click costs only one.
    """
    with _lock(work):
        work.refresh_from_db()
        if work.attempt != attempt or url_of(work) is None:
            return
        _refuse_if_closed(work)
        if attempt >= policy_of(work).attempts:
            raise NotStarted(tr("you have no attempts left"))
        step_checks.check_work(work)  # queues a measurement that a restart has lost
        if activities()[work.classroom.kind].is_busy(work):
            raise NotStarted(tr("finish your current attempt, and wait for its result"))
        scores.hand_in(work, now=WallClock().wall())
        freezing.copy_pending(work)
        work.attempt += 1
        with turn():
            work.save(update_fields=["attempt"])
        _delete_clusters(work)


def _refuse_if_closed(work: AssignmentWork) -> None:
    """A student who was in line before the closing time may start, unless the class has ended."""
    now = WallClock().wall()
    if policy_of(work).is_closed(now if work.classroom.closed else waiting.arrival_of(work, now)):
        raise NotStarted(tr("this assignment is closed"))


def _start(work: AssignmentWork) -> None:
    assignment, now = work.classroom, WallClock().wall()
    if not is_open(assignment, now):
        opens = dates.as_text(assignment.opens, assignment.course.time_zone)
        raise NotStarted(tr("this assignment opens on {date}", date=opens))
    _refuse_if_closed(work)
    if work.joined is None and new_names.is_new(work.enrollment, assignment):
        raise NotStarted(tr(new_names.NEEDS_APPROVAL))
    if assignment.kind == "exam" and assignment.frozen and assignment.closed is None:
        raise NotStarted(tr(FROZEN))
    if place := waiting.place_of(work):
        raise MustWait(place)
    _delete_clusters(work)
    seed = 1 + int(_digest(work, work.attempt)[-8:], 16) % SEED_MAX
    try:
        activities()[assignment.kind].start(assignment.lab, work, seed, _cluster_name(work))
    except (clusters.BadCluster, Http404, JobFailed) as error:
        _delete_clusters(work)
        raise NotStarted(
            tr("the assignment could not start; tell your instructor: {why}", why=translate_noted(str(error)))
        ) from None
    work.joined, work.seen = work.joined or now, now
    with turn():
        work.save(update_fields=["joined", "seen"])
        scores.record(work)
    assignment_faults.apply_pending(work)
    if Assignment.objects.filter(pk=assignment.pk, frozen=True).exists():
        timing.set_paused(Exam.objects.filter(student=work), is_paused=assignment.closed is None)
        for cluster in work.clusters():
            pause(cluster)
        work.refresh_from_db()


def revoke_credentials(works: QuerySet[AssignmentWork]) -> None:
    """End access to these students' clusters from outside. A student who is signed in can get new credentials."""
    revocation.revoke_credentials(Cluster.objects.filter(Q(student__in=works) | Q(other_students__in=works)))


def revoke_all_credentials(enrollment: Enrollment) -> None:
    """Do the same for all clusters of one person, including those of their teams."""
    revoke_credentials(enrollment.students.all())
    revocation.revoke_credentials(Cluster.objects.filter(team__members__enrollment=enrollment))


def delete(work: AssignmentWork) -> None:
    """Delete a run and its grade. The clusters go first, so that a crash leaves no orphan."""
    with _lock(work):
        _delete_clusters(work)
        for copy in Cluster.objects.filter(copied_submissions__student=work):
            clusters.delete(copy)
        work.delete()


def delete_all(assignment: Assignment) -> None:
    """Delete every run of the assignment."""
    for work in assignment.students.all():
        delete(work)
    if assignment.template is not None:
        clusters.delete(assignment.template)


def delete_interrupted(work: AssignmentWork) -> None:
    """Delete the clusters that an interrupted start created but did not assign. A start in progress finishes first."""
    with _lock(work):
        for cluster in _named_for(work).filter(student=None, other_students=None, guest=False):
            clusters.delete(cluster)


def _delete_clusters(work: AssignmentWork) -> None:
    for cluster in {*work.clusters(), *_named_for(work).filter(guest=False)}:
        clusters.delete(cluster)
    work.cluster = None


def _named_for(work: AssignmentWork) -> QuerySet[Cluster]:
    name = _cluster_name(work)
    return Cluster.objects.filter(Q(name=name) | Q(name__startswith=f"{name}-"))


def _cluster_name(work: AssignmentWork) -> str:
    """The name omits the class code, because people who may not join can see it."""
    return f"class-{_digest(work)[:5]}-{work.pk}"


def _digest(work: AssignmentWork, attempt: int = 1) -> str:
    suffix = f"/{attempt}" if attempt > 1 else ""
    return salted_hmac(SALT, f"{work.classroom.code}/{work.pk}{suffix}", algorithm="sha256").hexdigest()


def _lock(work: AssignmentWork) -> AbstractContextManager[None]:
    return start_lock("student", work.pk)
