"""A browser that lacks a required CSS feature shows which versions work."""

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
