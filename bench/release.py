"""`make bench NAME=release`: compares this working tree with the last release. This tree generates the load for both."""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

from bench import api, classroom, figures, job_servers, lesson, neighbors, pods, resilience, shop, sizing, start
from bench.budgets import LAST_RELEASE, LAST_RELEASE_BUDGETS, missed_budgets, require_budgets
from bench.instance import Instance, SharedInstance, instructor_of
from bench.rounds import ROUNDS, Figures, Samples, alternate, new_samples, print_table, ratios
from bench.usage import rss_mib, usage
from tests.support.machine import ROOT, Machine, eventually
from tests.support.scaleout import postgres

OURS, RELEASE = "this tree", "release"
ON_REQUEST = ("postgresql", "sizing", "lesson", "neighbors", "drills", "exams", "job-servers")
IDLE_SETTLE, IDLE_WINDOW = classroom.SECONDS / 3, classroom.SECONDS * 2 / 3
CLIENTS = "/apis/apps/v1/namespaces/clients/deployments/client"  # the demo's traffic

# The figures, by the benchmark of `make bench` that measures them.
BENCHMARKS = {
    "demo": figures.PLAIN,
    "restart": figures.RESTART,
    "page": {"page_kib", "event_to_pixel_p99_ms"},
    "frames": {"fps", "cpu_ms_per_frame", "fps_20_nodes", "cpu_ms_per_frame_20_nodes"},
    "paint": {"first_paint_1000_nodes_s"},
    "history": figures.LOOKING,
    "big": figures.BIG,
    "copying": figures.COPYING,
    "many": figures.MANY,
    "wake": figures.WAKE,
    "drills": figures.DRILLS,
    "exams": figures.EXAMS,
    "overview": {"fps_20_nodes_overview", "cpu_ms_per_frame_20_nodes_overview"},
    "matrices": figures.MATRICES,
}


def main() -> None:
    groups: dict[str, Callable[[Mapping[str, Path]], Samples]] = {
        "start": partial(alternate, measure=start.figures),
        "pods": partial(_alternate, _pod_figures),
        "api": partial(_alternate, _api_figures),
        "class": partial(alternate, measure=_class_figures),
        "postgresql": partial(alternate, measure=_postgresql_figures),
        "sizing": partial(_alternate, partial(sizing.figures, count=classroom.STUDENTS)),
        "lesson": partial(alternate, measure=lesson.on_new_instance),
        "join": partial(_alternate, lesson.join_figures),
        "shop": partial(_alternate, shop.figures),
        "neighbors": partial(alternate, measure=partial(neighbors.figures, list(neighbors.LOADS))),
        "job-servers": partial(alternate, measure=_job_server_figures),
        "resilience": partial(alternate, measure=resilience.cpu_figures),
        "idle": _idle_samples,
        **{name: partial(alternate, measure=partial(figures.measure, wanted)) for name, wanted in BENCHMARKS.items()},
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "release", nargs="?", default="", help="a folder with the source tree of the last release (default: its commit)"
    )
    parser.add_argument("groups", nargs="*", help=f"the groups of figures: {', '.join(groups)} (default: most)")
    options = parser.parse_args()
    if unknown := set(options.groups) - set(groups):
        parser.error(f"unknown group {min(unknown)}; choose from {', '.join(groups)}")
    release = options.release or LAST_RELEASE
    missed: dict[str, float] = {}
    with source_tree(release) as folder:
        sides = {OURS: ROOT, RELEASE: folder}
        for group in options.groups or [name for name in groups if name not in ON_REQUEST]:
            samples = groups[group](sides)
            print_table(samples, sides, f"{OURS} / {RELEASE}", _ratio_column(samples))
            missed |= missed_budgets(ratios(samples, OURS, RELEASE), LAST_RELEASE_BUDGETS)
    require_budgets(missed, LAST_RELEASE_BUDGETS)


