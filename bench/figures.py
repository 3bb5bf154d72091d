"""Which benchmark measures each figure of `make bench`, and on which instance."""

import statistics
import subprocess
import sys
import time
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

from bench import (
    api,
    browser,
    builds,
    classroom,
    containers,
    copying,
    custom_resources,
    drills,
    exams,
    gradebook,
    history,
    kits,
    layouts,
    looking,
    matrices,
    pods,
    presenting,
    real_server,
    restarting,
    shop,
    streams,
)
from bench.budgets import BUDGETS
from bench.instance import Instance
from bench.manifests import deployment
from bench.pods import all_ready
from bench.usage import cpu_percent, rss_mib
from tests.support.machine import ROOT, ClusterClient, Machine, eventually

BIG_NODES, BIG_SIZE = 1000, 10_000
SEEN = {
    "event_to_pixel_p99_ms",
    "fps",
    "cpu_ms_per_frame",
    "fps_20_nodes",
    "cpu_ms_per_frame_20_nodes",
    "fps_20_nodes_overview",
    "cpu_ms_per_frame_20_nodes_overview",
    "key_echo_p95_frames",
    "first_paint_1000_nodes_s",
    "page_kib",
}
BIG = {"mib_per_node", "pods_per_second_1000_nodes", "rss_mib_1000_nodes_10000_pods"}
LOOKING = {"prediction_s", "pictures_100_cpu_percent", "scrub_max_ms"}
CONTAINERS = {"loggers_1000_cpu_percent", "load_generator_cpu_percent"}
RESTART = {"restart_ready_s"}
MANY = {"clusters_40_idle_cpu_percent", "clusters_40_rss_mib"}
COPYING = {name for name in BUDGETS if name.startswith(("fork", "reset", "export", "import"))}
CLASS = {name for name in BUDGETS if name.startswith("class")}
DRILLS = {name for name in BUDGETS if name.startswith("drill")}
EXAMS = {"exam_graded_s", "exam_results_changed", "exam_frozen_task_kb"}
LAYOUTS = {"kubeadm_ready_s", "kubeadm_idle_ratio"}
GRADEBOOK = {"gradebook_s"}
MATRICES = {"matrix_open_s"}
BUILDS = {"build_ten_steps_s"}
KITS = {name for name in BUDGETS if name.startswith("kit_")}
SCENES = {name for name in BUDGETS if name.startswith("scene_")}
WAKE = {"wake_s"}
CUSTOM = {"custom_create_ratio"}
SHOP_CLASS = {name for name in BUDGETS if name.startswith("shop_class_")}
SHOP = {
    "shop_cpu_percent",
    "shop_60x_cpu_percent",
    "shop_200_to_20_ratio",
    "shop_2000_to_200_ratio",
    "shop_speed_gap_points",
}
REAL_SERVER = {"real_throughput_gap_percent", "real_latency_gap_percent"}
INCIDENTS = {"incidents_healthy_ms", "incidents_shop_ms", "fix_small_s", "fix_call_s", "fix_shop_s"}
ROLLOUTS = {name for name in BUDGETS if name.startswith("rollout_")}
RESILIENCE = {name for name in BUDGETS if name.startswith("resilience_")}
# These modules need no instance, or start their own.
INLINE = {
    "bench.references": {"references_shop_ms"},
    "bench.by_hand": {name for name in BUDGETS if name.startswith("by_hand_")},
    "bench.browser_pane": {"browser_cpu_percent"},
    "bench.links": {"link_cpu_s", "link_fault_cpu_s"},
    "bench.proposals": {"proposals_cpu_s"},
    "bench.applications": {"application_12_cpu_s", "application_120_cpu_s"},
    "bench.proofs": {"proof_10_steps_cpu_s", "proof_40_to_10_ratio"},
    "bench.outages": {"outage_check_cpu_s"},
    "bench.live_board": {"live_board_cpu_ms", "live_board_hour_cpu_ms"},
    "bench.live_drill": {"live_start_cpu_s", "live_command_p95_ms"},
    "bench.incidents": INCIDENTS,
    "bench.autoscaling": {"autoscale_cpu_ratio"},
    "bench.rollouts": ROLLOUTS,
    "bench.resilience": RESILIENCE,
    "bench.static_site": {name for name in BUDGETS if name.startswith("site_")},
    "bench.play": {name for name in BUDGETS if name.startswith("play_")},
}
HISTORY, RECORDING = {"history_open_s"}, {"recording_shop_mb"}
SERVED = set(BUDGETS).difference(*INLINE.values())
PLAIN = (
    SERVED - HISTORY - RECORDING - SHOP - SHOP_CLASS - BUILDS - EXAMS - REAL_SERVER - MATRICES - SCENES
).difference(
    SEEN, LOOKING, BIG, RESTART, COPYING, MANY, CONTAINERS, CLASS, DRILLS, LAYOUTS, GRADEBOOK, KITS, WAKE, CUSTOM
)
MANY_CLUSTERS, MANY_NODES = 40, 5
NAPS = 3  # times that a cluster is put to sleep and woken


