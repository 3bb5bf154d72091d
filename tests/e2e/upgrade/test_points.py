"""The grades that a release has stored stay as they are when the server scores the work again."""

import csv
import io

import pytest
from django.test import Client

from core.models import Assignment, AssignmentWork, Course
from core.teaching.classes.grading import scores
from core.teaching.classes.student_work import step_checks
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.gradebooks import released_columns

pytestmark = pytest.mark.usefixtures("database")


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text)))


def exported():
    return released_columns(Client().get(f"/class/{Course.objects.get().code}/gradebook.csv?format=plain").text)


@pytest.mark.parametrize("release", ["aea12f78", "a43662dc", "2f1a4656"])
def test_scoring_again_changes_no_grade(release):
    step_checks.check_active()
    for work in AssignmentWork.objects.all():
        scores.record(work)
    assert exported() == rows_of((FIXTURES / f"{release}-gradebook.csv").read_text("utf-8-sig"))


@pytest.mark.parametrize("release", ["aea12f78"])
@pytest.mark.parametrize(("was_handed_in", "on_time"), [(True, "0"), (False, "1")])
def test_a_late_hand_in_keeps_the_stored_points_by_the_due_date(was_handed_in, on_time):
    work = AssignmentWork.objects.get()
    late = [work.submissions[0] | {"time": work.scored + 600}]
    Assignment.objects.update(due=work.scored)
    AssignmentWork.objects.update(submissions=late if was_handed_in else [])
    before = exported()[0]
    scores.hand_in(AssignmentWork.objects.get(), now=work.scored + 900)
    column = "Quorum: why three members?: points by the due date"
    assert (before[column], exported()[0][column]) == (on_time, on_time)
