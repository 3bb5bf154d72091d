"""Which language a request is answered in."""

import pytest
from django.conf import settings
from django.http import HttpResponse
from django.template import Context, Template
from django.test import RequestFactory

from core.lib.language import language
from core.web.common.languages import interpreter

pytestmark = pytest.mark.quick

COOKIE = settings.LANGUAGE_COOKIE_NAME
BOTH = '{{ "stopped"|term }} {% translate "stopped" %}'  # by our code, and by Django's
SAID = {"en": "stopped stopped", "de": "gestoppt gestoppt"}


def answer(query="", cookie="", accepts="", page=BOTH, **values):
    request = RequestFactory().get(f"/?{query}", headers={"Accept-Language": accepts})
    request.COOKIES = {COOKIE: cookie} if cookie else {}
    return interpreter(lambda _: HttpResponse(Template(page).render(Context(values))))(request)


@pytest.mark.parametrize(
    ("query", "cookie", "accepts", "code"),
    [
        ("", "", "", "en"),
        ("", "", "de-AT,de;q=0.9,en;q=0.8", "de"),
        ("", "", "fr,de;q=0.5", "de"),
        ("", "", "de;q=0.1,en-GB", "en"),
        ("", "", "DE", "de"),
        ("", "", "fr", "en"),
        ("", "en", "de", "en"),
        ("", "de-CH", "en", "de"),
        ("", "fr", "de", "de"),
        ("lang=de", "en", "en", "de"),
        ("lang=fr", "de", "en", "de"),
    ],
)
def test_the_address_counts_first_then_the_cookie_then_the_browser(query, cookie, accepts, code):
    response = answer(query, cookie, accepts)
    assert (response["Content-Language"], response.text) == (code, SAID[code])
    assert response["Vary"] == "Accept-Language, Cookie"
    assert language() == "en"


@pytest.mark.parametrize(
    "odd",
    ["*", ";q=", "de;q=x", "../de", "De", "de_DE", "de@x", "de-", "ü", "\0", pytest.param("de-" * 999, id="long")],
)
def test_whatever_is_asked_for_one_of_ours_is_spoken(odd):
    for response in (answer(f"lang={odd}"), answer(cookie=odd), answer(accepts=odd)):
        assert response.text == SAID[response["Content-Language"]]
        assert not response.cookies


def test_only_what_was_asked_for_is_remembered():
    assert answer("lang=de").cookies[COOKIE].value == "de"
    assert not answer(accepts="de").cookies


def test_a_place_in_a_drawing_keeps_its_point():
    page = '<text x="{{ x }}" y="{{ x|floatformat:2 }}">{{ x|decimal }}</text>'
    assert answer("lang=de", page=page, x=1234.5).text == '<text x="1234.5" y="1234.50">1234,5</text>'


def test_what_is_retold_is_escaped():
    assert answer("lang=de", page="{{ note|translate_noted }}", note="deleted <b>").text == "hat &lt;b&gt; gelöscht"
