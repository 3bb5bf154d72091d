"""The tasks of an assigned exam: choosing them, credit for each goal, early checks and the export."""

from dataclasses import replace
from math import inf

import pytest

from bench.exams import POLL
from core.models import Assignment, Exam
from core.simulator.jobs.protocol import JobStalled
from core.teaching.authoring import uploads
from core.teaching.classes.assigning import assignments
from core.teaching.drills import jobs
from core.teaching.drills.script import read_scripts
from core.teaching.exams import early_checks, ending, plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.exam_tasks import (
    TASK,
    choose,
    create_service,
    results,
    short_scripts,
    upload_task,
    write_answer,
)
from tests.support.teaching.classroom.staff import login, shared
from tests.support.teaching.labs.drills.exams import outcomes
from tests.support.teaching.labs.drills.runs import NAME

__all__ = ["shared"]

pytestmark = pytest.mark.django_db(transaction=True)

BUTTON_REPAIR = "== repair: button\n> kill node/worker-1\n"


def stall(*_):
    raise JobStalled


def test_a_private_task_is_pinned_and_a_started_exam_is_fixed():
    work = Assigned("exam/cka")
    upload_task(work.teacher)
    assert "from 1 to 600" in choose(work, "unseen", minutes=0)
    assert "No task fits" in choose(work, minutes=1)
    by_estimate = choose(work, "unseen")
    assert ("1 task in 5 minutes" in by_estimate, 'value="5"' in by_estimate) == (True, False)
    assert "2 tasks in 45 minutes" in choose(work, "unseen", NAME, NAME, minutes=45)
    work.configure("count")
    assert work.exported()[1] == "4"
    uploads.remove("mine")
    work.configure("regrade")
    page = work.open()
    assert "address.txt" in work.browser.post(f"{page}tasks/1", follow=True).text
    exam = Exam.objects.get()
    assert exam.deadline - exam.stopped_seconds - exam.started == pytest.approx(45 * 60)
    assert "can no longer change" in choose(work, NAME)


def test_a_task_that_needs_a_button_or_a_missing_program_cannot_be_chosen(settings):
    settings.HELM = ""
    work = Assigned("exam/cka")
    upload_task(work.teacher, {"unseen/scripts.txt": f"{short_scripts()}> kill scheduler\n> restart scheduler\n"})
    for name, why in (
        ("unseen", "its repair needs a fault button"),
        ("install-a-helm-chart", "this exercise requires Helm"),
    ):
        assert f"{name}: {why}".lower() in choose(work, TASK, name).lower()
        assert not Assignment.objects.get().exam_tasks
        assert name not in {each.name for each in plans.candidates()}


def test_a_drill_is_unsuitable_if_any_of_its_causes_needs_a_button():
    lab, text = lab_named(NAME), f"== cause: a\n== repair: terminal\n> ls\n== cause: b\n{BUTTON_REPAIR}"
    variants = [replace(lab.drill, scripts=read_scripts(text, seed)) for seed in range(8)]
    assert {each.scripts.cause for each in variants} == {"a", "b"}
    assert {plans.why_unsuitable(replace(lab, drill=each)) for each in variants} == {plans.NEEDS_BUTTON}


def test_uploads_and_homework_join_no_draw():
    work, owner = Assigned("exam/cka-short"), login("owner")
    upload_task(owner)
    assert "from the list" in choose(work, "unseen")
    owner.post("/own-labs/mine/staff/", {"role-owner": "owner"})
    assert "unseen" not in {each.name for each in plans.candidates()}
    exam = Assignment.objects.get()

    def drawn():
        return {task.drill for seed in range(3) for task in plans.plan_of(FORMATS["cka-short"], seed, exam).tasks}

    homework = {task.drill for task in plans.plan_of(FORMATS["cka-short"], 0, exam).tasks}
    for name in homework:
        assignments.add(exam.course, "drill", name, assignments.Schedule())
    assert drawn()
    assert not drawn() & homework


@pytest.mark.parametrize("is_changed", [False, True])
def test_an_early_verdict_counts_only_for_unchanged_work_and_a_busy_server_only_delays(is_changed, monkeypatch):
    work = Assigned("exam/cka")
    choose(work, TASK, NAME, "node-is-not-ready")
    work.configure("count")
    page = work.open()
    address = create_service()
    write_answer("wrong" if is_changed else address)
    work.browser.post(f"{page}tasks/2")
    early_checks.check_suspended(inf)
    assert results(work)[0] == ("open", "", "")
    write_answer(address)
    with monkeypatch.context() as busy:
        busy.setattr(jobs, "judge", stall)
        work.browser.post(f"{page}end")
        outcomes()
    progress = f"{1 if is_changed else 2} of 3 tasks graded"
    assert progress in work.browser.get(f"{page}?progress").text
    monkeypatch.setattr("core.teaching.exams.views.TASKS_PER_SECOND", 1)
    assert POLL.findall(work.browser.get(f"{page}?progress").text) == ["4" if is_changed else "3"]
    assert progress in work.teacher.get(f"{work.base}gradebook/").text
    write_answer("too late")
    ending.end_due_exams()
    outcomes()
    assert results(work)[0] == ("partial", "3", "0.5")
    assert work.exported() == ("0.5", "6", "handed in")
    work.configure("debriefs")
    text = work.browser.get(page).text
    assert "1 of 3 goals met" in text
    assert "✓</span> The file has the cluster IP" in text
    assert "HX-Refresh" in work.teacher.get(f"{work.base}grading?refresh")
