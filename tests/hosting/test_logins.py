"""An instance that has a login requires one, also if it listens only on this machine."""

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command

from core.linux.kernel.inodes import FILE, Inode
from core.management.commands.up import prepare_database
from core.models import ArchivedRun, Exam, ExerciseDraft, ResilienceRun
from core.terminal.workstation.home import HomeDirectory, home_of_user
from core.web.dashboard.socket_guard import admitted
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

PAGES = ("/", "/class/", "/own-labs/", "/clusters/demo/", "/clusters/demo/kubeconfig", "/api/clusters")
TERMINAL = {"path": "/ws/clusters/demo/workstation/", "cookies": {}}


def files_of(user):
    home = HomeDirectory(home_of_user(user))
    home.reload()
    return {path: inode.data for path, inode in home.files().items() if inode.kind == FILE}


def write(user, path, text):
    home = HomeDirectory(home_of_user(user))
    home.reload()
    home.add({path: Inode(FILE, text, 0o644)})
    home.save()


@pytest.mark.parametrize("command", ["instructor", "member"])
def test_the_first_login_locks_anonymous_visitors_out_at_once(client, command):
    World("demo", workers=0)
    assert {client.get(path).status_code for path in PAGES} == {200}
    assert admitted(TERMINAL)
    call_command(command, "grace")
    assert [client.get(path).status_code for path in PAGES] == [302, 302, 302, 302, 302, 401]
    assert not admitted(TERMINAL)


def test_a_member_cannot_teach_on_an_instance_that_is_not_shared(client):
    World("demo", workers=0)
    client.force_login(User.objects.create_user("ada"))
    assert {client.get(path).status_code for path in ("/class/", "/own-labs/", "/clusters/demo/")} == {403}


def test_the_login_page_names_the_command_that_resets_a_password(client, capsys):
    call_command("instructor", "grace")
    assert "instructor NAME</code>" in client.get("/", follow=True).text
    call_command("instructor", "grace")
    password = capsys.readouterr().out.split()[-1]
    assert client.post("/login/", {"username": "grace", "password": password}).url == "/"
    assert client.get("/class/").status_code == 200


def test_the_first_instructor_gets_the_work_that_was_done_without_a_login():
    write(None, "/notes.txt", "mine")
    ArchivedRun.objects.create(lab="why-three")
    Exam.objects.create(name="cka", seed=1, started=0, deadline=1)
    ExerciseDraft.objects.create(kind="lab", name="mine")
    ResilienceRun.objects.create(requester="local", number=1, started=0, report={})
    for command, name in (("member", "ada"), ("instructor", "grace"), ("instructor", "colleague")):
        call_command(command, name)
    grace = User.objects.get(username="grace")
    assert files_of(grace) == {"/notes.txt": "mine"}
    assert {model.objects.get().owner for model in (ArchivedRun, Exam, ExerciseDraft, ResilienceRun)} == {grace}


def test_a_start_gives_an_existing_instructor_that_work_and_keeps_the_password(own_database):
    grace = User.objects.create_user("grace", password="made-up", is_staff=True)
    write(None, "/notes.txt", "mine")
    prepare_database()
    assert files_of(grace) == {"/notes.txt": "mine"}
    assert User.objects.get().check_password("made-up")


def test_adopted_files_replace_none_of_the_instructor():
    grace = User.objects.create_user("grace", is_staff=True)
    write(grace, "/notes.txt", "own")
    for text in ("first", "second"):
        write(None, "/notes.txt", text)
        call_command("instructor", "grace")
    moved = {"/without-login/notes.txt": "first", "/without-login-2/notes.txt": "second"}
    assert files_of(grace) == {"/notes.txt": "own"} | moved
