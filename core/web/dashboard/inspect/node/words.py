"""How it is known that a node is ready. `core/analysis/why/node.py` explains what is wrong with one, and what
becomes of its Pods."""

from core.lib.kube.wellknown import NODE_LEASES
from core.lib.language import tr, trc, trn
from core.simulator.engine.injection.node_drain import EVERY
from core.web.dashboard.inspect.node.facts import Node
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.templatetags.formatting import ago, span


def draining(node: Node, now: float) -> str:
    """How far it is on its way to being empty; nothing when nobody drains it."""
    if node.drain is None:
        return ""
    since, by, stays = node.drain
    lasts = span(now - since)
    begun = (
        tr("The node has been draining for {span} (requested by {who})", span=lasts, who=by)
        if by
        else tr("The node has been draining for {span}", span=lasts)
    )
    if not stays:
        return tr("{begun}. Its Pods have been evicted and are terminating within their grace period.", begun=begun)
    return trn(
        "{begun}. {count} Pod cannot be evicted yet: {refusals} The eviction is retried every {seconds:g} s.",
        "{begun}. {count} Pods cannot be evicted yet: {refusals} The evictions are retried every {seconds:g} s.",
        len(stays),
        begun=begun,
        refusals=" ".join(dict.fromkeys(stays.values())),
        seconds=EVERY,
    )


def why(node: Node) -> Why:
    """The sentence on top."""
    if not node.ready and node.silence:
        return wrong(
            tr(
                "Why is there no Node object? {silence}, and the kubelet has not registered with the API server yet.",
                silence=node.silence.sentence,
            )
        )
    if not node.ready:
        return wrong(
            tr(
                "Why is there no Node object? The machine is running, but its kubelet has not registered with the "
                "API server yet."
            )
        )
    return well(
        tr(
            "Why is it Ready? Its kubelet sends heartbeats by renewing the Lease {namespace}/{name}, most "
            "recently {ago}, and reports {pressures}.",
            namespace=NODE_LEASES,
            name=node.name,
            ago=ago(node.beat),
            pressures=", ".join(node.pressures) or trc("a kubelet reports", "no resource pressure"),
        )
    )
