"""Launches an assignment from the test platform through LTI."""

from urllib.parse import parse_qsl, urlsplit

import jwt
from django.test import Client

from core.teaching.campus import lti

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
