"""Counts the Pods that match a selector on each node, for topology spreading and Pod affinity.

The upstream scheduler scans all Pods in every cycle. Ours caches each count and updates it as Pods come and go.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from core.kubernetes.scheduler.affinity import PodAffinity, Selector
from core.kubernetes.scheduler.podinfo import PodInfo

REMEMBERED = 256  # selectors; the least recently used one is dropped first


@dataclass(slots=True)
class SelectorCount:
    """The number of Pods that match one selector, by node name. Nodes without a match are omitted."""

    namespaces: frozenset[str] | None  # None: all
    selector: Selector
    terminating: bool  # whether pods that are being deleted count
    counts: dict[str, int] = field(default_factory=dict)

    def counts_pod(self, pod: PodInfo) -> bool:
        """Return whether a Pod matches this count's namespaces, selector and rule for terminating Pods."""
        if self.namespaces is not None and pod.namespace not in self.namespaces:
            return False
        return (self.terminating or not pod.terminating) and self.selector.matches(pod.labels)

    def change(self, node: str, by: int) -> None:
        """Add `by` to the count of `node`, and drop the entry if it reaches zero."""
        count = self.counts.get(node, 0) + by
        if count:
            self.counts[node] = count
        else:
            del self.counts[node]


@dataclass(slots=True)
class PodCounts:
    """An LRU cache of per-node Pod counts by selector. `placed` yields all assigned Pods, to fill a new entry."""

    placed: Callable[[], Iterable[tuple[PodInfo, str]]]
    _tallies: dict[tuple[frozenset[str] | None, str, bool], SelectorCount] = field(default_factory=dict)
    affinities: dict[PodAffinity, dict[str, int]] = field(default_factory=dict)
    """Nodes by the affinity their Pods have, so that the terms of a template are looked at once, not for each Pod."""

    def of(self, namespaces: frozenset[str] | None, selector: Selector, *, terminating: bool) -> dict[str, int]:
        """Return the number of matching Pods on each node. `terminating` includes Pods that are being deleted."""
        key = (namespaces, selector.text, terminating)
        tally = self._tallies.pop(key, None)
        if tally is None:
            tally = SelectorCount(namespaces, selector, terminating)
            for pod, node in self.placed():
                if tally.counts_pod(pod):
                    tally.change(node, 1)
            if len(self._tallies) >= REMEMBERED:
                del self._tallies[next(iter(self._tallies))]
        self._tallies[key] = tally  # now the most recently used
        return tally.counts

    def change(self, pod: PodInfo, node: str, by: int) -> None:
        """Update all counts for a Pod that was added to `node` (`by` is 1) or removed from it (-1)."""
        for tally in self._tallies.values():
            if tally.counts_pod(pod):
                tally.change(node, by)
        if pod.affinity is not None:
            nodes = self.affinities.setdefault(pod.affinity, {})
            nodes[node] = nodes.get(node, 0) + by
            if not nodes[node]:
                del nodes[node]
            if not nodes:
                del self.affinities[pod.affinity]
