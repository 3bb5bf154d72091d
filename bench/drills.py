"""A class solves a drill: each student opens it with their own seed and repairs it, and a few ask for a check."""

import re
import time
from collections.abc import Iterator
from statistics import median

from bench.classroom import STUDENTS, p95
from bench.student import MERGE
from bench.usage import usage
from bench.visitor import Browser
from tests.support.machine import Machine

DRILL = "service-unreachable"
CHECKS = 5
PASSED, POLL = "Your repair works", re.compile(r'hx-trigger="every (\d+)ms"')


class Student:
    """`opening` is the time from the click until the page has loaded."""

    def __init__(self, machine: Machine, seed: int) -> None:
        self.browser = Browser(f"http://127.0.0.1:{machine.port}")
        self.browser.look("/labs/")
        began = time.monotonic()
        self.page = self.browser.press(f"/drills/{DRILL}/", seed=seed)
        ticket = self.browser.look(self.page).text
        self.opening = time.monotonic() - began
        namespace = re.findall(r"namespace <code>(\w+)</code>", ticket)[0]
        cluster, services = machine.cluster(self.page.split("/")[2]), f"/api/v1/namespaces/{namespace}/services"
        for service in cluster.get(services)["items"]:
            path, patch = f"{services}/{service['metadata']['name']}", {"spec": {"selector": {"tier": None}}}
            cluster.session.patch(f"{cluster.url}{path}", json=patch, headers=MERGE).raise_for_status()

    def check(self) -> float:
        """Return the seconds from the click until the page shows the pass, which is the slowest verdict."""
        began, headers = time.monotonic(), {"X-CSRFToken": self.browser.cookies["csrftoken"], "HX-Request": "true"}
        self.browser.tags.clear()  # a 304 must mean the column below, not the result of an earlier check
        column = self.browser.post(f"{self.browser.url}{self.page}do/check", headers=headers, timeout=60).text
        while poll := POLL.search(column):
            time.sleep(int(poll[1]) / 1000)
            column = self.browser.look(f"{self.page}step").text or column  # a 304 has no body
        assert PASSED in column, column
        return time.monotonic() - began


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The first student also starts the process that runs drills, so the percentile leaves that one out."""
    first = Student(machine, 1)
    yield "drill_verdict_cpu_s", median(_check_cpu_seconds(machine, first) for _ in range(CHECKS))
    students = [first, *(Student(machine, seed) for seed in range(2, STUDENTS + 1))]
    yield "drill_open_s", p95([student.opening for student in students])
    yield "drill_verdict_s", max(student.check() for student in students[:3])


def _check_cpu_seconds(machine: Machine, student: Student) -> float:
    """Return the CPU time of all the instance's processes during one check."""
    before = sum(usage(machine).cpu_seconds.values())
    student.check()
    return sum(usage(machine).cpu_seconds.values()) - before
