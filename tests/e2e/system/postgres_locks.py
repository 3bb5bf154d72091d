"""Row locks, which SQLite does not have. test_postgres.py runs this file."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
from django.db import connection

from core.models import GradeChange
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading import grade_changes
from core.teaching.classes.grading.grade_history import Reason, locked
from core.teaching.classes.student_work import runs


@pytest.mark.django_db(transaction=True)
def test_changes_to_a_student_and_to_the_assignment_do_not_deadlock():
    course = courses.create()
    assignment = course.assignments.create(kind="exam", lab="cka")
    student = runs.work_in(assignment, roster.admit(course, "Ada"))
    has_assignment = Event()

    def change_everyone():
        try:
            with locked(assignment):
                has_assignment.set()
                grade_changes.grant_attempt(assignment.students.get(), Reason("grace"))
        finally:
            connection.close()

    with ThreadPoolExecutor(1) as pool, locked(student):
        other = pool.submit(change_everyone)
        assert has_assignment.wait(60)
        grade_changes.excuse(student, Reason("grace"), is_excused=True)
    other.result()
    assert GradeChange.objects.count() == 2
