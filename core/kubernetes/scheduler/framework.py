"""The scheduling framework: a base class for each extension point, and the values that plugins exchange.

A plugin subclasses one or more extension points. The profile calls the plugins of each point in the order of the
registry in `plugins/__init__.py`. A Pod passes through the points in this order:

    PreEnqueue → QueueSort → PreFilter → Filter → (PostFilter) → PreScore → Score, Normalize
               → Reserve → Permit → PreBind → Bind → PostBind

Upstream: `k8s.io/kube-scheduler/framework/interface.go`. Ours scores all nodes in one call, because Python calls are
expensive. PreBind and Bind, which call the API server, are coroutines. Permit cannot wait, so there is no gang
scheduling.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum, auto
from functools import partial
from typing import Any, ClassVar

from core.kubernetes.client import Client
from core.kubernetes.scheduler.events import Interest
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check

SCORE_MAX = 100
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


class Rule(StrEnum):
    """What a Filter plugin checks. A diagnosis applies the rules in this order."""

    NODE_AFFINITY = auto()
    VOLUME_NODE = auto()
    CLASS_TOPOLOGY = auto()
    TOLERATION = auto()
    TOPOLOGY_LABEL = auto()
    AFFINITY = auto()
    ANTI_AFFINITY = auto()
    EXISTING_ANTI_AFFINITY = auto()
    HOST_PORT = auto()
    EXCLUSIVE_CLAIM = auto()
    REQUEST = auto()
    SPREAD = auto()
    OTHER = auto()


class Code(StrEnum):
    """The status code of a plugin's result. Success has no code: the plugin returns None."""

    UNSCHEDULABLE = "Unschedulable"  # not now; evicting other pods might help
    UNRESOLVABLE = "UnschedulableAndUnresolvable"  # not now, and no eviction would help
    SKIP = "Skip"  # from PreFilter and PreScore: this plugin does not apply to this Pod


@dataclass(frozen=True, slots=True)
class Status:
    """A plugin's result other than success, with the reasons that the user sees and the plugin's name."""

    code: Code
    reasons: tuple[str, ...] = ()
    plugin: str = ""


SKIP = Status(Code.SKIP)


@dataclass(slots=True)
class CycleState:
    """The data that plugins pass between extension points during one Pod's scheduling cycle."""

    data: dict[str, Any] = field(default_factory=dict)
    skip_filter: set[str] = field(default_factory=set)
    skip_score: set[str] = field(default_factory=set)
    only: frozenset[str] | None = None
    """The node names to which the PreFilter plugins in `only_by` have limited the search, or None for all nodes."""
    only_by: list[str] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class PostFilterResult:
    """The result of preemption: the nominated node, and the Pods to evict from it."""

    node: str
    victims: tuple[PodInfo, ...]


class Plugin:
    """Base of all plugins. `interests` are the cluster events that may make a Pod this plugin rejected schedulable."""

    name: ClassVar[str]
    interests: ClassVar[tuple[Interest, ...]] = ()


class PreEnqueue(Plugin):
    """The extension point that decides whether a Pod may enter the active queue. It runs again on each Pod update."""

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Return None to admit the Pod to the active queue, or a Status to keep it gated."""
        raise NotImplementedError


class QueueSort(Plugin):
    """The extension point that orders the scheduling queue. A profile has exactly one such plugin."""

    def sort_key(self, pod: PodInfo, since: float) -> tuple[float, ...]:
        """Return the Pod's sort key in the queue, where the smallest is first. `since` is when it was enqueued."""
        raise NotImplementedError


class PreFilter(Plugin):
    """The extension point that runs once in each scheduling cycle, before the nodes are filtered."""

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Store what `filter` needs in `state.data`. Return None, `SKIP` to skip `filter`, or a rejection of all nodes."""
        raise NotImplementedError


class Filter(Plugin):
    """The extension point that rules out the nodes on which a Pod cannot run."""

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Return None if the Pod can run on the node, or else a Status with the reasons."""
        raise NotImplementedError

    def filter_for(self, state: CycleState, pod: PodInfo) -> Callable[[NodeInfo], Status | None]:
        """Return `filter` as a function of the node alone. Override this to reuse the results of earlier cycles."""
        return partial(self.filter, state, pod)

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterable[Check]:
        """Return the fields that `filter` compares. If none of them explains a rejection, a diagnosis quotes it."""
        return ()


class PostFilter(Plugin):
    """The extension point that runs when no node is feasible, typically to preempt other Pods.

    The reasons of a returned Status are appended to the FailedScheduling message. UNRESOLVABLE also clears the Pod's
    nominated node, and UNSCHEDULABLE keeps it.
    """

    def post_filter(self, state: CycleState, pod: PodInfo, verdicts: Mapping[str, Status]) -> PostFilterResult | Status:
        """Return a node to nominate, or a Status that explains why there is none. `verdicts` has each node's rejection."""
        raise NotImplementedError


class PreScore(Plugin):
    """The extension point that runs once in each scheduling cycle, before the feasible nodes are scored."""

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Store what `score` needs in `state.data`. Return None, or `SKIP` to skip this plugin's `score`."""
        raise NotImplementedError


class Score(Plugin):
    """The extension point that ranks feasible nodes. Scores are normalized to 0–100, and then weighted."""

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Return a raw score for each of `nodes`, in the same order."""
        raise NotImplementedError

    def normalize(self, state: CycleState, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Scale raw scores to 0–100, where higher is better. The default returns them unchanged."""
        return scores


class Reserve(Plugin):
    """The extension point that reserves resources for a Pod on its selected node before the binding."""

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Reserve resources for the Pod on `node`. Return a Status to reject the node and undo all reservations."""
        raise NotImplementedError

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Release the Pod's reservation after a failure. This must be safe even if `reserve` was never called."""
        raise NotImplementedError


class Permit(Plugin):
    """The extension point that approves or denies the binding of a Pod to its selected node."""

    def permit(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Return None to allow the binding, or a Status to deny it."""
        raise NotImplementedError


class PreBind(Plugin):
    """The extension point for API writes that must precede the binding. After an ApiError, the Pod is retried."""

    async def pre_bind(self, client: Client, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Prepare the binding. Return None to continue, or a Status to requeue the Pod while it stays on `node`."""
        raise NotImplementedError


class Bind(Plugin):
    """The extension point that binds a Pod. Only the first such plugin runs. After an ApiError, the Pod is retried."""

    async def bind(self, client: Client, pod: PodInfo, node: str) -> None:
        """Assign the Pod to `node` through the API server."""
        raise NotImplementedError


class PostBind(Plugin):
    """The extension point for cleanup after a successful binding."""

    def post_bind(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Clean up after the Pod was bound to `node`. This cannot undo the binding."""
        raise NotImplementedError


def default_normalize_score(scores: list[int], *, reverse: bool = False) -> list[int]:
    """Scale scores so that the highest becomes 100. With `reverse`, the highest becomes 0 instead."""
    most = max(scores, default=0)
    if most == 0:
        return [SCORE_MAX] * len(scores) if reverse else scores
    if reverse:
        return [SCORE_MAX - SCORE_MAX * score // most for score in scores]
    return [SCORE_MAX * score // most for score in scores]
