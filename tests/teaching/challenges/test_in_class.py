"""The challenge as an assignment of a class."""

import time

import pytest
from django.test import Client
from django.urls import reverse

from core.models import AssignmentWork, ChallengeRun, Course, Exam
from core.teaching.challenges.progress import Phase
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import roster
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.challenge_games import Game, shared_simulation

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("wall_clock")]


@pytest.fixture
def work():
    return Assigned("challenge/be-the-control-plane")


@pytest.fixture
def game(work):
    with shared_simulation():
        return Game(work.browser, work.open())


def pause_and_resume_class(work):
    for action in ("freeze", "thaw"):
        assert work.teacher.post(f"{work.base}do/{action}").status_code < 400


def statuses_of(game, client):
    """Return the statuses of the game's page, its panel and an action."""
    pages = [client.get(url) for url in (game.url, f"{game.url}panel")]
    action = Game(client, game.url).post("start", role="node")
    return {response.status_code for response in (*pages, action)}


def test_a_student_plays_it_as_an_assignment_without_points(work):
    assert f"/me/assignments/{work.number}/open" in work.browser.get("/challenge/").text
    assert work.browser.post("/challenge/").status_code == 403
    game = Game(work.browser, work.open())
    assert 'data-phase="running"' in game.start()
    assert 'data-phase="ready"' in game.post("same-seed").text
    assert game.cluster.guest
    assert work.exported()[1] == "0"


def test_the_start_page_offers_no_assignment_that_opens_later(work):
    later = assignments.Schedule(opens=time.time() + 86_400)
    assignments.add(Course.objects.get(), "challenge", "be-the-control-plane", later)
    assert f"/me/assignments/{work.number}/open" in work.browser.get("/challenge/").text


@pytest.mark.soak
@pytest.mark.parametrize(
    ("seconds", "phase"),
    [(0, Phase.READY), (20, Phase.PAUSED), (180, Phase.FINISHED)],
)
def test_resuming_the_class_leaves_the_clock_to_the_player(work, game, seconds, phase):
    if seconds:
        game.start()
        game.run(seconds)
    pause_and_resume_class(work)
    assert game.progress.phase == phase


def test_a_cluster_that_is_explored_resumes_with_the_class(work, game):
    game.start()
    game.run(180)
    game.post("explore")
    game.run(1)
    pause_and_resume_class(work)
    assert not game.cluster.paused


def test_the_result_does_not_blame_the_player_for_a_pause_of_the_class(work, game):
    game.start()
    game.run(20)
    work.teacher.post(f"{work.base}do/freeze")
    assert game.post("resume").status_code == 409
    work.teacher.post(f"{work.base}do/thaw")
    game.post("resume")
    game.run(160)
    assert "extra time" in game.panel()
    assert "You paused" not in game.panel()


def test_the_pages_of_the_class_work_with_a_game(work, game):
    game.start()
    game.run(20)
    review = reverse("review-run", args=[Course.objects.get().code, game.cluster.student.pk])
    pages = ("", "projector/", "room/", "gradebook/", "results.csv", f"assignments/{work.number}/")
    for url in (*(work.base + page for page in pages), work.page, review, game.url):
        assert work.teacher.get(url).status_code == 200, url
    assert "<button" not in Game(work.teacher, game.url).panel()
    for url in ("/me/", "/me/labs/"):
        assert work.browser.get(url).status_code == 200, url


def test_another_student_and_a_stranger_cannot_open_a_game(game, settings):
    settings.IS_SHARED = True
    course, other = Course.objects.get(), Client()
    bob = roster.admit(course, "Bob")
    other.post("/join/", {"code": course.code, "name": bob.name, "word": bob.word})
    for client in (other, Client()):
        assert statuses_of(game, client) <= {302, 401, 403, 404}
    assert game.progress.phase == Phase.READY


def test_an_exam_closes_the_game(work, game):
    exam = Course.objects.get().assignments.create(kind="exam", lab="cka")
    student = exam.students.create(enrollment=game.cluster.student.enrollment)
    Exam.objects.create(name="cka", seed=1, student=student, started=0, deadline=2**40)
    assert statuses_of(game, work.browser) == {403}


def test_deleting_the_assignment_deletes_the_game(game):
    assignments.delete(AssignmentWork.objects.get().classroom)
    assert not ChallengeRun.objects.exists()
