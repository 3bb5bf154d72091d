"""The CPU time of *Do it for me*, on each step of some labs. `make bench NAME=lesson` prints its median."""

import statistics
import time
from collections.abc import Iterator, Sequence

from bench.instance import instructor_of
from bench.rounds import Figures
from bench.usage import usage
from tests.support.machine import Machine

LABS = ("basics-deployments", "basics-configuration", "admin-rbac")
POLL = 1.0  # seconds, as on the page


def figures(machine: Machine, labs: Sequence[str] = LABS) -> Figures:
    """Yield the median over all processes. A release whose labs prepare no steps has no figure."""
    if seconds := [each for lab in labs for each in _cpu_seconds(machine, lab)]:
        yield "prepare_cpu_s", statistics.median(seconds)


def _cpu_seconds(machine: Machine, lab: str) -> Iterator[float]:
    browser = instructor_of(machine)
    browser.look("/labs/")
    page = browser.press(f"/labs/{lab}/")

    def column() -> str:
        return browser.get(f"{browser.url}{page}step", timeout=60).text

    while True:
        if 'id="lab-supply"' in column():
            before = usage(machine)
            browser.press(f"{page}do/supply")
            while 'id="lab-cancel"' in (text := column()):
                time.sleep(POLL)
            rates = usage(machine) - before
            assert 'id="own-state"' in text, f"a preparation of {lab} has failed"
            yield rates.cpu_percent * rates.seconds / 100
        if 'id="lab-on"' not in column():
            break
        browser.press(f"{page}do/on")
    browser.close()
