"""What only the nodes themselves know: what is used on each, and for how many Services its kernel has rules.

Nobody reports that, so it is asked for every few seconds: only while somebody looks, and only of as many nodes as are drawn
with bars.
"""

import time
from typing import Any

from django.db.models import QuerySet

from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secrecy import INTERNALS
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import milli, whole
from core.models import KernelTable
from core.models.prepared import prepared

EVERY = 3.0  # wall seconds
NODES_MAX = 12


class NodeReader:
    """Of one cluster. `known` has the parts `uses` and `proxies` of the picture's status."""

    def __init__(self, server: ApiServer) -> None:
        self.server = server
        self.known: dict[str, Any] = {"uses": {}, "proxies": {}}
        self.read_at = 0.0

    def read(self, leisure: float = 1) -> dict[str, Any]:
        """As of a few seconds ago at most, times `leisure`."""
        if time.monotonic() - self.read_at > EVERY * leisure:
            self.read_at = time.monotonic()
            found = self.server.cache.all("nodes")
            nodes = {node["metadata"]["name"]: node for node in found} if len(found) <= NODES_MAX else {}
            hidden = hidden_in(self.server.cluster_id)
            self.known = {
                "uses": {} if INTERNALS in hidden else self._uses(nodes),  # a missing node would give a drill away
                "proxies": {} if hidden else self._proxies(nodes),  # and so would the kube-proxy that lags
            }
        return self.known

    def _uses(self, nodes: dict[str, Obj]) -> dict[str, list[float]]:
        """Node → the shares of its processors and of its memory, in whole percents so that a flicker is no news. Whose
        kubelet does not answer is left out."""
        shares = {}
        for name, used in (self.server.kubelets.totals(nodes) if self.server.kubelets else {}).items():
            room = (nodes[name].get("status") or {}).get("allocatable") or {}
            cpu, memory = milli(room.get("cpu", 0)) or 1, whole(room.get("memory", 0)) or 1
            shares[name] = [round(used.cpu_millis / cpu, 2), round(used.memory_bytes / memory, 2)]
        return shares

    def _proxies(self, nodes: dict[str, Obj]) -> dict[str, int]:
        """Node → for how many Services it has rules."""
        return {node: services for node, services in _rules(self.server.cluster_id) if node in nodes} if nodes else {}


@prepared
def _rules(cluster_id: int) -> QuerySet[KernelTable, Any]:
    tables = KernelTable.objects.filter(cluster_id=cluster_id, name=KernelTable.RULES)
    return tables.values_list("node", "data__services")
