"""The input from which the impact of a fault is measured."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.journal.events import (
    CacheRepaired,
    ComponentChanged,
    Intervened,
    QuorumChanged,
    RequestAnswered,
    RequestCount,
    RoleChanged,
)
from core.journal.reading import Entry
from core.lib.kube.objects import Key, Obj
from core.lib.kube.resources import LEASES
from core.models import Fault

DEPLOYMENTS, REPLICASETS = "deployments.apps", "replicasets.apps"
WORKLOADS = frozenset({DEPLOYMENTS, REPLICASETS, "statefulsets.apps", "replicationcontrollers"})
"""The resources with a replica count. A DaemonSet lacks no Pod when a node is gone."""

PODS, NODES, SLICES = "pods", "nodes", "endpointslices.discovery.k8s.io"
RESOURCES = frozenset({PODS, NODES, SLICES, LEASES}) | WORKLOADS
"""The resources whose changes count."""

EVENT_TYPES = (RoleChanged, QuorumChanged, ComponentChanged, Intervened, CacheRepaired, RequestAnswered)
"""The journal events that count."""


class Write(NamedTuple):
    """A write to an object. `obj` is None for a deletion."""

    time: float
    resource: str
    key: Key
    actor: str
    obj: Obj | None


@dataclass(frozen=True, slots=True)
class Records:
    """The state before a fault, and what was recorded since.

    fault       the fault's journal entry
    until       the virtual time at which the records end
    objects     the objects at the time of the fault, by resource
    writes      the writes since, oldest first
    entries     the journal entries since, oldest first, including those of the fault
    down        the components and etcd members that were already stopped
    cuts        the links that were already partitioned, by their ends
    members     the voting etcd members, of which `needed` form a quorum
    leader      the etcd leader before the fault
    changes     the number of revisions written since
    lost        the acknowledged revisions that no log has any more
    counts      the requests to Services that were counted since
    faults      the partitions and impairments that were active at some time since
    """

    fault: Entry[Intervened]
    until: float
    objects: Mapping[str, Mapping[Key, Obj]] = field(default_factory=dict)
    writes: Sequence[Write] = ()
    entries: Sequence[Entry[Any]] = ()
    down: frozenset[str] = frozenset()
    cuts: frozenset[frozenset[str]] = frozenset()
    members: tuple[str, ...] = ()
    needed: int = 0
    leader: str = ""
    changes: int = 0
    lost: tuple[int, ...] = ()
    counts: Sequence[RequestCount] = ()
    faults: Sequence[Fault] = ()
