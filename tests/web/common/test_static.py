"""Static files travel compressed, and only once."""

import gzip
import json
import os
import subprocess
from pathlib import Path

import pytest
from channels.testing import HttpCommunicator
from django.conf import settings
from django.http.response import HttpResponseBase
from django.test import Client, RequestFactory

from core.lib.instance.paths import STATIC
from core.web.common import static
from core.web.common.static import COMMENT_LINES
from tests.support.web.dashboard.static_files import FILES

pytestmark = pytest.mark.django_db  # an answer that is closed looks after connections

MODULE = "js/layout.js"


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
    assert gzip.decompress(packed) == body(asked(MODULE))


@pytest.mark.parametrize("path", [MODULE, "css/tokens.css"])
def test_comment_lines_are_blank_and_other_lines_keep_their_numbers(path, settings):
    source = (STATIC / path).read_bytes()
    pairs = list(zip(source.split(b"\n"), body(asked(path)).split(b"\n"), strict=True))
    assert pairs[0][0].startswith((b"//", b"/*"))
    assert pairs[0][1] == b""
    assert all(served in (line, b"") for line, served in pairs)
    settings.DEBUG = True
    assert body(asked(path)) == source


def test_the_dashboard_styles_arrive_as_one_file():
    served = body(asked("css/dashboard.css"))
    assert b"@import" not in served
    assert 0 < served.index(body(asked("css/panes.css"))) < served.index(body(asked("css/projector.css")))


@pytest.mark.parametrize("line_end", [b"\n", b"\r\n"])
def test_a_changed_imported_sheet_is_sent_again(line_end, tmp_path, monkeypatch):
    (tmp_path / "css").mkdir()
    page, part = tmp_path / "css/page.css", tmp_path / "css/part.css"
    page.write_bytes(b'@import "part.css";' + line_end)
    part.write_bytes(b"a {}")
    monkeypatch.setattr(static, "STATIC", tmp_path)
    monkeypatch.setattr(static, "find", lambda name: tmp_path / name)
    first = asked("css/page.css", **{"Accept-Encoding": "gzip"})
    assert gzip.decompress(body(first)) == b"a {}\n"
    part.write_bytes(b"b {}")
    os.utime(part, (0, page.stat().st_mtime + 5))
    again = asked("css/page.css", **{"Accept-Encoding": "gzip", "If-Modified-Since": first.headers["Last-Modified"]})
    assert gzip.decompress(body(again)) == b"b {}\n"


def test_vendored_file_keeps_its_license_comment():
    assert body(asked("vendor/xterm.css")) == (STATIC / "vendor/xterm.css").read_bytes()


@pytest.mark.parametrize(
    ("source", "served"),
    [
        (b"/* a */ code(); /* b */\n", b"/* a */ code(); /* b */\n"),
        (b"  /** a\n   * b */\ncode();\n", b"\n\ncode();\n"),
        (b"get('http://a'); // b\n  // c\n", b"get('http://a'); // b\n\n"),
    ],
)
def test_only_whole_comment_lines_match(source, served):
    assert COMMENT_LINES.sub(lambda found: b"\n" * found[0].count(b"\n"), source) == served


@pytest.mark.system
def test_no_template_literal_contains_what_looks_like_a_comment_line():
    """In a template literal, the marker is a syntax error."""
    marked = {
        str(path): COMMENT_LINES.sub(b"/* ${) */", path.read_bytes()).decode() for path in (STATIC / "js").rglob("*.js")
    }
    marked["control"] = COMMENT_LINES.sub(b"/* ${) */", b"const text = `\n// a\n`;").decode()
    parse = """for (const [name, text] of Object.entries(JSON.parse(fs.readFileSync(0)))) {
      try { new vm.SourceTextModule(text); } catch { console.log(name); }
    }"""
    command = ["node", "--experimental-vm-modules", "--eval", parse]
    done = subprocess.run(command, input=json.dumps(marked), capture_output=True, text=True, check=True)
    assert done.stdout.split() == ["control"]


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
