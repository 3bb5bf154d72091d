"""The `run` and `request` goals of a lab's step."""

import io
from collections.abc import Iterator
from unittest.mock import patch

import pytest

from core.linux.kernel.inodes import FILE, Inode
from core.models import AssignmentWork, SavedCheckpoint
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobDied, JobStalled
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.classes import dates
from core.teaching.classes.submissions.closing import freeze_due
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.activities import LabActivity
from core.teaching.runs.grading import grade
from core.teaching.scripts import checks
from core.terminal.workstation.home import HomeDirectory, home_of_user
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.staff import upload
from tests.support.teaching.labs.custom_lab import CARD, Learner, home, write_lab

__all__ = ["home"]
pytestmark = pytest.mark.django_db(transaction=True)

CAFE = """---
kind: act
title: Change the menu
setup: |
  > kubectl create configmap menu --from-literal=index.html='green tea'
  > kubectl create -f -
  | apiVersion: apps/v1
  | kind: Deployment
  | metadata: {name: cafe}
  | spec:
  |   selector: {matchLabels: {app: cafe}}
  |   template:
  |     metadata: {labels: {app: cafe}}
  |     spec:
  |       volumes: [{name: menu, configMap: {name: menu}}]
  |       containers:
  |         - name: web
  |           image: nginx:1.27
  |           volumeMounts: [{name: menu, mountPath: /usr/share/nginx/html/index.html, subPath: index.html}]
  > kubectl expose deployment cafe --port=80
  > kubectl rollout status deployment/cafe
wants:
  - {run: kubectl exec deploy/cafe -- curl -s localhost, shows: black tea, say: The Pod serves black tea.}
  - {request: "http://cafe.default", shows: black tea, times: 3, say: So does the Service.}
  - {request: "http://cafe", from: deployment/cafe, say: The Pod reaches its Service.}
  - {run: cat ~/order && kubectl create configmap only-in-the-copy, say: You have ordered.}
---
"""
EDIT = """> kubectl patch configmap menu -p '{"data": {"index.html": "black tea"}}'
> $ echo tea > ~/order
> run 90s
> judge
open: The Pod serves black tea.
passed: The Pod reaches its Service.
passed: You have ordered.
"""
RESTART = "> kubectl rollout restart deployment/cafe\n"
ORDER = "{run: cat ~/order, shows: tea, say: You have ordered.}"
PAUSED = """{that: "parts.scheduler == 'paused'", say: It is paused.}"""
MET = "{run: echo <random>, shows: <random>, say: It echoes.}"
NOT_EVALUATED = "The check could not be evaluated"


def lesson(*goals):
    return f"---\nkind: act\ntitle: Do\nwants: [{', '.join(goals)}]\n---\n---\nkind: explain\ntitle: End\n---\n"


def problems(home, text, solution):
    folder = write_lab(home, text, f"{CARD}release: 0.5.0\n")
    (folder / "solution.txt").write_text(solution)
    return "\n".join(note.text for note in prove(folder) if note.is_problem)


def order(text):
    directory = HomeDirectory(home_of_user(None))
    directory.reload()
    directory.add({"/order": Inode(FILE, text, 0o644)})
    directory.save()


@pytest.fixture
def queue(monkeypatch):
    """The requested checks. A test runs them, and their jobs, in its own process."""
    waiting = []

    def results(_, request):
        function, *arguments = request()
        result = function(*arguments)
        return list(result) if isinstance(result, Iterator) else [result]

    monkeypatch.setattr(checks, "submit", lambda _, check, **options: waiting.append(check))
    monkeypatch.setattr(checks, "position", lambda _: 0 if waiting else None)
    monkeypatch.setattr(JobClient, "results", results)
    monkeypatch.setattr("core.teaching.scripts.jobs.prepare", lambda: None)
    return waiting


@pytest.mark.soak
def test_a_sub_path_mount_needs_a_restart(home):
    assert problems(home, CAFE, f"{EDIT}{RESTART}> next\n") == ""
    found = problems(home, CAFE, f"{EDIT}> next\n")
    assert "The Pod serves black tea. The last check got this output: green tea" in found
    assert "So does the Service. The last check got this output: green tea" in found


@pytest.mark.parametrize(
    ("goal", "solution", "reason"),
    [
        ("run: sleep infinity", "> true\n", "600 s of cluster time"),
        ("run: test -f missing", "> true\n", "was not met"),
        ("request: 'http://web'", "> kill node/worker-1\n", "could not start the Pod"),
    ],
)
def test_a_goal_without_output_has_a_reason(home, goal, solution, reason):
    assert reason in problems(home, lesson(f"{{{goal}, say: x}}"), f"{solution}> next\n")


@pytest.mark.parametrize(
    ("goal", "error"),
    [
        ("run: ls, that: 'true'", "exactly one of"),
        ("run: ls, request: x", "exactly one of"),
        ("run: cd chart && helm list", "cannot run helm"),
        ("run: ' '", "with a value"),
        ("run: ls, times: 3", "unknown field 'times'"),
        ("run: ls, unreachable: 'true'", "unknown field 'unreachable'"),
        ("that: 'true', shows: x", "unknown field 'shows'"),
        ("request: x, from: web", "'from' must be"),
    ],
)
def test_an_invalid_goal_is_reported_with_its_line(home, goal, error):
    with pytest.raises(BadLab, match=f"lesson.md:4: .*{error}"):
        read_lab(write_lab(home, lesson(f"{{{goal}, say: x}}")))


