"""The lesson benchmark works, and its students send the requests that a real browser sends."""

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

pytestmark = [pytest.mark.slow, pytest.mark.system, pytest.mark.timeout(300)]


@pytest.fixture(scope="module")
def instance():
    with Machine("--no-demo") as running:
        yield running


def test_a_short_lesson_measures_every_figure_that_has_a_budget(instance):
    figures = dict(lesson.figures(instance, 2, period=2))
    assert figures["lesson_failed_requests"] == 0
    assert figures["lesson_commands"] >= 2 * lesson.COMMANDS
    assert [name for name in LESSON_BUDGETS if not isfinite(figures[name])] == []


def test_a_student_requests_the_scripts_and_routes_that_a_browser_does(instance):
    url = f"http://127.0.0.1:{instance.port}"
    instructor = Browser(url)
    instructor.look("/class/")
    code = instructor.press("/class/", lab=lesson.LAB).split("/")[2]
    with Sockets() as sockets:
        student = LabPage(url, None, sockets, {})
        student.join(code, "Student 1")
        student.load()
        Terminal(student)
    student.browser.close()
    expected = comparable([*student.files.requested, *student.browser.tags])
    requested = []
    with chromium() as browser:
        page = browser.new_page()
        page.context.add_cookies([{"name": c.name, "value": c.value, "url": url} for c in student.browser.cookies])
        page.on("request", lambda request: request.method == "GET" and requested.append(request.url))
        page.goto(f"{url}/join/{code}")
        page.goto(url + student.path)
        for place in range(1, lesson.STEPS_BEFORE + 1):
            page.click("#lab-on")
            page.wait_for_selector(f'#lab article[data-place="{place}"]')
        page.wait_for_selector(".xterm")
        eventually(lambda: page.evaluate("true") and comparable(requested) >= expected, 30)
    assert comparable(requested) == expected


def comparable(urls):
    """A browser loads icons and fonts only when it shows them."""
    return {path for url in urls if not (path := urlsplit(url).path).endswith((".svg", ".woff2"))}
