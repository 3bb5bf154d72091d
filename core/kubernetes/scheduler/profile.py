"""A scheduling profile, which instantiates the plugins and runs them at each extension point.

Upstream: `pkg/scheduler/framework/runtime`.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, TypeVar

from core.kubernetes.scheduler.events import Interest
from core.kubernetes.scheduler.framework import (
    Bind,
    Code,
    CycleState,
    Filter,
    Permit,
    Plugin,
    PostBind,
    PostFilter,
    PreBind,
    PreEnqueue,
    PreFilter,
    PreScore,
    QueueSort,
    Reserve,
    Score,
    Status,
)
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.plugins import REGISTRY
from core.kubernetes.scheduler.podinfo import PodInfo

Point = TypeVar("Point", bound=Plugin)


@dataclass(frozen=True, slots=True)
class PluginScores:
    """One plugin's raw and normalized scores, in the order of the feasible nodes."""

    plugin: str
    weight: int
    raw: list[int]
    normalized: list[int]

    def of(self, index: int) -> list[int]:
        """Return the raw, normalized and weighted score of the node at `index`."""
        return [self.raw[index], self.normalized[index], self.normalized[index] * self.weight]


class Profile:
    """The default profile, for Pods with `schedulerName: default-scheduler`."""

    def __init__(self, handle: Handle, registry: dict[Any, int] = REGISTRY) -> None:
        handle.refilter = self.refilter
        self.plugins: list[Plugin] = [make(handle) for make in registry]
        self.weights = {plugin.name: weight for plugin, weight in zip(self.plugins, registry.values(), strict=True)}
        self.pre_enqueues = self._at(PreEnqueue)
        (self.queue_sort,) = self._at(QueueSort)
        self.pre_filters = self._at(PreFilter)
        self.filters = self._at(Filter)
        self.post_filters = self._at(PostFilter)
        self.pre_scores = self._at(PreScore)
        self.scores = self._at(Score)
        self.reserves = self._at(Reserve)
        self.permits = self._at(Permit)
        self.pre_binds = self._at(PreBind)
        self.binds = self._at(Bind)
        self.post_binds = self._at(PostBind)
        self.interests: dict[str, tuple[Interest, ...]] = {plugin.name: plugin.interests for plugin in self.plugins}

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Run the PreEnqueue plugins, and return the first rejection, or None."""
        for plugin in self.pre_enqueues:
            status = plugin.pre_enqueue(pod)
            if status is not None:
                return status
        return None

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Run the PreFilter plugins, and return the first rejection, or None. Record in `state` which filters to skip."""
        for plugin in self.pre_filters:
            status = plugin.pre_filter(state, pod)
            if status is not None:
                if status.code is not Code.SKIP:
                    return status
                state.skip_filter.add(plugin.name)
        return None

    def filters_for(self, state: CycleState) -> list[Filter]:
        """Return the Filter plugins that PreFilter has not skipped in this cycle."""
        return [plugin for plugin in self.filters if plugin.name not in state.skip_filter]

    def refilter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Run the PreFilter and Filter plugins for one node with a new state, after a dry run has changed the cache."""
        fresh = CycleState()
        status = self.pre_filter(fresh, pod)
        for plugin in self.filters_for(fresh):
            status = status or plugin.filter(fresh, pod, node)
        return status

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> tuple[list[int], list[PluginScores]]:
        """Run the PreScore and Score plugins. Return each node's weighted total, and each plugin's scores."""
        for preparing in self.pre_scores:
            status = preparing.pre_score(state, pod, nodes)
            if status is not None and status.code is Code.SKIP:
                state.skip_score.add(preparing.name)
        detail: list[PluginScores] = []
        for plugin in self.scores:
            if plugin.name in state.skip_score:
                continue
            raw = plugin.score(state, pod, nodes)
            detail.append(
                PluginScores(plugin.name, self.weights[plugin.name], raw, plugin.normalize(state, nodes, raw))
            )
        weighted = [each.normalized for each in detail for _ in range(each.weight)]
        return list(map(sum, zip([0] * len(nodes), *weighted, strict=True))), detail

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Run the Reserve and Permit plugins. On the first rejection, undo all reservations and return it."""
        for plugin in self.reserves:
            status = plugin.reserve(state, pod, node)
            if status is not None:
                self.unreserve(state, pod, node)
                return status
        for permit in self.permits:
            status = permit.permit(state, pod, node)
            if status is not None:
                self.unreserve(state, pod, node)
                return status
        return None

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Call `unreserve` on all Reserve plugins, in reverse order."""
        for plugin in reversed(self.reserves):
            plugin.unreserve(state, pod, node)

    def _at(self, point: type[Point]) -> list[Point]:
        return [plugin for plugin in self.plugins if isinstance(plugin, point)]
