"""Explains a scheduling decision in a few sentences: why this node, and why not the others."""

from core.analysis.why.formatting import quoted, short_list
from core.journal.events import Considered, Decided
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr

WEIGHTED = 2  # the index among a plugin's scores for a node
ADVANTAGES = {
    # scoring plugin → what its higher score means for a node
    "NodeResourcesFit": marked("More of its CPU and memory is free."),
    "NodeResourcesBalancedAllocation": marked("Its use of CPU and memory stays better balanced."),
    "PodTopologySpread": marked("It spreads similar Pods more evenly."),
    "TaintToleration": marked("It has fewer taints that the Pod should avoid."),
    "NodeAffinity": marked("The Pod's node affinity prefers it."),
    "InterPodAffinity": marked("The affinity rules between Pods favor it."),
    "ImageLocality": marked("It already has more of the Pod's images."),
}


def why_this_node(decision: Decided, pod: Obj) -> list[str]:
    """Return the sentences about a decision that has a winner."""
    fitting = [node for node in decision.nodes if not node.reason]
    rejected = group_by((node for node in decision.nodes if node.reason), lambda node: node.reason)
    if decision.equals:
        sentences = [_tie(decision, fitting)]
    elif len(fitting) > 1:
        sentences = _best_score(decision, *fitting[:2])
    elif (pod.get("status") or {}).get("nominatedNodeName") == decision.winner:
        sentences = [tr("The Pod is already nominated for {node}.", node=decision.winner)]
    else:
        sentences = [tr("{node} is the only node that fits.", node=decision.winner)]
    return sentences + [_rejection(reason, nodes) for reason, nodes in rejected.items()]


def _tie(decision: Decided, fitting: list[Considered]) -> str:
    equals = [node.name for node in fitting if node.total == fitting[0].total]
    if len(equals) < decision.equals:  # a decision records only the best nodes
        return tr("{count} nodes share the best score.", count=decision.equals)
    nodes = short_list(equals)
    return tr("These nodes share the best score, so any of them would do: {nodes}.", nodes=nodes)


def _best_score(decision: Decided, best: Considered, second: Considered) -> list[str]:
    """Name the plugin that gives the winner its largest lead."""
    own, other = ((decision.scores or {})[node.name] for node in (best, second))
    leads = {plugin: own[plugin][WEIGHTED] - other[plugin][WEIGHTED] for plugin in own}
    plugin = max(leads, key=leads.__getitem__)
    totals = {"node": best.name, "best": best.total, "other": second.name, "second": second.total}
    comparison = tr("{node} has the best score: {best}, against {second} for {other}.", **totals)
    return [comparison, tr(ADVANTAGES[plugin])] if plugin in ADVANTAGES else [comparison]


def _rejection(reason: str, nodes: list[Considered]) -> str:
    _plugin, _, message = reason.partition(": ")
    names = short_list([node.name for node in nodes])
    return tr("Ruled out: {nodes} ({reason}).", nodes=names, reason=quoted(message))
