"""What Canvas and Moodle make of our scores: their dates, their attempts, and the reasons for a refusal."""

import jwt
import pytest
from django.test import Client
from django.utils.http import http_date

from core.models import Assignment, AssignmentWork, Enrollment, IdentityProvider
from core.teaching.campus import outbox
from core.teaching.classes.student_work import runs
from tests.support.soak import in_soak
from tests.support.teaching.campus.launches import launch
from tests.support.teaching.campus.modes import Canvas, Moodle
from tests.support.teaching.campus.platform import Refused

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

both = pytest.mark.parametrize("mode", [Canvas, Moodle])
DUE = 1_700_000_040
EARLY, LATE = DUE - 600, DUE + 600


@pytest.fixture
def mode():
    return Canvas


@pytest.fixture
def send(platform, exam, wall_clock):
    """A function that stores hand-ins as (time, points) and other fields, runs a round, and returns the score of u1."""
    launch(platform, exam)
    platform.due, platform.now = DUE, lambda: wall_clock.time
    key = jwt.PyJWK(platform.tool_keys["keys"][0])
    unchecked = {"verify_aud": False, "verify_iat": False}  # Open edX would compare `iat` with the real clock
    platform.lti.tool_jwt.validate_and_decode = lambda token: jwt.decode(token, key, options=unchecked)
    Assignment.objects.update(due=DUE)

    def run_round(*hand_ins, after=60, **fields):
        for enrollment in Enrollment.objects.all():
            runs.work_in(exam, enrollment)
        if hand_ins:
            fields["submissions"] = [{"time": time, "points": points, "seconds": 1} for time, points in hand_ins]
        AssignmentWork.objects.update(**{"maximum": 8} | fields)
        wall_clock.advance(after)
        IdentityProvider.objects.update(last_resync=0)
        outbox.deliver_due()
        return platform.points().get("u1")

    return run_round


def page(exam, **form):
    url = f"/class/{exam.code}/campus/"
    return (Client().post(url, form, follow=True) if form else Client().get(url)).text


@pytest.mark.parametrize(("mode", "allowed"), [(Canvas, None), (Canvas, 1), (Moodle, None)])
def test_no_change_of_a_grade_is_late_or_uses_an_attempt(platform, exam, send, mode, allowed):
    platform.allowed_attempts = allowed
    assert send((EARLY, 5)) == (5, 8)
    assert send((EARLY, 6)) == (6, 8)
    assert send(maximum=7) == (6, 7)
    assert send(is_excused=True) == (None, None)
    assert send(is_excused=False, override=7) == (7, 8)
    page(exam, resend="")
    assert send() == (7, 8)
    assert (platform.late(), platform.posted) == (set(), 6)
    if mode is Canvas:
        assert (platform.submitted, platform.attempts) == ({"u1": EARLY}, {"u1": 1})


def test_canvas_and_the_gradebook_agree_on_what_is_late(platform, send):
    assert send(override=1) == (1, 8)
    assert not platform.submitted
    send((DUE + 40, 1), override=None)
    assert platform.submitted == {"u1": DUE}
    send((DUE + 40, 1), (LATE, 6), override=7)
    assert not platform.late()
    assert send(override=None) == (6, 8)
    assert (platform.submitted, platform.attempts) == ({"u1": LATE}, {"u1": 2})


def test_a_hand_in_beyond_the_allowed_attempts_delivers_its_points_with_a_notice(platform, exam, send):
    platform.allowed_attempts = 1
    send((EARLY, 5))
    assert send((EARLY, 5), (LATE, 6)) == (6, 8)
    assert "refused another attempt" in page(exam)
    platform.allowed_attempts = None
    page(exam, resend="")
    send()
    assert platform.late() == {"u1"}
    assert "refused another attempt" not in page(exam)


def test_a_score_from_an_earlier_release_gets_its_date_only_when_it_is_sent_again(platform, exam, send):
    link, identity = exam.links.get(), Enrollment.objects.get().identities.get()
    link.scores.create(identity=identity, points=5, maximum=8, accepted_hand_in=0)
    platform.submitted["u1"] = LATE
    send((EARLY, 5))
    assert not platform.posted
    page(exam, resend="")
    assert (send(), platform.late()) == ((5, 8), set())


def test_a_new_grade_column_gets_the_submission_again(platform, exam, send):
    send((EARLY, 5))
    platform.submitted.clear()
    platform.line_item = platform.line_item.replace(platform.school, platform.url)
    launch(platform, exam)
    send()
    assert platform.submitted == {"u1": EARLY}


@both
def test_our_clock_may_be_a_minute_ahead_and_a_refusal_shows_its_reason(platform, exam, send, wall_clock):
    platform.now = lambda: wall_clock.time - 59
    assert send((EARLY, 5)) == (5, 8)
    platform.refused = {"u1"}
    send((EARLY, 6))
    assert "the user is not a student" in page(exam)
    platform.now = lambda: wall_clock.time - 200
    send()
    assert "invalid_client" in page(exam)


@pytest.mark.parametrize(
    ("header", "pause"),
    [("600", 600), in_soak("date", 600), in_soak("9" * 400, 3600), in_soak("soon", 60)],
    ids=lambda value: str(value)[:4],
)
def test_a_rate_limit_pauses_all_scores(platform, exam, send, wall_clock, header, pause):
    launch(platform, exam, "u2")
    header = http_date(wall_clock.time + pause) if header == "date" else header
    platform.refusal = Refused(429, "<html>", {"Retry-After": header})
    send((EARLY, 5), after=0)
    platform.refusal = None
    send((EARLY, 6), after=pause - 5)
    assert platform.posted == 1
    assert send(after=10) == (6, 8)
