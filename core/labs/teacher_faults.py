"""What a teacher's faults did to a student's cluster, so that judging can leave it out. Pure.

The journal names who injected a fault, but not which later events it caused. These rules attribute them:

- A component, member or link has the state that the student last gave it.
- Raft and quorum events belong to the teacher if the teacher injected the last etcd fault.
- What components write after a teacher's node fault or repair belongs to the teacher, until the student acts again.
- What components write in the minute after a teacher has killed a Pod belongs to the teacher in the same way.
- An invariant ignores what etcd or the components do during a teacher's outage, and while they recover from it.

docs/decisions has the alternatives.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from math import inf
from typing import Any

from core.dashboard.access.visitor import TEACHER
from core.faults.burdens import RESOURCES
from core.faults.verbs import TURNS
from core.journal.events import ComponentTurned, Intervened
from core.journal.reading import Entry
from core.models import State

CUT, WHOLE, EXHAUSTED = "cut", "whole", "exhausted"
MEMBER, ETCD_EVENTS = "etcd-", ("raft.", "etcd.")
POD = "pod/"
NODE_PARTS = ("node/", "kubelet/", "containerd/", POD)
ETCD_RECOVERY, NODE_RECOVERY = 5.0, 60.0  # virtual seconds: an election; a node's pods becoming ready


@dataclass(slots=True)
class Override:
    """A period in which a target is in another state than the student left it in. It ends when either undoes it.

    key          the target, or both ends of a link, as `etcd-0 etcd-1`, or a node's resource, as `memory:node/worker-1`
    own          the state that the student left it in
    seq, time    where it starts; `end_seq` and `end_time` are where it ends
    next_seq     the student's first fault after the end
    acted        when the student first injected a fault after the start
    """

    key: str
    own: str
    seq: int
    time: float
    end_seq: float = inf
    end_time: float = inf
    next_seq: float = inf
    acted: float = inf

    @property
    def is_outage(self) -> bool:
        """Whether the teacher broke the target. Otherwise the teacher repaired it."""
        return self.own in (State.RUNNING, WHOLE)

    @property
    def is_etcd(self) -> bool:
        """Whether the target is an etcd member, or a link between two."""
        return self.key.startswith(MEMBER)

    @property
    def causes_writes(self) -> bool:
        """Whether components react with writes: to a node that falls silent, or by catching up after a repair."""
        return not self.is_etcd and (not self.is_outage or any(part in self.key for part in NODE_PARTS))


@dataclass(slots=True)
class TeacherFaults:
    """The teacher's faults in one cluster. Build it with `of`.

    faults    their journal entries, oldest first
    roles     members that the teacher added (None) or promoted (still a learner)
    """

    faults: list[Entry[Intervened]] = field(default_factory=list)
    overrides: list[Override] = field(default_factory=list)
    roles: dict[str, str | None] = field(default_factory=dict)
    _entries: set[int] = field(default_factory=set)  # seq of each entry that a teacher's fault wrote
    _etcd_actors: list[tuple[int, bool]] = field(default_factory=list)  # seq of each etcd fault, and if the teacher's
    _own: dict[str, str] = field(default_factory=dict)

    @classmethod
    def of(cls, entries: Iterable[Entry[Any]]) -> "TeacherFaults":
        """Read a cluster's `fault` and `component` entries, oldest first."""
        found, turned = cls(), None
        for entry in entries:
            if isinstance(entry.event, ComponentTurned):
                turned = entry  # a fault records this just before itself
                continue
            is_pair = turned is not None and (turned.time, turned.event.target) == (entry.time, entry.event.target)
            found._add(entry, turned.seq if turned and is_pair else entry.seq)
            turned = None
        return found

    @property
    def active(self) -> dict[str, Override]:
        """The overrides that still last, by key."""
        return {override.key: override for override in self.overrides if override.end_seq == inf}

    def _add(self, entry: Entry[Intervened], seq: int) -> None:
        fault, is_teachers = entry.event, entry.event.by == TEACHER
        if fault.target.startswith(MEMBER):
            self._etcd_actors.append((seq, is_teachers))
        if is_teachers:
            self.faults.append(entry)
            self._entries |= {seq, entry.seq}
            if fault.target.startswith(MEMBER) and fault.verb in ("add", "promote"):
                self.roles.setdefault(fault.target, None if fault.verb == "add" else "learner")
            if fault.target.startswith(POD) and fault.verb == "kill":  # nobody has to undo it
                recovered = entry.time + NODE_RECOVERY
                self.overrides.append(Override(fault.target, State.RUNNING, seq, entry.time, seq, recovered))
        else:
            for override in self.overrides:
                override.acted = min(override.acted, entry.time)
                if override.end_seq < seq:
                    override.next_seq = min(override.next_seq, seq)
        for key, state in self._changes(fault).items():
            if not is_teachers:
                self._own[key] = state
            self._set(key, state, seq, entry.time)

    def _changes(self, fault: Intervened) -> dict[str, str]:
        """Return the states that a fault sets, by key."""
        if fault.verb in TURNS and not fault.target.startswith(POD):
            return {fault.target: TURNS[fault.verb].result}
        if fault.verb == "terminate":
            return {fault.target: State.STOPPED}
        if fault.verb in ("exhaust", "relieve"):
            state = EXHAUSTED if fault.verb == "exhaust" else State.RUNNING
            return {f"{name}:{fault.target}": state for name in RESOURCES if fault.peer in (name, "")}
        if fault.verb == "heal" and not fault.peer:
            return {key: WHOLE for key in (*self._own, *self.active) if " " in key and fault.target in key.split()}
        if fault.verb in ("partition", "heal"):
            return {" ".join(sorted((fault.target, fault.peer))): CUT if fault.verb == "partition" else WHOLE}
        return {}

    def _set(self, key: str, state: str, seq: int, time: float) -> None:
        own, override = self._own.get(key, WHOLE if " " in key else State.RUNNING), self.active.get(key)
        if override is not None and state == own:
            override.end_seq, override.end_time = seq, time
        elif override is None and state != own:
            self.overrides.append(Override(key, own, seq, time))

    def explains_event(self, entry: Entry[Any], *, is_invariant: bool) -> bool:
        """Whether a journal entry is a teacher's fault, or a result of one."""
        if entry.seq in self._entries:
            return True
        if not entry.event.kind.startswith(ETCD_EVENTS):
            return False
        if next((is_teachers for seq, is_teachers in reversed(self._etcd_actors) if seq <= entry.seq), False):
            return True
        outages = [each for each in self.overrides if each.is_etcd and each.is_outage and each.seq <= entry.seq]
        if is_invariant:
            return any(entry.seq < each.next_seq and entry.time <= each.end_time + ETCD_RECOVERY for each in outages)
        is_quorum_loss = entry.event.kind == "etcd.quorum" and not entry.event.has
        return is_quorum_loss and any(entry.seq < each.end_seq for each in outages)

    def excuses_write(self, time: float) -> bool:
        """Whether an invariant ignores what a component wrote at `time`."""
        return any(
            each.causes_writes and each.is_outage and each.time <= time <= each.end_time + NODE_RECOVERY
            for each in self.overrides
        )

    def states(self, real: Mapping[str, str]) -> dict[str, str]:
        """Return the states of components and members as the student left them."""
        active = self.active
        return {target: str(active[target].own) if target in active else state for target, state in real.items()}

    def cuts(self, real: Iterable[str]) -> list[str]:
        """Return the links that the student left cut."""
        active = self.active
        return [key for key in real if key not in active] + [key for key in active if active[key].own == CUT]
