"""Students whose commands others can read, with real shells or with rows in the log."""

from contextlib import closing, contextmanager
from unittest import mock

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.models import Cluster, Course, Enrollment, WatchedCommand
from core.simulator.engine.clock import WallClock
from core.simulator.processes import shared_state
from core.teaching.classes.watching import notice
from core.terminal.workstation import line_batches, watched_output, workstation
from core.terminal.workstation.home import home_of_student
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.terminal.workstation.learner import PATIENCE, Shell, learner_at

HTMX = {"HX-Request": "true"}


@pytest.fixture(autouse=True)
def no_background_jobs(monkeypatch):
    """Only `flush` stores a batch of lines, or sends the outputs."""
    monkeypatch.setattr(workstation, "BATCH_SECONDS", 3600)
    monkeypatch.setattr(watched_output, "periodic", mock.Mock())
    monkeypatch.setattr(watched_output, "_unsent", set())


@pytest.fixture
def redis(monkeypatch):
    monkeypatch.setattr(shared_state, "TIMEOUT", PATIENCE)
    monkeypatch.setattr(shared_state, "RETRY_AFTER", 0)
    with redis_server() as url:
        state = shared_state.SharedState(url)
        eventually(lambda: state.add_members([("ready", b"")], 1))
        monkeypatch.setattr(watched_output, "shared", lambda: state)
        with closing(state._server):
            yield state._server


def flush():
    line_batches.store()
    watched_output.send_all()


@contextmanager
def shells_in(cluster, *students):
    """Yield a shell for each student. No component runs, but the API responds. The students are told after that."""
    first, *others = map(home_of_student, students)
    world = mock.Mock(cluster=cluster)
    with (
        mock.patch("tests.support.terminal.workstation.learner.InlineBridge", return_value=mock.AsyncMock(world=world)),
        learner_at(world, home=first) as shell,
    ):
        shell.tabs += [Shell(shell.loop, shell.bridge, home, 0) for home in others]
        for student in students:
            notice.explain(student)
        yield shell, *shell.tabs


def logged():
    flush()
    return list(WatchedCommand.objects.values_list("text", "status"))


def add_command(text, status=0, *, student=None, cluster=None, output="", age=0):
    """Log a command of the only student in the only cluster, unless you name others."""
    student, wall = student or Enrollment.objects.get(), WallClock().wall() - age
    key = str(WatchedCommand.objects.count())
    if output:
        watched_output.Output(student.pk, key, float(key)).append(output)
        watched_output.send_all()
    return student.watched_commands.create(
        cluster=cluster or Cluster.objects.get(), wall=wall, time=wall, text=text, key=key, status=status
    )


def assistant():
    """Return the browser of a new assistant of the only class."""
    user = User.objects.create_user("assistant", is_staff=True)
    Course.objects.get().assistants.add(user)
    browser = Client()
    browser.force_login(user)
    return browser
