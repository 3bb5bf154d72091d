"""The instances of the simulated cloud, which the cloud controllers look up for each Node.

Machines are not API objects, so a Node can outlive its machine. The simulator's engine keeps `Machines` up to date as
machines are added, shut down and deleted.

Upstream: `InstancesV2` in `k8s.io/cloud-provider`.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from core.kubernetes.client import Context
from core.lib.kube.objects import Obj

PROVIDER = "simulated://"


@dataclass(frozen=True, slots=True)
class Machine:
    """An instance in the simulated cloud. It has no zone or instance type, so the cloud adds no such labels to its Node."""

    name: str
    address: str
    is_shut_down: bool = False

    @property
    def provider_id(self) -> str:
        """The `spec.providerID` for the machine's Node."""
        return PROVIDER + self.name


@dataclass(slots=True)
class Machines:
    """The instances that currently exist in the simulated cloud, by name."""

    known: Mapping[str, Machine] = field(default_factory=dict)

    def of(self, node: Obj) -> Machine | None:
        """Return the machine of a Node, or None if it does not exist in the cloud."""
        return self.known.get(node["metadata"]["name"])


@dataclass(slots=True, frozen=True)
class CloudContext(Context):
    """The context of a controller in the cloud controller manager: the common `Context`, plus the cloud's machines."""

    machines: Machines


def is_cloud_node(node: Obj) -> bool:
    """Return whether the Node's `spec.providerID` belongs to the simulated cloud."""
    return str((node.get("spec") or {}).get("providerID", "")).startswith(PROVIDER)
