"""Gives a student the time spent in line back. Unlike an extension, that does not outlast the end of the class."""

from math import ceil

from core.models import AssignmentWork, GradeChange
from core.teaching.classes.grading.grade_history import Reason, date_change, locked, log_change
from core.teaching.classes.grading.grades import Work
from core.teaching.exams.formats import MINUTES_PER_TASK
from core.teaching.runs.policy import MINUTE

NEAR_MINUTES = 120  # the length of the longest drawn exam; a later deadline leaves enough time


def extend_deadline(work: AssignmentWork, arrived: float, now: float) -> None:
    """Move the due date and the closing time by whole minutes, if either is near or has passed during the wait."""
    with locked(work):
        assignment = work.classroom
        minutes = assignment.exam_minutes or MINUTES_PER_TASK * len(assignment.exam_tasks) or NEAR_MINUTES
        horizon = now + MINUTE * minutes
        own = [Work.of(work).deadline(date) for date in (assignment.due, assignment.closes) if date]
        near = [date for date in own if arrived < date + MINUTE < horizon]
        if not near or now <= arrived or assignment.closed is not None:
            return
        waited = ceil((now - arrived) / MINUTE)
        work.waited_minutes += waited
        work.save(update_fields=["waited_minutes"])
        detail = date_change(near[0], near[0] + MINUTE * waited, assignment.course.time_zone)
        log_change(work, GradeChange.Action.WAIT, Reason("cluster-viz"), detail)
