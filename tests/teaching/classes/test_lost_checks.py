"""A student's queued check survives a restart of the server, and a job that fails."""

from unittest.mock import DEFAULT, patch

import pytest

from core.models import AssignmentWork, FrozenSubmission, LabRun, SavedCheckpoint
from core.simulator.jobs.protocol import JobDied, JobStalled
from core.teaching.classes import dates
from core.teaching.classes.submissions import closing, contents
from core.teaching.drills import jobs
from core.teaching.drills.results import result_of
from core.teaching.scripts import checks
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.submissions import hand_in, one_task, work_on
from tests.support.teaching.labs.drills.tasks import ANSWER, NAME

__all__ = ["one_task"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def work(monkeypatch, wall_clock):
    """The server stopped after the request for a check, and the student has continued since."""
    closes = dates.as_field(wall_clock.time + 120, "UTC")
    work = Assigned(f"drill/{NAME}", due=closes, closes=closes, attempts=2)
    work.url, work.requested = work.open(), wall_clock.time
    work_on("before")
    monkeypatch.setattr(checks, "submit", lambda *_, **options: None)
    work.do("check")
    work.do("check")
    work_on("after")
    monkeypatch.setattr(checks, "submit", lambda _, check, **options: check())
    return work


def column(work):
    return work.browser.get(f"{work.url}step").text


@pytest.mark.parametrize("resume", [column, lambda _: closing.freeze_due()], ids=["page", "job"])
def test_the_requested_work_counts_once_even_after_the_closing(work, wall_clock, resume):
    wall_clock.advance(600)
    resume(work)
    resume(work)
    assert AssignmentWork.objects.get().point_history == [[work.requested, 3]]
    assert result_of(LabRun.objects.get()).checks == 1
    submission = FrozenSubmission.objects.get(reason="check")
    names = {each["metadata"]["name"] for each in contents.objects_of(submission)}
    assert names & {"map-before", "map-after"} == {"map-before"}
    assert contents.all_files(submission)[ANSWER].data == "<i>answer-before"
    assert not SavedCheckpoint.objects.filter(why="asked").exists()


@pytest.mark.parametrize("errors", [[JobDied], [JobStalled, JobStalled]], ids=["died", "stalled"])
def test_a_check_whose_job_fails_counts_from_its_request(work, wall_clock, errors):
    wall_clock.advance(600)
    with patch.object(jobs, "judge", wraps=jobs.judge, side_effect=[*errors, DEFAULT]):
        for _ in range(3):
            closing.freeze_due()
    assert AssignmentWork.objects.get().point_history == [[work.requested, 3]]
    assert result_of(LabRun.objects.get()).checks == 1


def test_a_check_whose_job_always_dies_ends_and_needs_review(work):
    with patch.object(jobs, "judge", side_effect=JobDied) as judge:
        assert "The check could not be evaluated" in column(work)
    assert judge.call_count == 2
    assert AssignmentWork.objects.get().needs_review


def test_another_attempt_waits_for_the_check(work):
    assert "wait for its result" in work.open(after=1)


def test_a_hand_in_has_its_own_files(work):
    hand_in(work)
    assert contents.all_files(FrozenSubmission.objects.get())[ANSWER].data == "<i>answer-after"


@pytest.mark.parametrize("fault", ["checkpoint", "crash"])
def test_a_check_that_cannot_be_repeated_costs_nothing_and_needs_review(work, monkeypatch, fault):
    if fault == "crash":
        monkeypatch.setattr(jobs, "judge", lambda *_: 1 / 0)
    else:
        SavedCheckpoint.objects.filter(why="asked").delete()
    assert "The check could not be evaluated" in column(work)
    assert result_of(LabRun.objects.get()).checks == 0
    assert AssignmentWork.objects.get().needs_review
