"""The Django models: everything that outlives a process.

One row of `Cluster` is one simulated cluster, and its lock. `ClusterObject` is the current state of each Kubernetes
object, `Revision` every committed change (an MVCC version and a Raft entry's payload in one), `EtcdMember` what a member
keeps on its disk. `Component` and `Fault` say what runs and what is broken, out of band; `Failure`, what of our own
machine does not run though it should. `Sandbox`, `Container` and `Image` are a node's local state, which the API server
cannot see; `VolumeContent` is what lies in volumes. `SavedCheckpoint` is all of a cluster at an earlier moment; `Programme`
and `Prediction` are what people try on one. `limits.py` says what one cluster may take of the machine.

May import: `language`. Start with: `cluster.py`.
"""

from django.db.backends.signals import connection_created

from core.models.access import ApiToken, ViewLink, maker
from core.models.checkpoints import SavedCheckpoint
from core.models.classroom import Classroom, Student
from core.models.cluster import Cluster, RoleState
from core.models.etcd import ClusterObject, EtcdMember, Revision
from core.models.failures import Failure
from core.models.faults import (
    DRIFT,
    DROP,
    KILL_POD,
    LAPSES,
    LOAD,
    NODES_MAX,
    PARTITION,
    RELIST,
    SHORTAGE,
    Component,
    Fault,
    cut_among,
    wire_of,
)
from core.models.fields import adapt_text
from core.models.journal import JournalEntry
from core.models.labs import LabRun, Showing
from core.models.node import NODE_DISK, Container, Image, KernelTable, Sandbox, VolumeContent
from core.models.states import ProxyMode, State
from core.models.trials import Prediction, Programme

connection_created.connect(adapt_text)

__all__ = [
    "DRIFT",
    "DROP",
    "KILL_POD",
    "LAPSES",
    "LOAD",
    "NODES_MAX",
    "NODE_DISK",
    "PARTITION",
    "RELIST",
    "SHORTAGE",
    "ApiToken",
    "Classroom",
    "Cluster",
    "ClusterObject",
    "Component",
    "Container",
    "EtcdMember",
    "Failure",
    "Fault",
    "Image",
    "JournalEntry",
    "KernelTable",
    "LabRun",
    "Prediction",
    "Programme",
    "ProxyMode",
    "Revision",
    "RoleState",
    "Sandbox",
    "SavedCheckpoint",
    "Showing",
    "State",
    "Student",
    "ViewLink",
    "VolumeContent",
    "cut_among",
    "maker",
    "wire_of",
]
