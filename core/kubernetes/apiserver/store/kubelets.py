"""The line to the kubelets, for the few questions that the API server cannot answer from its store."""

from collections.abc import Callable, Iterable, Mapping
from typing import Protocol

from core.lib.kube.consumption import NodeUse, Used
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogOptions, LogPiece

Find = Callable[[str, str, str], Obj | None]
"""Resource, namespace and name → the object."""


class Kubelets(Protocol):
    """Those of one cluster. Whose does not answer is an ApiError, where one node is asked for."""

    def container_logs(self, pod: Obj, container: str, options: LogOptions) -> LogPiece:
        """What a container of a bound pod printed."""

    def summary(self, node: str) -> Obj:
        """`/stats/summary`: all that the node knows of what is used on it."""

    def metrics(self, node: str, path: str, offset: int, find: Find) -> str:
        """The page at one of `METRICS_PATHS`. `offset` converts its times to client time."""

    def uses(self, nodes: Iterable[str]) -> Mapping[str, NodeUse]:
        """What is used on those of the nodes that answer."""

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
