"""Assigned exams and drills: their time, their debriefs, and checks that give no verdict."""

import pytest

from core.models import Assignment, Cluster, Exam, ExamTask
from core.models.exam_pause import is_in_locked_exam
from core.simulator.engine.creation import clusters
from core.simulator.jobs.protocol import JobDied
from core.teaching.classes.assigning import assignments
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import early_checks, ending, timing
from core.teaching.exams.running import open_task
from tests.support.teaching.classroom.assignments import Assigned, in_hours
from tests.support.teaching.classroom.passing_checks import CAUSE, passing_checks
from tests.support.teaching.labs.drills.exams import fail, four_tasks, outcomes
from tests.support.teaching.labs.drills.runs import NAME, Learner, broken_cluster
from tests.support.terminal.workstation.command_log import record_command
from tests.support.wall_clock import stop_wall_clock

__all__ = ["four_tasks", "passing_checks"]


def die(*_):
    raise JobDied


def test_overload_earns_nothing_and_other_undecided_tasks_go_to_the_instructor(monkeypatch):
    work = Assigned("exam/cka")
    work.configure("count")
    page = work.open()
    Cluster.objects.update(speed=2)  # marks the first task
    work.browser.post(f"{page}tasks/2")
    with monkeypatch.context() as busy:
        busy.setattr(jobs, "set_up", fail)
        work.browser.post(f"{page}tasks/3")
    monkeypatch.setattr(jobs, "judge", lambda state, *_: None if next(iter(state.cluster))["speed"] == 2 else die())
    work.browser.post(f"{page}end")
    assert [outcome for _, outcome in outcomes()] == ["overload", "review", "review", "skipped"]
    assert work.exported() == ("0", "8", "handed in")
    work.configure("debriefs")
    assert "Pods that you added" in work.browser.get(page).text
    for number in (2, 3):
        assert work.page in work.teacher.get(f"{work.base}gradebook/").text
        task = ExamTask.objects.get(number=number).pk
        assert "from the list" in work.change("review", task=task, points=3)
        work.change("review", task=task, points=1)
    assert "needs review" not in work.teacher.get(f"{work.base}gradebook/").text
    assert work.exported()[0] == "2"


def test_a_cluster_that_can_never_be_copied_goes_to_the_instructor(monkeypatch):
    work = Assigned("exam/cka")
    work.configure("count")
    page = work.open()
    monkeypatch.setattr(early_checks, "snapshot_of", fail)
    work.browser.post(f"{page}end")
    for expected in ("open", "review"):
        ending.end_due_exams()
        assert outcomes()[0] == (False, expected)
    assert not is_in_locked_exam(Cluster.objects.get().name)
    assert work.exported() == ("0", "8", "handed in")
    work.change("review", task=ExamTask.objects.get(number=1).pk, points=2)
    assert work.exported()[0] == "2"


def test_downtime_and_a_pause_cost_no_time_and_extra_minutes_add_up(wall_clock):
    work = Assigned("exam/cka")
    work.change("time", minutes=10)
    page = work.open()

    def left_after(seconds, **options):
        wall_clock.advance(seconds)
        ending.end_due_exams()
        timing.beat(Exam.objects.all(), **options)
        return work.browser.get(f"{page}timer").json()["seconds"]

    assert [left_after(0), left_after(5), left_after(5000), left_after(8, downtime_min=0)] == [3000, 2995, 2995, 2995]
    assignments.freeze(Assignment.objects.get(), frozen=True)
    assert left_after(5) == 2995
    assignments.freeze(Assignment.objects.get(), frozen=False)
    for _ in range(2):
        work.configure("time", minutes=1)
    assert left_after(5) == 3050
    assert Exam.objects.get().seconds_spent(wall_clock.time) == 10


def test_the_wait_for_a_set_up_is_given_back_once(monkeypatch, wall_clock):
    wait = wall_clock.advance

    def spent():
        return 2400 - work.browser.get(f"{page}timer").json()["seconds"]

    def spent_after_opening(number, seconds, meanwhile=lambda: None):
        monkeypatch.setattr(jobs, "set_up", lambda _: wait(seconds) or meanwhile() or broken_cluster())
        work.browser.post(f"{page}tasks/{number}")
        return spent()

    monkeypatch.setattr(jobs, "set_up", lambda _: wait(30) or broken_cluster())
    work = Assigned("exam/cka")
    page = work.open()
    assert spent() == 0
    first, second_click = Cluster.objects.get().pk, ExamTask.objects.get(number=2)
    assert spent_after_opening(2, 5, fail) == 5
    assert spent_after_opening(2, timing.SET_UP_CREDIT_MAX + 5) == 10
    open_task(second_click)
    assert spent() == 10
    assert spent_after_opening(3, 5, lambda: record_command(first, "ls", is_continuation=False)) == 15
    with timing.stopped_for_set_up(second_click.exam_id):  # as another web process does
        spent_after_opening(4, 10)
    assert spent() == 15


def test_a_restart_does_not_give_a_set_up_back_again():
    wall = stop_wall_clock()
    Assigned("exam/cka").open()
    timing.beat_all()
    exam = Exam.objects.get()
    with timing.stopped_for_set_up(exam.pk):
        wall.time += 2
    wall.time += 1
    timing.credit_restart()
    assert Exam.objects.get().deadline - exam.deadline == pytest.approx(3)


def test_exam_holds_its_debriefs_and_keeps_the_best_attempt(monkeypatch):
    work = Assigned("exam/cka", debriefs_open=in_hours(1), closes=in_hours(0.2), attempts=2)
    page = work.open()
    exam = Exam.objects.get()
    assert exam.deadline - exam.stopped_seconds == pytest.approx(Assignment.objects.get().closes + 60, abs=0.001)
    assert "your current attempt, and wait" in work.open(after=1)
    work.browser.post(f"{page}end")
    outcomes()
    shown = work.browser.get(page).text + work.do("debrief") + work.do("hint")
    assert "2 of 8 points" in shown
    assert [
        text
        for text in (CAUSE, "seed", "Solved", "A Service is unreachable", "Send a request", "Your repair works")
        if text in shown
    ] == []
    work.configure("debriefs")
    assert CAUSE in work.do("hint")

    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict("now"))
    second = work.open(after=1)
    work.browser.post(f"{second}end")
    assert outcomes()[4] == (False, "failed")
    work.configure("regrade")
    assert work.exported()[0] == "2"


def test_drill_holds_its_debrief_flags_an_undecided_check_and_closes(monkeypatch):
    work = Assigned(f"drill/{NAME}", debriefs_open=in_hours(1))
    work.open()
    column = work.do("debrief")
    assert ("opens the debrief later" in column, CAUSE in column) == (True, False)
    monkeypatch.setattr(jobs, "judge", fail)
    work.do("check")
    outcomes()
    assert "needs review" in work.teacher.get(work.page).text
    work.configure(closes=in_hours(-1))
    assert "assignment is closed" in work.do("check")
    assert CAUSE in work.do("debrief")


def test_solved_drill_outlives_its_cluster_in_private_practice(client, settings):
    settings.IS_SHARED = False
    learner = Learner(client)
    learner.diagnose()
    learner.check()
    clusters.delete(Cluster.objects.get())
    assert client.get("/drills/").context["solved"] == 1
