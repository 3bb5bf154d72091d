"""Who may command: pages of this server with their token, and tools with JSON."""

import json

import pytest
from django.http import HttpRequest, HttpResponse
from django.test import RequestFactory

from core.web.common.security import NOT_JSON, OTHER_SITE, POLICY, content_security_policy, guarded

pytestmark = pytest.mark.quick

JSON = "application/json"
TOKEN = "a" * 32


def done(request: HttpRequest) -> HttpResponse:
    return HttpResponse("done")


def asked(
    method: str = "POST", kind: str = JSON, *, cookies: dict[str, str] | None = None, **headers: str
) -> HttpResponse:
    """What is answered to a request that is made so. The factory switches no check off, as the test client would."""
    request = RequestFactory(headers=headers).generic(method, "/api/x", "{}", content_type=kind)
    request._dont_enforce_csrf_checks = False
    request.COOKIES.update(cookies or {})
    return guarded(done)(request)


PASS = {
    "a tool": asked,
    "a tool that deletes": lambda: asked("DELETE", kind="text/plain"),
    "a reader, from anywhere": lambda: asked("GET", **{"Sec-Fetch-Site": "cross-site"}),
    "a page with its token": lambda: asked(cookies={"csrftoken": TOKEN}, **{"X-CSRFToken": TOKEN}),
}


@pytest.mark.parametrize("ask", PASS.values(), ids=PASS)
def test_who_may_command_is_heard(ask) -> None:
    assert ask().content == b"done"


REFUSED = {
    "a page of another site": (lambda: asked(**{"Sec-Fetch-Site": "cross-site"}), 403, OTHER_SITE),
    "a page of a sister site": (lambda: asked(**{"Sec-Fetch-Site": "same-site"}), 403, OTHER_SITE),
    "a form": (lambda: asked(kind="application/x-www-form-urlencoded"), 415, NOT_JSON),
    "a page without its token": (lambda: asked(cookies={"csrftoken": TOKEN}), 403, "CSRF"),
    "a page with another token": (
        lambda: asked(cookies={"csrftoken": TOKEN}, **{"X-CSRFToken": "b" * 32}),
        403,
        "CSRF",
    ),
}


@pytest.mark.parametrize(("ask", "status", "says"), REFUSED.values(), ids=REFUSED)
def test_who_may_not_is_told_why(ask, status: int, says: str) -> None:
    answer = ask()
    assert answer.status_code == status
    assert says in json.loads(answer.content)["error"]


def test_pages_load_nothing_from_elsewhere_unless_they_say_so(rf: RequestFactory) -> None:
    answer = content_security_policy(done)(rf.get("/"))
    assert answer.headers["Content-Security-Policy"] == POLICY
    assert "unsafe" not in POLICY
    own = content_security_policy(lambda request: HttpResponse(headers={"Content-Security-Policy": "default-src *"}))
    assert own(rf.get("/")).headers["Content-Security-Policy"] == "default-src *"


def test_what_renews_a_part_is_not_kept_for_the_page(rf: RequestFactory) -> None:
    response = content_security_policy(lambda request: HttpResponse())(rf.get("/"))
    assert "HX-Request" in response.headers["Vary"]
