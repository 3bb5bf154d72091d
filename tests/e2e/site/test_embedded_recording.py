"""A demo's recording in a frame of an article, with the attributes that the manual gives."""

import re

import pytest
from playwright.sync_api import expect

from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script import read_script
from tests.support.browser.host import hosting
from tests.support.chromium import chromium
from tests.support.machine import ROOT

pytestmark = pytest.mark.system

SCRIPT = "# Short\n# One scene.\n\n> cluster --members 1 --workers 1\n\n> run 1s\n# It runs.\n"


@pytest.mark.django_db(transaction=True)
def test_try_it_live_opens_a_tab_with_its_own_origin_and_keeps_the_article(tmp_path):
    manual = "".join((ROOT / "docs" / name).read_text() for name in ("time-travel.md", "reference/site.md"))
    (sandbox,) = set(re.findall(r'sandbox="[^"]*"', manual))
    (tmp_path / "short.txt").write_text(SCRIPT)
    recording = export_demo(read_script(tmp_path / "short.txt"), ["en"], live={"en": "live.html"})["en"]
    (tmp_path / "demo.html").write_bytes(recording)
    (tmp_path / "live.html").write_text("The simulator")
    (tmp_path / "index.html").write_text(f'<iframe src="demo.html" width="720" height="540" {sandbox}></iframe>')
    # Django refuses queries while Playwright runs its event loop, so the browser starts after the export.
    with hosting(tmp_path) as host, chromium() as browser, browser.new_page() as page:
        page.goto(host.url)
        with page.expect_popup() as popup:
            page.frame_locator("iframe").get_by_role("link", name="Try it live").click()
        expect(popup.value).to_have_url(f"{host.url}live.html")
        assert popup.value.evaluate("origin") != "null"
        assert page.url == host.url
