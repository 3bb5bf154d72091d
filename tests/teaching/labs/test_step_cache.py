"""A step is judged again exactly when something that it reads has changed."""

import io
import re
from collections import OrderedDict
from unittest.mock import patch

import pytest
from django.db import connection
from django.db.models import F
from django.test import Client
from django.test.utils import CaptureQueriesContext

from core.linux.kernel.inodes import FILE, Inode
from core.models import Cluster, LabRun, Revision
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import act
from core.teaching.exercise_format.loading import registry
from core.teaching.expressions.compiling import Expression
from core.teaching.expressions.inputs import Inputs
from core.teaching.labs import step_state
from core.teaching.runs.grading import grade
from core.teaching.runs.submissions import create_submission
from core.terminal.workstation.home import HomeDirectory, home_of_user, store_history
from core.terminal.workstation.pending_lines import Line
from tests.support.teaching.classroom.people import student_in
from tests.support.teaching.labs.custom_lab import write_lab
from tests.support.world import World

pytestmark = pytest.mark.django_db

ACT = """---
kind: act
title: Do it
wants:
  - that: {that}
    say: It is done.
---
Do it.
"""
PREDICT = """---
kind: predict
title: Guess
ask: Which?
choices: {one: One, two: Two}
truth: "'one'"
---
Guess.
"""


class Page:
    """A lab page with a browser's cache. The cluster writes through its own API server, as another process does."""

    def __init__(self, home, lesson):
        self.folder, self.world, self.client = write_lab(home, lesson), World(members=1, workers=1), Client()
        Cluster.objects.update(paused=True, touched=WallClock().wall() + 3600)
        LabRun.objects.create(cluster=self.world.cluster, lab="mine")
        self.tag = self.text = ""
        for _ in range(3):  # the first opens the step, and the second has the CSRF cookie
            self.poll()

    def poll(self):
        """Request the step, and return whether the server judged it."""
        with patch.object(step_state, "judge", wraps=step_state.judge) as judge:
            response = self.client.get("/clusters/test/lab/step", headers={"If-None-Match": self.tag})
        assert response.status_code in (200, 304)
        self.tag, self.text = response.headers["ETag"], response.text or self.text
        return judge.called

    def create(self, resource):
        self.world.create(resource, {"metadata": {"name": "one", "namespace": "default"}})

    def kill(self, **more):
        act(Cluster.objects.get(), "kill", "scheduler", now=WallClock().now, **more)


@pytest.fixture
def open_page(tmp_path, settings, monkeypatch):
    settings.LABS = [tmp_path]
    monkeypatch.setattr(step_state, "_entries", OrderedDict())
    monkeypatch.setattr(step_state, "monotonic", lambda: 0.0)
    return lambda lesson: Page(tmp_path, lesson)


@pytest.mark.parametrize(
    "that",
    ["objects.configmaps.exists(c, c.metadata.name == 'one')", "history.exists(h, h.resource == 'configmaps')"],
)
def test_only_a_write_of_its_resource_has_a_step_judged(open_page, that):
    page = open_page(ACT.format(that=that))
    assert re.search('data-triggers="component configmaps( secrets)? terminal"', page.text)
    page.create("serviceaccounts")
    Revision.objects.filter(resource="serviceaccounts").update(actor="system:controller", cause=0)
    with CaptureQueriesContext(connection) as queries:
        assert not page.poll()
    assert all(query["sql"].startswith("SELECT") for query in queries)
    assert 'data-standing="open"' in page.text
    page.create("configmaps")
    assert page.poll()
    assert 'data-standing="passed"' in page.text


def test_only_a_command_that_could_change_something_has_a_step_judged(open_page):
    page, home = open_page(ACT.format(that="objects.pods.size() > 0")), home_of_user(None)

    def enter(text):
        store_history([Line(home, page.world.cluster.pk, False, WallClock().wall(), history_text=text)])
        return page.poll()

    assert not enter("kubectl get pods")
    assert enter("docker run -d nginx")
    assert "You ran docker on the workstation" in page.text
    assert not enter("docker ps")
    assert enter("mkdir web")
    assert "You ran docker" not in page.text


