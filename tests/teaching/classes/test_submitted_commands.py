"""A submission lists the commands that led to its work, from the server's log."""

import re
from importlib import import_module
from types import SimpleNamespace

import pytest
from asgiref.sync import async_to_sync
from django.apps import apps
from django.db import connection

from core.models import Cluster, DrillEvent, Enrollment, FrozenSubmission, StudentCommand
from core.simulator.engine.clock import wall_time
from core.teaching.classes.enrollment import personal_data
from core.terminal.kubectl.client import Client
from core.terminal.workstation import command_log
from core.terminal.workstation.command_results import CommandResults
from core.terminal.workstation.home import home_of_student, home_of_user
from core.terminal.workstation.workstation import Workstation
from tests.support.teaching.classroom.assignments import Assigned, folder, in_hours
from tests.support.teaching.classroom.submissions import hand_in, one_task, review, write
from tests.support.teaching.labs.custom_lab import home
from tests.support.teaching.labs.drills.exams import outcomes
from tests.support.terminal.workstation.command_log import record_command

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


def stored_commands():
    return [
        row.text for row in (*StudentCommand.objects.all(), *DrillEvent.objects.filter(kind="command").order_by("pk"))
    ]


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


@pytest.mark.parametrize("activity", ["lab/mine", "drill/service-unreachable"])
def test_no_password_is_stored_or_handed_in(activity):
    work = Assigned(activity)
    work.open()
    masked = [
        "echo -n ••• | base64",
        "kubectl create secret docker-registry hub --docker-username=ada --docker-password=•••",
        "kubectl create secret generic db --from-literal=word=••• --from-literal=env=••• --dry-run=client",
        "kubectl get pods -n staging",
        "cat > db.yaml <<EOF\ndata:\n  word: •••\nkind: Secret\nEOF",
        "mysql -uroot -p•••",
    ]
    values = iter(["madeUp-1111x", "madeUp-2222x", "madeUp-1111x", "staging", "madeUp-3333x", "madeUp-4444x"])
    for command in masked:
        enter(re.sub("•••", lambda _: next(values), command))
    assert stored_commands() == masked
    hand_in(work)
    assert submitted() == masked
    assert "madeUp" not in review(work).text


def test_the_value_of_a_stored_secret_is_masked_whoever_has_created_it():
    work = Assigned()
    work.open()
    enter("echo madeUp-1111x")
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": "madeUp-1111x"}}
    Client.of(Cluster.objects.get()).ask("create", "secrets", "default", body=secret)
    assert [command.text for command in command_log.commands_of(Cluster.objects.get().pk)] == ["echo •••"]
    enter("curl web/madeUp-1111x")
    assert stored_commands() == ["echo •••", "curl web/•••"]


def test_an_earlier_command_loses_a_value_that_it_has_escaped_or_encoded():
    work = Assigned()
    work.open()
    enter("echo -n madeUp\\$1111x > word.txt")
    enter("echo bWFkZVVwJDExMTF4 | base64 -d")
    enter("kubectl create secret generic db --from-literal='word=madeUp$1111x'")
    assert stored_commands()[:2] == ["echo -n ••• > word.txt", "echo ••• | base64 -d"]


def test_the_commands_of_an_earlier_release_are_masked():
    work = Assigned()
    work.open()
    enter("first")
    enter("second")
    hand_in(work)
    texts = {"first": "echo madeUp-1111x", "second": "docker login --password madeUp-1111x hub"}
    for old, new in texts.items():
        StudentCommand.objects.filter(text=old).update(text=new)
    FrozenSubmission.objects.update(timelines={"en": [{"kind": "command", "text": each} for each in texts.values()]})

    migration = import_module("core.migrations.0090_masked_commands").Migration
    for operation in migration.operations:
        operation.code(apps, SimpleNamespace(connection=connection))
    assert stored_commands() == submitted() == ["echo •••", "docker login --password ••• hub"]
