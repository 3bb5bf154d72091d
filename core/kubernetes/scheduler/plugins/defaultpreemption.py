"""DefaultPreemption: finds a node on which a Pod would fit after Pods of lower priority are evicted.

On each node with a resolvable rejection, the plugin removes all Pods of lower priority in a dry run. If the Pod then
fits, it adds them back, highest priority first. Those that cannot be added back are the victims. It picks the node with
the fewest PodDisruptionBudget violations, then the lowest top victim priority, the lowest sum of priorities, the fewest
victims, and the latest start of the top victims.

Upstream: `pkg/scheduler/framework/plugins/defaultpreemption`. Ours tries the nodes in order instead of from a random
offset, and leaves the evictions to `scheduler.py`.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from core.kubernetes.scheduler.affinity import label_selector
from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, Action, Interest
from core.kubernetes.scheduler.framework import Code, CycleState, PostFilter, PostFilterResult, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.messages import fit_error
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj, labels_of

NOT_HELPFUL = "Preemption is not helpful for scheduling"
NO_VICTIMS = "No preemption victims found for incoming pod"
NEVER = "not eligible due to preemptionPolicy=Never."
TERMINATING = "not eligible due to a terminating pod on the nominated node."

CANDIDATES_MIN = 100  # minCandidateNodesAbsolute
CANDIDATES_PERCENT = 10  # minCandidateNodesPercentage
PRIORITY_OFFSET = 2**31  # makes priorities positive, so that a longer list of victims never sums to less


@dataclass(frozen=True, slots=True)
class Candidate:
    """A node on which the Pod would fit without `victims`; `violations` of them are protected by a budget."""

    node: str
    victims: tuple[PodInfo, ...]  # the most important first
    violations: int

    @property
    def rank(self) -> tuple[int, int, int, int]:
        """The sort key of this preemption candidate. The smallest key causes the least disruption."""
        return (
            self.violations,
            self.victims[0].priority,
            sum(victim.priority + PRIORITY_OFFSET for victim in self.victims),
            len(self.victims),
        )

    @property
    def started(self) -> str:
        """The earliest start timestamp among the victims with the highest priority."""
        most = self.victims[0].priority
        return min(_start_time(victim) for victim in self.victims if victim.priority == most)


def _start_time(pod: PodInfo) -> str:
    started: str = (pod.pod.get("status") or {}).get("startTime") or pod.pod["metadata"].get("creationTimestamp", "")
    return started


class DefaultPreemption(PostFilter):
    """The PostFilter plugin that selects a node and the Pods to preempt on it. The scheduler evicts them."""

    name = "DefaultPreemption"
    interests = (Interest(ASSIGNED_POD, Action.DELETE), Interest(NODE, Action.ADD))

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def post_filter(self, state: CycleState, pod: PodInfo, verdicts: Mapping[str, Status]) -> PostFilterResult | Status:
        """Return the best node for preemption with its victims, or a Status that explains why there is none.

        The search stops when it has 100 candidates or 10% of the potential nodes, whichever is more.
        """
        why_not = self._not_eligible(pod)
        if why_not:
            return Status(Code.UNSCHEDULABLE, (f"preemption: {why_not}",), self.name)
        nodes = self.handle.cache.nodes
        potential = [name for name, verdict in verdicts.items() if verdict.code is Code.UNSCHEDULABLE and name in nodes]
        most = max(len(potential) * CANDIDATES_PERCENT // 100, CANDIDATES_MIN)
        budgets = self.handle.budgets() if potential else ()
        candidates: list[Candidate] = []
        for name in potential:
            found = self._select_victims(state, pod, nodes[name], budgets)
            if found is not None:
                candidates.append(found)
                if len(candidates) >= most:
                    break
        if not candidates:
            total = len(self.handle.cache.order)
            reasons = Counter({NO_VICTIMS: len(potential), NOT_HELPFUL: total - len(potential)})
            return Status(Code.UNRESOLVABLE, (f"preemption: {fit_error(total, +reasons)}",), self.name)
        best_rank = min(candidate.rank for candidate in candidates)
        best = max((each for each in candidates if each.rank == best_rank), key=lambda each: each.started)
        return PostFilterResult(best.node, best.victims)

    def _not_eligible(self, pod: PodInfo) -> str:
        if pod.spec.get("preemptionPolicy") == "Never":
            return NEVER
        nominated = self.handle.cache.nodes.get((pod.pod.get("status") or {}).get("nominatedNodeName", ""))
        if nominated and any(each.terminating and each.priority < pod.priority for each in nominated.pods.values()):
            return TERMINATING  # its victims are on their way out: wait for them
        return ""

    def _select_victims(
        self, state: CycleState, pod: PodInfo, node: NodeInfo, budgets: Sequence[Obj]
    ) -> Candidate | None:
        lower = [each for each in node.pods.values() if each.priority < pod.priority]
        if not lower:
            return None
        lower.sort(key=lambda each: (-each.priority, _start_time(each)))
        with self.handle.cache.without(lower, node.name):
            if not self._fits(state, pod, node):
                return None
        violating, rest = _split_by_budgets(lower, budgets)
        victims, violations = list(lower), 0
        # The ones whose eviction would break a budget are put back first.
        for each in (*violating, *rest):
            victims.remove(each)
            with self.handle.cache.without(victims, node.name):
                if self._fits(state, pod, node):
                    continue
            victims.append(each)
            violations += each in violating
        victims.sort(key=lambda each: (-each.priority, _start_time(each)))
        return Candidate(node.name, tuple(victims), violations) if victims else None

    def _fits(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> bool:
        """Return whether the Pod passes all filters on the node, both with and without the Pods nominated for it."""
        if nominated := self.handle.cache.nominated_ahead_of(pod, node):
            with self.handle.cache.including(nominated, node.name):
                if self.handle.refilter(state, pod, node) is not None:
                    return False
        return self.handle.refilter(state, pod, node) is None


def _split_by_budgets(pods: Sequence[PodInfo], budgets: Sequence[Obj]) -> tuple[list[PodInfo], list[PodInfo]]:
    """Split Pods into those whose eviction would violate a PodDisruptionBudget, and the others."""
    selectors = [label_selector(budget["spec"].get("selector")) for budget in budgets]
    allowed = [(budget.get("status") or {}).get("disruptionsAllowed", 0) for budget in budgets]
    violating: list[PodInfo] = []
    rest: list[PodInfo] = []
    for pod in pods:
        name = pod.pod["metadata"]["name"]
        broken = False
        for index, budget in enumerate(budgets):
            same_namespace = budget["metadata"]["namespace"] == pod.namespace
            disrupted = (budget.get("status") or {}).get("disruptedPods") or {}
            if same_namespace and selectors[index].matches(labels_of(pod.pod)) and name not in disrupted:
                allowed[index] -= 1
                broken = broken or allowed[index] < 0
        (violating if broken else rest).append(pod)
    return violating, rest
