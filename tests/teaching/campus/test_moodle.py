"""The manual's recipe for Moodle, and the remedy that a teacher gets for each failed request."""

import re

import pytest
from django.core.management import CommandError
from django.test import Client

from core.models import IdentityProvider
from tests.support.teaching.campus.fixtures import manage
from tests.support.teaching.campus.launches import grade, launch, trial
from tests.support.teaching.campus.modes import MOODLE_DEFAULTS, Moodle
from tests.support.teaching.campus.platform import Refused

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def mode():
    return Moodle


def campus(exam):
    return Client().get(f"/class/{exam.code}/campus/").text


def test_the_recipe_delivers_a_score_and_needs_each_of_its_settings(platform, exam):
    assert "The link works" in trial(platform, exam)
    launch(platform, exam)
    grade(exam, 5)
    assert platform.points() == {"u1": (5, 8)}
    recipe = platform.settings
    for label, remedy in {
        "Public key type": "choose “RSA key”",
        "Public key": "has the public key below",
        "IMS LTI Assignment and Grade Services": "turn on the Assignment and Grade Services",
        "Share launcher's name with tool": "sent no name",
        "Accept grades from the tool": "no grade column",
    }.items():
        platform.settings = recipe | {label: MOODLE_DEFAULTS[label]}
        assert remedy in trial(platform, exam), label
    platform.settings = MOODLE_DEFAULTS
    with pytest.raises(LookupError, match="chooser"):
        trial(platform, exam)


@pytest.mark.soak
def test_the_key_on_the_page_repairs_a_blocked_keyset(platform, exam):
    platform.settings["Public key type"], platform.keyset_url = "Keyset URL", "https://class.example/keys"
    assert "The link works" in trial(platform, exam)
    launch(platform, exam)
    for host in ("10.0.0.5", "class.example:8443"):
        platform.keyset_url = f"https://{host}/keys"
        grade(exam, 5)
        for page in (trial(platform, exam), campus(exam)):
            assert f"POST {platform.url}/token: 404 Not Found" in page
            assert "choose “RSA key”" in page
            (key,) = re.findall(r"(?s)<pre>(-----BEGIN PUBLIC KEY.*?)</pre>", page)
            assert key == manage("campus", "key", "Moodle")
    platform.settings |= {"Public key type": "RSA key", "Public key": key}
    grade(exam, 5)
    assert platform.points() == {"u1": (5, 8)}
    assert "RSA key" not in campus(exam)


@pytest.mark.soak
def test_a_refused_score_names_its_request_and_remedy(platform, exam):
    launch(platform, exam)
    for status, remedy in {
        400: "is a student",
        404: "activity exists",
        409: "later time",
        429: "busy",
        500: "busy",
    }.items():
        platform.refusal = Refused(status, {})
        grade(exam, 5)
        page = campus(exam)
        assert f"POST {platform.url}/items/1/scores: {status}" in page
        assert remedy in page


def test_a_launch_names_an_endpoint_that_is_wrong(platform, exam):
    for response in ({}, "<html>"):
        platform.issue_token = lambda form, response=response: response
        assert re.search(f"POST {platform.url}/token: the response .*--token-url", trial(platform, exam))
    platform.issue_token = lambda form: 1 / 0  # the server closes the connection
    assert "cannot connect to the platform" in trial(platform, exam)
    IdentityProvider.objects.update(keys_url=f"{platform.url}/course?src=page")
    assert f"GET {platform.url}/course?src=page returned no keys" in trial(platform, exam)


def test_only_a_platform_has_a_key():
    IdentityProvider.objects.create(name="Login", kind="oidc", secret="secret")
    with pytest.raises(CommandError, match="no learning platform is named 'Login'"):
        manage("campus", "key", "Login")
