"""Runs both sides of a comparison and prints the results. `record` is the folder for the real ones, if any."""

import sys
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path

from django.conf import settings

from core.lib.kube.errors import ApiError
from tests.support.compare.nodes import recordings, timings
from tests.support.compare.nodes.case_files import Case
from tests.support.compare.nodes.clusters import Cluster, RealCluster, SimulatedCluster
from tests.support.compare.nodes.outcomes import compare, outcome_of
from tests.support.compare.nodes.runner import observe, workers
from tests.support.compare.servers import load_peer


def connect(kubeconfig: Path, power_off_command: str, min_workers: int) -> Cluster:
    try:
        peer = RealCluster(load_peer(kubeconfig, settings.DATA_DIR), power_off_command)
        if len(workers(peer)) < min_workers:
            sys.exit(f"The cluster needs {min_workers} or more nodes without taints.")
    except (ApiError, OSError, KeyError, TypeError) as error:
        sys.exit(f"Cannot list nodes with the kubeconfig {kubeconfig}: {error}")
    return peer


def print_versions(peer: Cluster, record: Path | None) -> None:
    info = peer.api("get", "nodes", name=workers(peer)[0])["status"]["nodeInfo"]
    versions = "kubelet {kubeletVersion}, {containerRuntimeVersion} and Linux {kernelVersion}".format(**info)
    versions = versions.replace("://", " ")
    print(versions, flush=True)
    if record:
        recordings.update(recordings.SUMMARY, {"versions": versions}, record)


def simulate(cases: Mapping[str, Case]) -> dict[str, str]:
    """Return the outcome of each case in the simulator."""
    with closing(SimulatedCluster()) as cluster:
        return {name: outcome_of(observation) for name, observation in observe(cluster, cases, jobs=10)}


def compare_cases(peer: Cluster, area: str, cases: Mapping[str, Case], jobs: int, record: Path | None) -> int:
    """Return how many cases have an unexplained difference."""
    simulated, unexplained = simulate(cases), 0
    for name, observation in observe(peer, cases, jobs):
        real = outcome_of(observation)
        if record:
            recordings.update(area, {name: real}, record)
        topics, lines = compare(real, simulated[name])
        verdict = "UNEXPLAINED" if lines else f"agrees, apart from: {'; '.join(topics)}" if topics else "agrees"
        print(f"{area}/{name}: {verdict}", *lines, sep="\n  ", flush=True)
        unexplained += bool(lines)
    return unexplained


def compare_timings(peer: Cluster, name: str, record: Path | None) -> bool:
    """Return whether the figures of a disruption disagree."""
    with closing(SimulatedCluster()) as cluster:
        simulated = timings.measure(cluster, name)
    real = timings.measure(peer, name)
    if record:
        recordings.update(recordings.SUMMARY, {name: {"real": real, "simulated": simulated}}, record)
    apart = timings.disagreements(real, simulated)
    for figure, seconds in real.items():
        verdict = " UNEXPLAINED" if figure in apart else ""
        print(f"{name}: {figure} {seconds} s (real), {simulated[figure]} s (simulated){verdict}", flush=True)
    return bool(apart)
