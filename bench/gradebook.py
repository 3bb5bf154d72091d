"""The gradebook of the largest class after the ready-made course and an exam. A fifth of the work was late."""

import time
from collections.abc import Iterator

from bench.visitor import Browser
from tests.support.machine import Machine

STUDENTS, UNITS, LOADS = 200, 13, 5
CODE = "GRADE"


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The teacher comes from the page of assignments, so the server has read the labs and drills."""
    machine.manage("shell", "-c", "from bench.gradebook import fill; fill()")
    teacher, seconds = Browser(f"http://127.0.0.1:{machine.port}"), []
    teacher.look(f"/class/{CODE}/assignments/")
    for _ in range(LOADS):
        began = time.monotonic()
        page = teacher.look(f"/class/{CODE}/gradebook/").text
        seconds.append(time.monotonic() - began)
        assert page.count("/weeks/") + page.count("/runs/") == STUDENTS * UNITS
    yield "gradebook_s", max(seconds)


def fill() -> None:
    """Write the rows directly, in the instance's own Django: 15,000 real runs would take hours."""
    from bench.exam_class import add_past_term
    from core.models import AssignmentWork, Course, Enrollment
    from core.teaching.classes.assigning import assignments

    now = time.time()
    course = Course.objects.create(code=CODE, name="Benchmark", opened=now)
    people = Enrollment.objects.bulk_create(
        Enrollment(course=course, name=f"Student {number}", student_id=f"{number:06}", word="-", is_on_roster=True)
        for number in range(STUDENTS)
    )
    add_past_term(course)
    assignments.add(course, "exam", "cka", assignments.Schedule(due=now - 86_400))
    course.assignments.update(is_practice=False)
    for number, assignment in enumerate(course.assignments.all()):
        maximum = assignments.choice_of(assignment).maximum
        steps = min(10, round(maximum))
        rows = []
        for place, person in enumerate(people):
            end = (assignment.due or 0) + (120 if (place + number) % 5 == 0 else -600)
            history = [[end - 150 * (steps - step), maximum * step / steps] for step in range(1, steps + 1)]
            work = AssignmentWork(classroom=assignment, enrollment=person, joined=end - 1500, scored=end)
            work.points = work.maximum = maximum
            work.point_history = [] if assignment.kind == "exam" else history
            work.submissions = [{"time": end, "points": maximum, "seconds": 1500}]
            rows.append(work)
        AssignmentWork.objects.bulk_create(rows)
