"""Launches and scores, against the protocol code of Open edX."""

import jwt
import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from core.models import Enrollment, OutgoingScore
from core.teaching.campus import outbox
from core.teaching.campus.lti import CLAIM
from core.web.common.access import student_sessions
from tests.support.teaching.campus.launches import ENTER, LAUNCH, begin, grade, launch

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


def test_a_wrong_token_is_refused(platform, exam):
    wrong = {"exp": 1, "aud": "other", "azp": "other", "iss": platform.url[:-1], "nonce": "old", "sub": "a\0"}
    wrong |= {f"{CLAIM}{name}": "2" for name in ("deployment_id", "version", "message_type", "resource_link", "roles")}
    wrong[f"{CLAIM}custom"] = {"assignment": f"{exam.pk}-guess"}
    for claim, value in wrong.items():
        browser, form = begin(platform, exam, changes={claim: value})
        assert browser.post(LAUNCH, form).status_code == 400, claim
    browser, form = begin(platform, exam)
    claims = jwt.decode(form["id_token"], options={"verify_signature": False})
    for forged in (
        "",
        jwt.encode(claims, None, "none"),
        jwt.encode(claims, jwt.Key.from_secret("k" * 32)),
        form["id_token"][:-8] + "A" * 8,
    ):
        assert browser.post(LAUNCH, form | {"id_token": forged}).status_code == 400
    assert Client().post(LAUNCH, form).status_code == 400
    assert not Enrollment.objects.exists()

    assert browser.post(LAUNCH, form, follow=True).request["PATH_INFO"] == "/me/labs/"
    browser.post("/me/", {"deed": "leave"})
    assert (browser.post(LAUNCH, form).status_code, browser.get(ENTER).status_code) == (400, 400)


def test_only_the_word_connects_a_namesake_to_existing_work(platform, exam):
    entry = exam.course.enrollments.create(name="Student", student_id="same@example.com", word="amber oak", joined=1)
    browser = launch(platform, exam)
    for word in ("", "wrong"):
        browser.post(ENTER, {"code": exam.code, "name": "Student", "word": word})
        assert "student" not in browser.session
    namesake = launch(platform, exam, "u2")
    browser.post(ENTER, {"code": exam.code, "name": "Student", "word": "amber oak"})
    namesake.post(ENTER, {"code": exam.code, "name": "Student", "word": "amber oak"})
    assert browser.session["student"] == launch(platform, exam, name="Renamed").session["student"] == entry.pk
    assert namesake.session.get("student") != entry.pk


def test_a_disconnected_account_loses_the_work_of_a_student_who_joined_by_name(platform, exam):
    entry = exam.course.enrollments.create(name="Student", word="amber oak", joined=1)
    browser = launch(platform, exam)
    browser.post(ENTER, {"code": exam.code, "name": "Student", "word": "amber oak"})
    assert student_sessions.enrollments_of(browser.session) == [entry]
    Client().post(f"/class/{exam.code}/campus/", {"disconnect": entry.identities.get().pk})
    session = browser.session
    assert not student_sessions.enrollments_of(session)
    student_sessions.sign_in(session, Enrollment.objects.get())
    assert student_sessions.enrollments_of(session) == [entry]


def test_a_student_id_counts_only_if_the_operator_trusts_it(platform, exam):
    entry = exam.course.enrollments.create(name="Listed", student_id="S007", is_on_roster=True)
    listed = {f"{CLAIM}lis": {"person_sourcedid": "s007"}}
    assert "student" not in launch(platform, exam, changes=listed).session
    call_command(*platform.registration, "--student-id-claim=lis.person_sourcedid")
    assert launch(platform, exam, changes=listed).session["student"] == entry.pk
    browser, form = begin(platform, exam, "u2", listed)
    assert "another campus account" in browser.post(LAUNCH, form, follow=True).text


def test_an_instructor_of_the_platform_gets_no_seat_and_no_login(platform, exam):
    assert not launch(platform, exam, role="instructor").session.keys()
    assert (exam.links.count(), Enrollment.objects.count()) == (1, 0)


def test_scores_wait_for_a_platform_that_is_down(platform, exam):
    for user in ("u1", "u2"):
        launch(platform, exam, user)
    grade(exam, None)
    assert not OutgoingScore.objects.exists()
    platform.is_down, platform.refused = True, {"u1"}
    grade(exam, 5)
    assert "unsent scores: 2" in Client().get(f"/class/{exam.code}/gradebook/").text
    assert "503 Service Unavailable" in Client().get(f"/class/{exam.code}/campus/").text
    with pytest.raises(CommandError, match="unsent"):
        call_command("campus", "remove", "Platform")
    platform.is_down = False
    grade(exam, 5)
    assert platform.points() == {"u2": (5, 8)}
    platform.refused, platform.scores = set(), {}
    grade(exam, 5)
    assert platform.points() == {"u1": (5, 8)}
    grade(exam, 0)
    assert platform.points() == {"u1": (0, 8), "u2": (0, 8)}
    grade(exam, None)
    assert platform.points() == dict.fromkeys(("u1", "u2"), (None, None))


def test_a_slow_or_failing_gradebook_does_not_hold_back_queued_scores(platform, exam, monkeypatch, wall_clock):
    launch(platform, exam)
    platform.is_down = True
    grade(exam, 5)
    platform.is_down = False

    def fail_late(course):
        wall_clock.advance(3600)
        raise OSError("unreadable lab")

    wall_clock.advance(-3600)
    monkeypatch.setattr(outbox, "enqueue", fail_late)
    grade(exam, 5)
    assert platform.points() == {"u1": (5, 8)}


@pytest.mark.soak
def test_a_platform_whose_clock_is_behind_takes_scores(platform, exam, wall_clock):
    launch(platform, exam)
    wall_clock.advance(25)
    grade(exam, 5)
    assert platform.points() == {"u1": (5, 8)}


def test_scores_go_only_to_registered_hosts(platform, exam):
    platform.line_item = platform.line_item.replace("localhost", "127.0.0.1")
    launch(platform, exam)
    grade(exam, 5)
    assert "--score-origin" in OutgoingScore.objects.get().error
    assert not platform.scores
