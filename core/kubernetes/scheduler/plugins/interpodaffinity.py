"""InterPodAffinity: places a Pod in the same topology domain as other Pods, or in a different one.

Required affinity needs a matching Pod in the domain, except for the first Pod of a group that matches its own terms.
Required anti-affinity forbids one, and the anti-affinity of existing Pods applies to the incoming Pod too. The
preferred terms of both add up to the score.

Upstream: `pkg/scheduler/framework/plugins/interpodaffinity`. Ours reads cached counts of matching Pods, and evaluates
the terms of existing Pods once for each template.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import islice

from core.kubernetes.scheduler.affinity import EVERYTHING, AffinityTerm, Selector
from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import (
    REQUIRED,
    SCORE_MAX,
    SKIP,
    Code,
    CycleState,
    Filter,
    PreFilter,
    PreScore,
    Rule,
    Score,
    Status,
)
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import FOUND_MAX, LABELS, Check, Field, pod_labels
from core.lib.kube.pods import node_of
from core.lib.kube.selectors import selector_text
from core.lib.kube.wellknown import HOSTNAME

ERR_REASON_EXISTING_ANTI_AFFINITY = "node(s) didn't satisfy existing pods anti-affinity rules"
ERR_REASON_AFFINITY = "node(s) didn't match pod affinity rules"
ERR_REASON_ANTI_AFFINITY = "node(s) didn't match pod anti-affinity rules"

HARD_POD_AFFINITY_WEIGHT = 1  # what a running pod's required affinity adds to the score of pods it wants near

Topology = tuple[str, str]  # a label's key and value: one zone, one host


@dataclass(slots=True)
class PreFilterState:
    """The number of Pods that match each required term, by topology domain, and the domains that other Pods forbid."""

    affinity: list[tuple[AffinityTerm, dict[str, int]]] = field(default_factory=list)
    anti_affinity: list[tuple[AffinityTerm, dict[str, int]]] = field(default_factory=list)
    forbidden: set[Topology] = field(default_factory=set)
    is_first: bool = False  # no pod anywhere matches its affinity, but it does itself


class InterPodAffinity(PreFilter, Filter, PreScore, Score):
    """The plugin that filters and scores nodes by Pod affinity and anti-affinity."""

    name = "InterPodAffinity"
    interests = (
        Interest(ASSIGNED_POD, Action.ADD | Action.DELETE | Action.LABELS),
        Interest(NODE, Action.ADD | Action.LABELS),
        Interest(THIS_POD, Action.LABELS),
    )
    EXISTING = Status(Code.UNSCHEDULABLE, (ERR_REASON_EXISTING_ANTI_AFFINITY,), name)
    NEAR = Status(Code.UNRESOLVABLE, (ERR_REASON_AFFINITY,), name)
    APART = Status(Code.UNSCHEDULABLE, (ERR_REASON_ANTI_AFFINITY,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Count the Pods that match each required term by domain, and find the domains that existing Pods forbid."""
        counts = PreFilterState(forbidden=self._forbidden(pod))
        if pod.affinity is not None:
            counts.affinity = [(term, self._by_value(term)) for term in pod.affinity.required]
            counts.anti_affinity = [(term, self._by_value(term)) for term in pod.affinity.anti_required]
            counts.is_first = not any(values for _, values in counts.affinity) and all(
                self._matches(term, pod) for term in pod.affinity.required
            )
        if not (counts.affinity or counts.anti_affinity or counts.forbidden):
            return SKIP
        state.data[self.name] = counts
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node that violates the Pod's required affinity or anti-affinity, or an existing Pod's anti-affinity."""
        counts: PreFilterState = state.data[self.name]
        labels = node.labels
        for term, values in counts.affinity:
            value = labels.get(term.topology_key)
            if value is None or (not values.get(value) and not counts.is_first):
                return self.NEAR
        for term, values in counts.anti_affinity:
            if values.get(labels.get(term.topology_key, "")):
                return self.APART
        if any(labels.get(key) == value for key, value in counts.forbidden):
            return self.EXISTING
        return None

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Run the filter for each term alone, and find the Pods in the node's domain that the term concerns."""
        counts: PreFilterState = state.data[self.name]
        for index, entry in enumerate(counts.affinity):
            yield self._check(pod, node, index, PreFilterState(affinity=[entry], is_first=counts.is_first))
        if node_of(pod.pod):
            counts = PreFilterState(anti_affinity=[(term, {}) for term, _ in counts.anti_affinity])
        for index, entry in enumerate(counts.anti_affinity):
            yield self._check(pod, node, index, PreFilterState(anti_affinity=[entry]))
        for key, _ in sorted(counts.forbidden & node.labels.items()):
            terms = (
                Field.of("pods", other.pod, ("spec", "affinity", "podAntiAffinity", REQUIRED, index))
                for other in self._neighbors(node, key)
                for index, term in enumerate(other.affinity.anti_required if other.affinity else ())
                if term.topology_key == key and self._matches(term, pod)
            )
            yield Check(Rule.EXISTING_ANTI_AFFINITY, LABELS, key, tuple(islice(terms, FOUND_MAX)), key=key)

    def _check(self, pod: PodInfo, node: NodeInfo, index: int, alone: PreFilterState) -> Check:
        ((term, values),) = alone.affinity or alone.anti_affinity
        rule, name = (Rule.AFFINITY, "podAffinity") if alone.affinity else (Rule.ANTI_AFFINITY, "podAntiAffinity")
        key, path = term.topology_key, ("spec", "affinity", name, REQUIRED, index)
        is_met = self.filter(CycleState({self.name: alone}), pod, node) is None
        if not is_met and key not in node.labels:
            return Check(Rule.TOPOLOGY_LABEL, path, key, (Field("nodes", "", node.name, (*LABELS, key)),))
        selector = pod.spec["affinity"][name][REQUIRED][index].get("labelSelector") or {}
        pods = (each.pod for each in self._neighbors(node, key) if self._matches(term, each))
        found = pod_labels(islice(pods, min(values.get(node.labels.get(key, ""), 0), FOUND_MAX)), selector)
        return Check(rule, path, selector_text(selector), found, is_met, key)

    def _neighbors(self, node: NodeInfo, key: str) -> Iterator[PodInfo]:
        nodes = [node] if key == HOSTNAME else self.handle.cache.order
        return (pod for each in nodes if each.labels.get(key) == node.labels.get(key) for pod in each.pods.values())

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Sum the affinity weights of the incoming Pod and of existing Pods for each topology domain."""
        weights: dict[Topology, int] = {}
        for term in pod.affinity.preferred if pod.affinity else ():
            for value, count in self._by_value(term).items():
                topology = (term.topology_key, value)
                weights[topology] = weights.get(topology, 0) + term.weight * count
        for affinity, on_nodes in self.handle.cache.tallies.affinities.items():
            terms = [(term, term.weight) for term in affinity.preferred]
            terms += [(term, HARD_POD_AFFINITY_WEIGHT) for term in affinity.required]
            for term, weight in terms:
                if self._matches(term, pod):
                    for value, count in self._values(term.topology_key, on_nodes).items():
                        topology = (term.topology_key, value)
                        weights[topology] = weights.get(topology, 0) + weight * count
        if not weights:
            return SKIP
        state.data["InterPodAffinity/score"] = weights
        return None

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node by the summed weights of its topology domains. Anti-affinity weights are negative."""
        weights: dict[Topology, int] = state.data["InterPodAffinity/score"]
        return [
            sum(weight for (key, value), weight in weights.items() if node.labels.get(key) == value) for node in nodes
        ]

    def normalize(self, state: CycleState, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Scale the scores, which may be negative, so that the lowest is 0 and the highest is 100."""
        least, most = min(scores), max(scores)
        if least == most:
            return [0] * len(scores)
        return [SCORE_MAX * (score - least) // (most - least) for score in scores]

    def _forbidden(self, pod: PodInfo) -> set[Topology]:
        """Return the topology domains from which the required anti-affinity of existing Pods excludes `pod`."""
        return {
            (term.topology_key, value)
            for affinity, on_nodes in self.handle.cache.tallies.affinities.items()
            for term in affinity.anti_required
            if self._matches(term, pod)
            for value in self._values(term.topology_key, on_nodes)
        }

    def _matches(self, term: AffinityTerm, pod: PodInfo) -> bool:
        return term.matches(pod.namespace, self.handle.namespaces().get(pod.namespace, {}), pod.labels)

    def _by_value(self, term: AffinityTerm) -> dict[str, int]:
        """Count the Pods that match an affinity term, for each value of its topology key."""
        counts = self.handle.cache.tallies.of(self._namespaces(term), term.selector, terminating=True)
        return self._values(term.topology_key, counts)

    def _namespaces(self, term: AffinityTerm) -> frozenset[str] | None:
        selector: Selector = term.namespace_selector
        if selector is EVERYTHING:
            return None
        chosen = (name for name, labels in self.handle.namespaces().items() if selector.matches(labels))
        return term.namespaces.union(chosen)

    def _values(self, topology_key: str, on_nodes: dict[str, int]) -> dict[str, int]:
        values: dict[str, int] = {}
        nodes = self.handle.cache.nodes
        for name, count in on_nodes.items():
            value = nodes[name].labels.get(topology_key)
            if value is not None:
                values[value] = values.get(value, 0) + count
        return values