def test_a_saved_file_has_a_step_judged_and_its_pass_is_graded_from_the_record(open_page):
    page, home = open_page(ACT.replace("that: {that}", "file: web.yaml")), HomeDirectory(home_of_user(None))
    assert 'data-triggers="*"' in page.text
    assert not page.poll()
    home.reload()
    for path, text in (("/web.yml", "but ~/web.yml does"), ("/web.yaml", 'data-standing="passed"')):
        home.add({path: Inode(FILE, mtime=WallClock().wall())})
        home.save()
        assert page.poll()
        assert text in page.text
    home.replace({})
    home.save()
    graded = grade(io.BytesIO(create_submission(step_state.check(LabRun.objects.get())[0])))
    assert (graded.rows[0].points, graded.notes) == (1, ())


def test_a_journal_entry_of_its_kind_has_a_step_judged(open_page):
    page = open_page(ACT.format(that="journal.exists(e, e.kind == 'fault')"))
    topology = Cluster.objects.get().topology
    page.kill()
    Cluster.objects.update(topology=topology)  # so that only the entry shows the change
    assert page.poll()
    assert 'data-standing="passed"' in page.text


def test_a_step_that_reads_the_time_is_always_judged(open_page):
    page = open_page(ACT.format(that="now > began + 10.0"))
    assert 'data-triggers="*"' in page.text
    Cluster.objects.update(clock_base=F("clock_base") + 11, worker_until=None)
    page.poll()
    assert 'data-standing="passed"' in page.text


def test_a_reset_a_compaction_an_edit_and_old_age_have_a_step_judged(open_page, monkeypatch):
    page = open_page(ACT.format(that="objects.pods.size() > 9"))

    def edit():
        (page.folder / "lesson.md").write_text(ACT.format(that="objects.pods.size() > 8"))
        monkeypatch.setattr(registry, "RECHECK", 0.0)

    for change in (
        lambda: forks.reset(Cluster.objects.get(), checkpoint.take(Cluster.objects.get())),
        lambda: Cluster.objects.update(forgotten=F("forgotten") + 1),
        lambda: LabRun.objects.update(has_teacher_faults=True),
        edit,
        lambda: monkeypatch.setattr(step_state, "monotonic", lambda: step_state.MAX_AGE + 1),
    ):
        change()
        assert (page.poll(), page.poll()) == (True, False)


@pytest.mark.parametrize("cause", ["action", "reveal"])
def test_an_open_prediction_locks_at_once(open_page, cause):
    page = open_page(PREDICT)
    assignment = student_in(page.world.cluster, "Ada").classroom
    assert not page.poll()
    assert "is locked" not in page.text
    if cause == "action":
        page.create("secrets")
    else:
        assignment.revealed = ["Guess"]
        assignment.save()
    page.poll()
    assert "is locked" in page.text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("answers.x == 1 && began > 0.0", Inputs()),
        ("objects.deployments.size() > 0", Inputs(resources={"deployments.apps"})),
        ("journal.exists(e, e.kind == 'fault') || journal.exists(e, e.kind == 'x')", Inputs(kinds={"fault", "x"})),
        ("journal.size() > 0", Inputs(is_volatile=True)),
        ("history.exists(h, h.by == 'ada')", Inputs(is_volatile=True)),
        ("roles.size() == 4", Inputs(is_volatile=True)),
    ],
)
def test_inputs_of_an_expression(text, expected):
    inputs = Inputs()
    inputs.add(Expression(text))
    assert inputs == expected


def test_the_step_of_the_class_benchmark_is_cached(client):
    """A goal that reads `members` or `now` instead makes the lab checks of a class five times as slow."""
    page = client.post("/labs/why-three/").headers["Location"]
    for _ in range(2):
        client.post(f"{page}do/on")
    assert "You killed a member" in client.get(f"{page}step").text
    assert step_state.cached_digest(LabRun.objects.get())
