"""The interface through which the API server gets logs and metrics from kubelets."""

from collections.abc import Callable, Iterable, Mapping
from typing import Protocol

from core.lib.kube.consumption import NodeUse, Used
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogOptions, LogPiece

Find = Callable[[str, str, str], Obj | None]
"""Resource, namespace and name → the object."""


class Kubelets(Protocol):
    """A client for the kubelets of one cluster. A request to a single unreachable kubelet raises ApiError."""

    def container_logs(self, pod: Obj, container: str, options: LogOptions) -> LogPiece:
        """Return the log of a container in a scheduled Pod."""

    def summary(self, node: str) -> Obj:
        """Return a node's resource usage, as its kubelet serves it at `/stats/summary`."""

    def metrics(self, node: str, path: str, offset: int, find: Find) -> str:
        """Return a kubelet's metrics page at one of `METRICS_PATHS`. `offset` converts its times to client time."""

    def uses(self, nodes: Iterable[str]) -> Mapping[str, NodeUse]:
        """Return the resource usage on those of `nodes` whose kubelets respond."""

    def totals(self, nodes: Iterable[str]) -> Mapping[str, Used]:
        """Return `uses` for whole nodes, at a limited cost. The figures can be some seconds old."""

    def has_metrics_server(self) -> bool:
        """Whether the cluster has the add-on that serves `metrics.k8s.io`."""

    def image_warnings(
        self, resource: str, new: Obj, old: Obj | None, find: Callable[[str, str, str], Obj | None]
    ) -> list[str]:
        """The warnings about the images that a written object names or describes."""

    def stand_in_image(self, spec: Obj, namespace: str, find: Find) -> str:
        """Return the first image of a Pod spec in whose place a stand-in runs, or nothing."""
