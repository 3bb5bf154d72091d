"""Starts an exam, and creates the cluster of a task when the learner first opens it."""

import secrets
import threading
from collections.abc import Collection
from contextlib import suppress
from weakref import WeakValueDictionary

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet

from core import background
from core.lib.language import noted
from core.models import Assignment, AssignmentWork, Cluster, Exam, ExamTask, Home, LabRun
from core.models.exam_pause import TASK_INFIX
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.lifecycle import suspension
from core.teaching.drills.jobs import JobFailed
from core.teaching.drills.starting import BAD_SEED, DRAWN_MAX, SEED_MAX, start_drill
from core.teaching.exams import class_draws, ending, plans, timing
from core.teaching.exams.formats import Format
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.runs.activities import assign_cluster
from core.teaching.runs.policy import policy_of
from core.teaching.runs.result import hidden_parts, lab_of
from core.terminal.workstation.home import create_exam_home
from core.terminal.workstation.task_files import back_up_exam_files
from core.web.dashboard.actions import delete_cluster

NO_DRILLS = noted("there are no drills for this exam")
CHANGED = noted("the exam has just been changed; open it again")
OVER = noted("the exam has ended")
NOT_SET_UP = noted("this task could not be set up; try again, and if it keeps failing, you get its points")
NOT_SET_UP_IN_CLASS = noted(
    "this task could not be set up; try again, and if it keeps failing, your instructor grades it"
)

_set_up_locks: WeakValueDictionary[int, threading.Lock] = WeakValueDictionary()  # by exam


def start_exam(
    kind: Format,
    seed: int | None,
    *,
    owner: User | None = None,
    student: AssignmentWork | None = None,
    prefix: str = "",
    seen: Collection[str] = (),
) -> Exam:
    """Start the timer, by default with a random seed. Return the owner's running exam if there is one. Raises BadCluster.

    The clusters of the owner's earlier exams are deleted. Their results stay, and their files move to `~/backup-N`.
    """
    seed = 1 + secrets.randbelow(DRAWN_MAX) if seed is None else seed
    if not 0 <= seed <= SEED_MAX:
        raise BadCluster(BAD_SEED)
    drawn = class_draws.tasks_for(student, seed, seen) if student else None
    plan = plans.plan_of(kind, seed, student.classroom if student else None, seen, drawn)
    if not plan.tasks:
        raise BadCluster(NO_DRILLS)
    own, now = Exam.objects.filter(owner=owner, student=student), WallClock().wall()
    with turn(), transaction.atomic():
        if running := own.filter(ended=None, deadline__gt=now).first():
            return running
        if student and _has_changed(student.classroom):
            raise BadCluster(CHANGED)
        deadline = policy_of(student).exam_deadline(now, plan.minutes)
        exam = Exam.objects.create(
            name=kind.name,
            seed=seed,
            owner=owner,
            student=student,
            prefix=prefix,
            started=now,
            deadline=deadline,
            attempt=student.attempt if student else 1,
        )
        dropped = Assignment.objects.get(pk=student.classroom_id).dropped_tasks if student else ()
        ExamTask.objects.bulk_create(
            ExamTask(exam=exam, number=number, is_dropped=task.drill in dropped, **task._asdict())
            for number, task in enumerate(plan.tasks, 1)
        )
        create_exam_home(exam)
    _remove_homes(own.exclude(home=None).exclude(tasks__outcome__in=ending.UNDECIDED))
    judged = ExamTask.objects.filter(exam__in=own).exclude(outcome__in=ending.UNDECIDED)
    for cluster in Cluster.objects.filter(run__exam_task__in=judged):
        delete_cluster(cluster)
    ending.wake()
    return exam


def _remove_homes(exams: QuerySet[Exam]) -> None:
    """A home directory whose files do not fit into the learner's own stays until a later exam starts."""
    for exam in exams.order_by("pk"):
        with turn(), transaction.atomic():
            home = Home.objects.select_for_update().filter(exam=exam).first()
            if home and back_up_exam_files(exam, needs_space=True):
                home.delete()


def _has_changed(assignment: Assignment) -> bool:
    """Lock the assignment, and return whether its tasks or minutes have changed since it was read."""
    row = Assignment.objects.select_for_update(no_key=True).get(pk=assignment.pk)
    return plans.settings_of(row) != plans.settings_of(assignment)


def open_task(task: ExamTask) -> LabRun:
    """Return the task's run, and suspend the clusters of the exam's other tasks. Raises BadCluster."""
    exam = task.exam
    run = task.run or _set_up_once(task)
    if exam.student is not None:
        assign_cluster(exam.student, run.cluster)
    for other in Cluster.objects.filter(run__exam_task__exam=exam, asleep=None).exclude(pk=run.cluster_id):
        with suppress(Cluster.DoesNotExist):
            suspension.suspend(other)
    return run


def _set_up_once(task: ExamTask) -> LabRun:
    """Set up one task of an exam at a time, so that more requests cannot lengthen the wait that is given back."""
    runs = LabRun.objects.filter(exam_task=task)
    with _set_up_locks.setdefault(task.exam_id, threading.Lock()), background.exclusive():
        if run := runs.first():
            return run
        try:
            with timing.stopped_for_set_up(task.exam_id):
                return _set_up(task)
        except BadCluster:
            if run := runs.first():
                return run
            raise


def _set_up(task: ExamTask) -> LabRun:
    exam, row = task.exam, ExamTask.objects.filter(pk=task.pk, outcome=ExamTask.Outcome.OPEN, run=None)
    if not exam.seconds_left(WallClock().wall()):
        raise BadCluster(OVER)
    name = f"{exam.prefix or f'exam-{exam.pk}'}{TASK_INFIX}{task.number}"
    try:
        run = start_drill(task.drill, task.seed, name, exam.student, exam=exam)
    except JobFailed, UnknownLab, BadCluster:
        with turn():
            row.update(has_failed_set_up=True)
        raise BadCluster(NOT_SET_UP_IN_CLASS if exam.student else NOT_SET_UP) from None
    lab = lab_of(run)
    with turn(), transaction.atomic():
        is_first = row.update(run=run, has_failed_set_up=False)
        run.fog = hidden_parts(run, lab, [])
        run.save(update_fields=["fog"])
        Cluster.objects.filter(pk=run.cluster_id).update(owner=exam.owner)
    if is_first:
        return run
    delete_cluster(run.cluster)  # another web process was faster, or the exam has ended
    raise BadCluster(OVER)
