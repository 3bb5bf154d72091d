"""An exam has a home directory of its own."""

import pytest
from asgiref.sync import async_to_sync

from core.linux.kernel.inodes import FILE
from core.models import Cluster, Enrollment, Exam, Home, HomeFile, LabRun
from core.models.exam_pause import is_home_locked
from core.simulator.engine.clock import WallClock
from core.teaching.classes.enrollment import roster
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import plans
from core.teaching.exams.formats import DrawnTask
from core.terminal.workstation.home import files_of_student, home_of_student, home_of_user
from core.terminal.workstation.task_files import home_in, learner_files
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills.exams import four_tasks, outcomes
from tests.support.teaching.labs.drills.runs import SEED
from tests.support.teaching.labs.drills.tasks import ANSWER, NAME, write
from tests.support.terminal.workstation.sockets import run_as

__all__ = ["four_tasks"]

pytestmark = pytest.mark.django_db(transaction=True)

run = async_to_sync(run_as)


def test_practice_and_exams_do_not_share_files_or_history(client, monkeypatch):
    monkeypatch.setattr(plans, "plan_of", lambda *_: plans.Plan([DrawnTask(NAME, "networking", SEED)], 10))
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    client.post(f"/drills/{NAME}/", {"seed": SEED})
    write("/.bash_history", "#1700000000\necho practice\n")
    run(client, NAME, f"echo practice | tee notes ~{ANSWER}")
    for _ in range(2):
        page = client.post("/exams/cka/").url
        cluster = client.post(f"{page}tasks/1").url.split("/")[2]
        assert run(client, cluster, f"ls -1; cat ~{ANSWER}; history | grep 'echo p[r]actice'") == "publish\n"
        run(client, cluster, f"echo exam | tee draft ~{ANSWER}")
        assert learner_files(LabRun.objects.get(cluster__name=cluster))[ANSWER].data == "exam\n"
        assert run(client, NAME, f"ls -1 | grep -v backup; cat ~{ANSWER}") == "notes\npublish\npractice\n"
        client.post(f"{page}end")
        outcomes()
        assert run(client, cluster, "cat draft") == "exam\n"
    assert "echo practice" in run(client, NAME, "history")
    assert Home.objects.exclude(exam=None).count() == 1
    assert run(client, NAME, f"cat backup-1/draft backup-1{ANSWER}; ls -1A backup-1") == "exam\nexam\ndraft\npublish\n"


@pytest.mark.parametrize("restart", [f"/clusters/{NAME}/lab/do/over", f"/drills/{NAME}/"])
def test_a_task_moves_changed_files_to_a_backup(client, restart):
    def backups():
        return {row.path: bytes(row.content) for row in HomeFile.objects.filter(path__startswith="/backup", kind=FILE)}

    client.post(f"/drills/{NAME}/", {"seed": SEED})
    client.post(restart, {"seed": SEED + 1})
    assert backups() == {}
    write(ANSWER, "mine")
    page = client.post(restart, {"seed": SEED + 2}, follow=True).text
    assert backups() == {f"/backup-1{ANSWER}": b"mine"}
    assert bytes(HomeFile.objects.get(path=ANSWER).content) == b""
    assert f"~/backup-1{ANSWER}" in page


@pytest.mark.quick
def test_the_files_of_a_class_exam_belong_to_its_student(four_tasks, settings):
    settings.IS_SHARED = True
    work = Assigned("exam/cka")
    work.open()
    exam, cluster, person = Exam.objects.get(), Cluster.objects.get(), Enrollment.objects.get()
    own, teachers = home_of_student(person), home_of_user(None)
    write("/homework", "", own)
    assert run(work.browser, cluster.name, "touch answer; ls") == "answer\n"
    assert home_in(cluster, teachers) == teachers
    assert files_of_student(person).keys() >= {"~/homework", f"exam/{exam.pk}/answer"}
    Exam.objects.update(is_paused=True)
    assert [is_home_locked(home, WallClock().wall()) for home in (exam.home.pk, own)] == [True, False]
    roster.forget(person)
    assert Home.objects.get().pk == teachers
