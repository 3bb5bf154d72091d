"""A class at work: all students have the lab page open and run rollouts, while the instructor's console refreshes.

Each student is a thread that uses only the public interfaces. So you can also measure an instance that is already running:
`python -m bench.classroom http://127.0.0.1:8000 200`.
"""

import os
import statistics
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial

from bench.budgets import USUAL_CLASS
from bench.sockets import Sockets
from bench.student import Student
from bench.visitor import Browser, joining_address
from tests.support.machine import eventually

STUDENTS = int(os.environ.get("STUDENTS") or USUAL_CLASS)
SECONDS = float(os.environ.get("WORK_SECONDS") or 30)
LAB = "why-three"
CLASS_SIZE = 200  # the largest class; more students join a second one
CONSOLE_EVERY = 1.0  # hx-trigger of templates/classroom/console.html


@dataclass(frozen=True, slots=True)
class Lesson:
    """Students with their lab pages open, and the console of each class."""

    instructor: Browser
    consoles: list[str]
    students: list[Student]
    sockets: Sockets

    def work(self, seconds: float = SECONDS) -> dict[str, float]:
        """Let all students work at once, and return the latencies."""
        students, refreshes = self.students, []
        until = time.monotonic() + seconds
        with ThreadPoolExecutor(len(students)) as pool:
            working = [pool.submit(student.work, until) for student in students]
            while time.monotonic() < until:
                for console in self.consoles:
                    began = time.monotonic()
                    self.instructor.poll(console, **{"HX-Request": "true"})
                    refreshes.append(time.monotonic() - began)
                time.sleep(CONSOLE_EVERY)
            for work in working:
                work.result()
        self._wait_for_feeds()
        errors = [error for student in students for error in student.errors]
        for error in errors[:3]:
            print(f"a request failed: {error!r}", file=sys.stderr)
        return {
            "class_join_s": p95([student.join_seconds for student in students]),
            "class_api_p95_ms": 1000 * p95([each for student in students for each in student.api_seconds]),
            "class_event_to_browser_p95_ms": 1000 * p95([each for one in students for each in one.feed_delays()]),
            "class_verdict_p95_ms": 1000 * p95([each for student in students for each in student.verdict_seconds]),
            "class_console_s": CONSOLE_EVERY + p95(refreshes),
            "class_rollout_s": p95([student.rollout_seconds for student in students]),
            "class_failed_requests": len(errors),
        }

    def grow_clusters(self, workers: int) -> None:
        """Add nodes to the one that the lab has, and wait until they are Ready."""
        for student in self.students:
            for number in range(2, workers + 1):
                student.inject_fault("add", f"node/worker-{number}")
        for student in self.students:
            eventually(partial(student.has_ready_nodes, workers), 120, 0.5)

    def _wait_for_feeds(self) -> None:
        """Give the last writes up to two seconds to reach the pages."""
        deadline = time.monotonic() + 2
        for student in self.students:
            while time.monotonic() < deadline and max(student.batches, default=(0,))[0] < max(student.writes):
                time.sleep(0.05)


@contextmanager
def lesson(url: str, count: int = STUDENTS, instructor: Browser | None = None) -> Iterator[Lesson]:
    """Open a class that `count` students join one after the other, and wait for their nodes. Delete it at the end."""
    instructor, consoles, students = instructor or Browser(url), [], []
    instructor.look("/class/")
    with ExitStack() as stack:
        for number in range(count):
            if number % CLASS_SIZE == 0:
                consoles.append(instructor.press("/class/", lab=LAB))
                stack.callback(instructor.press, f"{consoles[-1]}do/delete")
            source = joining_address(url, number)
            students.append(Student(url, consoles[-1].split("/")[2], f"student {number}", source))
        sockets = stack.enter_context(Sockets())
        for student in students:
            student.open_lab_page(sockets)
        for student in students:
            eventually(student.has_ready_nodes, 120, 0.5)
        yield Lesson(instructor, consoles, students, sockets)


def p95(values: list[float]) -> float:
    return statistics.quantiles(values, n=20)[18] if len(values) > 1 else values[0]


def report(url: str, count: int) -> None:
    """Print the figures of a running instance."""
    with lesson(url, count) as running:
        for name, value in running.work().items():
            print(f"{name:36} {value:12.2f}", flush=True)


if __name__ == "__main__":
    report(sys.argv[1], int(sys.argv[2]))
