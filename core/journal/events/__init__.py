"""The journal events, one frozen dataclass for each kind, in one module for each subject.

A component records an event with `record(RoleChanged(…))`. The journal stores it, `sentences.py` describes it, and the
diagram draws it. `make docs` generates docs/reference/journal.md and the browser's constants from these classes.

Start with: `etcd.py`.
"""

from core.journal.events.apiserver import (
    CacheRepaired,
    EventLost,
    Line,
    Relisted,
    RequestAnswered,
    WatchDelivered,
)
from core.journal.events.base import JournalEvent
from core.journal.events.cluster import (
    AdmissionSwitched,
    Before,
    ClockSet,
    ComponentChanged,
    Continued,
    DrainChanged,
    Dropped,
    Effect,
    EtcdChanged,
    ExperimentChanged,
    Intervened,
    LeaseLost,
    ShellUsed,
)
from core.journal.events.components import (
    BackedOff,
    Compared,
    Considered,
    Decided,
    Depth,
    LoopChanged,
    QueuedKey,
    QueuesChanged,
    Reconciled,
    RuntimeCalled,
)
from core.journal.events.etcd import Committed, Elected, QuorumChanged, RaftMessage, RoleChanged, VoteCast, Waited
from core.journal.events.objects import Bound, Reported, Written
from core.journal.events.traffic import (
    CallTyped,
    EdgeCount,
    Example,
    FailuresCounted,
    Outcome,
    PathCount,
    RequestCount,
    RequestSampled,
    RequestsCounted,
    Span,
)
from core.journal.events.tunnels import PortForwarded, Tunnel
from core.journal.events.usage import NodeStarved, PodUsage, UsageSampled

__all__ = [
    "DERIVED",
    "JOURNALED",
    "KINDS",
    "SAMPLES",
    "SERVER_ONLY_KINDS",
    "AdmissionSwitched",
    "BackedOff",
    "Before",
    "Bound",
    "CacheRepaired",
    "CallTyped",
    "ClockSet",
    "Committed",
    "Compared",
    "ComponentChanged",
    "Considered",
    "Continued",
    "Decided",
    "Depth",
    "DrainChanged",
    "Dropped",
    "EdgeCount",
    "Effect",
    "Elected",
    "EtcdChanged",
    "EventLost",
    "Example",
    "ExperimentChanged",
    "FailuresCounted",
    "Intervened",
    "LeaseLost",
    "Line",
    "LoopChanged",
    "NodeStarved",
    "Outcome",
    "PathCount",
    "PodUsage",
    "PortForwarded",
    "QueuedKey",
    "QueuesChanged",
    "QuorumChanged",
    "RaftMessage",
    "Reconciled",
    "Relisted",
    "Reported",
    "RequestAnswered",
    "RequestCount",
    "RequestSampled",
    "RequestsCounted",
    "RoleChanged",
    "RuntimeCalled",
    "ShellUsed",
    "Span",
    "Tunnel",
    "UsageSampled",
    "VoteCast",
    "Waited",
    "WatchDelivered",
    "Written",
]

JOURNALED: tuple[type[JournalEvent], ...] = (
    RaftMessage, RoleChanged, VoteCast, Elected, Committed, QuorumChanged,
    RequestAnswered, WatchDelivered, Relisted, EventLost, CacheRepaired,
    Reconciled, QueuesChanged, LoopChanged, LeaseLost, NodeStarved, Decided, BackedOff, RuntimeCalled,
    Intervened, ComponentChanged, ExperimentChanged, DrainChanged, EtcdChanged, AdmissionSwitched, ClockSet, Continued,
    ShellUsed, Before, Dropped, RequestsCounted, UsageSampled, RequestSampled, FailuresCounted, CallTyped,
    PortForwarded,
)  # fmt: skip
"""The events that the journal stores and numbers."""

DERIVED: tuple[type[JournalEvent], ...] = (Bound, Written, Reported)
"""The events that are derived from object changes and numbered by revision."""

KINDS = {event.kind: event for event in JOURNALED}

SAMPLES = (UsageSampled.kind, RequestSampled.kind, FailuresCounted.kind, CallTyped.kind)
"""The kinds that hold measurements. Each has its own size limit."""

SERVER_ONLY_KINDS = [event.kind for event in JOURNALED if event.server_only]
"""The kinds that are never sent to the browser."""
