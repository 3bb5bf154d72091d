"""An instructor's changes to grades. Each commits together with its entry in the history.

Each sets a value instead of adding to it, so a repeated request changes nothing. All can raise BadRequest.
"""

from django.db.models import F

from core.lib.language import marked, tr
from core.models import ArchivedRun, Assignment, AssignmentWork, Exam, GradeChange, LabRun
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigned_exams import exam_scores
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.grading import gradebook, scores
from core.teaching.classes.grading.grade_history import Reason as Reason
from core.teaching.classes.grading.grade_history import (
    assignment_of,
    date_change,
    format_change,
    locked,
    log_change,
    logging_regrade,
)
from core.teaching.classes.grading.grades import Work, without_noise
from core.teaching.classes.submissions import answer_regrading, closing, drill_regrading
from core.teaching.exams import ending, regrading
from core.teaching.exams.results import points_of_task, review_choices, tasks_to_review
from core.teaching.runs.activities import activities
from core.teaching.runs.empty_cluster import EmptyClusterActivity
from core.teaching.runs.policy import MINUTE, policy_of
from core.teaching.runs.written_answers import WrittenAnswer, award
from core.web.common.errors import BadRequest

Action = GradeChange.Action
EXTRA_MINUTES_MAX = 1440
POINTS_MAX = 1000
REPEAT_SECONDS = 10  # the same request within this time is a double click
TITLE_MAX = 60  # characters of a step's title in the history
DATES = {"opens": Action.OPENS, "due": Action.DUE, "closes": Action.CLOSES, "debriefs_open": Action.DEBRIEFS}
COUNTS = {"attempts": Action.ATTEMPT, "answer_attempts": Action.ANSWERS}

ABOVE_MAXIMUM = marked("the manual grade of {name} is above the new maximum of {most}; change that grade first")


def override(work: AssignmentWork, points: float | None, reason: Reason) -> None:
    """Set a manual grade, or with None return to the earned one."""
    if points is not None:
        maximum = work.maximum or assignments.choice_of(work.classroom).maximum
        if not maximum and work.classroom.kind == EmptyClusterActivity.kind:
            raise BadRequest(tr("set the maximum points on the assignment’s page first"))
        check_range(points, maximum)
    with locked(work):
        if work.override != points:
            earned = Work.of(work)._replace(is_excused=False)
            before = gradebook.grade_in(earned, work.classroom, WallClock().wall()).points
            work.override = points
            work.save(update_fields=["override"])
            log_change(work, Action.OVERRIDE, reason, format_change(before, points))


def excuse(work: AssignmentWork, reason: Reason, *, is_excused: bool) -> None:
    """Leave the assignment out of the student's totals, or count it again."""
    with locked(work):
        if work.is_excused != is_excused:
            work.is_excused = is_excused
            work.save(update_fields=["is_excused"])
            log_change(work, Action.EXCUSE if is_excused else Action.INCLUDE, reason)


def grant_attempt(work: AssignmentWork, reason: Reason) -> None:
    """Allow one attempt after the current one."""
    with locked(work):
        if (allowed := policy_of(work).attempts) <= work.attempt:
            work.granted_attempts = work.attempt + 1
            work.save(update_fields=["granted_attempts"])
            log_change(work, Action.ATTEMPT, reason, format_change(allowed, work.granted_attempts))


def grant_time(target: AssignmentWork | Assignment, minutes: int, reason: Reason) -> None:
    """Set the extra minutes of one student or of all, for running and later exams."""
    check_range(minutes, EXTRA_MINUTES_MAX)
    if assignment_of(target).kind != "exam":
        raise BadRequest(tr("only an exam has a time limit"))
    exams = target.exams.all() if isinstance(target, AssignmentWork) else Exam.objects.filter(student__classroom=target)
    with locked(target):
        if (before := target.extra_minutes) != minutes:
            target.extra_minutes = minutes
            target.save(update_fields=["extra_minutes"])
            exams.filter(ended=None).update(deadline=F("deadline") + MINUTE * (minutes - before))
            log_change(target, Action.TIME, reason, format_change(before, minutes))
    ending.wake()


def extend(work: AssignmentWork, due: float | None, reason: Reason) -> None:
    """Set or remove the student's own due date."""
    with locked(work):
        if work.extension != due:
            assignments.extend(work.classroom, work.enrollment, due)
            zone = work.classroom.course.time_zone
            log_change(work, Action.EXTEND, reason, date_change(work.extension, due, zone))


def reschedule(assignment: Assignment, schedule: assignments.Schedule, reason: Reason) -> None:
    """Change the policy, with an entry for each field that differs. An assignment with dates of its own leaves its week."""
    zone = assignment.course.time_zone
    with locked(assignment):
        for name, action in (DATES | COUNTS).items():
            before, after = getattr(assignment, name), getattr(schedule, name)
            if before != after:
                detail = date_change(before, after, zone) if name in DATES else format_change(before, after)
                log_change(assignment, action, reason, detail)
        if assignment.refuses_preparation != schedule.refuses_preparation:
            log_change(assignment, Action.NO_PREPARE if schedule.refuses_preparation else Action.PREPARE, reason)
        assignments.reschedule(assignment, schedule)
        if assignment.week and assignments.dates_of(assignment.week) != assignments.dates_of(schedule):
            leave_week(assignment, reason)
    closing.wake()


