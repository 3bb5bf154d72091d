"""Works on an exam with one task, submits it, and opens it for review."""

import pytest
from django.db import connection

from core.linux.kernel.inodes import FILE, Inode
from core.models import AssignmentWork, Enrollment, Exam, LabRun
from core.simulator.engine.clock import ManualClock, wall_time
from core.teaching.drills import jobs
from core.teaching.exams import plans
from core.teaching.exams.formats import DrawnTask
from core.teaching.scripts import checks
from core.terminal.workstation.home import HomeDirectory, home_of_exam, home_of_student
from tests.support.teaching.labs.drills.runs import SEED
from tests.support.teaching.labs.drills.tasks import ANSWER, NAME, PARTIAL, prepared_cluster
from tests.support.terminal.workstation.command_log import record_command
from tests.support.world import World


class Killed(BaseException):
    """Ends the work of a process without any handler."""


@pytest.fixture(autouse=True)
def one_task(monkeypatch, settings):
    settings.IS_SHARED = True
    monkeypatch.setattr(jobs, "set_up", lambda drill: prepared_cluster())
    monkeypatch.setattr(jobs, "judge", lambda *_: PARTIAL)
    monkeypatch.setattr(plans, "plan_of", lambda *_: plans.Plan([DrawnTask(NAME, "networking", SEED)], 10))


def write(path, text, age=0):
    exam = Exam.objects.first()
    directory = HomeDirectory((exam and home_of_exam(exam)) or home_of_student(Enrollment.objects.get()))
    directory.reload()
    directory.add({path: Inode(FILE, text, mtime=wall_time() - age)})
    directory.save()


def work_on(word):
    """Leave the word in an answer, a script, a command and the name of a ConfigMap. Return the cluster's world."""
    cluster, world = AssignmentWork.objects.get().cluster, World.__new__(World)
    world._live_in(cluster, ManualClock(cluster.clock_base))
    world.create("configmaps", {"metadata": {"name": f"map-{word}", "namespace": "default"}})
    write(ANSWER, f"<i>answer-{word}")
    write("/h.sh", f"script-{word}")
    write("/.bash_history", f"#{int(wall_time())}\nprivate-command\n")
    record_command(
        cluster.pk, f"sh h.sh {word}", is_continuation=False, home_id=home_of_student(Enrollment.objects.get())
    )
    return world


def review(work, **options):
    return work.teacher.get(f"{work.base}runs/{AssignmentWork.objects.get().pk}/review/", **options)


def hand_in(work):
    work.browser.post(f"/me/assignments/{work.number}/hand-in")


def check(work):
    work.do("check")
    checks.wait(LabRun.objects.get().pk)


def failing(statement, error, table="core_frozensubmission"):
    """Let the database raise an error at each INSERT or UPDATE of a table."""

    def execute(run, sql, *rest):
        if sql.startswith(statement) and table in sql:
            raise error
        return run(sql, *rest)

    return connection.execute_wrapper(execute)
