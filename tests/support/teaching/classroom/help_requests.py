"""The list of requests for help, as the staff of a class read and answer it."""

import re
from html import unescape

HTMX = {"HX-Request": "true"}


def requests_on(browser, address):
    """Return the HTML of each request in the list that a page loads."""
    slot = re.search(r'id="help-requests"[^>]*hx-get="([^"]+)"', browser.get(address, follow=True).text)
    return re.findall(r"<li.*?</li>", browser.get(slot[1], headers=HTMX).text, re.DOTALL) if slot else []


def answer_form(request):
    """Return what *Mark as answered* sends for the HTML of a request."""
    return {"request": re.search(r'name="request"\s+value="([^"]+)"', request)[1]}


def follow_link(html):
    """Return the address of the first link that follows a student."""
    return unescape(re.search(r'href="([^"]*/follow/[^"]*)"', html)[1])
