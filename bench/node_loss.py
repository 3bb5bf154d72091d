"""`make bench NAME=node-loss`: the class benchmark, while each student has a shop under load and all kill a node at once.

The students work until the Node is NotReady and the remaining Pods are overloaded. A Pod that is bound to the dead node
waits five minutes for its eviction, so each student cordons that node first.
"""

import os
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from bench import shop
from bench.budgets import budgets_for
from bench.classroom import STUDENTS, lesson, p95
from bench.instance import Instance
from bench.rounds import alternate, print_with_budgets
from bench.student import MERGE, Student
from bench.usage import rss_mib, usage

SECONDS = float(os.environ.get("WORK_SECONDS") or 60)
WORKERS, KILLED = 3, "worker-2"


def main() -> None:
    side = f"{STUDENTS} students"
    print_with_budgets(alternate({side: STUDENTS}, figures), side, budgets_for(STUDENTS))


def figures(count: int) -> Iterator[tuple[str, float]]:
    with Instance("--no-demo") as machine, lesson(f"http://127.0.0.1:{machine.port}", count) as running:
        running.grow_clusters(WORKERS)
        shop.start_shops(machine, running.students)
        for student in running.students:
            student.kubectl.request("PATCH", f"/api/v1/nodes/{KILLED}", {"spec": {"unschedulable": True}}, MERGE)
        before = usage(machine)
        with ThreadPoolExecutor(count) as pool:
            yield "kill_p95_s", p95(list(pool.map(_kill_node, running.students)))
        yield from running.work(SECONDS).items()
        rates = usage(machine) - before
        yield "class_rss_mib", rss_mib(machine)
        yield from ((f"cpu_percent_{role}", percent) for role, percent in sorted(rates.cpu_percent_by_role.items()))
        yield "written_kib_per_student_second", rates.written_bytes_per_second / 1024 / count
        yield "clusters_with_a_not_ready_node", sum(not student.has_ready_nodes() for student in running.students)


def _kill_node(student: Student) -> float:
    began = time.monotonic()
    student.inject_fault("kill", f"node/{KILLED}")
    return time.monotonic() - began


if __name__ == "__main__":
    main()
