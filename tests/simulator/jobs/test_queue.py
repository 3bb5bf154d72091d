"""The order in which jobs start, and which ones are refused."""

import pytest
from django.utils.module_loading import import_string

from core.simulator.jobs.kinds import KINDS
from core.simulator.jobs.protocol import LOCAL, JobRefused, Request, Requester
from core.simulator.jobs.queue import BURST, QUEUE_MAX, REQUESTER_MAX, Job, JobQueue

pytestmark = pytest.mark.quick

ADA, BOB = Requester("student 1", True), Requester("student 2", True)


def queue_of(*requests, slots=9):
    queue = JobQueue(slots)
    for request in requests:
        queue.check_admission(request, 0)
        queue.add(Job(request, None))
    return queue


def started(queue):
    return [job.request for job in iter(lambda: queue.start_next(0), None)]


def test_every_kind_names_existing_functions():
    paths = {path for kind in KINDS.values() for path in (kind.function, kind.warm_up) if path}
    assert all(callable(import_string(path)) for path in paths)


def test_grading_goes_first_but_starves_nothing():
    report, check = Request("report"), Request("check")
    grading, later = Request("grading", LOCAL, 5), Request("grading", LOCAL, 60)
    queue = queue_of(report, check, grading, later, later, slots=4)
    assert started(queue) == [grading, later, check, report]


@pytest.mark.parametrize("kind", ["replay", "proofs"])
def test_an_awaited_job_overtakes_waiting_reports(kind):
    first, second = Request(kind, ADA, 100), Request(kind, BOB, 101)
    assert started(queue_of(*[Request("report")] * 20, first, second, slots=3)) == [first, second]


def test_a_replay_gets_a_slot_that_reports_cannot_have():
    queue = queue_of(*[Request("report")] * 20)
    started(queue)
    queue.add(Job(replay := Request("replay", ADA, 100), None))
    assert started(queue) == [replay]


def test_a_students_second_job_waits_for_the_first_of_another():
    first, second, other = Request("check", ADA, 0), Request("check", ADA, 1), Request("check", BOB, 2)
    assert started(queue_of(first, second, other)) == [first, other, second]


@pytest.mark.parametrize("slots", [2, 3, 9])
def test_long_jobs_never_hold_every_slot(slots):
    queue = queue_of(*map(Request, ["report", "replay", "game-day-report", "proofs"] * slots), slots=slots)
    assert 0 < len(started(queue)) < slots
    queue.add(Job(check := Request("check", LOCAL, 1000), None))
    assert started(queue) == [check]


def test_a_full_queue_says_when_to_try_again():
    queue = queue_of(*[Request("report")] * QUEUE_MAX)
    queue.finish(queue.start_next(0), 40, 42)
    queue.add(Job(Request("report"), None))
    with pytest.raises(JobRefused, match="try again in 42 s"):
        queue.check_admission(Request("report"), 42)
    queue.check_admission(Request("prediction"), 42)


def test_one_student_cannot_fill_the_queue():
    queue = queue_of(*[Request("prediction", ADA)] * REQUESTER_MAX, Request("prediction", BOB))
    with pytest.raises(JobRefused):
        queue.check_admission(Request("cause-test", ADA), 0)


@pytest.mark.parametrize("kind", ["grading", "background-check", "check", "set-up", "game-day-report"])
def test_graded_work_is_admitted_beyond_every_limit(kind):
    queue = queue_of(*[Request(kind, ADA)] * 2 * QUEUE_MAX)
    queue.finish(queue.start_next(0), BURST + 10, 0)
    queue.check_admission(Request(kind, ADA), 0)
    with pytest.raises(JobRefused, match="your share of this server; try again in 50 s"):
        queue.check_admission(Request("report", ADA), 0)


@pytest.mark.parametrize("slots", [3, 5, 9])
def test_reports_and_grading_leave_a_slot_for_an_earlier_check(slots):
    queue = queue_of(*[Request("report")] * slots, slots=slots)
    started(queue)
    for request in (check := Request("check", ADA), *[Request("grading", LOCAL, 100)] * slots):
        queue.add(Job(request, None))
    assert check in started(queue)


def test_replays_do_not_overtake_a_report_forever():
    report = Request("report")
    assert started(queue_of(report, Request("replay", ADA, 700), slots=2)) == [report]
