"""The gradebook of the largest class at the end of a term: every student has handed in everything, some of it late."""

import time
from collections.abc import Iterator

from bench.visitor import Browser
from tests.support.machine import Machine

STUDENTS, ASSIGNMENTS, LOADS = 200, 30, 5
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
        assert page.count("/runs/") == STUDENTS * ASSIGNMENTS
    yield "gradebook_s", max(seconds)


def fill() -> None:
    """Write the rows directly, in the instance's own Django: 6,000 real runs would take hours."""
    from core.models import AssignmentWork, Course, Enrollment
    from core.teaching.labs.runs.activities import activities

    now = time.time()
    course = Course.objects.create(code=CODE, name="Benchmark", opened=now)
    people = Enrollment.objects.bulk_create(
        Enrollment(course=course, name=f"Student {number}", student_id=f"{number:06}", word="-", is_on_roster=True)
        for number in range(STUDENTS)
    )
    kinds = [(kind, activity.choices()) for kind, activity in activities().items()]
    for number in range(ASSIGNMENTS):
        kind, choices = kinds[number % len(kinds)]
        choice, due = choices[number // len(kinds) % len(choices)], now - 3 * 86_400 * (ASSIGNMENTS - number)
        assignment = course.assignments.create(kind=kind, lab=choice.name, due=due)
        results = [(due - 600, choice.maximum / 2), (due + 7200, choice.maximum)]
        submissions = [{"time": at, "points": points, "seconds": 1500} for at, points in results]
        AssignmentWork.objects.bulk_create(
            AssignmentWork(
                classroom=assignment,
                enrollment=person,
                joined=due - 3600,
                maximum=choice.maximum,
                submissions=submissions[: 2 if (place + number) % 5 == 0 else 1],
            )
            for place, person in enumerate(people)
        )
