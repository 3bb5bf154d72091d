"""NodeAffinity: filters nodes by `nodeSelector` and required node affinity, and scores them by preferred affinity.

Upstream: `pkg/scheduler/framework/plugins/nodeaffinity`. Ours has no `addedAffinity` argument.
"""

from collections.abc import Iterator, Sequence

from core.kubernetes.scheduler.events import NODE, THIS_POD, Action, ClusterEvent, Interest
from core.kubernetes.scheduler.framework import (
    REQUIRED,
    SKIP,
    Code,
    CycleState,
    Filter,
    PreFilter,
    PreScore,
    Rule,
    Score,
    Status,
    default_normalize_score,
)
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check
from core.lib.kube.nodeselectors import node_check
from core.lib.kube.objects import labels_of

ERR_REASON_POD = "node(s) didn't match Pod's node affinity/selector"


def is_matched(pod: PodInfo, labels: dict[str, str], name: str) -> bool:
    """Whether a node with these labels meets the Pod's nodeSelector and one of its required terms."""
    for key, value in pod.node_selector:
        if labels.get(key) != value:
            return False
    return pod.node_required is None or any(term.matches(labels, name) for term in pod.node_required)


def named_nodes(pod: PodInfo) -> frozenset[str] | None:
    """Return the nodes that the required terms name, or None unless each term names some."""
    named = [term.names for term in pod.node_required or ()]
    if not named or None in named:
        return None
    return frozenset[str]().union(*(names for names in named if names is not None))


def _matches_now(pod: PodInfo, event: ClusterEvent) -> bool:
    return event.new is not None and is_matched(pod, labels_of(event.new), event.new["metadata"]["name"])


class NodeAffinity(PreFilter, Filter, PreScore, Score):
    """The plugin that applies `nodeSelector` and node affinity. A later change of labels evicts no Pod."""

    name = "NodeAffinity"
    interests = (Interest(NODE, Action.ADD | Action.LABELS, _matches_now), Interest(THIS_POD, Action.SPEC))
    REJECTED = Status(Code.UNRESOLVABLE, (ERR_REASON_POD,), name)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Limit the search to the nodes that the terms name in `metadata.name`, as those of a DaemonSet's Pod do.

        A Pod without a node selector or required terms skips the filter.
        """
        if not pod.node_selector and pod.node_required is None:
            return SKIP
        if (names := named_nodes(pod)) is not None:
            state.only = names
            state.only_by.append(self.name)
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node unless it matches the Pod's `nodeSelector` and one of its required affinity terms."""
        return None if is_matched(pod, node.labels, node.name) else self.REJECTED

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Compare the node with the `nodeSelector`, and with the required terms."""
        if labels := [{"key": key, "operator": "In", "values": [value]} for key, value in pod.node_selector]:
            terms = [{"matchExpressions": labels}]
            yield node_check(Rule.NODE_AFFINITY, ("spec", "nodeSelector"), terms, node.node or {})
        if pod.node_required is not None:
            terms = pod.spec["affinity"]["nodeAffinity"][REQUIRED]["nodeSelectorTerms"]
            yield node_check(Rule.NODE_AFFINITY, ("spec", "affinity", "nodeAffinity"), terms, node.node or {})

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip scoring if the Pod has no preferred node affinity."""
        return None if pod.node_preferred else SKIP

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node by the summed weights of the preferred terms that it matches."""
        return [
            sum(term.weight for term in pod.node_preferred if term.matches(node.labels, node.name)) for node in nodes
        ]

    def normalize(self, state: CycleState, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Scale the scores so that the best node has 100."""
        return default_normalize_score(scores)
