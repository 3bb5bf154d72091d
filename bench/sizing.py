"""`make bench NAME=sizing`: the latencies of a class, and the CPU time, memory and writes that each student costs.

A class has three phases. It is *idle* with its lab pages open, it is *working* as in `classroom.py`, and then it has
*shells*: each student has a terminal open and a Pod that requests a Service once a second.
"""

import time
from collections.abc import Callable, Iterator
from functools import partial

from bench.classroom import SECONDS, STUDENTS, Lesson, lesson
from bench.instance import SharedInstance, instructor_of
from bench.manifests import deployment
from bench.rounds import alternate, print_with_budgets
from bench.student import DEPLOYMENTS, NAMESPACE, Student
from bench.usage import rss_mib, usage
from tests.support.machine import Machine, eventually

SETTLE, WINDOW = SECONDS / 6, SECONDS / 3  # by default, the window is one period of the node Leases
REQUEST_LOOP = "while sleep 1; do wget -q -T 1 -O /dev/null http://web && echo ok; done"


def main() -> None:
    side = f"{STUDENTS} students"
    print_with_budgets(alternate({side: STUDENTS}, _on_new_instance), side)


def _on_new_instance(count: int) -> Iterator[tuple[str, float]]:
    with SharedInstance() as machine:
        yield from figures(machine, count)


def figures(machine: Machine, count: int) -> Iterator[tuple[str, float]]:
    """The costs per student are totals divided by `count`, so they include a share of the empty instance."""
    yield "empty_rss_mib", rss_mib(machine)
    with lesson(f"http://127.0.0.1:{machine.port}", count, instructor_of(machine)) as running:
        time.sleep(SETTLE)
        yield from _costs("idle", machine, running, partial(time.sleep, WINDOW))
        latencies: dict[str, float] = {}
        yield from _costs("working", machine, running, lambda: latencies.update(running.work()))
        yield from latencies.items()
        yield "class_rss_mib", rss_mib(machine)
        start_shells_and_traffic(running)
        time.sleep(SETTLE)
        yield from _costs("shells", machine, running, partial(time.sleep, WINDOW))


def _costs(phase: str, machine: Machine, running: Lesson, run: Callable[[], None]) -> Iterator[tuple[str, float]]:
    count = len(running.students)
    began, revisions = time.monotonic(), sum(student.revision() for student in running.students)
    before, generator = usage(machine), time.process_time()
    run()
    rates, generator = usage(machine) - before, time.process_time() - generator
    seconds = time.monotonic() - began  # between the two readings of a student's revision
    revisions = sum(student.revision() for student in running.students) - revisions
    for role, percent in sorted(rates.cpu_percent_by_role.items()):
        yield f"{phase}_cpu_percent_{role}", percent
    yield f"{phase}_cpu_percent_load_generator", 100 * generator / rates.seconds
    yield f"{phase}_cpu_percent_per_student", rates.cpu_percent / count
    yield f"{phase}_mib_per_student", rss_mib(machine) / count
    yield f"{phase}_revisions_per_student_second", revisions / seconds / count
    yield f"{phase}_written_kib_per_student_second", rates.written_bytes_per_second / 1024 / count
    yield f"{phase}_written_kib_per_revision", rates.written_bytes_per_second / 1024 * seconds / max(1, revisions)


def start_shells_and_traffic(running: Lesson) -> None:
    """Return when each student's terminal has listed the Pods, and each request loop has had a response."""
    service = {"metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}
    client = deployment(1, "client", image="busybox:1.37", command=["sh", "-c", REQUEST_LOOP])
    for student in running.students:
        student.kubectl.request("POST", DEPLOYMENTS, deployment(1, "web", image="nginx:1.27"))
        student.kubectl.request("POST", f"{NAMESPACE}/services", service)
        student.kubectl.request("POST", DEPLOYMENTS, client)
        student.open_terminal(running.sockets)
    for student in running.students:
        eventually(lambda student=student: "STATUS" in student.terminal_output, 120)
        eventually(partial(_has_traffic, student), 120, 0.5)


def _has_traffic(student: Student) -> bool:
    query = "labelSelector=app%3Dclient&fieldSelector=status.phase%3DRunning"
    running = student.kubectl.json("GET", f"{NAMESPACE}/pods?{query}")
    logs = (f"{NAMESPACE}/pods/{pod['metadata']['name']}/log?tailLines=1" for pod in running["items"])
    return any(student.kubectl.request("GET", log).body == b"ok\n" for log in logs)


if __name__ == "__main__":
    main()
