"""A visitor loses the page, exports and imports all work, and returns without a network."""

from contextlib import suppress
from io import BytesIO
from zipfile import ZipFile

import pytest
from playwright.sync_api import Error, expect

from tests.support.browser.tab import LAB, START_MS, Tab, host, tab
from tests.support.site.play import play_folder
from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = pytest.mark.system

FIRST_STEP = "From Docker to Kubernetes"
COUNT_PERSISTS = "StorageManager.prototype.persist = async () => (window.persists = (window.persists ?? 0) + 1)"
PASS_AN_HOUR = "() => { const { now } = Date; Date.now = () => now() + 3_600_000; }"


def replaced(saved: bytes, name: str, content: bytes) -> bytes:
    with ZipFile(BytesIO(saved)) as old, ZipFile(file := BytesIO(), "w") as new:
        for each in old.namelist():
            new.writestr(each, content if each == name else old.read(each))
    return file.getvalue()


def choose(tab: Tab, content: bytes) -> None:
    with tab.page.expect_file_chooser() as chooser:
        tab.press("Import all work")
    chooser.value.set_files({"name": "work.cvsave", "mimeType": "application/octet-stream", "buffer": content})


def after_crash(tab: Tab, step: str) -> Tab:
    """End the page's process, which fires no event in the page, and open the lab again."""
    with tab.page.expect_event("crash"), suppress(Error):
        tab.page.goto("chrome://crash")
    tab.page.close()
    reopened = Tab(tab.page.context)
    reopened.page.goto(LAB)
    reopened.expect_step(step)
    return reopened


def test_what_shows_as_done_survives_the_end_of_the_page_without_an_unload_event(tab):
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.frame.locator("#lab-on").click()
    tab.expect_step("Run a Pod")
    tab = after_crash(tab, "Run a Pod")

    tab.enter("echo kept-$((6*7)) > note; kubectl create configmap tea; sleep 600")
    expect(tab.screen).to_contain_text("configmap/tea created", timeout=START_MS)
    tab = after_crash(tab, "Run a Pod")
    tab.expect_note()
    tab.run("kubectl get configmap tea -o name", "configmap/tea")


def test_a_reminder_leads_to_an_export_that_another_browser_imports(tab, host, browser):
    tab.page.add_init_script(COUNT_PERSISTS)
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.write_note()
    assert tab.page.evaluate("window.persists") == 1
    expect(tab.page.locator("#notice")).to_be_hidden()

    tab.page.evaluate(PASS_AN_HOUR)
    tab.page.goto("#/glossary/")
    with tab.page.expect_download() as download:
        tab.page.locator("#notice").get_by_role("button", name="Export all work").click()
    assert download.value.suggested_filename.endswith(".cvsave")
    saved = download.value.path().read_bytes()
    tab.expect_message("You last exported it on")
    expect(tab.page.locator("#notice")).to_be_hidden()
    expect(tab.page.locator("iframe")).to_be_focused()

    newer = replaced(saved, "save.json", b'{"format": 99}')
    for content, message in [(saved[:-1000], "damaged"), (newer, "newer version"), (b"", "damaged")]:
        choose(tab, content)
        expect(tab.page.locator("#notice")).to_contain_text(message, timeout=START_MS)
        tab.press("Close")
    tab.page.goto(LAB)
    tab.expect_note()
    tab.page.close()

    with browser.new_context(base_url=host.url) as context:
        context.set_default_timeout(START_MS)
        other = Tab(context)
        other.page.goto("#/glossary/")
        other.page.once("dialog", lambda dialog: dialog.accept())
        with other.page.expect_event("load"):
            choose(other, saved)
        other.frame.locator("a.brand").wait_for()
        other.page.goto(LAB)
        other.expect_note()


def test_a_second_visit_needs_no_network(tab, host):
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.write_note()
    tab.wait_for_deferred_parts()
    tab.page.goto("about:blank")

    host.statuses = {path.relative_to(host.folder).as_posix(): None for path in host.folder.rglob("*")}
    tab.page.context.new_cdp_session(tab.page).send("Network.clearBrowserCache")
    tab.page.goto(f"index.html?lang=en{LAB}")
    tab.expect_note()