def measure(wanted: set[str], folder: Path = ROOT) -> Iterator[tuple[str, float]]:
    """Yield the `wanted` figures of the source tree in `folder`, or all figures if the set is empty."""
    benchmarks: list[tuple[set[str], tuple[str, ...], Any]] = [
        # which figures, the options of their machine, who measures them
        (PLAIN, (), _figures),
        (SEEN, (), lambda machine: browser.figures(machine, wanted)),
        (LOOKING, (), looking.figures),
        (SCENES, ("--no-demo",), lambda machine: presenting.figures(machine, wanted or SCENES)),
        (HISTORY, ("--no-demo",), history.open_figures),
        (RECORDING, ("--no-demo",), history.recording_figures),
        (BIG, ("--no-demo",), _big_figures),
        (RESTART, (), lambda machine: [("restart_ready_s", restarting.ready_seconds(machine))]),
        (COPYING, (), copying.figures),
        (MANY, ("--no-demo",), _many_figures),
        (CONTAINERS, ("--no-demo",), containers.figures),
        (SHOP - {"shop_speed_gap_points"}, ("--no-demo",), shop.figures),
        ({"shop_speed_gap_points"}, ("--no-demo",), shop.speed_figures),
        (SHOP_CLASS, ("--no-demo",), shop.class_figures),
        (REAL_SERVER, ("--no-demo",), real_server.figures),
        (CLASS, ("--no-demo",), _class_figures),
        (WAKE, ("--no-demo",), _wake_figures),
        (BUILDS, ("--no-demo",), builds.figures),
        (DRILLS, ("--no-demo",), drills.figures),
        (EXAMS, ("--no-demo",), exams.figures),
        (LAYOUTS, ("--no-demo",), layouts.figures),
        (CUSTOM, ("--no-demo",), custom_resources.figures),
        (GRADEBOOK, ("--no-demo",), gradebook.figures),
        (MATRICES, ("--no-demo",), matrices.figures),
        (KITS, ("--no-demo",), kits.figures),
    ]
    for names, options, figures in benchmarks:
        if not wanted or wanted & names:
            with Instance(*options, folder=folder) as machine:
                yield from ((name, value) for name, value in figures(machine) if not wanted or name in wanted)
    for module, names in INLINE.items():
        if not wanted or wanted & names:
            yield from ((name, value) for name, value in _inline_figures(module) if not wanted or name in wanted)


def _inline_figures(module: str) -> Iterator[tuple[str, float]]:
    """Measure in a process of its own, which has its own database."""
    output = subprocess.run([sys.executable, "-m", module], stdout=subprocess.PIPE, text=True, check=True)
    return ((name, float(value)) for name, value in map(str.split, output.stdout.splitlines()))


def _class_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    with classroom.lesson(f"http://127.0.0.1:{machine.port}") as running:
        latencies = running.work()
        assert not latencies.pop("class_failed_requests")
        yield from latencies.items()
        yield "class_rss_mib", rss_mib(machine)


def _wake_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    sleeper = pods.create_cluster(machine, "sleeper", 3)
    yield "wake_s", max(wake_seconds(sleeper, number) for number in range(NAPS))


def wake_seconds(cluster: ClusterClient, number: int) -> float:
    """From asking a cluster that sleeps for a pod until the scheduler has placed it: by then everybody is awake."""
    cluster.machine.manage("cluster", "sleep", cluster.name)
    time.sleep(3)  # by now nobody has it in memory
    path, name = "/api/v1/namespaces/default/pods", f"early-{number}"
    pod = {"metadata": {"name": name}, "spec": deployment(1)["spec"]["template"]["spec"]}

    def wake() -> None:
        cluster.post(path, pod).raise_for_status()
        eventually(lambda: cluster.get(f"{path}/{name}")["spec"].get("nodeName"), 30, 0.01)

    return api.timed(wake)


def _figures(machine: Machine) -> Iterator[tuple[str, float]]:
    yield "first_picture_s", time.monotonic() - machine.started
    pods.running_demo(machine)
    yield "demo_running_s", time.monotonic() - machine.started
    time.sleep(5)
    yield "idle_cpu_percent", cpu_percent(machine, 20)
    bench = pods.create_cluster(machine)
    machine.manage("cluster", "create", "seven", "--members", "7", "--workers", "0", "--profile", "instant")
    three, seven = api.create_latencies(bench, machine.cluster("seven"))
    yield from api.latency_figures(three)
    yield "members_7_create_p50_ms", statistics.median(seven) * 1000
    yield "members_7_create_ratio", statistics.median(seven) / statistics.median(three)
    machine.manage("cluster", "delete", "seven")
    yield from api.write_figures(bench)
    yield "exec_round_trip_ms", streams.exec_round_trip_ms(bench)
    yield from pods.figures(bench)
    yield "list_6600_ms", api.list_ms(bench, 6600)


def _big_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """A machine of its own: memory that other figures needed would count here."""
    machine.manage("cluster", "create", "small", "--workers", "0", "--profile", "instant")
    small = machine.cluster("small")
    eventually(lambda: small.get("/api/v1/namespaces/default/serviceaccounts")["items"], 30)
    before = rss_mib(machine)
    big = pods.create_cluster(machine, "big", BIG_NODES)
    yield "mib_per_node", (rss_mib(machine) - before) / BIG_NODES
    yield "pods_per_second_1000_nodes", BIG_SIZE / pods.start_seconds(big, BIG_SIZE)
    yield "rss_mib_1000_nodes_10000_pods", rss_mib(machine)


def _many_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """A class, each with a cluster of its own, and everybody listens to the teacher."""
    names = [f"many-{number}" for number in range(MANY_CLUSTERS)]
    for name in names:
        machine.create_cluster(name, members=3, workers=MANY_NODES)
    clients = [machine.cluster(name) for name in names]
    for client in clients:
        eventually(partial(all_ready, client, MANY_NODES), 120, 0.5)
    time.sleep(10)
    yield "clusters_40_idle_cpu_percent", cpu_percent(machine, 30)
    yield "clusters_40_rss_mib", rss_mib(machine)
