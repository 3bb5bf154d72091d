"""A browser that lacks a required CSS feature shows which versions work, and an outdated page says so."""

import pytest
from django.conf import settings
from django.template.loader import render_to_string
from playwright.sync_api import expect

pytestmark = pytest.mark.system

WITHOUT_LIGHT_DARK = "CSS.supports = (...condition) => !condition.join().includes('light-dark(')"


@pytest.mark.parametrize(
    ("script", "count"),
    [
        pytest.param("", 0, id="current"),
        pytest.param(WITHOUT_LIGHT_DARK, 1, id="no light-dark()"),
        pytest.param("delete window.CSS", 1, id="no CSS object"),
    ],
)
def test_only_an_old_browser_shows_the_message(browser, script, count):
    html = render_to_string("dashboard/base.html", {"spoken": "en"})
    with browser.new_page() as page:
        page.add_init_script(script or ";")
        page.route("**/*", lambda route: route.abort())  # the check must work without the other scripts
        page.route("http://127.0.0.1/", lambda route: route.fulfill(body=html, content_type="text/html"))
        page.route(
            "**/js/browser-check.js*",
            lambda route: route.fulfill(path=settings.BASE_DIR / "static/js/browser-check.js"),
        )
        page.goto("http://127.0.0.1/")
        expect(page.get_by_role("alert").filter(has_text="This browser is too old. Use Chrome")).to_have_count(count)


@pytest.mark.parametrize(("status", "count"), [(404, 1), (200, 0)], ids=["upgraded", "same version"])
def test_a_failed_import_asks_for_a_reload_only_after_an_upgrade(browser, status, count):
    html = render_to_string("dashboard/base.html", {"spoken": "en"})
    check = settings.BASE_DIR / "static/js/browser-check.js"
    with browser.new_page() as page:
        page.route("**/*", lambda route: route.fulfill(body="", content_type="text/javascript"))
        page.route("**/*.css", lambda route: route.fulfill(body="", content_type="text/css"))
        # An icon that fails to load would start the check before the import does.
        page.route("**/*.svg", lambda route: route.fulfill(path=settings.BASE_DIR / "static/vendor/icons.svg"))
        page.route("http://127.0.0.1/", lambda route: route.fulfill(body=html, content_type="text/html"))
        page.route("**/browser-check.js", lambda route: route.fulfill(path=check))
        page.route(lambda url: "?" in url, lambda route: route.fulfill(status=status))
        page.route("**/lazy.js", lambda route: route.fulfill(status=404))
        page.goto("http://127.0.0.1/")
        with page.expect_response(lambda response: "?" in response.url):
            page.add_script_tag(content="import('/lazy.js')")
        expect(page.get_by_role("alert").filter(has_text="Reload the page")).to_have_count(count)
