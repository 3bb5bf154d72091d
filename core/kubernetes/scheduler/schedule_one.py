"""The scheduling cycle for one Pod: filter the nodes, score the feasible ones, and select the best.

A cycle is synchronous and makes no API calls: `scheduler.py` carries out its result. In a large cluster, filtering
stops when enough nodes are feasible, and the next cycle continues from there.

Upstream: `pkg/scheduler/schedule_one.go`. Ours breaks ties by round robin instead of at random, so that a run is
reproducible.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import islice

from core.journal.events import Considered, Decided
from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.framework import Code, CycleState, Filter, PostFilterResult, Status
from core.kubernetes.scheduler.messages import ABSENT, NO_NODES, fit_error, histogram
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.placement import placed_nodes, take_node
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.profile import PluginScores, Profile

FEASIBLE_MIN = 100  # minFeasibleNodesToFind: below this many nodes all are looked at
PERCENT_MIN = 5  # minFeasibleNodesPercentageToFind
RECORDED_MAX = 12  # nodes in the journal event of one cycle


@dataclass(slots=True)
class ScheduleResult:
    """The result of a scheduling cycle: the selected node `winner`, with the filter results and scores.

    If no node fits, `winner` is empty, `message` explains why, and `nomination` has the result of preemption. `start`
    and `turn` are the counters of `Cycle` before this cycle.
    """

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
    equals: int = 0  # the number of nodes that tied for the best score, or 0 without a tie
    rejected_by: frozenset[str] = frozenset()
    nomination: PostFilterResult | None = None
    breaks_promise: bool = False
    """Whether the Pod's nominated node has to be cleared."""
    is_placed: bool = False
    """Whether a link's placement chose the node (`placement.py`), so that the other nodes were not evaluated."""

    def journal_event(self, heard: int = 0) -> Decided:
        """Return the journal event of this cycle, with the selected node, the next best ones and some rejected ones.

        `heard` is the revision of the scheduler's informers.
        """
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
            is_placed=self.is_placed or None,
        )

    def scores_of(self, indexes: Iterable[int]) -> dict[str, dict[str, list[int]]]:
        """Return `[raw, normalized, weighted]` scores by node and plugin, for the feasible nodes at `indexes`."""
        return {self.feasible[index].name: {each.plugin: each.of(index) for each in self.scores} for index in indexes}


class Cycle:
    """Runs scheduling cycles. Between them, it keeps only the index of the next node and the counter for ties."""

    def __init__(self, profile: Profile, cache: Cache) -> None:
        self.profile = profile
        self.cache = cache
        self.start = 0  # where in the list of nodes the next cycle begins
        self.turn = 0  # the round-robin counter for ties

    def schedule_pod(self, pod: PodInfo) -> ScheduleResult:
        """Filter and score the nodes, and select one for the Pod. If none is feasible, run the PostFilter plugins."""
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
        """Filter nodes until enough are feasible, and return those. Record each rejection in `decision`."""
        state, pod = decision.state, decision.pod
        filters = self.profile.filters_for(state)
        nominated = (pod.pod.get("status") or {}).get("nominatedNodeName")
        for name in [nominated] if nominated else placed_nodes(pod.pod):
            nominee = self.cache.nodes.get(name)
            if nominee is None or nominee.node is None:
                continue
            if self._run_filters(state, pod, nominee, filters) is None:
                decision.is_placed = not nominated
                if decision.is_placed:
                    take_node(pod.pod, name)
                return [nominee]  # others were evicted from it for this Pod, or a set-up places the Pod there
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
            # The Pod must fit both with and without the nominated Pods, which may never be bound here.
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
        # Sort by name, so that the round robin does not depend on the node at which this cycle began.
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
    """Return how many feasible nodes end the search: all up to 100, then from 50% down to 5% as the cluster grows."""
    percent = max(50 - nodes // 125, PERCENT_MIN)
    return nodes if nodes < FEASIBLE_MIN else max(nodes * percent // 100, FEASIBLE_MIN)
