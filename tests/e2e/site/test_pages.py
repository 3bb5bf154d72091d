"""The site's first page and its manual."""

import re

import pytest
from django.utils.html import escape

from core.lib.language import speaking
from core.teaching.labs.demos.script_registry import demo_scripts, offered
from core.web.dashboard.manual.files import page_names
from tests.support.site.links import broken_links
from tools.site.pages import page_files


@pytest.fixture(scope="module")
def files():
    return page_files(demo_scripts())


def test_every_link_names_a_file_and_its_anchor_under_a_prefix(files):
    demos = {f"{folder}demos/{script.name}.html": b"" for script in demo_scripts() for folder in ("", "de/")}
    assert list(broken_links(files | demos)) == []


@pytest.mark.parametrize("target", ["/index.html", "./", "../index.html", "#missing", "http://127.0.0.1:8000/"])
def test_the_check_reports_a_link_that_can_fail(target):
    page = f'<a id="top" href="index.html#top"></a><a href="{target}"></a>'
    assert list(broken_links({"index.html": page.encode()})) == [f"index.html: broken link {target}"]


@pytest.mark.parametrize(
    ("code", "name", "heading"), [("en", "index.html", "Demos by topic"), ("de", "de/index.html", "Demos nach Thema")]
)
def test_the_first_page_offers_every_demo_in_its_language(files, code, name, heading):
    page = files[name].decode()
    assert heading in page
    with speaking(code):
        for script in offered():
            assert f'<a href="demos/{script.name}.html">{escape(script.title)}</a>' in page


def test_the_manual_has_every_page_and_no_control_that_needs_a_server(files):
    for address in ["", *page_names()]:
        page = files[f"manual/{address}index.html"].decode()
        assert "manual-contents" in page
        assert not re.search("<(form|input|button|script)", page)


def test_the_fonts_come_with_their_license(files):
    assert b"SIL OPEN FONT LICENSE" in files["licenses.txt"]
