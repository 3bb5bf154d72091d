"""All nodes of one zone lose power, and do not return."""

from collections.abc import Iterator

from core.analysis.resilience.faults.fault import Fault, distinct
from core.analysis.resilience.faults.node import node_signature, power_loss, used_nodes
from core.analysis.resilience.measuring.application import Application, Target
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.wellknown import ZONE
from core.lib.language import noted


def targets(application: Application) -> Iterator[Target]:
    """Yield one of each set of interchangeable zones."""

    def nodes_in(zone: str) -> list[Obj]:
        return [node for node in application.nodes if labels_of(node).get(ZONE) == zone]

    def signature(zone: str) -> tuple[str, ...]:
        return tuple(sorted(node_signature(application, node) for node in nodes_in(zone)))

    zones = (labels_of(node)[ZONE] for node in used_nodes(application) if ZONE in labels_of(node))
    for zone in distinct(zones, signature):
        yield power_loss(application, nodes_in(zone), f"zone/{zone}", noted("Zone {zone} fails", zone=zone))


FAULT = Fault("zone", noted("A zone fails"), targets, noted("No Pod runs on a node with a zone label."))
