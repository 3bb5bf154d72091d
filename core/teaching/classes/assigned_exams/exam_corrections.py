"""An instructor's corrections to an exam. As in `grade_changes`, each can be repeated, and can raise BadRequest.

Each locks the assignment, then tasks, then students. Grading also locks a task before its student.
"""

from core.lib.language import marked, tr
from core.models import Assignment, AssignmentWork, ExamTask, GradeChange
from core.teaching.classes.assigned_exams import exam_scores
from core.teaching.classes.grading.grade_changes import EXTRA_MINUTES_MAX, check_range
from core.teaching.classes.grading.grade_history import Reason, format_change, locked, log_change
from core.teaching.exams import ending, reopening
from core.teaching.exams.results import points_of_task
from core.teaching.runs.start_lock import start_lock
from core.web.common.errors import BadRequest

Action = GradeChange.Action
UNKNOWN_TASK = marked("choose a task of this exam")


def set_points(work: AssignmentWork, task_id: int, points: float | None, reason: Reason) -> None:
    """Replace the points of one task, or with None return to those of its check."""
    with locked(work.classroom):
        task = ExamTask.objects.filter(pk=task_id, exam__student=work).first()
        if task is None:
            raise BadRequest(tr(UNKNOWN_TASK))
        if task.outcome in ending.UNDECIDED:
            raise BadRequest(tr("this task has no result yet"))
        if task.is_dropped:
            raise BadRequest(tr("this task is dropped; count it again before you change its points"))
        if points is not None:
            check_range(points, task.maximum)
            _require_note(reason)
        if task.awarded != points:
            before = points_of_task(task)
            task.awarded = points
            task.save(update_fields=["awarded"])
            exam_scores.rebuild(work.pk)
            log_change(work, Action.TASK, reason, f"{task.number}: {format_change(before, points_of_task(task))}")


def set_dropped(assignment: Assignment, name: str, reason: Reason, *, is_dropped: bool) -> None:
    """Give everyone who has this task its full points, or count it again.

    Removing its points from the maximum would give students with different draws different scales.
    """
    tasks = ExamTask.objects.filter(exam__student__classroom=assignment, drill=name)
    with locked(assignment):
        if name not in assignment.dropped_tasks and not tasks.exists():
            raise BadRequest(tr(UNKNOWN_TASK))
        if is_dropped:
            _require_note(reason)
        if (name in assignment.dropped_tasks) == is_dropped:
            return
        assignment.dropped_tasks = sorted({*assignment.dropped_tasks} ^ {name})
        assignment.save(update_fields=["dropped_tasks"])
        tasks.update(is_dropped=is_dropped)
        for student_id in sorted(set(tasks.values_list("exam__student", flat=True))):
            exam_scores.rebuild(student_id)
        log_change(assignment, Action.DROP if is_dropped else Action.RESTORE, reason, name)


def reopen(work: AssignmentWork, minutes: int, reason: Reason) -> None:
    """Let the student continue the current attempt for some minutes, from the work that was handed in."""
    if not 1 <= minutes <= EXTRA_MINUTES_MAX:
        raise BadRequest(tr("enter the minutes as a number from 1 to {most}", most=EXTRA_MINUTES_MAX))
    with start_lock("student", work.pk):
        work.refresh_from_db()
        exam = work.exams.filter(attempt=work.attempt).first()
        if exam is None:
            raise BadRequest(tr("the student has not started an exam"))
        if exam.ended is None:
            raise BadRequest(tr("the exam is already running; to make it longer, set the extra time"))
        assignment = work.classroom
        reopening.restore_work(exam, is_paused=_is_paused(assignment))
        with locked(assignment):
            reopening.resume(exam, minutes, is_paused=_is_paused(assignment))
            exam_scores.rebuild(work.pk)
            log_change(work, Action.REOPEN, reason, f"{minutes} min")
    ending.wake()


def _is_paused(assignment: Assignment) -> bool:
    return assignment.frozen and assignment.closed is None


def _require_note(reason: Reason) -> None:
    if not reason.note:
        raise BadRequest(tr("enter a reason for this change"))
