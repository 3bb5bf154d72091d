"""What the shop costs, alone and in a class, and whether an overload ends alike at two speeds of the clock."""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from statistics import mean
from typing import Any

import yaml

from bench import classroom
from bench.student import DEPLOYMENTS, MERGE, NAMESPACE, Student
from bench.usage import cpu_percent, rss_mib
from bench.visitor import Browser
from tests.support.machine import ROOT, Machine, eventually

INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
PATHS = {"Deployment": DEPLOYMENTS, "Service": f"{NAMESPACE}/services", "Ingress": INGRESSES}
SETTLE, SECONDS, FAST = 5, 20, 60
SPIKE, SPIKE_SECONDS, SPIKES = "0/10s,0-200/30s,200/30s,0", 150, 8


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """CPU figures are those of the whole instance, with the cluster's own upkeep. A rate of 2,000 overloads the shop."""
    machine.manage("cluster", "create", "shop", "--app", "shop")
    eventually(partial(_has_users, machine, "shop"), 90, 1)
    usual = _cpu_at(machine, 1)
    yield "shop_cpu_percent", usual
    yield "shop_60x_cpu_percent", _cpu_at(machine, FAST)
    _set_users(machine, "18 /; 2 /checkout")
    yield "shop_200_to_20_ratio", usual / _cpu_at(machine, 1)
    _set_users(machine, "1800 /; 200 /checkout")
    yield "shop_2000_to_200_ratio", _cpu_at(machine, 1) / usual


def _set_users(machine: Machine, users: str) -> None:
    cluster, patch = machine.cluster("shop"), {"metadata": {"annotations": {"cluster-viz.dev/users": users}}}
    cluster.session.patch(f"{cluster.url}{INGRESSES}/shop", json=patch, headers=MERGE).raise_for_status()


def class_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The class benchmark, while each student's cluster also runs the shop."""
    empty = rss_mib(machine)
    with classroom.lesson(f"http://127.0.0.1:{machine.port}") as running:
        start_shops(machine, running.students)
        latencies = running.work()
        assert not latencies.pop("class_failed_requests")
        yield from ((f"shop_{name}", value) for name, value in latencies.items())
        yield "shop_class_mib_per_student", (rss_mib(machine) - empty) / len(running.students)


def start_shops(machine: Machine, students: list[Student]) -> None:
    """Return when each student's shop serves its users."""
    _, *objects = yaml.safe_load_all((ROOT / "core/web/dashboard/gallery/starts/shop.yaml").read_text())
    for student in students:
        for obj in objects:
            student.kubectl.request("POST", PATHS[obj["kind"]], obj)
    for student in students:
        eventually(partial(_has_users, machine, student.cluster), 120, 1)


def _cpu_at(machine: Machine, speed: int) -> float:
    machine.control("POST", "/shop/clock/speed", speed=speed)
    time.sleep(SETTLE)
    return cpu_percent(machine, SECONDS)


def _counts(machine: Machine, cluster: str) -> Any:
    """Return the storefront's rows of second, requests, failures and latency."""
    timeline = Browser(f"http://127.0.0.1:{machine.port}").look(f"/clusters/{cluster}/timeline.json").json()
    return timeline["traffic"].get("default/storefront", [])


def _has_users(machine: Machine, cluster: str) -> bool:
    return any(requests >= 199 and not failed for _, requests, failed, _ in _counts(machine, cluster)[-3:])


def speed_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Compare means, because at one speed the result already varies by several points with the phase of the probes."""
    names = [f"shop-{number}" for number in range(SPIKES)]
    machine.manage("cluster", "create", names[0], "--app", "shop")
    eventually(partial(_has_users, machine, names[0]), 90, 1)
    for name in names[1:]:
        machine.manage("cluster", "fork", names[0], name)
    with ThreadPoolExecutor(SPIKES) as pool:
        slow = list(pool.map(partial(_failed_percent, machine, 1), names, (0.7 * each for each in range(SPIKES))))
    fast = [_failed_percent(machine, FAST, names[0], 0) for _ in range(SPIKES)]
    print(f"failed requests: {min(slow):.0f} to {max(slow):.0f} % at 1×, {min(fast):.0f} to {max(fast):.0f} % at 60×")
    yield "shop_speed_gap_points", abs(mean(fast) - mean(slow))


def _failed_percent(machine: Machine, speed: int, name: str, after: float) -> float:
    """Return the share of failed requests during a spike and the recovery."""
    machine.control("POST", f"/{name}/clock/speed", speed=speed)
    time.sleep(after)
    before = _counts(machine, name)[-1][0]
    machine.control("POST", f"/{name}/faults", verb="load", target="service/default/storefront", peer=SPIKE)
    time.sleep((SPIKE_SECONDS + 20) / speed + 2)
    rows = _counts(machine, name)
    start = next(second for second, requests, _, _ in rows if second > before and requests > 205)
    during = [row for row in rows if start <= row[0] < start + SPIKE_SECONDS]
    assert len(during) == SPIKE_SECONDS
    return float(100 * sum(row[2] for row in during) / sum(row[1] for row in during))
