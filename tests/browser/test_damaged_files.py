"""The page names a file that the host has lost, damaged or wrongly typed."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser.tab import LAB, START_MS, Tab, host, tab
from tests.support.site.play import play_folder
from tests.support.soak import sweep
from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = pytest.mark.system

OUTER_PAGE = ("start.js", "verify.js", "manifest.json", "messages.js", "page.css", "sw.js", "static/locale/de.js")
ASSETS = ("pyodide/pyodide.mjs", "static/css/cards.css")
REFUSE_TO_CACHE = "Cache.prototype.put = () => Promise.reject(new DOMException('full', 'QuotaExceededError'))"


def damage(host, name, fault):
    content = (host.folder / name).read_bytes()
    host.replaced, host.types, host.statuses = {}, {}, {}
    match fault:
        case "missing":
            host.statuses[name] = 404
        case "truncated":
            host.replaced[name] = content[: len(content) // 2]
        case "empty":
            host.replaced[name] = b""
        case "altered":  # a script or the manifest stays valid
            host.replaced[name] = content.replace(b'"bytes":', b'"bytes":1') + b"\n"
        case "index page":
            host.replaced[name], host.types[name] = (host.folder / "index.html").read_bytes(), "text/html"
        case "wrongly typed":
            host.types[name] = "text/plain"


def expect_named(page, name):
    expect(page.locator("pre:visible")).to_contain_text(f"{name}: ", timeout=START_MS)
    assert "connection" not in page.locator("body").inner_text()


@pytest.mark.parametrize("name", sweep(OUTER_PAGE + ASSETS, ["manifest.json"]))
def test_a_damaged_file_is_named(browser, host, name):
    faults = ["missing", "truncated", "empty", "altered", "index page"]
    if name.endswith((".js", ".css")):
        faults.append("wrongly typed")
    with browser.new_context(base_url=host.url) as context:
        page = Tab(context).page
        for fault in faults:
            damage(host, name, fault)
            page.goto("about:blank")
            context.new_cdp_session(page).send("Network.clearBrowserCache")
            page.goto(LAB)
            expect_named(page, name)


def test_a_truncated_index_page_is_named(tab, host):
    host.replaced["index.html"] = (host.folder / "index.html").read_bytes().partition(b"<main>")[0]
    tab.page.goto(LAB)
    expect_named(tab.page, "index.html")


@pytest.mark.parametrize("name", sweep(["verify.js", "manifest.json", "pyodide/pyodide.mjs"], ["verify.js"]))
def test_only_a_lost_connection_is_blamed_on_the_connection(tab, host, name):
    host.statuses[name] = None
    tab.page.goto(LAB)
    tab.expect_message("Check your connection")
    expect(tab.page.locator("pre")).to_contain_text(name)


@pytest.mark.soak
def test_without_space_for_the_cache_the_originals_are_verified_and_need_no_type(tab, host):
    tab.page.add_init_script(REFUSE_TO_CACHE)
    original = json.loads((host.folder / "manifest.json").read_bytes())["runtime"][0]["original"]["name"]
    damage(host, original, "truncated")
    tab.page.goto(LAB)
    expect_named(tab.page, original)

    host.replaced.clear()
    tab.press("Try again")
    tab.expect_step("From Docker to Kubernetes")
