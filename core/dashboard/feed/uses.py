"""What is used on each node, for the bars of the picture: nobody reports that, so it is asked for every few seconds.

Only while somebody looks, and only of as many nodes as are drawn with bars.
"""

import time

from core.apiserver.server import ApiServer
from core.kube.quantities import milli, whole

EVERY = 3.0  # wall seconds
NODES_MAX = 12

Uses = dict[str, list[float]]
"""Node → the shares of its processors and of its memory, in whole percents so that a flicker is no news."""


class UseReader:
    """Of one cluster."""

    def __init__(self, server: ApiServer) -> None:
        self.server = server
        self.known: Uses = {}
        self.read_at = 0.0

    def read(self, leisure: float = 1) -> Uses:
        """As of a few seconds ago at most, times `leisure`; whose kubelet does not answer is left out."""
        if self.server.kubelets is not None and time.monotonic() - self.read_at > EVERY * leisure:
            self.read_at = time.monotonic()
            nodes = {node["metadata"]["name"]: node for node in self.server.cache.all("nodes")}
            uses = self.server.kubelets.uses(nodes) if len(nodes) <= NODES_MAX else {}
            self.known = {}
            for name, use in uses.items():
                room = (nodes[name].get("status") or {}).get("allocatable") or {}
                cpu, memory = milli(room.get("cpu", 0)) or 1, whole(room.get("memory", 0)) or 1
                self.known[name] = [round(use.whole.cpu_millis / cpu, 2), round(use.whole.memory_bytes / memory, 2)]
        return self.known
