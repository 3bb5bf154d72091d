"""PodTopologySpread: spreads matching Pods evenly over topology domains, such as nodes or zones.

The skew of a domain is its number of matching Pods minus the smallest such number. DoNotSchedule constraints filter by
`maxSkew`, and ScheduleAnyway constraints prefer domains with fewer matching Pods. A Pod without constraints gets soft
defaults, which spread the Pods of its Services and its controller over nodes and zones.

Upstream: `pkg/scheduler/framework/plugins/podtopologyspread`. Ours reads cached counts of matching Pods, and its
default constraints cannot be configured.
"""

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from core.kubernetes.scheduler.affinity import Selector, label_selector
from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import (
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
from core.kubernetes.scheduler.plugins.nodeaffinity import is_matched
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import FOUND_MAX, LABELS, Check, Field
from core.lib.kube.taints import first_untolerated
from core.lib.kube.wellknown import HOSTNAME, ZONE

ERR_REASON_CONSTRAINTS_NOT_MATCH = "node(s) didn't match pod topology spread constraints"
ERR_REASON_NODE_LABEL_NOT_MATCH = f"{ERR_REASON_CONSTRAINTS_NOT_MATCH} (missing required label)"


@dataclass(frozen=True, slots=True)
class Constraint:
    """One entry of `spec.topologySpreadConstraints`."""

    key: str
    max_skew: int
    selector: Selector
    min_domains: int = 1
    honors_affinity: bool = True
    honors_taints: bool = False

    def counts_all(self, pod: PodInfo) -> bool:
        """Return whether the node inclusion policies include every node, so that no node has to be checked."""
        return not self.honors_taints and not (
            self.honors_affinity and (pod.node_selector or pod.node_required is not None)
        )

    def counts_node(self, pod: PodInfo, node: NodeInfo) -> bool:
        """Return whether `nodeAffinityPolicy` and `nodeTaintsPolicy` include `node` in the calculation of the skew."""
        if self.honors_affinity and not is_matched(pod, node.labels, node.name):
            return False
        return not (self.honors_taints and first_untolerated(node.hard_taints, pod.tolerations))


@dataclass(slots=True)
class PreFilterState:
    """A DoNotSchedule constraint with its Pod count by domain, and their minimum. `adds` is 1 if the Pod matches it."""

    constraint: Constraint
    values: dict[str, int]
    adds: int
    least: int


@dataclass(slots=True)
class PreScoreState:
    """The ScheduleAnyway constraints of one cycle, each with its weight and its number of matching Pods by domain."""

    constraints: list[tuple[Constraint, float, dict[str, int]]] = field(default_factory=list)
    ignored: set[str] = field(default_factory=set)  # nodes without one of the labels


class PodTopologySpread(PreFilter, Filter, PreScore, Score):
    """The plugin that filters and scores nodes by topology spread constraints. It never moves running Pods."""

    name = "PodTopologySpread"
    interests = (
        Interest(ASSIGNED_POD, Action.ADD | Action.DELETE | Action.LABELS),
        Interest(NODE, Action.ADD | Action.DELETE | Action.LABELS | Action.TAINTS),
        Interest(THIS_POD, Action.LABELS | Action.TOLERATIONS),
    )
    SKEWED = Status(Code.UNSCHEDULABLE, (ERR_REASON_CONSTRAINTS_NOT_MATCH,), name)
    UNLABELLED = Status(Code.UNRESOLVABLE, (ERR_REASON_NODE_LABEL_NOT_MATCH,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Count the matching Pods by topology, for each constraint that says DoNotSchedule."""
        constraints = _constraints(pod, "DoNotSchedule")
        if not constraints:
            return SKIP
        nodes = [node for node in self.handle.cache.order if all(each.key in node.labels for each in constraints)]
        state.data[self.name] = [self._spread(pod, constraint, nodes) for constraint in constraints]
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node that lacks a topology label, or whose domain would exceed `maxSkew` with this Pod."""
        spreads: list[PreFilterState] = state.data[self.name]
        for spread in spreads:
            value = node.labels.get(spread.constraint.key)
            if value is None:
                return self.UNLABELLED
            if spread.values.get(value, 0) + spread.adds - spread.least > spread.constraint.max_skew:
                return self.SKEWED
        return None

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Run the filter for each constraint alone. A skewed one reports the Pods per domain, the emptiest first."""
        for spread in state.data[self.name]:
            key, path = spread.constraint.key, ("spec", "topologySpreadConstraints")
            status = self.filter(CycleState({self.name: [spread]}), pod, node)
            found = (Field("nodes", "", node.name, (*LABELS, key)),)
            if status is self.UNLABELLED:
                yield Check(Rule.TOPOLOGY_LABEL, path, key, found)
            elif status:
                domains = sorted(spread.values, key=spread.values.get)[:FOUND_MAX]
                counts = ", ".join(f"{name}={spread.values[name]}" for name in domains)
                limits = f"maxSkew={spread.constraint.max_skew}, minDomains={spread.constraint.min_domains}"
                yield Check(Rule.SPREAD, path, f"{counts} ({limits})", found, key=key)

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Count the matching Pods by domain, for each ScheduleAnyway constraint or default constraint."""
        own = bool(pod.spec.get("topologySpreadConstraints"))
        constraints = _constraints(pod, "ScheduleAnyway") if own else self._defaults(pod)
        if not constraints:
            return SKIP
        soft = PreScoreState()
        if own:
            soft.ignored = {node.name for node in nodes if not all(each.key in node.labels for each in constraints)}
        kept = [node for node in nodes if node.name not in soft.ignored] if soft.ignored else nodes
        for constraint in constraints:
            counts, key = self._matching(pod, constraint), constraint.key
            if key == HOSTNAME:
                soft.constraints.append((constraint, math.log(len(kept) + 2), counts))
                continue
            values = {value: 0 for value in set(map(self._domain_of(key), kept)) if value is not None}
            if not values:
                continue  # no node has the label: nothing to spread over
            known, counts_all = self.handle.cache.nodes, constraint.counts_all(pod)
            for name, count in counts.items():
                node = known[name]
                value = node.labels.get(key)
                if value in values and (counts_all or constraint.counts_node(pod, node)):
                    values[value] += count
            soft.constraints.append((constraint, math.log(len(values) + 2), values))
        state.data["PodTopologySpread/score"] = soft
        return None

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node by the weighted number of matching Pods in its domains. A lower raw score is better."""
        soft: PreScoreState = state.data["PodTopologySpread/score"]
        totals = [0.0] * len(nodes)
        for constraint, weight, counts in soft.constraints:
            base = constraint.max_skew - 1
            for index, domain in enumerate(map(self._domain_of(constraint.key), nodes)):
                if domain is not None:
                    # A topology of many values is a fine one: its counts are small, so the weight makes up for it.
                    totals[index] += counts.get(domain, 0) * weight + base
        return list(map(round, totals))

    def normalize(self, state: CycleState, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Invert the scores, so that the fewest matching Pods give 100. A node without a topology label gets 0."""
        ignored = state.data["PodTopologySpread/score"].ignored
        kept = (
            [score for node, score in zip(nodes, scores, strict=True) if node.name not in ignored]
            if ignored
            else scores
        )
        least, most = min(kept, default=0), max(kept, default=0)
        worth = {score: SCORE_MAX * (most + least - score) // most if most else SCORE_MAX for score in set(kept)}
        if not ignored:
            return [worth[score] for score in scores]
        return [0 if node.name in ignored else worth[score] for node, score in zip(nodes, scores, strict=True)]

    def _domain_of(self, key: str) -> Callable[[NodeInfo], str | None]:
        """Return a cached function that gives a node's topology domain for `key`, or None if it lacks that label."""

        def domain_of(node: NodeInfo) -> str | None:
            return node.name if key == HOSTNAME and key in node.labels else node.labels.get(key)

        return self.handle.cache.memo.memoize((self.name, key), domain_of)

    def _spread(self, pod: PodInfo, constraint: Constraint, nodes: Sequence[NodeInfo]) -> PreFilterState:
        counts = self._matching(pod, constraint)
        values: dict[str, int] = {}
        for node in nodes:
            if constraint.counts_node(pod, node):
                value = node.labels[constraint.key]
                values[value] = values.get(value, 0) + counts.get(node.name, 0)
        least = min(values.values(), default=0) if len(values) >= constraint.min_domains else 0
        return PreFilterState(constraint, values, int(constraint.selector.matches(pod.labels)), least)

    def _matching(self, pod: PodInfo, constraint: Constraint) -> dict[str, int]:
        return self.handle.cache.tallies.of(frozenset((pod.namespace,)), constraint.selector, terminating=False)

    def _defaults(self, pod: PodInfo) -> list[Constraint]:
        selector = self.handle.siblings(pod)
        if selector is None:
            return []
        return [Constraint(HOSTNAME, 3, selector), Constraint(ZONE, 5, selector)]


def _constraints(pod: PodInfo, when: str) -> list[Constraint]:
    return [
        _constraint(pod, each)
        for each in pod.spec.get("topologySpreadConstraints") or ()
        if each["whenUnsatisfiable"] == when
    ]


def _constraint(pod: PodInfo, each: Mapping[str, Any]) -> Constraint:
    selector = each.get("labelSelector")
    same = {key: pod.labels[key] for key in each.get("matchLabelKeys") or () if key in pod.labels}
    if same and selector is not None:
        selector = selector | {"matchLabels": (selector.get("matchLabels") or {}) | same}
    return Constraint(
        each["topologyKey"],
        each["maxSkew"],
        label_selector(selector),
        each.get("minDomains") or 1,
        (each.get("nodeAffinityPolicy") or "Honor") == "Honor",
        (each.get("nodeTaintsPolicy") or "Ignore") == "Honor",
    )
