"""`make bench NAME=lesson`: a class that works at the pace of people. `classroom.py` is the burst.

The students join at even intervals during one period of two minutes. Each loads the lab page, and types six commands in
each period, of which the first rolls out three Pods. The lesson ends after a second period with the whole class.
"""

import os
import shutil
import sys
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from math import ceil, inf
from pathlib import Path

import orjson
from websockets.exceptions import WebSocketException

from bench import preparation
from bench.budgets import LESSON_BUDGETS, PREPARATION_BUDGETS, Budget
from bench.classroom import CLASS_SIZE, CONSOLE_EVERY, LAB, STUDENTS
from bench.connection import HttpError
from bench.instance import SharedInstance, instructor_of
from bench.lab_page import HTMX, LabPage
from bench.manifests import deployment
from bench.page_files import Imports
from bench.rounds import Figures, alternate, print_with_budgets
from bench.sockets import Sockets
from bench.student import STEPS_BEFORE
from bench.terminal import Terminal
from bench.usage import rss_mib, usage
from bench.visitor import Browser, StillWaiting, joining_address
from bench.write_lock import lock_percent_by_role
from tests.support.machine import ROOT, Machine

PERIOD = float(os.environ.get("LESSON_PERIOD") or 120)  # seconds
ARRIVAL = float(os.environ.get("LESSON_ARRIVAL") or inf)  # seconds in which all arrive, if less than a period
REPLICAS = 3
READS = {  # each command, and a part of its output
    "kubectl get pods": "bench-",
    "kubectl describe deployment bench": "StrategyType:",
    "kubectl get pods -o wide": "NOMINATED NODE",
    "kubectl logs deployment/bench": "nginx",
    "kubectl get deployments": "UP-TO-DATE",
}
COMMANDS = 1 + len(READS)  # in a period
PATIENCE = 60.0  # seconds that a student waits for a rollout
JOINS = 10  # that the CPU time of a join is averaged over
CLUSTER_START = 3.0  # seconds after a join in which the workers start the cluster


class Student:
    """Types in the terminal of a lab page, and records the latencies. What never ends takes infinitely long."""

    def __init__(self, page: LabPage) -> None:
        self.page = page
        page.replicas = REPLICAS
        self.seconds: dict[str, list[float]] = {name: [] for name in ("join", "page", "command", "apply", "verdict")}
        self.applied: dict[int, float] = {}  # the Deployment's revision → when the student typed its command

    def attend(self, code: str, name: str, start: float, end: float, period: float) -> None:
        """Join at the monotonic time `start`, and type the commands that are due before `end`."""
        sleep_until(start)
        self.page.browser.waits_until = end
        try:
            with self._timed("join"):
                self.page.join(code, name)
            with self._timed("page"):
                self.page.load()
            self.seconds["verdict"] = self.page.step.seconds
            for _ in range(STEPS_BEFORE):
                self.page.next_step()
            self.page.browser.close()  # from now on, only the polls need a connection
            with ThreadPoolExecutor(1) as pool, ExitStack() as stack:
                stack.callback(pool.submit(self.page.keep_polling).result)
                stack.callback(self.page.close)
                self._work(Terminal(self.page), end, period / COMMANDS)
        except StillWaiting:
            pass  # the join counts as infinitely long
        except (HttpError, OSError, WebSocketException, AssertionError) as error:  # the last is a refused join
            self.page.errors.append(error)
        finally:
            self.page.browser.close()

    def _work(self, terminal: Terminal, end: float, pause: float) -> None:
        began = time.monotonic()
        at_least = 1 if self.page.browser.has_waited else COMMANDS  # after the lesson, the server is no longer full
        for number in range(max(at_least, ceil((end - began) / pause))):
            sleep_until(began + number * pause)
            rollouts, place = divmod(number, COMMANDS)
            if place == 0:
                self._roll_out(terminal, rollouts + 1)
            else:
                self._type(terminal, "command", *list(READS.items())[place - 1])
        sleep_until(end)

    def _roll_out(self, terminal: Terminal, revision: int) -> None:
        manifest = deployment(REPLICAS, image="nginx:1.27", env=[{"name": "REVISION", "value": str(revision)}])
        line = f"echo '{orjson.dumps(manifest).decode()}' > bench.json && kubectl apply -f bench.json"
        self.applied[revision] = time.monotonic()
        self._type(terminal, "apply", line, "deployment.apps/bench c")  # created or configured
        while revision not in self.page.rollouts_ready and time.monotonic() < self.applied[revision] + PATIENCE:
            time.sleep(0.5)

    def _type(self, terminal: Terminal, kind: str, line: str, expected: str) -> None:
        with self._timed(kind):
            output = terminal.run(line)
        self.page.see_prompt()
        if expected not in output:
            self.page.errors.append(ValueError(f"{line} printed {output!r}"))

    @contextmanager
    def _timed(self, kind: str) -> Iterator[None]:
        began = time.monotonic()
        self.seconds[kind].append(inf)
        yield
        self.seconds[kind][-1] = time.monotonic() - began

    def latencies(self) -> dict[str, list[float]]:
        """Add the seconds from the end of each `apply` until the feed had its ReplicaSet, and those of each rollout."""
        feed, rollout = [], []
        for (revision, typed), took in zip(self.applied.items(), self.seconds["apply"], strict=True):
            seen = self.page.rollouts_seen.get(revision)
            feed.append(inf if seen is None else max(0.0, seen - typed - took))
            rollout.append(self.page.rollouts_ready.get(revision, inf) - typed)
        return self.seconds | {"feed": feed, "rollout": rollout}


