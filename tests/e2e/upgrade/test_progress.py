"""The work that released versions stored counts as progress."""

import pytest

from core.models import Assignment, Exam, LabRun
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.progress import Progress, progress_of
from core.teaching.runs.submissions import read_submission
from core.web.common.access.visitor import Visitor
from tests.support.upgrade.clusters import FIXTURES


def item_in(kind, file_name):
    with (FIXTURES / file_name).open("rb") as file:
        submission = read_submission(file)
    run = LabRun(lab=submission.lab.name, steps=submission.steps, edition="4cfee4b9" if kind == "lab" else "")
    return Progress([Attempt(run)]).item(kind, run.lab)


@pytest.mark.django_db
def test_the_runs_of_each_release_count():
    lab = item_in("lab", "6d0b96d3-why-three-run.cvz")
    assert lab.is_passed
    assert (lab.first_try.total - lab.first_try.correct, lab.first_try.hints) == (
        0,
        1,
    )  # a prediction does not count
    assert item_in("drill", "aea12f78-service-unreachable-run.cvz").is_passed
    assert item_in("task", "a43662dc-publish-a-web-server-run.cvz").status == "failed"
    assert item_in("task", "2f1a4656-restrict-incoming-traffic-run.cvz").status == "failed"


@pytest.mark.parametrize("release", ["a43662dc"])
def test_the_exam_of_a_stored_class_counts(database):
    exam = Exam.objects.get()
    progress = progress_of(Visitor(enrollment=exam.student.enrollment))
    assert progress.item("task", "publish-a-web-server").status == "failed"  # it has partial credit
    assert "service-unreachable" not in progress.seen  # it was never opened


@pytest.mark.parametrize("release", ["2f1a4656"])
def test_a_stored_exam_with_a_held_debrief_counts_once_it_opens(database):
    visitor = Visitor(enrollment=Exam.objects.get().student.enrollment)
    assert progress_of(visitor).item("task", "publish-a-web-server").status == "new"
    Assignment.objects.update(holds_debriefs=False)
    assert progress_of(visitor).item("task", "publish-a-web-server").status == "failed"
