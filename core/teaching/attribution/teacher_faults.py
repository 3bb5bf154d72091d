"""What an instructor's faults and shell commands did to a student's cluster, so that grading can leave it out. Pure.

The journal names who injected a fault and lists its effects, but not the events that followed. These rules attribute them:

- A component, member, link or disk has the state that the student last gave it.
- Raft and quorum events belong to the instructor if the instructor was the last to act on etcd.
- An invariant ignores what etcd or the components do during an instructor's outage, and while they recover from it.

`teacher_writes.py` attributes the writes. docs/decisions has the alternatives.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import inf
from typing import Any

from core.journal.actors import TEACHER
from core.journal.effects import Decoder, Key, key_of, link_of
from core.journal.events import (
    AdmissionSwitched,
    ComponentChanged,
    Effect,
    EtcdChanged,
    Intervened,
    RequestAnswered,
    RequestsCounted,
    ShellUsed,
)
from core.journal.fault_verbs import ADDED, KILLED, PAUSED, PROMOTED, REMOVED, STOPPED, WIPED
from core.journal.reading import Entry
from core.lib.impairments import APISERVER, ETCD, PARTITION
from core.models import SHORTAGE, SLOW_DISK, State

MEMBER, ETCD_EVENTS = "etcd-", ("raft.", "etcd.")
POD, SERVICE, SHELL = "pod/", "service/", "shell"
NODE_PARTS = ("node/", "kubelet/", "runtime/")
ETCD_RECOVERY, NODE_RECOVERY = 5.0, 60.0  # virtual seconds: an election; a node's Pods becoming ready
SERVER_ERROR = 500

DISRUPTIONS = (STOPPED, PAUSED, KILLED, PARTITION, SHORTAGE, REMOVED)
"""The faults during which an invariant ignores every write of a component, whatever its cause."""


@dataclass(slots=True)
class Override:
    """A period in which a fault is not as the student left it. It ends when either of them undoes the change.

    effect       what the instructor did
    own          the fault as the student left it; None if there was none
    seq, time    where it starts; `end_seq` and `end_time` are where it ends
    next_seq     the student's first fault after the end
    acted        when the student first acted after the start
    shared       when the student first injected a fault into the same node or Pod after the start
    """

    effect: Effect
    own: Effect | None
    seq: int
    time: float
    end_seq: float = inf
    end_time: float = inf
    next_seq: float = inf
    acted: float = inf
    shared: float = inf

    @property
    def is_outage(self) -> bool:
        """Whether the instructor broke the target. Otherwise the instructor repaired it."""
        return self.effect.is_active

    @property
    def is_etcd(self) -> bool:
        """Whether the target is etcd, a member, or a link between two members."""
        return self.effect.target.startswith(ETCD)

    @property
    def causes_writes(self) -> bool:
        """Whether components react with writes: to a failing node, Pod or Service, or by catching up after a repair."""
        if self.is_etcd:
            return False
        return not self.is_outage or bool(places_of(self.effect))

    def lasts_at(self, time: float) -> bool:
        """Return whether the cluster is affected at `time`, or still recovering."""
        return self.time <= time <= self.end_time + (ETCD_RECOVERY if self.is_etcd else NODE_RECOVERY)


def places_of(effect: Effect) -> set[str]:
    """Return the nodes, Pods and Services that a fault affects, as targets."""
    ends = (effect.target, effect.peer)
    nodes = {f"node/{end.partition('/')[2]}" for end in ends if end.startswith(NODE_PARTS)}
    return nodes | {end for end in ends if end.startswith((POD, SERVICE))}


@dataclass(slots=True)
class TeacherFaults:
    """The instructor's actions in one cluster, except for writes. Build it with `of`.

    faults         the journal entries of the instructor's faults, oldest first
    roles          the role that a member would have without the instructor; None if the instructor added it
    plugins        whether an admission plugin that the instructor switched was enabled before
    student_times  when the student injected a fault, undid an own one, or ran a command in a shell
    """

    faults: list[Entry[Intervened]] = field(default_factory=list)
    overrides: list[Override] = field(default_factory=list)
    active: dict[Key, Override] = field(default_factory=dict)
    roles: dict[str, str | None] = field(default_factory=dict)
    plugins: dict[str, bool] = field(default_factory=dict)
    student_times: list[float] = field(default_factory=list)
    _entries: set[int] = field(default_factory=set)  # seq of each entry that an instructor's action wrote
    _etcd_actors: list[tuple[int, bool]] = field(default_factory=list)  # seq of each action, and if the instructor's
    _own: dict[Key, Effect] = field(default_factory=dict)
    _teacher_until: float = -inf  # until when a process that starts or stops is due to the instructor

    @classmethod
    def of(cls, entries: Iterable[Entry[Any]]) -> TeacherFaults:
        """Read a cluster's entries of `attribution.FAULT_KINDS`, oldest first."""
        faults, decoder = cls(), Decoder()
        turned: list[Entry[ComponentChanged]] = []  # a fault records these just before itself
        for entry in entries:
            event = entry.event
            if turned and (turned[0].time != entry.time or not isinstance(event, ComponentChanged | Intervened)):
                faults._add_turned(turned)
                turned = []
            if isinstance(event, ComponentChanged):
                turned.append(entry)
            elif isinstance(event, Intervened):
                faults._add_fault(entry, decoder.effects(event), [each.seq for each in (*turned, entry)])
                turned = []
            else:
                faults._add_other(entry)
        faults._add_turned(turned)
        return faults

    def _add_fault(self, entry: Entry[Intervened], effects: Sequence[Effect], seqs: Sequence[int]) -> None:
        fault = entry.event
        is_teachers = fault.by == TEACHER
        targets = [fault.target, *(effect.target for effect in effects)]
        if any(target.startswith(ETCD) for target in targets):
            self._etcd_actors.append((seqs[0], is_teachers))
        if is_teachers:
            self.faults.append(entry)
            self._entries.update(seqs)
            self._teacher_until = entry.time + NODE_RECOVERY
        else:
            is_undo = bool(effects) and all(key_of(each) in self.active and not each.is_active for each in effects)
            self._student_acted(seqs[0], entry.time, () if is_undo else effects, is_undo=is_undo)
        for effect in effects:
            self._follow_membership(effect, is_teachers=is_teachers)
            self._set(effect, seqs[0], entry.time, is_teachers=is_teachers)

    def _add_turned(self, entries: Sequence[Entry[ComponentChanged]]) -> None:
        """Attribute processes that started or stopped without a fault, as after systemctl or a changed manifest."""
        for entry in entries:
            is_teachers = entry.time <= self._teacher_until
            effect = Effect(STOPPED, entry.event.target, is_active=entry.event.state == State.STOPPED)
            if is_teachers:
                self._entries.add(entry.seq)
            if effect.target.startswith(MEMBER):
                self._etcd_actors.append((entry.seq, is_teachers))
            if not is_teachers or effect.is_active or key_of(effect) in self._own or key_of(effect) in self.active:
                self._set(effect, entry.seq, entry.time, is_teachers=is_teachers)

    def _add_other(self, entry: Entry[Any]) -> None:
        match entry.event:
            case ShellUsed(target=target, by=by) if by == TEACHER:
                self._teacher_until = entry.time + NODE_RECOVERY
                self._set(Effect(SHELL, target), entry.seq, entry.time, is_teachers=True)
            case ShellUsed(target=target):
                self._student_acted(entry.seq, entry.time, [Effect(SHELL, target)])
            case EtcdChanged() if self.overrides:
                is_teachers = entry.time <= self._teacher_until
                self._etcd_actors.append((entry.seq, is_teachers))
                if is_teachers:
                    self._entries.add(entry.seq)
            case AdmissionSwitched(plugin=plugin, on=on, by=by) if by == TEACHER:
                self.plugins.setdefault(plugin, not on)
            case AdmissionSwitched(plugin=plugin):
                self.plugins.pop(plugin, None)

    def _student_acted(self, seq: int, time: float, effects: Iterable[Effect], *, is_undo: bool = False) -> None:
        places = {place for effect in effects for place in places_of(effect)}
        if not is_undo:
            self._teacher_until = -inf
            self.student_times.append(time)
        for override in self.overrides:
            override.acted = min(override.acted, time)
            if override.end_seq < seq:
                override.next_seq = min(override.next_seq, seq)
            if places & places_of(override.effect):
                override.shared = min(override.shared, time)

    def _follow_membership(self, effect: Effect, *, is_teachers: bool) -> None:
        before = {ADDED: None, PROMOTED: "learner", REMOVED: "follower"}
        if effect.kind not in before or not effect.target.startswith(MEMBER):
            return
        if is_teachers:
            self.roles.setdefault(effect.target, before[effect.kind])
        else:
            self.roles.pop(effect.target, None)

    def _set(self, effect: Effect, seq: int, time: float, *, is_teachers: bool) -> None:
        """Start or end the override of one fault."""
        key = key_of(effect)
        if effect.kind in (ADDED, REMOVED):  # each undoes the other
            opposite = REMOVED if effect.kind == ADDED else ADDED
            if self._end((opposite, effect.target, ""), seq, time):
                return
        if effect.kind in (KILLED, WIPED, PROMOTED, SHELL):  # nobody has to undo these
            if is_teachers:
                self.overrides.append(Override(effect, None, seq, time, end_seq=seq, end_time=time))
            return
        state = effect if effect.is_active else None
        if not is_teachers:
            self._own.pop(key, None)
            if state is not None:
                self._own[key] = state
        elif state is None and key not in self.active:  # the fault can be older than the journal
            self._own.setdefault(key, effect._replace(is_active=True))
        own = self._own.get(key)
        if (state and state.amount) == (own and own.amount):
            self._end(key, seq, time)
        elif key not in self.active:
            self.active[key] = Override(effect, own, seq, time)
            self.overrides.append(self.active[key])

    def _end(self, key: Key, seq: int, time: float) -> bool:
        if (override := self.active.pop(key, None)) is not None:
            override.end_seq, override.end_time = seq, time
        return override is not None

    def explains_event(self, entry: Entry[Any], *, is_invariant: bool) -> bool:
        """Whether a journal entry is an instructor's action, or a result of one of the instructor's faults."""
        event = entry.event
        if entry.seq in self._entries or getattr(event, "by", "") == TEACHER:
            return True
        if event.kind.startswith(ETCD_EVENTS):
            return self._explains_etcd(entry, is_invariant=is_invariant)
        lasting = [each for each in self.overrides if each.seq <= entry.seq and each.lasts_at(entry.time)]
        if isinstance(event, RequestsCounted):
            return any(is_invariant or entry.time <= each.acted for each in lasting)
        if isinstance(event, RequestAnswered) and (event.waits or event.waited or event.code >= SERVER_ERROR):
            return any(
                (each.is_etcd or each.effect.target.startswith(APISERVER)) and entry.seq < each.next_seq
                for each in lasting
                if each.is_outage
            )
        return False

    def _explains_etcd(self, entry: Entry[Any], *, is_invariant: bool) -> bool:
        if next((is_teachers for seq, is_teachers in reversed(self._etcd_actors) if seq <= entry.seq), False):
            return True
        outages = [each for each in self.overrides if each.is_etcd and each.is_outage and each.seq <= entry.seq]
        if is_invariant:
            return any(entry.seq < each.next_seq and each.lasts_at(entry.time) for each in outages)
        is_quorum_loss = entry.event.kind == "etcd.quorum" and not entry.event.has
        return is_quorum_loss and any(entry.seq < each.end_seq for each in outages if each.effect.kind != ADDED)

    def excuses_write(self, time: float) -> bool:
        """Whether an invariant ignores what a component wrote at `time`."""
        return any(
            each.causes_writes and each.is_outage and each.lasts_at(time)
            for each in self.overrides
            if each.effect.kind in DISRUPTIONS
        )

    def has_repaired(self, target: str) -> bool:
        """Return whether the instructor has ended a fault of `target` that the student left active."""
        repairs = (each.effect for each in self.active.values() if not each.is_outage)
        return any(target in (effect.target, effect.peer) for effect in repairs)

    def states(self, real: Mapping[str, str]) -> dict[str, str]:
        """Return the states of components and members as the student left them."""
        states = dict(real)
        for kind, target, _ in self.active:
            if kind == ADDED:
                states.pop(target, None)
            elif (kind in (STOPPED, PAUSED) and target in real) or kind == REMOVED:
                own = (state for state in (STOPPED, PAUSED) if (state, target, "") in self._own)
                states[target] = next(own, str(State.RUNNING))
        return states

    def cuts(self, real: Iterable[str]) -> list[str]:
        """Return the links that the student left cut."""
        changed = {" ".join(sorted(link)): each for each in self.active.values() if (link := link_of(each.effect))}
        return [link for link in real if link not in changed] + [link for link in changed if changed[link].own]

    def fsync(self, real: Mapping[str, float]) -> dict[str, float]:
        """Return the fsync latency of each member as the student left it."""
        changed = {target: each.own for (kind, target, _), each in self.active.items() if kind == SLOW_DISK}
        return dict(real) | {member: own.amount if own else 0.0 for member, own in changed.items() if member in real}