def main(budgets: Mapping[str, Budget] = LESSON_BUDGETS | PREPARATION_BUDGETS) -> None:
    side = f"{STUDENTS} students"
    samples = alternate({side: ROOT}, on_new_instance, int(os.environ.get("ROUNDS") or 1))
    print_with_budgets(samples, side, budgets)


def on_new_instance(folder: Path) -> Figures:
    """Measure the source tree in `folder`."""
    with instance_with_kubectl(folder) as machine:
        yield from join_figures(machine, min(JOINS, STUDENTS))
        yield from figures(machine, STUDENTS)
        yield from preparation.figures(machine)


def instance_with_kubectl(folder: Path) -> SharedInstance:
    """Return a class's server that has a real kubectl."""
    kubectl = shutil.which("kubectl", path=ROOT / ".venv/test-tools/bin") or shutil.which("kubectl")
    if kubectl is None:
        sys.exit("the lesson needs a real kubectl: run `make test-tools`")
    machine = SharedInstance(folder)
    machine.environment["CLUSTER_VIZ_KUBECTL"] = kubectl
    return machine


def join_figures(machine: Machine, count: int = JOINS) -> Figures:
    """Yield the CPU time of all processes for one join. As many earlier students fill the caches of each web process."""
    url, imports = f"http://127.0.0.1:{machine.port}", Imports()
    with _classes(instructor_of(machine), 2 * count) as codes, Sockets() as sockets:
        readings = []
        for numbers in (range(count), range(count, 2 * count)):
            for number in numbers:
                page = LabPage(url, joining_address(url, number), sockets, imports)
                page.join(codes[number // CLASS_SIZE], f"student {number}")
                page.load()
                page.browser.close()
            time.sleep(CLUSTER_START)
            readings.append(usage(machine))
    rates = readings[1] - readings[0]
    ms_per_percent = 10 * rates.seconds / count
    yield "join_cpu_ms", rates.cpu_percent * ms_per_percent
    yield "join_cpu_ms_web", rates.cpu_percent_by_role["web"] * ms_per_percent
    yield "join_file_requests", len(page.files.requested)


def figures(machine: Machine, count: int, period: float = PERIOD) -> Figures:
    """Yield the latencies of the whole lesson, and the costs of its second period."""
    url, imports = f"http://127.0.0.1:{machine.port}", Imports()
    instructor = instructor_of(machine)
    with _classes(instructor, count) as codes, Sockets() as sockets, ThreadPoolExecutor(count + 1) as pool:
        students = [Student(LabPage(url, joining_address(url, number), sockets, imports)) for number in range(count)]
        start = time.monotonic()
        end = start + 2 * period
        interval = min(ARRIVAL, period) / count
        console = pool.submit(_refresh_consoles, instructor, codes, end)
        attending = [
            pool.submit(one.attend, codes[at // CLASS_SIZE], f"student {at}", start + interval * at, end, period)
            for at, one in enumerate(students)
        ]
        locked_while_joining = lock_percent_by_role(machine, start + period)
        before, generator = usage(machine), time.process_time()
        locked = lock_percent_by_role(machine, end)
        rates, generator = usage(machine) - before, time.process_time() - generator
        for work in attending:
            work.result()
        yield from _latency_figures(students)
        yield "lesson_console_s", CONSOLE_EVERY + p95(console.result())
        yield "lesson_rss_mib", rss_mib(machine)
    yield "lesson_cpu_percent", rates.cpu_percent
    yield from ((f"lesson_cpu_percent_{role}", percent) for role, percent in sorted(rates.cpu_percent_by_role.items()))
    yield "lesson_cpu_percent_load_generator", 100 * generator / rates.seconds
    yield "lesson_lock_percent_web_while_joining", locked_while_joining["web"]
    yield from ((f"lesson_lock_percent_{role}", percent) for role, percent in locked.items())
    yield "lesson_written_kib_per_second", rates.written_bytes_per_second / 1024


def _latency_figures(students: list[Student]) -> Figures:
    latencies = [student.latencies() for student in students]
    seconds = {kind: [value for each in latencies for value in each[kind]] for kind in latencies[0]}
    errors = [error for student in students for error in student.page.errors]
    for error in errors[:3]:
        print(f"a request failed: {error!r}", file=sys.stderr)
    yield "lesson_admitted", len(seconds["page"])
    yield "lesson_waited", sum(student.page.browser.has_waited for student in students)
    yield "lesson_join_s", p95(seconds["join"])
    yield "lesson_page_s", p95(seconds["page"])
    yield "lesson_command_p95_ms", 1000 * p95(seconds["command"])
    yield "lesson_apply_p95_ms", 1000 * p95(seconds["apply"])
    yield "lesson_event_to_browser_p95_ms", 1000 * p95(seconds["feed"])
    yield "lesson_verdict_p95_ms", 1000 * p95(seconds["verdict"])
    yield "lesson_rollout_s", p95(seconds["rollout"])
    yield "lesson_failed_requests", len(errors)
    yield "lesson_commands", len(seconds["command"]) + len(seconds["apply"])


@contextmanager
def _classes(instructor: Browser, students: int) -> Iterator[list[str]]:
    """Yield the codes of enough classes, and delete them at the end."""
    instructor.look("/class/")
    consoles = [instructor.press("/class/", lab=LAB) for _ in range(0, students, CLASS_SIZE)]
    yield [console.split("/")[2] for console in consoles]
    for console in consoles:
        instructor.press(f"{console}do/delete")
    instructor.close()


def _refresh_consoles(instructor: Browser, codes: list[str], end: float) -> list[float]:
    seconds = []
    while time.monotonic() < end:
        for code in codes:
            began = time.monotonic()
            instructor.poll(f"/class/{code}/", **HTMX)
            seconds.append(time.monotonic() - began)
        time.sleep(CONSOLE_EVERY)
    return seconds


def p95(values: list[float]) -> float:
    """Use the nearest rank, because interpolation fails on infinite values."""
    return sorted(values)[ceil(0.95 * len(values)) - 1] if values else inf


def sleep_until(due: float) -> None:
    time.sleep(max(0.0, due - time.monotonic()))


if __name__ == "__main__":
    main()
