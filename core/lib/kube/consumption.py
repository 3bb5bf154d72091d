"""What a node and its containers use of processors and memory, as its kubelet answers it to the API server."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

METRICS = "metrics.k8s.io"
METRICS_PATHS = ("metrics", "metrics/cadvisor", "metrics/resource")  # of a kubelet, in Prometheus's format
SUMMARY_PATH = "stats/summary"
KUBELET_PATHS = (SUMMARY_PATH, *METRICS_PATHS)
WINDOW = 15.0  # seconds over which use is measured: metrics-server's --metric-resolution


class Used(NamedTuple):
    """Millicores, and bytes of the working set."""

    cpu_millis: float
    memory_bytes: int


@dataclass(frozen=True, slots=True)
class NodeUse:
    """At the virtual time `at`. `pods`: by uid, what each container uses that has run for a whole window, by name."""

    at: float
    whole: Used
    pods: Mapping[str, Mapping[str, Used]]
