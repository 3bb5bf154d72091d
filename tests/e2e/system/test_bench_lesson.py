"""The lesson benchmark works, and its students send the requests that a real browser sends."""

import re
from collections import Counter
from math import isfinite
from urllib.parse import urlsplit

import pytest

from bench import lesson
from bench.budgets import LESSON_BUDGETS
from bench.lab_page import LabPage
from bench.sockets import Sockets
from bench.terminal import Terminal
from bench.visitor import Browser
from tests.support.chromium import chromium
from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.idle_page import IdlePage

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]


@pytest.fixture(scope="module")
def instance():
    with Machine("--no-demo") as running:
        yield running


@pytest.mark.soak
def test_a_short_lesson_measures_every_figure_that_has_a_budget(instance):
    figures = dict(lesson.figures(instance, 2, period=2))
    assert figures["lesson_failed_requests"] == 0
    assert figures["lesson_commands"] >= 2 * lesson.COMMANDS
    assert [name for name in LESSON_BUDGETS if not isfinite(figures[name])] == []


@pytest.fixture
def joined(instance):
    """Return a student who has loaded the page, the code of the class, and the paths of the student's sockets."""
    url = f"http://127.0.0.1:{instance.port}"
    instructor = Browser(url)
    instructor.look("/class/")
    code = instructor.press("/class/", lab=lesson.LAB).split("/")[2]
    with Sockets() as sockets:
        student = LabPage(url, None, sockets, {})
        student.join(code, "Student 1")
        student.load()
        Terminal(student)
        opened = [socket.request.path for socket in sockets.open_sockets]
    student.browser.close()
    return student, code, opened


def page_of(student, browser):
    page, url = browser.new_page(), student.browser.url
    page.context.add_cookies([{"name": c.name, "value": c.value, "url": url} for c in student.browser.cookies])
    return page


@pytest.mark.soak
def test_a_student_requests_the_scripts_and_routes_that_a_browser_does(joined):
    student, code, expected_sockets = joined
    url, opened = student.browser.url, []
    expected = comparable([*student.files.requested, *student.browser.tags])
    requested = [student.report.path]  # a browser skips this request if the feed delivers the report first
    with chromium() as browser:
        page = page_of(student, browser)
        page.on("websocket", lambda socket: opened.append(socket.url))
        page.on("request", lambda request: request.method == "GET" and requested.append(request.url))
        page.goto(f"{url}/join/{code}")
        page.goto(url + student.path)
        for place in range(1, lesson.STEPS_BEFORE + 1):
            page.click("#lab-on")
            page.wait_for_selector(f'#lab article[data-place="{place}"]')
        page.wait_for_selector(".xterm")
        eventually(lambda: page.evaluate("true") and comparable(requested) >= expected, 30)
        eventually(lambda: page.evaluate("true") and routes_of(opened) >= routes_of(expected_sockets), 30)
    assert comparable(requested) == expected
    assert routes_of(opened) == routes_of(expected_sockets)


@pytest.mark.soak
def test_an_idle_page_polls_as_rarely_as_a_student_unless_its_feed_is_lost(joined):
    student, code, _ = joined
    expected = {urlsplit(poll.path).path: 60 / poll.period for poll in student.polls if isfinite(poll.period)}
    ballot = f"/me/poll/{code}/"
    with chromium() as browser:
        page = IdlePage(page_of(student, browser), student.browser.url + student.path)
        page.requests_during(15)
        idle = page.requests_during(60)
        assert idle == Counter(expected)
        assert idle.total() <= 8
        assert re.fullmatch(r"step tracked \w{64}", page.page.evaluate("feedSocket.lastSent"))
        assert page.requests_during(1, {"t": "notice", "parts": ["ballot"]})[ballot] == 1
        page.requests_during(1, {"t": "shut"})
        assert page.requests_during(10, None)[ballot] == 2


def routes_of(sockets):
    return {re.sub(r"^ws://[^/]+|(?<=since=)[\d.]+", "", url) for url in sockets}


def comparable(urls):
    """A browser loads icons and fonts only when it shows them."""
    return {path for url in urls if not (path := urlsplit(url).path).endswith((".svg", ".woff2"))}
