"""Builds exam attempts with chosen outcomes."""

import pytest

from core.models import Cluster, LabRun
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses

TASKS = ("publish-a-web-server", "expand-a-volume")
PASSED = {"outcome": "passed", "met": [True] * 3}
SKIPPED = {"outcome": "skipped"}


@pytest.fixture
def exam(wall_clock):
    assignment = assignments.add(courses.create("Cloud"), "exam", "cka-short", assignments.Schedule())
    assignment.is_practice = False
    assignment.save(update_fields=["is_practice"])
    return assignment


def enroll(exam, name, **fields):
    now, person = exam.course.opened, exam.course.enrollments.create(name=name, seen=exam.course.opened)
    return exam.students.create(enrollment=person, **{"joined": now, "maximum": 4} | fields)


def attempt(student, *results):
    """Add an exam of 30 minutes. Without results it is running, and the student is at the second task."""
    now, count = student.joined, student.exams.count()
    times = {"started": now, "deadline": now + 1800, "ended": now if results else None}
    exam = student.exams.create(name="cka-short", seed=1, attempt=count + 1, **times)
    if not results:
        student.cluster = Cluster.objects.create(name=f"of-{student.pk}", clock_base=0, clock_anchor=0)
        student.save()
        results = {}, {"run": LabRun.objects.create(cluster=student.cluster, lab=TASKS[1])}
    for number, (name, result) in enumerate(zip(TASKS, results, strict=True), 1):
        exam.tasks.create(number=number, drill=name, domain="storage", seed=1, **result)


def graded(points):
    return {"points": points, "submissions": [{"time": 1, "points": points, "seconds": 1}]}
