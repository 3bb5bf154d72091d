"""TaintToleration: keeps Pods away from nodes whose taints they do not tolerate.

NoSchedule and NoExecute taints filter nodes, and PreferNoSchedule taints lower their score. The node lifecycle
controller turns node conditions into taints, so this plugin does not read conditions.

Upstream: `pkg/scheduler/framework/plugins/tainttoleration`. Ours skips scoring if no feasible node has a
PreferNoSchedule taint.
"""

from collections.abc import Iterator, Sequence

from core.kubernetes.scheduler.events import NODE, THIS_POD, Action, ClusterEvent, Interest
from core.kubernetes.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    Filter,
    PreScore,
    Rule,
    Score,
    Status,
    default_normalize_score,
)
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.plugins.nodeunschedulable import TAINT
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check, Field
from core.lib.kube.objects import Obj
from core.lib.kube.taints import PREFER_NO_SCHEDULE, first_untolerated, tolerates

UNTOLERATED = "node(s) had untolerated taint {{{key}: {value}}}"


def _is_tolerable_now(pod: PodInfo, event: ClusterEvent) -> bool:
    taints = ((event.new or {}).get("spec") or {}).get("taints") or ()
    return first_untolerated(taints, pod.tolerations) is None


class TaintToleration(Filter, PreScore, Score):
    """The plugin that filters and scores nodes by taints. The taint eviction controller handles running Pods."""

    name = "TaintToleration"
    interests = (Interest(NODE, Action.ADD | Action.TAINTS, _is_tolerable_now), Interest(THIS_POD, Action.TOLERATIONS))

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node with an untolerated NoSchedule or NoExecute taint, and name the first one."""
        if not node.hard_taints:
            return None
        taint = first_untolerated(node.hard_taints, pod.tolerations)
        if taint is None:
            return None
        reason = UNTOLERATED.format(key=taint["key"], value=taint.get("value") or "")
        return Status(Code.UNRESOLVABLE, (reason,), self.name)

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Yield the first untolerated taint, or else all taints. A cordon counts before its taint is set."""
        taints = node.hard_taints or ((TAINT,) if node.unschedulable else ())
        taint = first_untolerated(taints, pod.tolerations) or {}
        if text := ", ".join(map(_taint_text, [taint] if taint else taints)):
            found = Field("nodes", "", node.name, ("spec", "taints"), text)
            fields = found, found._replace(path=("spec", "unschedulable"))
            desired, key = ", ".join(map(_taint_text, pod.tolerations)), taint.get("key", "")
            yield Check(Rule.TOLERATION, ("spec", "tolerations"), desired, (found,), not taint, key, fields)

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip scoring if no node has a PreferNoSchedule taint."""
        return None if any(node.soft_taints for node in nodes) else SKIP

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Count each node's PreferNoSchedule taints that the Pod does not tolerate."""
        soft = [
            toleration for toleration in pod.tolerations if toleration.get("effect", "") in ("", PREFER_NO_SCHEDULE)
        ]
        return [
            sum(not any(tolerates(toleration, taint) for toleration in soft) for taint in node.soft_taints)
            for node in nodes
        ]

    def normalize(self, state: CycleState, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Invert the counts, so that a node without untolerated taints scores 100."""
        return default_normalize_score(scores, reverse=True)


def _taint_text(taint: Obj) -> str:
    name = f"{taint.get('key') or '*'}={taint.get('value') or ''}".removesuffix("=")
    return f"{name}:{taint.get('effect') or ''}".removesuffix(":")
