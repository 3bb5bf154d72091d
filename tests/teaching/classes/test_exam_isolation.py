"""Neither another exam nor a pause changes the work in an exam, and its check sees the whole cluster."""

import pytest

from core.kubernetes.apiserver.access.tokens import signing_key
from core.models import Assignment, Cluster, Enrollment, Exam, ExamTask
from core.teaching.classes.assigning import assignments
from core.teaching.classes.student_work import runs
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending
from core.terminal.workstation.task_files import learner_files
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.exam_tasks import TASK, choose, upload_task, write_answer
from tests.support.teaching.classroom.staff import shared
from tests.support.teaching.labs.drills.exams import four_tasks, outcomes
from tests.support.teaching.labs.drills.instructor import world_of
from tests.support.terminal.workstation.learner import learner_at

__all__ = ["four_tasks", "shared"]

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_second_exam_leaves_the_answers_of_the_first(monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    work = Assigned("exam/cka")
    choose(work, TASK)
    work.open()
    write_answer("my answer")
    first = Exam.objects.get()
    other = assignments.add(Assignment.objects.get().course, "exam", "ckad", assignments.Schedule())
    Assignment.objects.update(exam_tasks=[TASK])
    other.refresh_from_db()
    page = runs.url_of(runs.open_run(other, Enrollment.objects.get()))
    assert learner_files(first.tasks.get().run)["/publish/address.txt"].data == "my answer"
    assert not ExamTask.objects.filter(has_failed_set_up=True).exists()
    ending.end(first)
    outcomes()
    work.browser.post(f"{page}tasks/1")
    assert not ExamTask.objects.filter(run=None).exists()


def test_a_script_waits_for_the_end_of_a_pause(four_tasks):
    Assigned("exam/cka").open()
    with learner_at(world_of(ExamTask.objects.get(number=1).run)) as shell:
        Exam.objects.update(is_paused=True)
        assert shell.run("kubectl get namespace default", until="until the exam resumes").status is None
        Exam.objects.update(is_paused=False)
        assert "Active" in shell.wait().out


def test_the_check_of_an_exam_can_verify_the_clusters_tokens(four_tasks, monkeypatch):
    work = Assigned("exam/cka")
    page, key = work.open(), signing_key(Cluster.objects.get())

    def judge(state, *_):
        return Verdict("" if next(iter(state.cluster))["signing_key"] == key else "now")

    monkeypatch.setattr(jobs, "judge", judge)
    work.browser.post(f"{page}end")
    assert outcomes()[0] == (False, "passed")


def test_choosing_a_task_without_a_repair_gives_a_warning():
    work = Assigned("exam/cka")
    upload_task(work.teacher, {"unseen/scripts.txt": "== setup\n> ls\n"})
    assert ["no repair" in choose(work, name) for name in (TASK, "unseen")] == [False, True]
