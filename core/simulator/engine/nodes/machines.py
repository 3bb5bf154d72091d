"""Lists the machines of the simulated cloud, from the rows of the cluster's components."""

from collections.abc import Iterable

from core.kubernetes.cloud import Machine
from core.kubernetes.kubelet.node import internal_ip
from core.models import Component, State


def machines_of(components: Iterable[Component]) -> dict[str, Machine]:
    """By name. A machine whose rows were deleted is gone for the cloud, too."""
    return {
        row.node: Machine(
            name=row.node,
            address=internal_ip(row.node),
            is_shut_down=row.state == State.STOPPED,
        )
        for row in components
        if row.kind == "node"
    }
