"""What a student's shell adds to the log that teammates and the staff read, and when it adds nothing."""

from unittest import mock

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils.module_loading import import_string

from core.models import AssignmentWork, Cluster, DrillEvent, Enrollment, StudentCommand, WatchedCommand
from core.models.watched_commands import KEPT_SECONDS
from core.simulator import periodic
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.watching import commands, notice
from core.teaching.drills.timeline import timeline_of
from core.terminal.workstation import line_batches, pending_lines, watched_log, watched_output
from core.terminal.workstation.home import home_of_student, home_of_user
from core.terminal.workstation.watched_output import cleaned
from tests.support.teaching.classroom.assignments import Assigned, folder
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.submissions import one_task
from tests.support.teaching.classroom.watching import add_command, flush, logged, no_background_jobs, redis, shells_in
from tests.support.teaching.labs.custom_lab import home
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

__all__ = ["folder", "home", "no_background_jobs", "one_task", "redis"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def work():
    assigned = Assigned()
    assigned.open()
    return assigned


@pytest.fixture
def shell(work):
    with shells_in(Cluster.objects.get(), Enrollment.objects.get()) as (shell,):
        yield shell


def outputs():
    flush()
    found = commands.with_output(Cluster.objects.get().pk, Enrollment.objects.get().pk)
    return {command.text: output for command, output in found}


def test_commands_are_logged_with_their_statuses_only_after_the_notice(shell):
    shell.run("true\n\nkubectl get nothing\necho \\\nmore")
    shell.run("echo waiting; sleep 999", until="waiting")
    ended = [("true", 0), ("kubectl get nothing", 1), ("echo \\\nmore", 0)]
    assert logged() == [*ended, ("echo waiting; sleep 999", None)]
    shell.interrupt()
    assert logged() == [*ended, ("echo waiting; sleep 999", 130)]
    assert StudentCommand.objects.first().text.startswith("PS1="), "the shell ran this before the notice"
    failed = commands.last_failed([Cluster.objects.get().pk])
    assert [command.text for command in failed.values()] == ["kubectl get nothing"]


def test_the_input_of_a_program_is_no_command(shell, redis):
    shell.run("read -s word")
    shell.run("hunter2")
    assert outputs() == {"read -s word": ""}


def test_commands_on_a_node_are_logged_without_their_input(work, redis):
    student, world = Enrollment.objects.get(), World("nodes", workers=1)
    AssignmentWork.objects.update(cluster=world.cluster)
    with learner_at(world, home=home_of_student(student)) as shell:
        notice.explain(student)
        for line in ("ssh worker-1", "read -s word", "hunter2", "expr 40 + 2; false", "exit 3"):
            shell.run(line)
        assert logged() == [
            ("ssh worker-1", 3),
            ("worker-1# read -s word", 0),
            ("worker-1# expr 40 + 2; false", 1),
            ("worker-1# exit 3", 3),
        ]
        found = commands.with_output(world.cluster.pk, student.pk)
        assert "42" in found[2][1]
        assert not any("hunter2" in output for _, output in found)


def test_the_staff_and_exams_are_not_logged(work):
    student, cluster = Enrollment.objects.get(), Cluster.objects.get()
    notice.explain(student)
    assert watched_log.author_of(home_of_student(student), cluster.pk) == student.pk
    assert watched_log.author_of(home_of_user(None), cluster.pk) is None
    work.teacher.post(f"{work.base}assignments/", {"activity": "exam/cka", "is_open_book": "on"})
    work.number = student.course.assignments.get(kind="exam").pk
    assert "watching" not in work.browser.get(work.open(), follow=True).text
    task = Cluster.objects.exclude(pk=cluster.pk).get()
    assert watched_log.author_of(home_of_student(student), cluster.pk) is None
    with mock.patch.object(watched_log, "running_exams", return_value=()):
        assert watched_log.author_of(home_of_student(student), task.pk) is None
    page = work.teacher.get(f"{work.base}students/{student.pk}/follow/")
    assert "is taking an exam" in page.text
    assert Enrollment.objects.get().followers == {}


def test_only_a_page_with_the_notice_counts_as_telling(work):
    code, page = Enrollment.objects.get().course.code, work.open()
    assert "can see your commands" in work.browser.get(page).text
    assert Enrollment.objects.get().watching_explained is None, "the terminal may be closed"
    assert Client().post(f"/me/watching/{code}/notice").status_code == 404
    work.browser.post(f"/me/watching/{code}/notice")
    assert Enrollment.objects.get().watching_explained
    assert "Visible to staff" in work.browser.get(page).text

    form = Client().get(f"/join/{code}").text
    assert "can see your commands" in form
    assert 'name="notice"' in form
    Client().post("/join/", {"code": code, "name": "Student 2", "notice": "shown"})
    assert Enrollment.objects.get(name="Student 2").watching_explained


def test_a_batch_drops_the_oldest_commands_and_has_a_fixed_number_of_statements(shell, monkeypatch):
    monkeypatch.setattr(pending_lines, "share", lambda home: True)
    monkeypatch.setattr(watched_log, "COMMANDS_MAX", 3)
    statements = []
    for count in (4, 20):
        shell.run("\n".join(f": {number}" for number in range(count)))
        with CaptureQueriesContext(connection) as queries:
            line_batches.store()
        statements.append(len(queries))
    assert statements[0] == statements[1]
    assert logged() == [(": 17", 0), (": 18", 0), (": 19", 0)]


def test_a_batch_skips_a_student_who_was_removed(shell, monkeypatch):
    monkeypatch.setattr(watched_log, "author_of", lambda home, cluster: 10**6)
    shell.run(": removed")
    assert logged() == []


@pytest.mark.parametrize("delete", [roster.forget, lambda student: courses.delete(student.course)])
def test_the_output_is_deleted_with_its_student(work, redis, delete):
    student = Enrollment.objects.get()
    add_command("cat notes", output="private")
    watched_output.Output(student.pk, "running", 2.0).append("not sent yet")
    assert redis.keys("output:*")
    delete(student)
    watched_output.send_all()
    assert redis.keys("output:*") == []


def test_output_is_plain_bounded_and_visible_while_a_command_runs(shell, redis, monkeypatch):
    monkeypatch.setattr(watched_output, "COMMANDS_MAX", 3)
    colored, long, running = r"printf '\033[31mred\033[0m \033]0;title\a\n'", "seq 9000", "echo begun; sleep 999"
    for line in ("echo dropped", colored, long):
        shell.run(line)
    shell.run(running, until="begun")
    found = outputs()
    assert (found["echo dropped"], found[colored], found[running]) == ("", "red ␛]0;title␇", "begun")
    assert found[long].startswith("…\n8")
    assert found[long].endswith("\n9000")
    assert 4000 < len(found[long].encode()) <= 4096
    assert 0 < redis.ttl(f"output:{Enrollment.objects.get().pk}") <= 3600


@pytest.mark.parametrize(
    ("shown", "kept"),
    [("10%\r50%\rdone\r\nnext\r\n", "done\nnext"), ("ab\x08c", "ac"), ("\x1b[H\x1b[Ja\u202eb", "a\ufffdb")],
)
def test_the_output_of_a_raw_terminal_becomes_text(shown, kept):
    assert cleaned(shown, is_cut=False) == kept


def test_a_command_cannot_reorder_a_page_or_grow_without_limit(shell):
    shell.run(": \u202eevil")
    shell.run(f": {'x' * 3000}")
    assert logged() == [(": \ufffdevil", 0), (f": {'x' * 1997}…", 0)]


def test_old_commands_are_hidden_and_then_deleted(work):
    add_command("old", 1, age=KEPT_SECONDS + 1)
    add_command("recent", age=KEPT_SECONDS - 600)
    cluster_id = Cluster.objects.get().pk
    assert [each.text for each in commands.recent_commands(cluster_id)] == ["recent"]
    assert commands.last_failed([cluster_id]) == {}
    import_string(periodic.JOBS["expired-commands"].function)()
    assert WatchedCommand.objects.get().text == "recent"


def test_a_team_shares_one_log_from_which_a_removed_student_disappears(redis, monkeypatch):
    monkeypatch.setattr(pending_lines, "share", lambda home: True)
    room = LiveRoom()
    cluster, first, second = room.cluster(1), room.enrollment(1), room.enrollment(2)

    def timeline():
        return [entry.text for entry in timeline_of(cluster.run) if entry.kind == "command"]

    with shells_in(cluster, first, second) as (one, two):
        one.run("echo \\")
        two.run("false")
        line_batches.store(home_of_student(second))
        one.run("'<b>one</b>'")
        assert timeline() == ["echo \\\n'<b>one</b>'", "false"], "the first still waits for its batch"
        one.run("echo private")
        flush()
    assert timeline() == ["echo \\\n'<b>one</b>'", "false", "echo private"]
    assert not DrillEvent.objects.filter(kind="command").exists()
    assert not StudentCommand.objects.exists()

    address = f"/clusters/{cluster.name}/team-commands"
    panel = room.students[2].get(address).text
    assert all(text in panel for text in ("Student 1", "You", "&lt;b&gt;one", "exit 1"))
    assert "Student 2" not in panel
    assert room.students[3].get(address).status_code == 403
    assert room.teacher.get(address).status_code == 404

    exported = personal_data.export(first)["watched_commands"]
    assert [(each["text"], each["output"]) for each in exported][1:] == [("echo private", "private")]
    roster.forget(first)
    assert timeline() == ["false"]
