"""Stores a class in the last minute of its exam. It runs in the instance's own Django.

Real work would take hours, so the students share a few draws. Each task of a draw is played and checked once, on the idle
server, and every student gets a copy of its cluster, its files and its early verdict.
"""

import json
import time
from dataclasses import replace
from datetime import date, timedelta
from functools import cache
from statistics import mean
from typing import Any

from django.db import transaction

from core.models import AssignmentWork, Cluster, Course, ExamTask, FrozenSubmission
from core.models.paging import paged
from core.models.turns import turn
from core.teaching.classes.assigning import assignments, topic_assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import runs
from core.teaching.drills import jobs, overload, starting
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import early_checks, grading
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.running import start_exam
from core.teaching.runs.activities import assign_cluster
from core.teaching.topics.topics import topics
from core.terminal.workstation.task_files import provide_files

STUDENTS_PER_DRAW = 34
SOLVED = (1, 1, 0.5, 1, 0, 1, 0.5, 1, 1, 0.5, 1, 1, 0.5, 1)
"""The share of its solution's commands that each task gets. The fifteenth task is never opened."""

_early_checks: dict[tuple[str, int], dict[str, Any]] = {}


def fill(students: int, unchecked: int) -> None:
    """Print the class's code, and each student's login and idle results."""
    assignment = assignments.add(courses.create("Benchmark"), "exam", "cka", assignments.Schedule())
    assignment.draw = "student"  # the seeds select the tasks, so every run measures the same work
    assignment.save()
    add_past_term(assignment.course)
    people = (roster.admit(assignment.course, f"Student {number}") for number in range(students))
    seats = [_seat(runs.work_in(assignment, person), number, unchecked) for number, person in enumerate(people)]
    print(json.dumps({"code": assignment.code, "seats": seats}))


def add_past_term(course: Course) -> None:
    """Assign the ready-made course, so that its last week has just ended."""
    topic_assignments.assign_topics(course, topics(), date.today() - timedelta(weeks=13))


def print_frozen_bytes() -> None:
    """Print the average size of a frozen submission, with all of its columns."""
    columns = [field.attname for field in FrozenSubmission._meta.concrete_fields]
    print(mean(sum(map(_size_of, row)) for row in paged(FrozenSubmission.objects.all(), "pk", columns)))


def _size_of(value: object) -> int:
    return len(value if isinstance(value, bytes | memoryview) else json.dumps(value))


def _seat(student: AssignmentWork, number: int, unchecked: int) -> dict[str, Any]:
    exam = start_exam(FORMATS["cka"], 1 + number // STUDENTS_PER_DRAW, student=student)
    AssignmentWork.objects.filter(pk=student.pk).update(joined=exam.started)
    tasks = list(exam.tasks.all()[: len(SOLVED)])
    first = unchecked * number % len(tasks)  # so that every task is the last one of some students
    tasks = tasks[first:] + tasks[:first]
    idle = {}
    for left, task in zip(range(len(tasks), 0, -1), tasks, strict=True):
        cluster = _store_work(student, task)
        stored = _early_check(task)
        with turn():
            ExamTask.objects.filter(pk=task.pk).update(early_check=stored if left > unchecked else {})
        verdict = Verdict(**stored["verdict"])
        goals = " ".join(str(goal) for goal, is_met in enumerate(verdict.met, 1) if is_met)
        idle[task.number] = grading.outcome_of(task, verdict), goals
    return {"name": student.name, "word": student.word, "exam": exam.pk, "cluster": cluster.name, "idle": idle}


def _store_work(student: AssignmentWork, task: ExamTask) -> Cluster:
    worked = _worked(task.drill, task.seed, SOLVED[task.number - 1])
    lab, name = starting.drill_named(task.drill, task.seed), f"exam-{task.exam_id}-task-{task.number}"
    with turn(), transaction.atomic():
        task.run = run = starting.create_run(lab, worked, name, student.classroom.edition)
        task.suspended = run.cluster.asleep = time.time()
        task.save()
        run.cluster.save(update_fields=["asleep"])
        provide_files(run)
        assign_cluster(student, run.cluster)
    return run.cluster


def _early_check(task: ExamTask) -> dict[str, Any]:
    if (key := (task.drill, task.seed)) not in _early_checks:
        early_checks.check_early(task)
        _early_checks[key] = ExamTask.objects.get(pk=task.pk).early_check
    return _early_checks[key]


@cache
def _worked(name: str, seed: int, share: float) -> BrokenCluster:
    drill = DrillLab(starting.drill_named(name, seed))
    broken, solution = jobs.set_up(drill), drill.scripts.repairs[0]
    commands = solution.commands[: round(share * len(solution.commands))]
    return jobs.call(overload.after_solution, broken, replace(solution, commands=commands))
