"""The machines of the simulated cloud, and what its API answers about one: cloud-provider's `InstancesV2`.

A machine is there as long as the simulation has it, and in the state in which faults left it. Nothing of that stands in the
cluster's objects: a Node may outlive its machine, until the cloud's controllers ask. Whoever drives them keeps `Machines` up
to date (`core/simulator/engine/loop/host.py`).
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from core.kubernetes.client import Context
from core.lib.kube.objects import Obj

PROVIDER = "simulated://"


@dataclass(frozen=True, slots=True)
class Machine:
    """One of them. This cloud is one hall of alike machines: it has neither zones nor types to tell, so no node is labelled
    with any."""

    name: str
    address: str
    is_shut_down: bool = False

    @property
    def provider_id(self) -> str:
        """How its Node refers to it (`spec.providerID`)."""
        return PROVIDER + self.name


@dataclass(slots=True)
class Machines:
    """What the cloud has now, by name."""

    known: Mapping[str, Machine] = field(default_factory=dict)

    def of(self, node: Obj) -> Machine | None:
        """The machine of a Node; None when the cloud has none such."""
        return self.known.get(node["metadata"]["name"])


@dataclass(slots=True, frozen=True)
class CloudContext(Context):
    """What a loop of the cloud controller manager is given: it alone may ask the cloud."""

    machines: Machines


def is_cloud_node(node: Obj) -> bool:
    """Whether the Node says that it is a machine of this cloud. What somebody only wrote down is nobody's."""
    return str((node.get("spec") or {}).get("providerID", "")).startswith(PROVIDER)
