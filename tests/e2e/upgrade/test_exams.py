"""An exam in an earlier release's data folder keeps its points and its scale, and continues under today's rules."""

import pytest
from django.test import Client
from django.urls import reverse

from core.analysis.readmodel.secrecy import BUTTONS
from core.lib.instance.progress import Progress
from core.linux.kernel.inodes import FILE, Inode
from core.models import Assignment, AssignmentWork, Exam, ExamTask, Home, UpgradeStep
from core.teaching.classes.assigned_exams import exam_corrections
from core.teaching.classes.assigning import assignments
from core.teaching.classes.grading.grade_history import Reason
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending, grading, plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.results import points_of_task
from core.teaching.exams.running import start_exam
from core.teaching.runs.activities import activities
from core.teaching.scripts import checks
from core.teaching.upgrade import exam_points
from core.teaching.upgrade.steps import run_pending_steps
from core.terminal.workstation.home import HomeDirectory, home_of_student
from core.terminal.workstation.task_files import attach_home, learner_files, student_files
from tests.support.upgrade.migrating import Stored

ENDED_EXAM = """
UPDATE core_classroom SET kind = 'exam', lab = 'cka-short';
INSERT INTO core_exam (id, name, seed, student_id, prefix, started, deadline, ended)
    SELECT 1, 'cka-short', 1, id, '', 0, 3600, 60 FROM core_student;
INSERT INTO core_examtask (exam_id, number, drill, domain, seed, has_failed_set_up, outcome, is_diagnosed) VALUES
    (1, 1, 'a', 'storage', 1, 0, 'passed', 1), (1, 2, 'b', 'storage', 1, 0, 'passed', 0),
    (1, 3, 'c', 'storage', 1, 0, 'failed', 1), (1, 4, 'd', 'storage', 1, 0, 'unknown', 0),
    (1, 5, 'e', 'storage', 1, 1, 'broken', 0), (1, 6, 'f', 'storage', 1, 0, 'skipped', 0);
"""
RUNNING_EXAM = """
UPDATE core_exam SET ended = NULL, heartbeat = NULL, deadline = 1e11, has_diagnosis = 1;
UPDATE core_examtask SET outcome = 'open';
UPDATE core_labrun SET steps = json_remove(steps, '$.debrief');
UPDATE core_labrun SET steps = json_set(steps, '$.cause.passed', 1, '$.cause.given', '0 namespace/default')
    WHERE lab = 'own-webhook';
UPDATE core_examtask SET drill = 'own-webhook', run_id = 2 WHERE number = 2;
"""
UNSTARTED_EXAM = "UPDATE core_classroom SET kind = 'exam', lab = 'cka';"
ANSWER = "/answer.txt"

pytestmark = pytest.mark.usefixtures("migrated_database")


def write_own_answer(work):
    home = HomeDirectory(home_of_student(work.enrollment))
    home.reload()
    home.add({ANSWER: Inode(FILE, "mine")})
    home.save()


@pytest.mark.parametrize("release", [Stored("aea12f78", ENDED_EXAM)])
def test_an_ended_exam_keeps_its_points_for_diagnoses_and_a_later_student_gets_its_scale():
    run_pending_steps(Progress(print))
    student = AssignmentWork.objects.get()
    assignment, score = student.classroom, activities()["exam"].score(student)
    assert list(map(points_of_task, ExamTask.objects.all())) == [2, 1, 1, 1, 2, 0]
    assert (score.points, score.maximum, assignments.choice_of(assignment).maximum) == (7, 12, 12)
    page = Client().get(reverse("exam", args=[1])).text
    assert (page.count("✓ Diagnosis"), page.count("✕ Diagnosis")) == (2, 3)
    assert assignment.is_open_book is True

    enrollment = assignment.course.enrollments.create(name="Student 2", word="amber oak", joined=0)
    later = start_exam(FORMATS["cka-short"], 2, student=assignment.students.create(enrollment=enrollment, joined=0))
    assert [task.maximum for task in later.tasks.all()] == [2] * 6
    assert later.deadline - later.started == pytest.approx(3600)
    assert later.home


@pytest.mark.parametrize("release", [Stored("aea12f78", UNSTARTED_EXAM)])
def test_an_assignment_that_nobody_has_started_keeps_its_maximum_and_its_time():
    step = UpgradeStep.objects.get(name="exam_points")
    run_pending_steps(Progress(print))
    assignment = Assignment.objects.get()
    plan = plans.plan_of(FORMATS["cka"], 1, assignment)
    assert (assignments.choice_of(assignment).maximum, len(plan.tasks), plan.minutes) == (24, 12, 120)
    exam_points.run(step, Progress(print))  # as after a kill
    assert Assignment.objects.get().exam_tasks == assignment.exam_tasks


@pytest.mark.parametrize("release", [Stored("a43662dc", RUNNING_EXAM)])
def test_a_running_exam_keeps_its_files_and_its_diagnosis_and_can_be_finished(monkeypatch):
    work = Exam.objects.get().student
    write_own_answer(work)
    own = student_files(work)
    run_pending_steps(Progress(print))
    exam, (task, repair) = Exam.objects.get(), ExamTask.objects.all()
    attach_home(task.run.cluster, exam.home.pk)
    assert learner_files(task.run) == student_files(work) == own
    assert BUTTONS in repair.run.fog
    assert "Your diagnosis is saved" in Client().get(reverse("lab", args=[repair.run.cluster.name])).text

    monkeypatch.setattr(checks, "submit", lambda *_, **options: None)
    ending.end(exam)
    for each, verdict in ((task, Verdict()), (repair, Verdict("now"))):
        monkeypatch.setattr(jobs, "judge", lambda *_, verdict=verdict: verdict)
        grading.grade(each.pk)
    assert list(map(points_of_task, ExamTask.objects.all())) == [2, 1]
    assert student_files(work) == own


@pytest.mark.parametrize("release", ["a43662dc"])
def test_a_reopened_exam_gets_a_copy_of_the_home_directory_that_it_shared():
    run_pending_steps(Progress(print))
    exam = Exam.objects.get()
    assert not Home.objects.exclude(exam=None).exists()
    write_own_answer(exam.student)
    exam_corrections.reopen(exam.student, 5, Reason("Teacher", "Power failure"))
    assert Exam.objects.get().home
    assert learner_files(exam.tasks.first().run) == student_files(exam.student)
    assert student_files(exam.student)[ANSWER].data == "mine"
