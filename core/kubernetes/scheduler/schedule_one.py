"""One cycle: from a pod without a node to a decision. It reads top to bottom: filter, score, select.

A cycle is synchronous and pure but for the cache it reads: the same cache and the same pod give the same decision. In a
large cluster it does not look at all nodes: once enough fit, it stops, and the next cycle starts where this one ended.
Of nodes with equal top scores each is taken in turn, as in the first schedulers, so that a run repeats exactly; a present
one draws lots.

As `pkg/scheduler/schedule_one.go`. `scheduler.py` carries the decision out.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import islice

from core.journal.events import Considered, Decided
from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.framework import Code, CycleState, Filter, PostFilterResult, Status
from core.kubernetes.scheduler.messages import ABSENT, NO_NODES, fit_error, histogram
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.profile import PluginScores, Profile

FEASIBLE_MIN = 100  # minFeasibleNodesToFind: below this many nodes all are looked at
PERCENT_MIN = 5  # minFeasibleNodesPercentageToFind
RECORDED_MAX = 12  # nodes that are told of one decision


@dataclass(slots=True)
class ScheduleResult:
    """`winner` is empty when no node fits; then `message` is what the user reads, `nomination` what was done about it.
    `start` and `turn` are what the cycles before had left (`Cycle`)."""

    pod: PodInfo
    state: CycleState
    start: int = 0
    turn: int = 0
    winner: str = ""
    message: str = ""
    verdicts: dict[str, Status] = field(default_factory=dict)
    feasible: Sequence[NodeInfo] = ()
    totals: Sequence[int] = ()  # of the feasible nodes, in their order; empty when there was nothing to compare
    scores: Sequence[PluginScores] = ()
    equals: int = 0  # how many nodes had the best total, when it was the winner's turn
    rejected_by: frozenset[str] = frozenset()
    nomination: PostFilterResult | None = None
    breaks_promise: bool = False
    """Whether the node the pod was promised earlier will not do any more."""

    def journal_event(self, heard: int = 0) -> Decided:
        """What the journal keeps: a few nodes, the winner and the best first, then some of those that were ruled out.
        `heard`: the revision up to which the scheduler knew of changes."""
        nodes, totals = self.feasible, self.totals
        best: Sequence[int] = range(len(nodes))
        if len(nodes) > RECORDED_MAX:
            winner = [node.name for node in nodes].index(self.winner)
            ranked = sorted(best, key=totals.__getitem__, reverse=True)
            ranked.remove(winner)
            best = [winner, *ranked[: RECORDED_MAX - 1]]
        rows = [Considered(nodes[index].name, totals[index] if totals else None, "") for index in best]
        rows.sort(key=lambda row: (row.name != self.winner, -(row.total or 0), row.name))
        for name, verdict in islice(self.verdicts.items(), RECORDED_MAX - len(rows)):
            rows.append(Considered(name, None, f"{verdict.plugin}: {', '.join(verdict.reasons)}"))
        scores = self.scores_of(best) if totals else None
        node, victims = (self.nomination.node, self.nomination.victims) if self.nomination else ("", ())
        evicted = tuple(victim.key for victim in victims)
        return Decided(
            self.pod.key,
            self.winner,
            self.message,
            tuple(rows),
            scores,
            self.equals,
            node,
            evicted,
            heard=heard,
            start=self.start,
            turn=self.turn,
        )

    def scores_of(self, indexes: Iterable[int]) -> dict[str, dict[str, list[int]]]:
        """Node → plugin → `[raw, normalised, weighted]`."""
        return {self.feasible[index].name: {each.plugin: each.of(index) for each in self.scores} for index in indexes}


class Cycle:
    """Decides for one pod after the other. `start` and `turn` are all that one cycle leaves to the next."""

    def __init__(self, profile: Profile, cache: Cache) -> None:
        self.profile = profile
        self.cache = cache
        self.start = 0  # where in the list of nodes the next cycle begins
        self.turn = 0  # whose turn it is among equals

    def schedule_pod(self, pod: PodInfo) -> ScheduleResult:
        """Filter, score, select; when no node is left, what PostFilter can do, and why not."""
        decision = ScheduleResult(pod, CycleState(), self.start, self.turn)
        nodes = self.cache.order
        if not nodes:
            decision.message = NO_NODES
            return decision
        rejected = self.profile.pre_filter(decision.state, pod)
        if rejected is None:
            decision.feasible = self._find_feasible_nodes(decision, nodes)
        if decision.feasible:
            decision.winner = self._select_host(decision, decision.feasible)
        else:
            self._diagnose(decision, len(nodes), rejected)
        return decision

    # Filter.

    def _find_feasible_nodes(self, decision: ScheduleResult, nodes: Sequence[NodeInfo]) -> list[NodeInfo]:
        """The nodes that fit, at least as many as worth scoring; a verdict for each that does not."""
        state, pod = decision.state, decision.pod
        filters = self.profile.filters_for(state)
        nominee = self.cache.nodes.get((pod.pod.get("status") or {}).get("nominatedNodeName", ""))
        if nominee is not None and nominee.node is not None and self._run_filters(state, pod, nominee, filters) is None:
            return [nominee]  # others were evicted from it for this pod
        if state.only is not None:
            nodes, start, wanted = [node for node in nodes if node.name in state.only], 0, len(nodes)
        else:
            start, wanted = self.start % len(nodes), num_nodes_to_find(len(nodes))
        feasible: list[NodeInfo] = []
        checks = [plugin.filter_for(state, pod) for plugin in filters]
        has_nominations = bool(self.cache.nominated)
        for node in (*nodes[start:], *nodes[:start]):
            if has_nominations:
                verdict = self._run_filters(state, pod, node, filters)
            else:  # the usual case, without a call for each node
                for check in checks:
                    verdict = check(node)
                    if verdict is not None:
                        break
                else:
                    verdict = None
            if verdict is not None:
                decision.verdicts[node.name] = verdict
                continue
            feasible.append(node)
            if len(feasible) >= wanted:
                break
        if state.only is None:
            self.start = (start + len(feasible) + len(decision.verdicts)) % len(nodes)
        return feasible

    def _run_filters(self, state: CycleState, pod: PodInfo, node: NodeInfo, filters: Sequence[Filter]) -> Status | None:
        if self.cache.nominated and (nominated := self.cache.nominated_ahead_of(pod, node)):
            # It must fit beside the pods that were promised room here, and also without them: they may never come.
            with self.cache.including(nominated, node.name):
                verdict = self.profile.refilter(state, pod, node)
            if verdict is not None:
                return verdict
        for plugin in filters:
            verdict = plugin.filter(state, pod, node)
            if verdict is not None:
                return verdict
        return None

    # Score, select.

    def _select_host(self, decision: ScheduleResult, feasible: Sequence[NodeInfo]) -> str:
        if len(feasible) == 1:
            return feasible[0].name  # nothing to compare
        decision.totals, decision.scores = self.profile.score(decision.state, decision.pod, feasible)
        best = max(decision.totals)
        # By name, so that whose turn it is does not hang on where in the list this cycle began.
        equals = sorted(node.name for node, total in zip(feasible, decision.totals, strict=True) if total == best)
        if len(equals) == 1:
            return equals[0]
        self.turn += 1
        decision.equals = len(equals)
        return equals[(self.turn - 1) % len(equals)]

    # When nothing fits.

    def _diagnose(self, decision: ScheduleResult, total: int, rejected: Status | None) -> None:
        state, pod = decision.state, decision.pod
        if rejected is not None:
            decision.message = f"{fit_error(total, {})} {', '.join(rejected.reasons)}."
            decision.rejected_by = frozenset((rejected.plugin,))
        else:
            reasons = histogram(decision.verdicts.values())
            absent = total - len(decision.verdicts)
            if absent:
                reasons[ABSENT.format(plugins=" ".join(state.only_by))] += absent
            decision.message = fit_error(total, reasons)
            decision.rejected_by = frozenset((*(each.plugin for each in decision.verdicts.values()), *state.only_by))
        messages: list[str] = []
        for plugin in self.profile.post_filters:
            result = plugin.post_filter(state, pod, decision.verdicts)
            if isinstance(result, PostFilterResult):
                decision.nomination = result
                return  # the message keeps to what was before the eviction
            decision.breaks_promise |= result.code is Code.UNRESOLVABLE
            messages += result.reasons
        if messages:
            decision.message += f" {', '.join(messages)}"


def num_nodes_to_find(nodes: int) -> int:
    """How many feasible nodes are enough: all of up to 100, falling from 50 % to 5 % as the cluster grows."""
    percent = max(50 - nodes // 125, PERCENT_MIN)
    return nodes if nodes < FEASIBLE_MIN else max(nodes * percent // 100, FEASIBLE_MIN)
