"""The cluster with which an exercise starts."""

from dataclasses import dataclass
from typing import Any

from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions
from core.lib.kube.objects import Obj
from core.simulator.engine.creation.node_pools import first_machines, first_pools


@dataclass(frozen=True, slots=True)
class Beginning:
    """The initial cluster of a lab or demo. `without` names the add-ons that it lacks."""

    members: int
    workers: int
    profile: str
    objects: tuple[Obj, ...]
    layout: str = "managed"
    options: ClusterOptions = NO_OPTIONS
    without: tuple[str, ...] = ()

    def arguments(self) -> dict[str, Any]:
        """Return the arguments of `clusters.create` for this cluster."""
        fields = ("members", "workers", "profile", "layout", "options", "without")
        return {name: getattr(self, name) for name in fields} | {"manifests": self.objects}

    def worker_names(self) -> list[str]:
        """Return the names of its first worker nodes, which its node pools can choose."""
        if not self.options.autoscale:
            return [f"worker-{number}" for number in range(1, self.workers + 1)]
        pools = first_pools(self.options, self.workers, self.objects)
        return [name for _, name in first_machines(request.body or {} for request in pools)]
