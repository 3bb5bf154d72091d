"""Journal events of the simulation: faults, chaos experiments, the clock and resets."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.journal.events.base import EACH, JournalEvent, each


class Effect(NamedTuple):
    """A fault that an action started or ended.

    kind       such as `stopped`, `partition` or `delay` (`core.journal.fault_verbs`)
    peer       the other end of a link, the exhausted or watched resource, or the requests per second
    is_active  False if the action ended the fault
    amount     of an impairment: seconds, or a probability
    """

    kind: str
    target: str
    peer: str = ""
    is_active: bool = True
    amount: float = 0.0


@dataclass(frozen=True, slots=True)
class Intervened(JournalEvent):
    """A user or a chaos experiment injected or undid a fault. `effects` lists each fault that this started or ended, as
    `[kind, target, peer, is_active, amount]`. Entries from earlier releases have no `effects`. `is_hidden` marks an
    instructor's hidden fault."""

    kind = "fault"
    BY_POOL = "node-pool-controller"  # the author when a node pool deletes a machine that has faults
    author = "by"
    verb: str
    target: str
    peer: str = ""
    by: str = ""
    message: str = ""
    effects: tuple[Effect, ...] | None = field(default=None, metadata={EACH: lambda row: Effect(*row)})
    is_hidden: bool | None = None


@dataclass(frozen=True, slots=True)
class ComponentChanged(JournalEvent):
    """A component or an etcd member was started, stopped, paused or resumed. `is_hidden` marks an instructor's hidden
    fault."""

    kind = "component"
    author = "target"
    target: str
    state: str
    is_hidden: bool | None = None


@dataclass(frozen=True, slots=True)
class ShellUsed(JournalEvent):
    """A user ran a command in a Pod or on a node of a student's cluster in which an instructor has acted. Grading uses
    these entries, and the server does not send them to the browser."""

    kind = "shell"
    author = "by"
    server_only = True
    target: str
    by: str = ""


@dataclass(frozen=True, slots=True)
class LeaseLost(JournalEvent):
    """A controller manager or scheduler could not renew its Lease, exited, and was restarted."""

    kind = "lease.lost"
    author = "target"
    target: str


@dataclass(frozen=True, slots=True)
class ExperimentChanged(JournalEvent):
    """A chaos experiment started (`runs`) or ended."""

    kind = "programme"
    author = "by"
    title: str
    runs: bool
    by: str = ""


@dataclass(frozen=True, slots=True)
class DrainChanged(JournalEvent):
    """The drain of `node` changed state: `how` is `begun`, `held up`, `done` or `given up`. When it is held up, `pods`
    lists the Pods that cannot be evicted yet, and `why` gives the reason."""

    kind = "drain"
    author = "by"
    node: str
    how: str
    by: str = ""
    pods: tuple[str, ...] = each(str)
    why: str = ""


@dataclass(frozen=True, slots=True)
class AdmissionSwitched(JournalEvent):
    """A user enabled or disabled an admission plugin."""

    kind = "admission"
    author = "by"
    plugin: str
    on: bool
    by: str = ""


@dataclass(frozen=True, slots=True)
class EtcdChanged(JournalEvent):
    """etcd raised an alarm or started from a restored snapshot, or an etcdctl command changed or saved it. `operation` is
    `alarm`, `restore` or the command, and `by` is the node."""

    kind = "etcd"
    author = "by"
    operation: str
    message: str
    by: str = ""


@dataclass(frozen=True, slots=True)
class ClockSet(JournalEvent):
    """The clock was paused, resumed or stepped, or its speed changed; or an idle cluster was suspended or woke up
    (`asleep`). For a step, `did` describes what `target` did, `wrote` lists the objects written, and `then` describes
    the next step. `revisions` are the first and the last one that the step stored. A skip runs until the cluster time
    `skip_to`, and then returns to `speed_after` and `paused_after`."""

    kind = "clock"
    author = "by"
    paused: bool
    speed: float
    by: str = ""
    stepped: bool = False
    target: str = ""
    did: str = ""
    then: str = ""
    wrote: tuple[str, ...] = each(str)
    asleep: bool | None = None
    skip_to: float = 0.0
    speed_after: float = 0.0
    paused_after: bool = False
    revisions: tuple[int, ...] = each(int)


@dataclass(frozen=True, slots=True)
class Continued(JournalEvent):
    """The cluster continues from a saved state: it was reset to this point (`how` is `reset`), forked from the cluster
    `of` (`fork`), imported from a file of that cluster (`file`), or set up for a drill (`drill`), a game day (`game-day`),
    a lab step (`setup`), a link (`link`) or an application (`import`). The node disks may be `disks` virtual seconds older
    than the rest, in which case containers repeat what they did in that time. A negative value means that the disks were
    lost. The writes up to the revision `base` are not part of a set-up."""

    kind = "continued"
    author = "by"
    how: str
    of: str
    by: str = ""
    disks: float = 0.0
    base: int = 0


@dataclass(frozen=True, slots=True)
class Before(JournalEvent):
    """Rows of `table` changed. `rows` maps each name to the previous row, or to null for a new row. The server uses
    these entries to reconstruct past states and does not send them to the browser."""

    kind = "before"
    server_only = True
    table: str
    rows: dict[str, dict[str, Any] | None]


@dataclass(frozen=True, slots=True)
class Dropped(JournalEvent):
    """`count` journal events of the kind `of` were not recorded, or were left out of a batch for the browser."""

    kind = "dropped"
    fine = True
    of: str
    count: int
