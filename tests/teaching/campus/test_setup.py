"""What a launch shows and does while the platform's settings are incomplete, or when they change."""

import jwt
import pytest
from django.core.management import call_command
from django.test import Client

from core.models import Enrollment
from core.teaching.campus.lti import CLAIM, GRADE_SERVICE
from core.teaching.campus.registration import _new_key
from tests.support.teaching.campus.launches import LAUNCH, begin, launch, trial
from tests.support.teaching.campus.modes import Canvas

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

SUBJECT = "0b6f3c1e-52a7-4c0e-9d55-7e1f2a3b4c5d"


@pytest.mark.soak
@pytest.mark.parametrize("mode", [Canvas])
def test_a_trial_launch_names_what_is_missing(platform, exam):
    assert "The link works" in trial(platform, exam)
    call_command(*platform.registration[:-1], f"--score-origin={platform.url}")
    text = trial(platform, exam)
    assert "The link works" not in text
    for page in (text, Client().get(f"/class/{exam.code}/campus/").text):
        assert f"--score-origin {platform.school}" in page
    text = trial(platform, exam, name="", changes={GRADE_SERVICE: {}})
    assert "sent no name" in text
    assert "no grade column" in text


def test_a_refusal_names_the_deployment(platform, exam):
    assert "7:abc" in trial(platform, exam, changes={f"{CLAIM}deployment_id": "7:abc"})


def test_a_frame_can_show_a_refusal():
    url = "/campus/lti/login?iss=<issuer>"
    response = Client().get(url, headers={"Sec-Fetch-Dest": "iframe"})
    assert (response.status_code, response.get("X-Frame-Options")) == (400, None)
    assert "frame-ancestors *" in response["Content-Security-Policy"]
    assert "&lt;issuer&gt;" in response.text
    assert "<form" not in response.text
    assert Client().get(url)["X-Frame-Options"] == "DENY"


@pytest.mark.soak
def test_a_later_launch_supplies_a_missing_name(platform, exam):
    launch(platform, exam, SUBJECT, name="")
    placeholder = Enrollment.objects.get().name
    assert placeholder.startswith("Student ")
    for stored, expected in ((placeholder, "Shared"), (SUBJECT, "Shared"), ("From the roster", "From the roster")):
        Enrollment.objects.update(name=stored)
        launch(platform, exam, SUBJECT, name="Shared")
        assert Enrollment.objects.get().name == expected


def test_a_new_signing_key_works_at_once(platform, exam):
    launch(platform, exam)
    for key_id in ("key-2", "key-2"):
        platform.lti.key_handler = type(platform.lti.key_handler)(_new_key(), key_id)
        launch(platform, exam)


def test_wrong_tokens_do_not_each_fetch_the_keys(platform, exam):
    keys, fetches = platform.lti.get_public_keyset(), []
    platform.lti.get_public_keyset = lambda: fetches.append(1) or keys
    browser, form = begin(platform, exam)
    form["id_token"] = jwt.encode({}, jwt.Key.from_secret("k" * 32), headers={"kid": "unknown"})
    for _ in range(20):
        assert browser.post(LAUNCH, form).status_code == 400
    assert len(fetches) < 15
