"""A submission lists the commands that led to its work, from the server's log."""

import pytest
from asgiref.sync import async_to_sync

from core.models import Cluster, Enrollment, FrozenSubmission
from core.simulator.engine.clock import wall_time
from core.teaching.classroom import personal_data
from core.terminal.workstation import command_log
from core.terminal.workstation.command_log import record_command
from core.terminal.workstation.command_results import CommandResults
from core.terminal.workstation.home import home_of_student, home_of_user
from core.terminal.workstation.workstation import Workstation
from tests.support.teaching.classroom.assignments import Assigned, folder, in_hours
from tests.support.teaching.classroom.submissions import hand_in, one_task, review, write
from tests.support.teaching.labs.custom_lab import home
from tests.support.teaching.labs.drills.exams import outcomes

__all__ = ["folder", "home", "one_task"]

pytestmark = pytest.mark.django_db(transaction=True)


@async_to_sync
async def workstation_of(cluster, home_id):
    return Workstation(cluster, "", home_id, [])


def enter(command, home_id=None):
    workstation = workstation_of(Cluster.objects.get(), home_id or home_of_student(Enrollment.objects.get()))
    for position, line in enumerate(command.split("\n")):
        workstation._record_line(CommandResults(), line, position > 0)
    assert workstation.save_home() == ""


def submitted():
    return [entry["text"] for entry in FrozenSubmission.objects.last().timeline if entry["kind"] == "command"]


def test_reopening_discards_the_commands_from_after_the_end():
    work = Assigned("exam/cka", debriefs_open=in_hours(5))
    page = work.open()
    enter("echo before")
    work.browser.post(f"{page}end")
    outcomes()
    record_command(Cluster.objects.get().pk, "discarded line", is_continuation=True)
    enter("echo discarded")
    work.change("reopen", minutes=10)
    enter("echo reopened")
    work.browser.post(f"{page}end")
    outcomes()
    assert submitted() == ["echo before", "echo reopened"]


@pytest.mark.parametrize("activity", ["lab/mine", "cluster/managed"])
def test_the_shell_history_and_the_staff_do_not_affect_the_commands(activity):
    work = Assigned(activity)
    work.open()
    enter("echo \\\nreal")
    enter("echo \\\nstaff", home_of_user(None))
    write("/.bash_history", f"#{int(wall_time())}\necho invented\n")
    assert "echo" not in review(work).text
    hand_in(work)
    assert submitted() == ["echo \\\nreal"]
    assert personal_data.export(Enrollment.objects.get())["assignments"][0]["commands"] == submitted()


def test_the_log_has_a_limit(monkeypatch):
    monkeypatch.setattr(command_log, "STUDENT_COMMANDS_MAX", 1)
    work = Assigned()
    work.open()
    enter("ls")
    enter("pwd")
    hand_in(work)
    assert submitted() == ["ls"]
