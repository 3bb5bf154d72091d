"""`make bench NAME=neighbors`: the latencies of a class while one more student's cluster is idle, and while it is heavy."""

import argparse
import os
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from itertools import count
from pathlib import Path

from bench.budgets import Budget, require_budgets
from bench.classroom import SECONDS, lesson
from bench.connection import Connection, HttpError
from bench.instance import Instance
from bench.manifests import config_map, deployment
from bench.rounds import alternate, print_table, ratios
from bench.student import DEPLOYMENTS, MERGE, NAMESPACE
from bench.usage import usage
from tests.support.machine import ROOT

NEIGHBORS = int(os.environ.get("STUDENTS") or 10)
RATIO_MAX = 2
COMPARED = ("class_api_p95_ms", "class_event_to_browser_p95_ms", "class_verdict_p95_ms", "class_rollout_s")
WORKERS, BOMBS, PODS = 3, 5, 250  # a student can have 200 Pods
ROLLOUT_EVERY = 5  # seconds
ADMISSION = "/apis/admissionregistration.k8s.io/v1"
FORK_BOMB = "f() { f | f & }; f; sleep 3600"
NUMBERS = list(range(100))
EXPENSIVE = f"{NUMBERS}.all(a, {NUMBERS}.all(b, {NUMBERS}.all(c, a + b + c >= 0)))"


def run_fork_bombs(kubectl: Connection, until: float) -> None:
    bombs = deployment(BOMBS, "bombs", image="busybox:1.37", command=["sh", "-c", FORK_BOMB])
    kubectl.request("POST", DEPLOYMENTS, bombs)


def run_expensive_cel(kubectl: Connection, until: float) -> None:
    """Reach the cost limit without a pause in the web process, and with each retry of a ReplicaSet in a worker."""
    metadata, labels = {"name": "costly"}, {"app": "costly"}
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps", "pods"]}
    matches = {"resourceRules": [rule], "objectSelector": {"matchLabels": labels}}
    policy = {"matchConstraints": matches, "validations": [{"expression": EXPENSIVE}]}
    binding = {"policyName": "costly", "validationActions": ["Deny"]}
    kubectl.request("POST", f"{ADMISSION}/validatingadmissionpolicies", {"metadata": metadata, "spec": policy})
    kubectl.request("POST", f"{ADMISSION}/validatingadmissionpolicybindings", {"metadata": metadata, "spec": binding})
    kubectl.request("POST", DEPLOYMENTS, deployment(1, "costly"))
    while time.monotonic() < until:
        denied = config_map(f"costly-{time.monotonic_ns()}")
        denied["metadata"]["labels"] = labels
        try:
            kubectl.request("POST", f"{NAMESPACE}/configmaps", denied)
        except HttpError as error:
            if "ValidatingAdmissionPolicy" not in str(error):
                raise
        else:
            raise AssertionError("the policy did not reach its cost limit")


def run_too_many_pods(kubectl: Connection, until: float) -> None:
    time.sleep(1)  # so that the other loads get their Pods
    kubectl.request("POST", DEPLOYMENTS, deployment(PODS, "many"))
    turns = count()
    while time.monotonic() + ROLLOUT_EVERY < until:
        time.sleep(ROLLOUT_EVERY)
        patch = {"spec": {"template": {"metadata": {"annotations": {"rolled": str(next(turns))}}}}}
        kubectl.request("PATCH", f"{DEPLOYMENTS}/many", patch, MERGE)


LOADS = {"bombs": run_fork_bombs, "cel": run_expensive_cel, "pods": run_too_many_pods}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("loads", nargs="*", help=f"what the heavy cluster runs: {', '.join(LOADS)} (default: all)")
    loads = parser.parse_args().loads or list(LOADS)
    if unknown := set(loads) - set(LOADS):
        parser.error(f"unknown load {min(unknown)}; choose from {', '.join(LOADS)}")
    sides = {"idle": [], "heavy": loads}
    samples = alternate(sides, figures)
    slowdowns = ratios(samples, "heavy", "idle")
    verdicts = {
        name: f"{ratio:.2f}{'  over budget' * (ratio > RATIO_MAX)}"
        for name, ratio in slowdowns.items()
        if name in COMPARED
    }
    print_table(samples, sides, f"ratio (≤ {RATIO_MAX})", verdicts)
    require_budgets(slowdowns, dict.fromkeys(COMPARED, Budget(high=RATIO_MAX)))


def figures(loads: Sequence[str], folder: Path = ROOT) -> Iterator[tuple[str, float]]:
    """The loads start together with the neighbors' first rollout."""
    with (
        Instance("--no-demo", folder=folder) as machine,
        lesson(f"http://127.0.0.1:{machine.port}", NEIGHBORS + 1) as running,
    ):
        heavy, *neighbors = running.students
        replace(running, students=[heavy]).grow_clusters(WORKERS)
        before, until = usage(machine), time.monotonic() + SECONDS
        with ThreadPoolExecutor(len(LOADS)) as pool:
            started = [pool.submit(LOADS[name], heavy.kubeconfig.connect(), until) for name in loads]
            yield from replace(running, students=neighbors).work().items()
            rates = usage(machine) - before
            for load in started:
                load.result()
        yield from ((f"cpu_percent_{role}", percent) for role, percent in sorted(rates.cpu_percent_by_role.items()))
        yield "written_kib_per_second", rates.written_bytes_per_second / 1024
        yield "pods_of_the_extra_student", len(heavy.kubectl.json("GET", f"{NAMESPACE}/pods")["items"])


if __name__ == "__main__":
    main()