def _ratio_column(samples: Samples) -> dict[str, str]:
    """Return each ratio, with its budget if it has one."""
    column = {}
    for figure, ratio in ratios(samples, OURS, RELEASE).items():
        column[figure] = f"{ratio:.2f}"
        if budget := LAST_RELEASE_BUDGETS.get(figure):
            column[figure] += f"  {budget.text}  {budget.verdict(ratio)}"
    return column


@contextmanager
def source_tree(release: str) -> Iterator[Path]:
    """Yield the folder `release`, or an export of that commit. If it has no environment, create one with this Python."""
    with tempfile.TemporaryDirectory(prefix="cluster-viz-release-") as export:
        folder = Path(release if Path(release, "manage.py").exists() else export).resolve()
        if not (folder / "manage.py").exists():
            archive = subprocess.run(["git", "archive", release], cwd=ROOT, stdout=subprocess.PIPE, check=False)
            if archive.returncode:
                sys.exit(f"{release} is neither a commit nor a folder with a source tree")
            subprocess.run(["tar", "-x"], cwd=folder, input=archive.stdout, check=True)
        if not (folder / ".venv").exists():
            subprocess.run(["make", "setup", f"PYTHON={os.path.realpath(sys.executable)}"], cwd=folder, check=True)
        yield folder


def _alternate(measure: Callable[[Machine], Figures], sides: Mapping[str, Path]) -> Samples:
    def on_new_instance(folder: Path) -> Iterator[tuple[str, float]]:
        with Instance("--no-demo", folder=folder) as machine:
            yield from measure(machine)

    return alternate(sides, on_new_instance)


def _pod_figures(machine: Machine) -> Figures:
    return pods.figures(pods.create_cluster(machine))


def _api_figures(machine: Machine) -> Figures:
    cluster = pods.create_cluster(machine)
    yield from api.latency_figures(*api.create_latencies(cluster))
    yield from api.write_figures(cluster)
    yield "list_6600_ms", api.list_ms(cluster, 6600)


def _class_figures(folder: Path) -> Figures:
    with (
        SharedInstance(folder) as machine,
        instructor_of(machine) as instructor,
        classroom.lesson(instructor.url, instructor=instructor) as running,
    ):
        count, before = len(running.students), usage(machine)
        yield from running.work().items()
        yield "class_cpu_percent", (usage(machine) - before).cpu_percent
        yield "class_rss_mib", (memory := rss_mib(machine))
        yield "class_mib_per_student", memory / count
        sizing.start_shells_and_traffic(running)
        yield "class_mib_per_student_with_shells", rss_mib(machine) / count


def _job_server_figures(folder: Path) -> Figures:
    with Instance(folder=folder) as machine:
        pods.running_demo(machine)
        yield from job_servers.figures(machine)


def _postgresql_figures(folder: Path) -> Figures:
    with tempfile.TemporaryDirectory() as data, postgres(Path(data)) as url:
        machine = Instance("--no-demo", folder=folder)
        machine.environment["DATABASE_URL"] = url
        with machine, classroom.lesson(f"http://127.0.0.1:{machine.port}") as running:
            yield from running.work().items()


def _idle_samples(sides: Mapping[str, Path]) -> Samples:
    """Measure the demo with and without its clients. Idle instances do not compete, so all run in the same windows."""
    samples, machines = new_samples(), {}
    with ExitStack() as stack:
        for figure in ("idle_no_traffic_cpu_percent", "idle_cpu_percent"):
            for side, folder in sides.items():
                machines[figure, side] = stack.enter_context(Instance(folder=folder))
        for (figure, _), machine in machines.items():
            demo = pods.running_demo(machine)
            if "no_traffic" in figure:
                demo.session.delete(demo.url + CLIENTS, timeout=30)
                eventually(lambda demo=demo: not demo.pods("clients"), 60, 0.5)
        time.sleep(IDLE_SETTLE)
        for _ in range(ROUNDS):
            before = {key: usage(machine) for key, machine in machines.items()}
            time.sleep(IDLE_WINDOW)
            for (figure, side), machine in machines.items():
                samples[figure][side].append((usage(machine) - before[figure, side]).cpu_percent)
    return samples


if __name__ == "__main__":
    main()