def leave_week(assignment: Assignment, reason: Reason) -> None:
    """Grade an assignment separately from the week that it belongs to, if any."""
    if week := assignment.week:
        week.assignments.remove(assignment)
        log_change(week, Action.REMOVE, reason, assignments.choice_of(assignment).title[:TITLE_MAX])


def collect(assignment: Assignment, reason: Reason) -> None:
    """Hand in everyone's work. The entry commits first, because ending the exams takes many transactions."""
    with locked(assignment):
        recent = assignment.changes.filter(time__gt=WallClock().wall() - REPEAT_SECONDS).order_by("pk")
        if recent.values_list("action", "author", "note").last() != (Action.COLLECT, *reason):
            log_change(assignment, Action.COLLECT, reason)
    scores.collect(assignment)


def review(work: AssignmentWork, task_id: int, points: float | None, reason: Reason) -> None:
    """Decide an exam task that could not be set up or checked. A correct diagnosis keeps its point."""
    with locked(work.classroom):
        for task in tasks_to_review(work.pk).filter(pk=task_id):
            earned = points_of_task(task)
            if points is None or points not in review_choices(task):
                raise BadRequest(tr("choose the points from the list"))
            task.awarded = points
            task.save(update_fields=["awarded"])
            exam_scores.rebuild(work.pk)
            log_change(work, Action.REVIEW, reason, f"{task.number}: {format_change(earned, points)}")


def grade_answer(
    work: AssignmentWork,
    run: LabRun | ArchivedRun,
    answer: WrittenAnswer,
    points: float | None,
    digest: str,
    reason: Reason,
) -> None:
    """Set the points of the written answer with this digest, or with None withdraw them. Raises BadAward."""
    with scores.regrading(work, answer.answered):
        award(run, answer.step, points, digest)
        if points != answer.awarded:
            log_change(
                work,
                Action.WRITTEN,
                reason,
                f"{answer.step.title[:TITLE_MAX]}: {format_change(answer.awarded, points)}",
            )


def set_maximum(assignment: Assignment, maximum: float, reason: Reason, *, scales_manual_grades: bool = False) -> None:
    """Set the maximum points of an empty cluster, for manual grades."""
    if assignment.kind != EmptyClusterActivity.kind:
        raise BadRequest(tr("only an empty cluster has a maximum that you can set"))
    check_range(maximum, POINTS_MAX)
    with locked(assignment):
        if scales_manual_grades:
            _scale_manual_grades(assignment, assignment.manual_maximum, maximum, reason)
        _check_manual_grades(assignment, maximum)
        if (before := assignment.manual_maximum) != maximum:
            assignment.manual_maximum = maximum
            assignment.save(update_fields=["manual_maximum"])
            assignment.students.exclude(maximum=None).update(maximum=maximum)
            log_change(assignment, Action.MAXIMUM, reason, format_change(before, maximum))


def regrade(assignment: Assignment, reason: Reason, *, scales_manual_grades: bool = False) -> None:
    """Move the assignment to the current edition, and compute every score again. Checks of clusters run afterward."""
    with locked(assignment):
        if why := pinning.regrade_refusal(assignment):
            raise BadRequest(why)
        edition, scale, maximum = assignment.edition, assignment.scale, assignments.choice_of(assignment).maximum
        earlier = assignments.lab_of(assignment)
        pinning.update(assignment)
        if (choice := activities()[assignment.kind].assigned_choice(assignment)) is None:
            raise BadRequest(tr("cannot regrade, because the activity was removed or has an error"))
        if lab := assignments.lab_of(assignment):  # runs are locked before their students
            answer_regrading.judge_again(assignment, earlier or lab, lab)
        if scales_manual_grades:
            _scale_manual_grades(assignment, maximum, choice.maximum, reason)
        _check_manual_grades(assignment, choice.maximum)
        outdated = drill_regrading.outdated(assignment, lab) if lab and lab.drill else []
        has_exam_checks = assignment.kind == "exam" and regrading.queue(assignment)
        if outdated or has_exam_checks or (assignment.edition, assignment.scale) != (edition, scale):
            detail = "" if maximum == choice.maximum else f"…/{maximum:g} → …/{choice.maximum:g}"
            entry = log_change(assignment, Action.REGRADE, reason, detail)
            drill_regrading.mark(outdated, assignment.edition, entry)
        if assignment.kind != "exam":
            _recompute_scores(assignment, choice.maximum, reason)
    closing.wake()


def _recompute_scores(assignment: Assignment, maximum: float, reason: Reason) -> None:
    for work in assignment.students.exclude(maximum=None).select_for_update():
        with logging_regrade(work, reason):
            scores.recompute(work, maximum)


def _scale_manual_grades(assignment: Assignment, before: float, after: float, reason: Reason) -> None:
    """Keep each manual grade's share of the maximum. A maximum of 0 has no shares."""
    if before == after or not (before and after):
        return
    for work in assignment.students.select_for_update():
        if points := work.override:
            work.override = without_noise(points * after / (work.maximum or before))
            work.save(update_fields=["override"])
            log_change(work, Action.OVERRIDE, reason, format_change(points, work.override))


def _check_manual_grades(assignment: Assignment, maximum: float) -> None:
    if work := assignment.students.filter(override__gt=maximum).first():
        raise BadRequest(tr(ABOVE_MAXIMUM, name=work.name, most=f"{maximum:g}"))


def check_range(value: float, most: float) -> None:
    """Raise BadRequest unless the value is between 0 and `most`."""
    if not 0 <= value <= most:
        raise BadRequest(tr("enter a number from 0 to {most}", most=f"{most:g}"))
