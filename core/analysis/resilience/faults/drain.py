"""A node is drained, as by `kubectl drain --ignore-daemonsets --delete-emptydir-data`, and stays cordoned."""

from collections.abc import Iterator

from core.analysis.resilience.faults.fault import Fault, experiment
from core.analysis.resilience.faults.node import distinct_nodes
from core.analysis.resilience.measuring.application import Application, Target
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of
from core.lib.language import noted
from core.simulator.engine.injection.node_drain import is_evictable


def targets(application: Application) -> Iterator[Target]:
    """Yield one of each set of interchangeable nodes that have a Pod to evict."""
    occupied = {node_of(pod) for pod in application.pods if is_evictable(pod)}
    for node in distinct_nodes(application):
        if (name := key_of(node).name) in occupied:
            title = noted("Node {node} is drained", node=name)
            yield Target(f"node/{name}", title, experiment(f"drain node/{name}"), drain=name, stops_pods=True)


FAULT = Fault("drain", noted("A node is drained"), targets, noted("A drain evicts none of the application's Pods."))
