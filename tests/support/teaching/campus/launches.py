"""Launches an assignment from the test platform through LTI, and sends its grades."""

from urllib.parse import parse_qsl, urlsplit

import jwt
from django.test import Client

from core.models import AssignmentWork, Enrollment, IdentityProvider, OutgoingScore
from core.teaching.campus import lti, outbox
from core.teaching.classes.student_work import runs

LAUNCH, ENTER = "/campus/lti/launch", "/campus/enter/"


def begin(platform, exam, user="u1", changes=None, **person):
    """Return a browser, and the form that it is about to post."""
    browser, target = Client(), f"http://testserver{LAUNCH}?assignment={lti.assignment_key(exam)}"
    redirect = browser.get(platform.login_url(target, user, **person))["Location"]
    form = platform.authorize(dict(parse_qsl(urlsplit(redirect).query)))
    if changes:
        claims = jwt.decode(form["id_token"], options={"verify_signature": False})
        form["id_token"] = platform.lti.key_handler.encode_and_sign(claims | changes)
    return browser, form


def launch(*args, **options):
    browser, form = begin(*args, **options)
    assert browser.post(LAUNCH, form, follow=True).status_code == 200
    return browser


def trial(platform, exam, **options):
    """Return the page of an instructor's launch."""
    browser, form = begin(platform, exam, role="instructor", **options)
    return browser.post(LAUNCH, form, follow=True).text


def grade(assignment, points, time=1, maximum=8):
    """Give every student these points, and run a round."""
    for enrollment in Enrollment.objects.all():
        runs.work_in(assignment, enrollment)
    submissions = [] if points is None else [{"time": time, "points": points, "seconds": 1}]
    AssignmentWork.objects.filter(classroom=assignment).update(maximum=maximum, submissions=submissions)
    run_round()


def run_round():
    IdentityProvider.objects.update(next_delivery=0)
    OutgoingScore.objects.exclude(retry_at=None).update(retry_at=0)
    outbox.deliver_due()
