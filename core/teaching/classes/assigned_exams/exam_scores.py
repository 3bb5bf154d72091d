"""Derives a student's stored score from the tasks of their exams, so that a correction can raise or lower it."""

from dataclasses import asdict

from core.models import AssignmentWork, FrozenSubmission, GradeChange
from core.simulator.engine.clock import WallClock
from core.teaching.classes.grading.grade_history import Reason, logging_regrade
from core.teaching.classes.grading.grades import Submission, improvements
from core.teaching.exams.results import result_of_exam, tasks_to_review


def record_result(work: AssignmentWork, exam_id: int | None) -> None:
    """Store the score after an exam's last check. If a regrade has changed it, add that to the history."""
    submissions = work.frozen_submissions.filter(task__exam=exam_id)
    is_regrade = submissions.values_list("reason", flat=True).last() == FrozenSubmission.Reason.REGRADE
    regrades = work.classroom.changes.filter(student=None, action=GradeChange.Action.REGRADE)
    if not is_regrade or (regrade := regrades.order_by("pk").last()) is None:
        rebuild(work.pk)
        return
    with logging_regrade(work, Reason(regrade.author, regrade.note)):
        rebuild(work.pk)
        work.refresh_from_db()


def rebuild(student_id: int) -> None:
    """Store the result of the best attempt. Call it in the transaction that changes a task.

    Each attempt keeps its hand-in time. One that is reopened or being regraded keeps its points until it has new ones.
    """
    work, now = AssignmentWork.objects.select_for_update().get(pk=student_id), WallClock().wall()
    stored = {each["time"]: Submission(**each) for each in work.submissions}
    attempts = []
    for exam in work.exams.order_by("attempt", "pk"):
        result = result_of_exam(exam)
        work.maximum = result.total.maximum
        if result.is_final and exam.handed_in is not None:
            attempts.append(Submission(exam.handed_in, result.total.earned, exam.seconds_spent(now)))
        elif exam.handed_in in stored:
            attempts.append(stored[exam.handed_in])
    if submissions := improvements(attempts):
        best = submissions[-1]
        if best.points > work.points:
            work.scored = now
        work.points, work.reported_seconds = best.points, best.seconds
        work.submissions = [asdict(each) for each in submissions]
    work.needs_review = tasks_to_review(student_id).exists()
    work.save(update_fields=["points", "maximum", "scored", "reported_seconds", "submissions", "needs_review"])
