"""Shows a rendered page in a browser."""

from django.contrib.staticfiles import finders


def show(browser, html):
    """Return a page with its style sheets, without a server."""
    page = browser.new_page(viewport={"width": 1366, "height": 650}, java_script_enabled=False)
    page.route("**/*", lambda route: route.fulfill(body=html, content_type="text/html"))
    page.route("**/static/**", lambda route: route.fulfill(path=finders.find(route.request.url.split("/static/")[1])))
    page.goto("http://127.0.0.1/")
    return page
