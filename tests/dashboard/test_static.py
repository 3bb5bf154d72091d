"""Static files travel compressed, and only once."""

import gzip
from pathlib import Path

import pytest
from channels.testing import HttpCommunicator
from django.conf import settings
from django.core.handlers.asgi import ASGIHandler
from django.http.response import HttpResponseBase
from django.test import Client, RequestFactory

from core.dashboard.static import StaticFiles

pytestmark = pytest.mark.django_db  # an answer that is closed looks after connections

MODULE = "js/layout.js"
FILES = StaticFiles(ASGIHandler())


def asked(path: str, **headers: str) -> HttpResponseBase:
    return FILES.serve(RequestFactory(headers=headers).get(f"/{settings.STATIC_URL.strip('/')}/{path}"))


def body(answer: HttpResponseBase) -> bytes:
    content = b"".join(answer)
    answer.close()
    return content


def test_text_is_compressed_for_who_can_read_it() -> None:
    text = (Path(settings.BASE_DIR) / "static" / MODULE).read_bytes()
    answer = asked(MODULE, **{"Accept-Encoding": "gzip, br"})
    assert answer.headers["Content-Encoding"] == "gzip"
    assert answer.headers["Vary"] == "Accept-Encoding"
    assert "javascript" in answer.headers["Content-Type"]
    packed = body(answer)
    assert len(packed) < len(text) / 2
    assert gzip.decompress(packed) == text
    assert body(asked(MODULE)) == text


def test_browser_that_has_a_file_is_told_so() -> None:
    first = asked(MODULE, **{"Accept-Encoding": "gzip"})
    assert first.headers["Cache-Control"] == "no-cache"
    again = asked(MODULE, **{"If-Modified-Since": first.headers["Last-Modified"], "Accept-Encoding": "gzip"})
    assert again.status_code == 304
    assert not body(again)


def test_font_is_left_as_it_is() -> None:
    answer = asked("vendor/inter.woff2", **{"Accept-Encoding": "gzip"})
    assert body(answer) == (Path(settings.BASE_DIR) / "static/vendor/inter.woff2").read_bytes()
    assert "Content-Encoding" not in answer.headers


def test_pages_are_compressed_too(client: Client) -> None:
    assert client.get("/", headers={"Accept-Encoding": "gzip"}).headers["Content-Encoding"] == "gzip"


@pytest.mark.parametrize("path", [MODULE, "js", "js/none.js", "../manage.py", "/etc/passwd", "a%00b", "x" * 300])
async def test_only_what_lies_there_is_found(path: str) -> None:
    answer = await HttpCommunicator(FILES, "GET", f"/static/{path}").get_response(30)
    assert answer["status"] == (200 if path == MODULE else 404)
