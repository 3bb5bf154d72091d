"""The periodic job that freezes work when it closes. It reads only stored state, so it also resumes after a crash."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction
from django.db.models import F, Q

from core.models import Assignment, AssignmentWork, FrozenSubmission
from core.models.refusals import refusal
from core.models.turns import turn
from core.simulator import periodic
from core.simulator.engine.clock import WallClock
from core.teaching.classes.grading import scores
from core.teaching.classes.submissions import drill_regrading, freezing
from core.teaching.drills import lost_checks
from core.teaching.runs import goal_checks
from core.teaching.runs.policy import MINUTE, policy_in

logger = logging.getLogger(__name__)

JOB = "freeze-submissions"


def freeze_due() -> None:
    """Freeze all work that is due, and run again at the next full minute, when an assignment can close."""
    now = WallClock().wall()
    periodic.wake(JOB, within=MINUTE - now % MINUTE)
    pending = FrozenSubmission.objects.filter(is_pending=True, task=None)
    for submission_id in list(pending.values_list("pk", flat=True)):
        with _logging_errors(f"submission {submission_id}"):
            freezing.copy_cluster(submission_id)
    for assignment in Assignment.objects.exclude(collecting_since=None):
        with _logging_errors(f"assignment {assignment.pk}"):
            scores.resume_collection(assignment)
    ended = Assignment.objects.filter(Q(closes__lt=now) | Q(course__closed__isnull=False)).exclude(kind="exam")
    for assignment in ended.select_related("course").order_by("-pk"):
        _freeze_closed(assignment, now)
    drill_regrading.queue_checks()
    lost_checks.resume_all()
    goal_checks.resume_all()


def wake() -> None:
    """Tell the job that work has closed or awaits a regrade."""
    periodic.wake(JOB)


def _freeze_closed(assignment: Assignment, now: float) -> None:
    """The clusters that are in use go first."""
    usual = _closing_time(assignment, AssignmentWork())
    works = assignment.students.exclude(joined=None).exclude(extension=None, waited_minutes=0, frozen_closing=usual)
    for work in works.order_by(F("cluster__asleep").desc(nulls_first=True)):
        closing = _closing_time(assignment, work)
        if closing is not None and closing <= now and closing != work.frozen_closing:
            with _logging_errors(f"student {work.pk}"):
                _freeze_once(work, closing)


def _closing_time(assignment: Assignment, work: AssignmentWork) -> float | None:
    """Work without a date stays open, but it counts from the end of the class."""
    return policy_in(assignment, work).closes or assignment.closed


def _freeze_once(work: AssignmentWork, closing: float) -> None:
    with turn(), transaction.atomic():
        unclaimed = AssignmentWork.objects.filter(pk=work.pk).exclude(frozen_closing=closing)
        if unclaimed.update(frozen_closing=closing) and not scores.is_finished_and_frozen(work):
            freezing.freeze(work, FrozenSubmission.Reason.CLOSING, closing)


@contextmanager
def _logging_errors(subject: str) -> Iterator[None]:
    """One failure must not delay the other students. A full disk fails them all, so it ends the run."""
    try:
        yield
    except Exception as error:
        if refusal(error):
            raise
        logger.exception("Cannot freeze the work of %s", subject)
