"""Every node is drained in turn, as in an upgrade. Only a PodDisruptionBudget makes the drains wait for ready Pods."""

from collections.abc import Iterator

from core.analysis.resilience.faults import drain
from core.analysis.resilience.faults.fault import Fault
from core.analysis.resilience.measuring.application import Application, Target
from core.analysis.resilience.results import DRAIN_ALL_KEY, Experiment
from core.lib.kube.objects import key_of
from core.lib.language import noted

TITLE = noted("All nodes are drained in turn")


def targets(application: Application) -> Iterator[Target]:
    """Yield one target for all nodes, except those that are cordoned already."""
    nodes = tuple(key_of(node).name for node in application.nodes if not node["spec"].get("unschedulable"))
    if any(drain.targets(application)):
        yield Target("nodes", TITLE, Experiment(drain_nodes=nodes), stops_pods=True)


DRAIN_ALL = Fault(DRAIN_ALL_KEY, TITLE, targets, drain.FAULT.without_targets)
