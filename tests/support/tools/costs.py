"""Measures what a test costs: the CPU time of the test's process, and of the servers and browsers that it started."""

import os
import time
from collections import defaultdict
from collections.abc import Generator
from contextlib import suppress
from pathlib import Path

import pytest

WAITING_SHARE = 1 / 3
"""A test that only waits still occupies a worker, so it costs at least this share of its duration."""

SHARED_FIXTURES = {"django_db_setup", "instance"}

SCAN_AFTER_SECONDS = 0.1
"""Reading the process table would slow down a shorter test."""


def descendant_seconds() -> float:
    """Return the CPU time of this process's descendants. Without `/proc`, only those that have ended count."""
    children: dict[int, list[tuple[int, int]]] = defaultdict(list)
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, IndexError):  # the process has just ended
            fields = (process / "stat").read_bytes().rpartition(b")")[2].split()
            children[int(fields[1])].append((int(process.name), sum(map(int, fields[11:15]))))
    total = 0
    pending = children.pop(os.getpid(), [])
    while pending:
        pid, ticks = pending.pop()
        total += ticks
        pending += children.pop(pid, [])
    times = os.times()
    return total / os.sysconf("SC_CLK_TCK") + times.children_user + times.children_system


def own_seconds() -> float:
    times = os.times()
    return times.user + times.system


class Meter:
    """A pytest plugin that adds the property `cost` to the report of each phase of a test."""

    def pytest_collection_finish(self) -> None:
        self.own = own_seconds()
        self.descendants = descendant_seconds()
        self.shared_duration = 0.0

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef) -> Generator[None, object, object]:
        """Do not charge one of `SHARED_FIXTURES` to the test that happens to need it first."""
        started = time.monotonic()
        result = yield
        if fixturedef.argname in SHARED_FIXTURES:
            self.own = own_seconds()
            self.descendants = descendant_seconds()
            self.shared_duration = time.monotonic() - started
        return result

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        own = own_seconds()
        descendants = descendant_seconds() if report.duration > SCAN_AFTER_SECONDS else self.descendants
        seconds = own - self.own + max(0, descendants - self.descendants)  # an orphan's time leaves the total
        duration = report.duration - self.shared_duration
        report.user_properties.append(("cost", max(seconds, duration * WAITING_SHARE)))
        self.shared_duration = 0.0
        self.own = own
        self.descendants = descendants
        return report
