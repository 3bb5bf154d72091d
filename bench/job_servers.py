"""The memory of the idle job servers, after a set-up, a check, a prediction, a cause test and a report."""

import html
import re
import time
from collections.abc import Iterator

from bench.drills import Student
from bench.usage import anonymous_mib, processes, rss_mib
from core.simulator.processes.listing import command_of
from tests.support.machine import Machine, eventually

SERVER = re.compile(r"-m core\.\S*server\b")
CAUSE = re.compile(r'id="undo-([^"]+)"')
SETTLE_SECONDS = 3


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The first figure includes the pages that a server shares with a web process. The second counts them once."""
    student = Student(machine, 1)
    student.check()
    browser = student.browser
    machine.control("POST", "/demo/predictions", verb="kill", target="node/worker-1")

    report = browser.press("/clusters/demo/resilience/start", source="cluster", **{"skip-advice": "on"})
    eventually(lambda: "report-poll" not in browser.get(browser.url + report).text, 600, 1)

    machine.control("POST", "/demo/faults", verb="kill", target="scheduler")
    demo = f"{browser.url}/clusters/demo"
    cause = eventually(lambda: CAUSE.search(browser.get(f"{demo}/outlook.json").json().get("pane", "")), 120, 1)
    headers = {"X-CSRFToken": browser.cookies["csrftoken"]}
    browser.post(f"{demo}/do/test-cause", {"target": html.unescape(cause[1])}, headers=headers).raise_for_status()

    time.sleep(SETTLE_SECONDS)
    yield (
        "job_servers_idle_mib",
        sum(anonymous_mib(pid) for pid in processes(machine) if SERVER.search(command_of(pid))),
    )
    yield "instance_after_jobs_mib", rss_mib(machine)