def test_only_the_sentence_is_translated(home):
    texts = repr(texts_of(read_lab(write_lab(home, lesson(ORDER)))))
    assert "You have ordered." in texts
    assert "cat ~/order" not in texts


def test_all_goals_must_hold_when_the_check_is_requested(client, home, queue, settings):
    write_lab(home, lesson(ORDER, PAUSED))
    learner = Learner(client)
    order("tea")
    assert 'id="lab-check"' in learner.column()
    assert not queue
    learner.do("check")
    learner.fault("pause", "scheduler")
    queue.pop()()
    assert 'data-standing="open"' in learner.column()

    learner.do("check")
    assert "Testing a copy" in learner.do("check")
    order("coffee")
    learner.fault("resume", "scheduler")
    learner.do("on")
    assert (len(queue), learner.points) == (1, 0)
    queue.pop()()
    assert learner.points == 1
    assert 'id="lab-check"' not in learner.do("to", 0)

    submission = learner.submission()
    graded = grade(io.BytesIO(submission))
    assert (graded.rows[0].points, graded.notes) == (1, ())
    settings.SECRET_KEY = "of another server"
    assert "cannot be verified" in grade(io.BytesIO(submission)).rows[0].note


def test_the_learner_sees_the_output_of_a_job_and_a_viewer_does_not(client, home):
    write_lab(home, lesson(ORDER))
    learner = Learner(client)
    order("<b>coffee")
    learner.do("check")
    checks.wait(learner.run.pk)
    assert "got this output: &lt;b&gt;coffee" in learner.column()
    with patch("core.teaching.labs.views._is_read_only", return_value=True):
        viewed = learner.column()
    assert "You have ordered." in viewed
    assert "coffee" not in viewed
    assert 'id="lab-check"' not in viewed


def test_a_failed_job_costs_nothing(client, home, queue):
    write_lab(home, lesson(MET))
    learner = Learner(client)
    assert NOT_EVALUATED not in learner.do("check")
    tag = client.get(f"{learner.url}step")["ETag"]
    with patch.object(JobClient, "results", side_effect=JobDied):
        queue.pop()()
    assert NOT_EVALUATED in client.get(f"{learner.url}step", headers={"If-None-Match": tag}).text
    learner.do("check")
    queue.pop()()
    assert learner.points == 1


def test_starting_over_discards_a_running_check(client, home, queue):
    write_lab(home, lesson(MET))
    learner = Learner(client)
    learner.do("check")
    learner.do("over")
    assert not SavedCheckpoint.objects.filter(about="check").exists()
    queue.pop()()
    assert 'data-standing="open"' in learner.column()


@pytest.mark.parametrize("is_reset", [True, False])
def test_a_reset_during_a_check_takes_back_the_work_but_not_the_point(client, home, queue, is_reset):
    following = f"---\nkind: act\ntitle: Then\nafter: Do\nwants: [{PAUSED}]\n---\n"
    write_lab(home, f"---\nkind: act\ntitle: Do\nwants: [{MET}]\n---\n{following}", f"{CARD}release: 0.5.0\n")
    learner = Learner(client)
    learner.do("check")
    if is_reset:
        assert client.post("/api/clusters/mine/reset", content_type="application/json").status_code < 300
    queue.pop()()
    learner.do("on")
    learner.fault("pause", "scheduler")
    learner.column()
    assert learner.points == (1 if is_reset else 2)


def test_a_check_is_refused_after_the_closing(home, queue, wall_clock):
    write_lab(home, lesson(MET))
    closes = dates.as_field(wall_clock.time + 120, "UTC")
    work = Assigned(due=closes, closes=closes)
    work.open()
    wall_clock.advance(600)
    assert "closed" in work.do("check")
    assert not queue


def test_a_check_outlasts_a_restart_and_the_closing(home, queue, wall_clock):
    write_lab(home, lesson(MET))
    closes = dates.as_field(wall_clock.time + 120, "UTC")
    work = Assigned(due=closes, closes=closes)
    work.open()
    saved, requested = SavedCheckpoint.objects.count(), wall_clock.time
    work.do("check")
    queue.clear()
    wall_clock.advance(600)
    assert LabActivity().is_busy(AssignmentWork.objects.get())
    freeze_due()
    queue.pop()()
    assert AssignmentWork.objects.get().point_history == [[requested, 1]]
    freeze_due()
    assert (queue, SavedCheckpoint.objects.count()) == ([], saved)


def test_a_stalled_check_of_an_uploaded_lab_is_repeated_with_its_files(client, queue, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    assert upload(client, {"mine/lab.yaml": CARD, "mine/lesson.md": lesson(ORDER)}).status_code == 302
    learner = Learner(client)
    order("tea")
    learner.do("check")
    order("coffee")
    with patch.object(JobClient, "results", side_effect=JobStalled), pytest.raises(JobStalled):
        queue.pop()()
    assert "Testing a copy" in learner.column()
    assert grade(io.BytesIO(learner.submission())).rows[0].points == 0
    queue.pop()()
    assert learner.points == 1
