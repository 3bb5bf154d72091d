"""Ten teams of three start an outage together, and type while the room view and the console are open."""

import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from bench.instance import instructor_of
from bench.lab_page import HTMX, LabPage
from bench.lesson import PERIOD, instance_with_kubectl, p95, sleep_until
from bench.live_board import TEAM_SIZE, TEAMS
from bench.page_files import Imports
from bench.sockets import Sockets
from bench.terminal import Terminal
from bench.usage import usage
from bench.visitor import Browser, joining_address
from tests.support.machine import ROOT, Machine

OUTAGE = "every-page-is-not-found"
COUNTED = re.compile(r'class="counted" d="M0 100V0')  # a chart with requests
COMMANDS = {  # each command of a period, and a part of its output
    "kubectl get pods -A": "router-",
    "kubectl describe deployments -A": "StrategyType:",
    "kubectl get events -A": "LAST SEEN",
    "kubectl get configmaps -A -o yaml --field-selector metadata.name=routes": "kind: ConfigMap",
    "kubectl get services -A": "CLUSTER-IP",
    "kubectl get nodes -o wide": "worker-3",
}


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The start includes the set-up, the copies, and the workers' work until the first requests are counted."""
    url, imports, instructor = f"http://127.0.0.1:{machine.port}", Imports(), instructor_of(machine)
    instructor.look("/live-drills/new")
    code = instructor.press("/live-drills/new", exercise=OUTAGE, team_size=TEAM_SIZE, time_zone="UTC").split("/")[2]
    with Sockets() as sockets:
        pages = [LabPage(url, joining_address(url, at), sockets, imports) for at in range(TEAMS * TEAM_SIZE)]
        for number, page in enumerate(pages, 1):
            page.join(code, f"Student {number}")
            page.browser.press(f"/me/live/{code}/")
        yield "live_start_cpu_s", _start_cpu_seconds(machine, instructor, code)
        for page in pages:
            page.path = page.browser.look(f"/me/live/{code}/").url.removeprefix(url)
            page.load()
        yield "live_command_p95_ms", 1000 * p95(_command_seconds(pages, instructor, code))


def _start_cpu_seconds(machine: Machine, instructor: Browser, code: str) -> float:
    before = usage(machine)
    instructor.press(f"/class/{code}/live/do/start")
    deadline = time.monotonic() + 120
    while not COUNTED.search(room := _room(instructor, code)):
        assert time.monotonic() < deadline, room
        time.sleep(0.5)
    rates = usage(machine) - before
    return rates.cpu_percent / 100 * rates.seconds


def _command_seconds(pages: list[LabPage], instructor: Browser, code: str) -> list[float]:
    pause = PERIOD / len(COMMANDS)
    with ThreadPoolExecutor(2 * len(pages)) as pool:
        polling = [pool.submit(page.keep_polling) for page in pages]
        try:
            terminals = list(map(Terminal, pages))
            start = time.monotonic()
            typing = [
                pool.submit(_type, terminal, page, start + pause * at / len(pages), pause)
                for at, (page, terminal) in enumerate(zip(pages, terminals, strict=True))
            ]
            while not all(work.done() for work in typing):
                _room(instructor, code)
                instructor.poll(f"/class/{code}/live/", **HTMX)
                time.sleep(1)
        finally:
            for page in pages:
                page.close()
        for work in polling:
            work.result()
    errors = [error for page in pages for error in page.errors]
    assert not errors, errors[:3]
    return [seconds for work in typing for seconds in work.result()]


def _type(terminal: Terminal, page: LabPage, start: float, pause: float) -> list[float]:
    seconds = []
    for number, (line, expected) in enumerate(COMMANDS.items()):
        sleep_until(start + number * pause)
        began = time.monotonic()
        output = terminal.run(line)
        seconds.append(time.monotonic() - began)
        page.see_prompt()
        assert expected in output, f"{line} printed {output!r}"
    return seconds


def _room(instructor: Browser, code: str) -> str:
    return instructor.poll(f"/class/{code}/room/", **HTMX).decode()


if __name__ == "__main__":
    with instance_with_kubectl(ROOT) as instance:
        for figure in figures(instance):
            print(*figure, flush=True)
