"""The CPU time that an open Browser pane adds to that of a student in the lesson.

The pane costs the server nothing between two clicks. So this times the clicks alone, which is far more exact than the
difference between two lessons.
"""

import re
import time

from bench import lesson
from bench.instance import instructor_of
from bench.rounds import Figures
from bench.usage import cpu_percent, usage
from bench.visitor import Browser
from tests.support.machine import ROOT, Machine, eventually

STUDENTS = 5
LOADS_IN_PERIOD = 2  # before and after the period's rollout
SAMPLES = 40
IDLE_SECONDS = 10
DOCUMENT = re.compile(r'name="document" value="([^"]+)"')


def main() -> None:
    with lesson.instance_with_kubectl(ROOT) as machine:
        for name, value in figures(machine):
            print(name, value)


def figures(machine: Machine) -> Figures:
    """Leave out what the instance uses while it is idle."""
    idle = cpu_percent(machine, IDLE_SECONDS)
    busy = dict(lesson.figures(machine, STUDENTS))["lesson_cpu_percent"]
    student_seconds = (busy - idle) / 100 * lesson.PERIOD / STUDENTS
    load_seconds = _load_seconds(machine)
    yield "browser_student_cpu_ms", 1000 * student_seconds
    yield "browser_load_cpu_ms", 1000 * load_seconds
    yield "browser_cpu_percent", 100 * LOADS_IN_PERIOD * load_seconds / student_seconds


def _load_seconds(machine: Machine) -> float:
    """Return the CPU time of opening the pane and loading the shop's page, which calls its other tiers."""
    browser = instructor_of(machine)
    browser.look("/")
    pane = browser.press("/", start="shop").partition("?")[0] + "browser/"
    eventually(lambda: all(_load(browser, pane) for _ in range(4)), seconds=120, every=5)  # it also warms each process
    background = cpu_percent(machine, IDLE_SECONDS)
    before = usage(machine)
    assert all(_load(browser, pane) for _ in range(SAMPLES))
    time.sleep(1)  # the worker closes the last stream
    rates = usage(machine) - before
    return (rates.cpu_percent - background) / 100 * rates.seconds / SAMPLES


def _load(browser: Browser, pane: str) -> bool:
    """Send the requests of static/js/browser/pane.js. Return whether the page works."""
    headers = {"X-CSRFToken": browser.cookies["csrftoken"]}
    browser.look(pane)
    result = browser.post(f"{browser.url}{pane}load", {"address": "shop.example.com"}, headers=headers, timeout=60).text
    if (document := DOCUMENT.search(result)) is None:
        return False
    frame = browser.post(f"{browser.url}{pane}frame", {"document": document[1]}, headers=headers, timeout=60)
    return frame.ok and "data-failed" not in result


if __name__ == "__main__":
    main()
