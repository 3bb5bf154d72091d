"""A class ends a CKA exam together. `exam_class.py` describes its work."""

import csv
import io
import json
import os
import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from subprocess import check_output
from typing import Any

from bench.visitor import Browser, joining_address
from tests.support.machine import Machine

STUDENTS = int(os.environ.get("EXAM_STUDENTS", "100"))
UNCHECKED = int(os.environ.get("EXAM_UNCHECKED", "2"))  # of each student's tasks changed too late for an early check
POLL = re.compile(r'progress" hx-trigger="every (\d+)s"')
WAIT_MAX = 3600.0


class Student:
    """Has joined, and is on the exam's page."""

    def __init__(self, browser: Browser, code: str, seat: dict[str, Any]) -> None:
        self.browser, self.page, self.cluster = browser, f"/exams/{seat['exam']}/", seat["cluster"]
        self.browser.look("/join/")
        self.browser.press("/join/", code=code, name=seat["name"], word=seat["word"])
        self.browser.look(self.page)

    def resume(self) -> None:
        """Let the cluster of the current task run."""
        self.browser.look(f"/clusters/{self.cluster}/lab/step")

    def finish(self) -> None:
        """End the exam, and wait until the page shows the result."""
        deadline = time.monotonic() + WAIT_MAX
        self.browser.press(f"{self.page}end")
        while poll := POLL.search(self.browser.look(f"{self.page}?progress").text):
            assert time.monotonic() < deadline, "the exam was not graded"
            time.sleep(int(poll[1]))


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Yield the time until the last result, how many results differ from the idle ones, and the size of a frozen task."""
    filled = _call(machine, "bench.exam_class.fill", STUDENTS, UNCHECKED)
    url = f"http://127.0.0.1:{machine.port}"
    browsers = (Browser(url, joining_address(url, number)) for number in range(STUDENTS))
    students = [Student(browser, filled["code"], seat) for browser, seat in zip(browsers, filled["seats"], strict=True)]
    for student in students:
        student.resume()
    began = time.monotonic()
    with ThreadPoolExecutor(STUDENTS) as pool:
        list(pool.map(Student.finish, students))
    yield "exam_graded_s", time.monotonic() - began
    exported = Browser(url).look(f"/class/{filled['code']}/results.csv").content.decode("utf-8-sig")
    results = {
        (row["student"], row["task"]): [row["outcome"], row["goals_met"]]
        for row in csv.DictReader(io.StringIO(exported))
    }
    idle = {(seat["name"], task): result for seat in filled["seats"] for task, result in seat["idle"].items()}
    yield "exam_results_changed", sum(results[key] != result for key, result in idle.items())
    yield "exam_frozen_task_kb", _call(machine, "bench.exam_class.print_frozen_bytes") / 1000


def _call(machine: Machine, function: str, *arguments: int) -> Any:
    """Run a function of `exam_class.py` in the instance, and return the JSON that it prints."""
    command = [*machine.command, "shell", "-c", f"import bench.exam_class; {function}{arguments}"]
    return json.loads(check_output(command, cwd=machine.cwd, env=machine.environment).splitlines()[-1])
