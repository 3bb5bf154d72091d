"""Gives a student the time spent in line back, as an extension that staff can see and remove."""

from math import ceil

from core.models import AssignmentWork, GradeChange
from core.teaching.classroom.grade_history import Reason, date_change, locked, log_change
from core.teaching.labs.exams.formats import MINUTES_PER_TASK
from core.teaching.labs.runs.policy import MINUTE

NEAR_MINUTES = 120  # the length of the longest drawn exam; a later deadline leaves enough time
REASON = Reason("cluster-viz", "waited for a busy server")


def extend_deadline(work: AssignmentWork, arrived: float, now: float) -> None:
    """Move a due date or closing time that is near, or has passed during the wait, by whole minutes.

    An extension is one date. If both are near, an exam moves the later one, because that one ends its timer.
    """
    with locked(work):
        assignment = work.classroom
        minutes = assignment.exam_minutes or MINUTES_PER_TASK * len(assignment.exam_tasks) or NEAR_MINUTES
        horizon = now + MINUTE * minutes
        own = [max(date, work.extension or date) for date in (assignment.due, assignment.closes) if date]
        near = [date for date in own if arrived < date + MINUTE < horizon]
        if not near or now <= arrived or assignment.closed is not None:
            return
        deadline = max(near) if assignment.kind == "exam" else min(near)
        work.extension = deadline + MINUTE * ceil((now - arrived) / MINUTE)
        work.save(update_fields=["extension"])
        detail = date_change(deadline, work.extension, assignment.course.time_zone)
        log_change(work, GradeChange.Action.EXTEND, REASON, detail)
